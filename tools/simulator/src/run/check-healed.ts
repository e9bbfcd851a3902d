import { Database } from '@quorate/bbolt';
import type { Member } from '@quorate/member';
import { isCompacting } from '@quorate/mvcc-store';
import { SimulatedDisk, type VirtualClock } from '@quorate/ports/simulated';
import { LeaseRevokeRequest, PutRequest } from '@quorate/protocol';
import { encodeMembers } from '@quorate/snapshot/cluster';
import type { Workload } from '../bridge/workload.ts';
import type { AgreedHistory } from '../checks/agreed-history.ts';
import { isDifferenceUnknown } from '../checks/alarm-check.ts';
import { checkRecords, checkStored } from '../checks/state-check.ts';
import { Violation, type Violations } from '../checks/violation.ts';
import { asRoot } from '../clients/as-root.ts';
import type { Clients } from '../clients/make-clients.ts';
import type { Observed } from '../clients/observed.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { lastOpenings } from '../faults/aims.ts';
import type { FaultInjector } from '../faults/fault-injector.ts';
import { hasRoomEverywhere, isAlarmRaised } from '../faults/fill-space.ts';
import type { Operator } from '../faults/operator.ts';
import { checkOutage, dispensableOf } from './check-outage.ts';
import { passTime } from './pass-time.ts';

/** How long the cluster may take to recover once all faults have ended, in simulated milliseconds. */
const recoveryMsMax = 60_000;
/** For how much of that time steered faults may draw further ones, in milliseconds. A chain need not end by itself. */
const chainMsMax = recoveryMsMax / 2;
/**
 * How long it may take until all unrenewed leases are gone, in milliseconds. This covers the full TTL by the slowest
 * clock, restarted by a new leader, plus the time to revoke them.
 */
const leasesEndMsMax = 30_000;
/** How long a cluster with too many damaged members is watched while it repairs what it can, in milliseconds. */
const wreckMs = 25_000;
/** How long compactions and database commits may take to finish, in milliseconds. */
const settleMs = 1_500;

/** Time for the rest of one pass of the scrub and all of the next, in milliseconds: with `repairs`, and by default. */
const scrubMsMax = { fast: 5_000, usual: 30_000 };

export interface HealedRun {
  readonly clock: VirtualClock;
  readonly cluster: SimulatedCluster;
  readonly injector: FaultInjector;
  readonly operator: Operator;
  readonly clients: Clients;
  readonly observed: Observed;
  readonly history: AgreedHistory;
  readonly violations: Violations;
  readonly workload?: Workload | undefined;
}

/**
 * Checks that the cluster recovers in time, all members hold the same data, watchers have received everything, and no
 * lease outlives its TTL. No member that runs is restarted until all that holds. Then the power fails, and the data
 * must still be the same. Returns false if the cluster was free to stop instead.
 */
export async function checkHealed(run: HealedRun): Promise<boolean> {
  const { clients, cluster } = run;
  if (cluster.mayStop) {
    // The clients go on, and check whatever it still serves.
    await passTime(run.clock, wreckMs, run.violations);
    const isKnown = () => !cluster.leader || !isDifferenceUnknown(cluster);
    for (let ms = 0; ms < recoveryMsMax && !isKnown(); ms += 1_000) await passTime(run.clock, 1_000, run.violations);
    if (!isKnown()) run.violations.add('members find out that they differ', describeMembers(run));
    return false;
  }
  for (const { trouble } of cluster.members) trouble.operationsToPowerCut = undefined;
  const minority = cluster.settings.outage > 0 && !run.operator.isBusy ? dispensableOf(cluster) : [];
  if (minority.length > 0)
    await checkOutage(cluster, minority, (promise, holds) => until(run, promise, recoveryMsMax, holds));
  await until(run, 'live again', recoveryMsMax, () => cluster.leader !== undefined && allRun(run));
  await checkRepaired(run);
  // Clients continue for a while on the healed cluster, and must be served.
  const before = run.observed.acknowledged;
  await until(run, 'clients are served again', recoveryMsMax, () => run.observed.acknowledged >= before + 10);
  await checkEachServes(run);
  await checkOpenings(run);
  if (run.workload) await finishWorkload(run, run.workload);
  for (const client of clients.all) if (!clients.watchers.some((watcher) => watcher === client)) client.stop();
  await until(run, 'every request ends', recoveryMsMax, () =>
    clients.all.every((client) => client.isIdle || clients.watchers.some((watcher) => watcher === client)),
  );
  revokeLongLeases(run);
  const leasesLastMsMax = 1_250 * cluster.settings.leaseTtlSecondsMax;
  await until(run, 'every lease ends', leasesLastMsMax + leasesEndMsMax, () =>
    cluster.running.every(({ member }) => member?.state.lessor.count === 0),
  );
  await until(run, 'all members catch up', recoveryMsMax, () => allAreEven(run));
  await until(run, 'all know the same members', recoveryMsMax, () => allKnowTheSame(run));
  await until(run, 'all meter the same usage', recoveryMsMax, () => allMeterTheSame(run));
  checkNoKeyOutlivesItsLease(run);
  await until(run, 'watchers hear of everything', recoveryMsMax, () =>
    clients.watchers.every((watcher) => watcher.hasHeard(run.history.lastRevision)),
  );
  await until(run, 'no received database is left', recoveryMsMax, () => hasNoReceivedDatabase(run));
  await checkAtRest(run);
  await checkLastTombstone(run);
  for (const watcher of clients.watchers) watcher.stop();
  await checkAtRest(run);
  return true;
}

