// How the simulator searches. Paths are below `src`.
//
// - Each seed draws its own mix: one to five members, settings (run/settings.ts) up to their legal extremes, and only
//   some kinds of faults (faults/fault-plan.ts), so that one kind cannot undo what another builds up. Some hit a member
//   in pairs. Most runs are `busy` with clients, and the others spend their time on disks.
// - Some clusters are years old: their revisions and log indexes soon pass 2³¹ or 2³² (cluster/old-directory.ts).
// - Limits shrink. The product declares its thresholds with `knob(…)`, and a seed lowers some, so that little data
//   reaches the code beyond them.
// - A model (model) applies the committed log too. Clients call the server's gRPC handlers with any options. Each
//   response, error, event and snapshot, and each member's leases, users and alarms, must match it. Raft's rules
//   (checks/raft-rules.ts) are checked at each message.
// - Faults follow marks. `mark('…')` names a rare branch in the product. Crashes, stalls and calls are aimed at the
//   moment after one. With `--marks`, a search fails if no seed reaches one of them. Elections are aimed at members
//   that return from an absence (faults/comebacks.ts). Most runs also steer (faults/steering.ts): they choose the
//   next fault by the mark that a member reaches. After the plan, they lead the healed cluster into one rare state
//   after another, and it must heal from each.
// - Faults also follow pauses. The scheduler reports each pause of long work, and a run that steers prolongs some,
//   while it aims writes, a snapshot or damage at that member (faults/pause-aims.ts).
// - Disks are checked without waiting for a crash. A copy loses power in the middle of an operation, and a member
//   starts from it. It must have the vote and entries that the member promised in its messages, and no quorum of copies
//   may elect a leader that lacks a committed entry. From a damaged copy it may refuse to start. Some copies first
//   fail a sync and are started once.
// - Some runs begin with a drill (faults/recovery-drills.ts): an accident that chance would rarely arrange.
//   Others begin with a hardship that renewed leases must survive (faults/lease-drills.ts).
// - Then all faults end. In some runs a minority stays away, and the others must commit and expire leases. At last, all
//   members must be live, up to date and equal within a bounded time: first without a restart of any that runs, and
//   again after a power cut. Only under `wreck=1`, where a majority may be damaged, may the cluster stop instead.