/**
 * Leads the cluster into one rare state after another. Amid the faults of the plan, few of these chains would get far,
 * and the next restart would hide what they leave behind.
 */
async function checkOpenings(run: HealedRun): Promise<void> {
  const { cluster, injector } = run;
  const steering = injector.resumeSteering();
  if (!steering) return;
  const isCalm = () => !injector.hasOpenFaults && cluster.leader !== undefined && allRun(run);
  const untilCalm = async () => {
    steering.quietFromMs = run.clock.monotonicMs() + chainMsMax;
    await until(run, 'live again', recoveryMsMax, isCalm);
    steering.quietFromMs = Number.POSITIVE_INFINITY;
  };
  const openings = steering.drawOpenings();
  for (const [at, opening] of openings.entries()) {
    await untilCalm();
    if (run.violations.first) break;
    // What follows may replace a member's state, and with it any difference.
    if (at === 0 || opening === openings.find((each) => lastOpenings.includes(each))) compareStates(run);
    if (!steering.open(opening)) continue;
    await untilCalm();
    await checkEachServes(run);
  }
  await checkRepaired(run);
  await untilCalm();
  injector.heal();
  await checkEachServes(run);
}

function compareStates({ cluster }: HealedRun): void {
  for (const { name, member } of cluster.running) {
    if (!member || member.state.isReplacing || member.state.backend.unfinishedChange) continue;
    cluster.applies.compare(name, member.state);
    checkStored(name, member.state, cluster.model);
  }
}

/** Clients move on from a member that is stuck, so each voter is asked for a write, a read and a commit of its own. */
async function checkEachServes(run: HealedRun): Promise<void> {
  const put = PutRequest.create({ key: Buffer.from('served') });
  const states = new Map<Member, 'asked' | 'served'>();
  const hasServed = (machine: SimulatedMember) => {
    const { member, id } = machine;
    if (member?.state.membership.get(id)?.isLearner !== false) return true;
    if (states.has(member)) return states.get(member) === 'served';
    states.set(member, 'asked');
    const ask = async () => {
      await member.propose('put', put, PutRequest.encode(put), asRoot(member));
      await member.linearizableBarrier();
      await member.state.backend.forceCommit();
    };
    machine.call(ask).then(
      () => states.set(member, 'served'),
      () => states.delete(member),
    );
    return false;
  };
  await until(run, 'every member serves again', recoveryMsMax, () => run.cluster.running.map(hasServed).every(Boolean));
}

/** Checks that the members finish their background work, and then have the data of the model. */
async function checkAtRest(run: HealedRun): Promise<void> {
  const { cluster } = run;
  // If all keys have been deleted, HashKV depends on the progress of a compaction, as in etcd.
  const isAtRest = () => allAreEven(run) && hasCompacted(run);
  await until(run, 'every copy is confirmed', recoveryMsMax, () =>
    cluster.running.every(({ member }) => !member?.databaseNotes.copy),
  );
  await until(run, 'every compaction ends', recoveryMsMax, isAtRest);
  if (!run.violations.first) await checkHashes(run);
  await until(run, 'every compaction ends', recoveryMsMax, isAtRest);
  if (run.violations.first) return;
  compareStates(run);
  for (const { name, member } of cluster.running) if (member) checkRecords(name, member.state, cluster.model);
}