import { listenToMarks, turnKnobs } from '@quorate/ports';
import { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { listenToPauses } from '@quorate/scheduler';
import { BackupDays } from '../backup-days/backup-days.ts';
import { World } from '../backup-days/world.ts';
import { loadWorkload } from '../bridge/load-workload.ts';
import { AgreedHistory } from '../checks/agreed-history.ts';
import { checkBackups } from '../checks/backup-check.ts';
import { checkHistories } from '../checks/check-histories.ts';
import { checkExclusive } from '../checks/lock-check.ts';
import { RaftSafety } from '../checks/raft-safety.ts';
import { checkRecoveries } from '../checks/recovery-check.ts';
import { checkRefusedWrites } from '../checks/refused-check.ts';
import { checkRestored } from '../checks/restored-check.ts';
import { checkSharing } from '../checks/sharing-check.ts';
import { type Violation, Violations } from '../checks/violation.ts';
import { makeClients } from '../clients/make-clients.ts';
import { Observed } from '../clients/observed.ts';
import { HoldUps } from '../cluster/hold-ups.ts';
import { writeOldDirectories } from '../cluster/old-directory.ts';
import { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { DiskLosses } from '../faults/disk-losses.ts';
import { FailoverDrills } from '../faults/failover-drills.ts';
import { FaultInjector } from '../faults/fault-injector.ts';
import { type FaultKind, type PlannedFault, planFaults } from '../faults/fault-plan.ts';
import { LeaseDrill, settingsOfLeaseDrill } from '../faults/lease-drills.ts';
import { Operator } from '../faults/operator.ts';
import { RecoveryDrill } from '../faults/recovery-drills.ts';
import { StopDrills } from '../faults/stop-drills.ts';
import { Trace } from '../trace/trace.ts';
import { checkHealed } from './check-healed.ts';
import { passTime } from './pass-time.ts';
import { type Settings, settingsOf } from './settings.ts';

export interface RunOptions {
  readonly seed: number;
  /** Runs only the faults with these numbers in the plan. Defaults to all. */
  readonly faults?: readonly number[];
  /** Uses all of these kinds of faults and no others. By default, the seed decides. */
  readonly kinds?: readonly FaultKind[] | undefined;
  /** Overrides the settings that the seed would choose. */
  readonly settings?: Partial<Settings> | undefined;
  /** Receives a line for each event of the run. */
  readonly trace?: (line: string) => void;
}

/** The result of a run. */
export interface RunResult {
  readonly seed: number;
  readonly settings: Settings;
  readonly plan: readonly PlannedFault[];
  /** The first broken guarantee, or undefined if all were kept. */
  readonly violation: Violation | undefined;
  readonly simulatedMs: number;
  readonly events: number;
  readonly revisions: number;
  readonly acknowledged: number;
  readonly terms: number;
  readonly undecidedHistories: number;
  readonly faultCounts: ReadonlyMap<string, number>;
  /** How often each coverage mark was reached. */
  readonly marks: ReadonlyMap<string, number>;
  /** How many copies of disks were recovered. */
  readonly recoveries: number;
}

/** Runs a cluster and its clients, from the first start to the final checks. The seed alone determines everything. */
export async function simulate(options: RunOptions): Promise<RunResult> {
  const { seed, faults, kinds, trace: listener } = options;
  const random = new SeededRandom(seed);
  const workloadKind = await loadWorkload(options.settings?.workload);
  const settings = {
    ...settingsOf(random.fork('settings'), options.settings),
    ...workloadKind?.settings(random.fork('workload')),
    ...options.settings,
  };
  if (settings.members < 3) settings.stopDrills = 0;
  // Without pre-vote, a member that lags can spoil any number of elections, and no drill could expect a leader.
  settings.preVote ||= settings.drills + settings.stopDrills > 0;
  // A cluster has either a past, with an index and a revision, or none.
  if (settings.firstIndex === 0) settings.firstRevision = 1;
  // Drills expect the speed that the limits of production allow.
  if (settings.drills + settings.leaseDrill + settings.stopDrills > 0) settings.knobPercent = 0;
  Object.assign(settings, settingsOfLeaseDrill(settings));
  if (settings.backupDays > 0) return simulateBackupDays(random, settings, listener);
  const drawn = planFaults(random.fork('plan'), settings, kinds);
  const plan = drawn.filter(({ number }) => !faults || faults.includes(number));
  const clock = new VirtualClock();
  const violations = new Violations();
  const trace = new Trace(clock, listener);
  const history = new AgreedHistory(violations, settings.firstRevision);
  const safety = new RaftSafety(violations);
  const cluster = new SimulatedCluster({
    clock,
    random: random.fork('cluster'),
    settings,
    trace,
    violations,
    history,
    safety,
  });
  if (plan.some(({ kind }) => kind === 'hold-ups')) {
    cluster.holdUps = new HoldUps((machine, point) => {
      trace.tell(machine.name, () => `waits at ${point}`);
      cluster.happened(machine, point);
    });
  }
  if (settings.firstIndex > 0) await writeOldDirectories(cluster);
  const observed = new Observed();
  observed.heard(settings.firstRevision);
  const operator = new Operator(cluster);
  const injector = new FaultInjector(cluster, operator);
  const losses = settings.diskLosses > 0 ? new DiskLosses(cluster, operator) : undefined;
  const clients = makeClients(cluster, observed, settings);
  const workload = workloadKind?.create(cluster, observed);
  trace.tell('run', () => `seed ${seed}: ${JSON.stringify(settings)}`);
  const onStray = (error: unknown) => violations.addError('no stray rejection', error);
  process.on('unhandledRejection', onStray);
  const marks = new Map<string, number>();
  const onMark = (name: string) => {
    marks.set(name, (marks.get(name) ?? 0) + 1);
    const { acting } = cluster;
    if (!acting) return;
    trace.tell(acting.name, () => `reaches "${name}"`);
    cluster.disks.reached(acting, name);
    injector.reached(acting, name);
    cluster.happened(acting, name);
  };
  let undecidedHistories = 0;
  try {
    if (settings.busy === 0) await checkSharing(random.fork('sharing'));
    listenToMarks(onMark);
    listenToPauses((own) => injector.beginsWork(own));
    turnKnobs((name, small) => {
      // Faults that damage pages know their usual size.
      if (name === 'newPageBytes' && settings.busy === 0) return undefined;
      const own = random.fork(`knob ${name}`);
      // Real clusters are often busy enough for thrifty replication, and simulated ones seldom.
      if (name === 'thriftyRateMin') return own.oneIn(3) ? undefined : small;
      // Freeing an entry changes nothing unless it is a mistake, so every run frees as many as it can.
      if (name === 'ownedEntryBytesMin') return small;
      return drawKnob(own, settings, small, (max) => trace.tell('run', () => `${name} is ${max}`));
    });
    // No request may fail in a drill, so the faults wait for its end. Fewer than three members have no failover.
    const hasDrills = settings.drills > 0 && settings.members >= 3;
    injector.supervise();
    for (const client of clients.all) client.start();
    workload?.start();
    if (hasDrills) await new FailoverDrills(cluster).run(settings.drills);
    await new LeaseDrill(cluster).run();
    await new RecoveryDrill(cluster, operator).run();
    await new StopDrills(cluster, operator).run();
    injector.start(plan);
    observed.isRush = true;
    losses?.start();
    if (settings.updatePeerUrls > 0) void operator.updatePeerUrls(clock.monotonicMs() + settings.faultsMs);
    await passTime(clock, settings.faultsMs, violations);
    trace.tell('run', () => 'faults end');
    injector.heal();
    observed.isRush = false;
    workload?.heal();
    if (!cluster.mayStop) await losses?.finish();
    if (cluster.backups) cluster.backups.isUnreliable = false;
    cluster.repairs.isUnreliable = false;
    const isHealed = await checkHealed({
      clock,
      cluster,
      injector,
      operator,
      clients,
      observed,
      history,
      violations,
      workload,
    });
    if (isHealed && cluster.backups && !violations.first) {
      // The longest pause after a failure, and the time in which changes are stored.
      await passTime(clock, 80_000, violations);
      await checkBackups(cluster.backups, history, random.fork('restores'));
    }
    if (!violations.first) {
      cluster.acting = undefined;
      checkRefusedWrites(history, observed);
      const [restored] = cluster.running;
      if (isHealed && restored && settings.busy === 0) await checkRestored(restored);
      if (isHealed && settings.busy === 0) await checkRecoveries(cluster);
      checkExclusive(clients.lockers.flatMap(({ holdings }) => holdings));
      undecidedHistories = checkHistories(history, observed.operations);
    }
  } catch (error) {
    violations.addError('no exception', error);
  } finally {
    listenToMarks(undefined);
    listenToPauses(undefined);
    turnKnobs();
    process.off('unhandledRejection', onStray);
  }
  const { first } = violations;
  if (first) trace.tell('run', () => `broken promise: ${first.message}`);
  return {
    seed,
    settings,
    plan,
    violation: first,
    simulatedMs: clock.monotonicMs(),
    events: cluster.events,
    revisions: history.lastRevision - history.firstRevision,
    acknowledged: observed.acknowledged,
    terms: safety.terms,
    undecidedHistories,
    faultCounts: new Map([...injector.counts, ...(losses?.counts ?? [])]),
    marks,
    recoveries: cluster.disks.recoveries,
  };
}

function drawKnob(random: SeededRandom, { knobPercent }: Settings, small: number, tell: (max: number) => void) {
  if (random.below(100) >= knobPercent) return undefined;
  const max = small * ([1, 1, 2, 4, 8][random.below(5)] ?? 1);
  tell(max);
  return max;
}

async function simulateBackupDays(
  random: SeededRandom,
  settings: Settings,
  listener: RunOptions['trace'],
): Promise<RunResult> {
  const world = new World(random.fork('backup days'), listener);
  const { violations, schedule, verifyEveryMs, format } = world;
  const days = new BackupDays(world);
  world.trace.tell('run', () => JSON.stringify({ ...schedule, verifyEveryMs, isEncrypted: format.key !== undefined }));
  const onStray = (error: unknown) => violations.addError('no stray rejection', error);
  process.on('unhandledRejection', onStray);
  await days.run(settings.backupDays).catch((error) => violations.addError('no exception', error));
  process.off('unhandledRejection', onStray);
  const entries = days.models.flatMap((model) => model.entries);
  return {
    seed: random.seed,
    settings,
    plan: [],
    violation: violations.first,
    simulatedMs: world.nowMs,
    events: entries.length,
    revisions: days.models.reduce((sum, model) => sum + model.last.revision - model.at(0).revision, 0),
    acknowledged: entries.length,
    terms: entries.filter(({ request }) => request.kind === 'nothing').length,
    undecidedHistories: 0,
    faultCounts: world.counts,
    marks: new Map(),
    recoveries: 0,
  };
}