async function finishWorkload(run: HealedRun, workload: Workload): Promise<void> {
  if (run.violations.first) return;
  let isFinished = false;
  void workload
    .finish()
    .catch((error) => run.violations.addError('the workload finishes', error))
    .then(() => (isFinished = true));
  await until(run, 'the workload finishes', 5 * recoveryMsMax, () => isFinished);
}

/** Waiting for leases takes much of a run's time, and `LeaseTimes` has checked the deadlines of these. */
function revokeLongLeases({ cluster: { leader, model, leaseTimes } }: HealedRun): void {
  for (const id of model.latest.leases.keys()) {
    if ((leader?.member?.state.lessor.lookup(id)?.remainingTtl ?? 0) < 2) continue;
    const request = LeaseRevokeRequest.create({ id });
    leaseTimes.revoking(id);
    leader
      ?.call((member) => member.propose('leaseRevoke', request, LeaseRevokeRequest.encode(request), asRoot(member)))
      .catch(() => {});
  }
}

/** Checks that all damage to databases is found and repaired, and that no member is lost over it. */
async function checkRepaired(run: HealedRun): Promise<void> {
  const { clock, cluster, violations } = run;
  const areWhole = () => allRun(run) && cluster.running.every(({ member }) => !member?.state.damage.found);
  await until(run, 'whole again without an operator', 3 * recoveryMsMax, areWhole);
  if (!cluster.members.some(({ isDamaged, hasDamagedPages }) => isDamaged || hasDamagedPages)) return;
  if (violations.first || (await damageIn(cluster)) === undefined) return;
  await passTime(clock, scrubMsMax[cluster.settings.repairs > 0 ? 'fast' : 'usual'], violations);
  await until(run, 'whole again without an operator', recoveryMsMax, areWhole);
  const damage = violations.first ? undefined : await damageIn(cluster);
  if (damage !== undefined) throw new Violation('the scrub finds all damage', damage);
}

/** Describes the first damaged database of a running member. */
async function damageIn({ running }: SimulatedCluster): Promise<string | undefined> {
  for (const { name, disk: original } of running) {
    const disk = new SimulatedDisk();
    disk.place('/db', original.contents('/data/member/snap/db') ?? new Uint8Array(0));
    // Opening checks every page.
    const problem = await Database.open({ disk, path: '/db' }).then(() => undefined, String);
    if (problem !== undefined) return `${name}: ${problem}`;
  }
  return undefined;
}

/**
 * Whether no received database is left over. Each must have been installed, or refused and deleted, since it is as
 * large as all the data.
 */
function hasNoReceivedDatabase({ cluster }: HealedRun): boolean {
  return cluster.running.every(({ disk }) => !disk.paths().some((path) => /^\/data\/member\/.*\.snap\.db$/.test(path)));
}

/** After all leases have ended, checks that their keys are gone too. */
function checkNoKeyOutlivesItsLease({ history, violations }: HealedRun): void {
  if (violations.first) return;
  for (const key of history.keys()) {
    const left = history.keyAt(key, history.lastRevision);
    if (left && left.lease !== 0n) {
      throw new Violation('no key outlives its lease', `${key} of revision ${left.modRevision}, lease ${left.lease}`);
    }
  }
}

/**
 * Makes the latest revision a deletion, compacts everything including it, and cuts the power. The revision must not go
 * back.
 */
async function checkLastTombstone(run: HealedRun): Promise<void> {
  const { clock, cluster, history, operator, violations } = run;
  if (violations.first) return;
  const deletion = operator.deleteAndCompact('p/a');
  let isDone = false;
  void deletion.then(() => {
    isDone = true;
  });
  await until(run, 'clients are served again', recoveryMsMax, () => isDone);
  await passTime(clock, settleMs, violations);
  for (const machine of cluster.members) machine.crash('none', 'the power goes everywhere, in the end');
  await until(run, 'live again', recoveryMsMax, () => cluster.leader !== undefined && allRun(run));
  await until(run, 'no revision goes back', recoveryMsMax, () => allAreEven(run));
  await until(run, 'watchers hear of everything', recoveryMsMax, () =>
    run.clients.watchers.every((watcher) => watcher.hasHeard(history.lastRevision)),
  );
}

function allRun({ cluster }: HealedRun): boolean {
  return cluster.members.every((machine) => machine.isGone || machine.isRunning || !cluster.wasTold(machine));
}

function allAreEven({ cluster, history }: HealedRun): boolean {
  const stores = cluster.running.flatMap(({ member }) => (member ? [member.state.store] : []));
  const compactRevision = Math.max(...stores.map((store) => store.compactRevision));
  return stores.every((store) => store.revision === history.lastRevision && store.compactRevision === compactRevision);
}

function hasCompacted({ cluster }: HealedRun): boolean {
  return cluster.running.every(({ member }) => member !== undefined && !isCompacting(member.state.backend));
}

/** Members count what a prefix takes as they apply and compact, and from scratch when they open a database. */
function allMeterTheSame({ cluster }: HealedRun): boolean {
  return new Set(cluster.running.map(({ member }) => member?.state.store.meteredBytes.join())).size <= 1;
}

function allKnowTheSame({ cluster }: HealedRun): boolean {
  const lists = cluster.running.map(({ member }) => encodeMembers(member?.state.membership.list() ?? []));
  const areNamed = cluster.running.every(({ id, name, member }) => member?.state.membership.get(id)?.name === name);
  return areNamed && new Set(lists).size === 1;
}

async function until(run: HealedRun, promise: string, withinMs: number, condition: () => boolean): Promise<void> {
  const { clock, violations, operator } = run;
  const endMs = clock.monotonicMs() + withinMs;
  while (!violations.first && (lookAfterSpace(run) || operator.isBusy || !condition())) {
    if (clock.monotonicMs() >= endMs) {
      violations.add(promise, `not within ${withinMs} ms of simulated time; ${describeMembers(run)}`);
      return;
    }
    await passTime(clock, 100, violations);
  }
}

/**
 * Has the operator make room if a member needs it, and returns true if so. A member that was down when the others made
 * room still has the full database, and may have sent it to them as its snapshot. A member that joined later replays
 * the whole log, so its database grows as full as theirs was.
 */
function lookAfterSpace({ cluster, injector, operator }: HealedRun): boolean {
  if (operator.isBusy || injector.hasOpenFaults) return false;
  if (hasRoomEverywhere(cluster) && (injector.disarmsAll || !isAlarmRaised(cluster))) return false;
  void operator.makeRoom();
  return true;
}

function describeMembers({ cluster, history, operator }: HealedRun): string {
  const members = cluster.members.map((machine) => {
    const { member, name, isGone, life } = machine;
    if (isGone) return `${name} is gone`;
    if (!member) return `${name} is ${life ? 'starting' : 'down'}`;
    const { term, leaderId, committedIndex, appliedIndex } = member.status();
    const { revision } = member.state.store;
    return `${name} follows m${leaderId} in term ${term}, applied ${appliedIndex} of ${committedIndex}, revision ${revision}, compacted ${member.state.store.compactRevision}`;
  });
  return [...members, `newest revision ${history.lastRevision}`, operator.isBusy ? 'the operator is busy' : ''].join(
    '; ',
  );
}

/** Checks that all members at the same revision and with the same compaction have the same HashKV. */
async function checkHashes({ clock, cluster, history, violations }: HealedRun): Promise<void> {
  const { compactRevision } = cluster.model.latest;
  const hashes = cluster.running.map(async ({ name, member }) => ({
    name,
    result: await member?.state.store.hashKv(0),
  }));
  let results: Awaited<(typeof hashes)[number]>[] | undefined;
  Promise.all(hashes).then(
    (all) => {
      results = all;
    },
    (error) => violations.addError('HashKV', error),
  );
  for (let ms = 0; ms < 1000 && !results; ms += 100) await passTime(clock, 100, violations);
  if (violations.first) return;
  if (!results) throw new Violation('HashKV', 'not answered within a second');
  // An automatic compaction has come between. After the last power cut, nothing is left to compact.
  if (cluster.model.latest.compactRevision !== compactRevision) return;
  const texts = results.map(
    ({ name, result }) => `${name}: ${result?.hash} of ${result?.hashRevision}/${result?.compactRevision}`,
  );
  const distinct = new Set(
    results.map(({ result }) => `${result?.hash} ${result?.hashRevision} ${result?.compactRevision}`),
  );
  if (distinct.size !== 1) throw new Violation('equal hashes', `${texts.join(', ')}; newest ${history.lastRevision}`);
}
