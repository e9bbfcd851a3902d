import {
  type AppliedEntry,
  hasRun,
  type InitialCluster,
  type Machine,
  type Member,
  type MemberBootstrap,
  type MemberSettings,
} from '@quorate/member';
import type { LogFields, Logger } from '@quorate/ports';
import type { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { MessageType } from '@quorate/protocol';
import { describeMessage } from '@quorate/raft';
import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { AgreedHistory } from '../checks/agreed-history.ts';
import { ApplyCheck } from '../checks/apply-check.ts';
import { CommitCheck } from '../checks/commit-check.ts';
import { DiskCheck } from '../checks/disk-check.ts';
import { DiskPromises } from '../checks/disk-promises.ts';
import { watchedLogger } from '../checks/flood-check.ts';
import { LeaseTimes } from '../checks/lease-times.ts';
import { OnceCheck } from '../checks/once-check.ts';
import { RaftRules } from '../checks/raft-rules.ts';
import type { RaftSafety } from '../checks/raft-safety.ts';
import { checkLogged, checkRepairedMember } from '../checks/recovery-invariants.ts';
import { checkRetention, noteNewLeader } from '../checks/retention-check.ts';
import { SnapshotCheck } from '../checks/snapshot-check.ts';
import { TokenTimes } from '../checks/token-times.ts';
import type { Violations } from '../checks/violation.ts';
import { StateModel } from '../model/state-model.ts';
import type { Settings } from '../run/settings.ts';
import type { Trace } from '../trace/trace.ts';
import { Backups } from './backups.ts';
import type { HoldUps } from './hold-ups.ts';
import type { Life } from './member-life.ts';
import { memberSettings } from './member-settings.ts';
import { Repairs } from './repairs.ts';
import { SimulatedCall } from './simulated-call.ts';
import { simulatedMachine } from './simulated-machine.ts';
import { type MachineHost, type MemberProcess, SimulatedMember } from './simulated-member.ts';
import { lastingEntry, SimulatedNetwork } from './simulated-network.ts';

export const clusterId = 0xc1a5n;

export interface ClusterParts {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  readonly settings: Settings;
  readonly trace: Trace;
  readonly violations: Violations;
  readonly history: AgreedHistory;
  readonly safety: RaftSafety;
}

/** What a run with lost disks watches and changes. */
interface ReplacementWatch {
  readonly check: { readonly lostIds: ReadonlySet<bigint>; starts(machine: SimulatedMember, id: bigint): void };
  readonly unmounted: ReadonlySet<SimulatedMember>;
  logged(machine: SimulatedMember, life: Life, message: string, fields: LogFields): void;
}

/** The machines of a cluster and the network between them. */
export class SimulatedCluster implements MachineHost {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  /** Decides how long clients' calls take. */
  readonly clientRandom: SeededRandom;
  readonly settings: Settings;
  readonly trace: Trace;
  readonly violations: Violations;
  readonly history: AgreedHistory;
  readonly network: SimulatedNetwork;
  readonly members: SimulatedMember[] = [];
  /** Undefined if the cluster is not backed up. */
  readonly backups: Backups | undefined;
  autoReplace: ReplacementWatch | undefined;
  /** Only in runs that need them do members have failpoints, which production lacks. */
  holdUps: HoldUps | undefined;
  readonly repairs: Repairs;
  readonly safety: RaftSafety;
  readonly promises: DiskPromises;
  readonly disks: DiskCheck;
  readonly model: StateModel;
  readonly rules: RaftRules;
  readonly applies: ApplyCheck;
  readonly leaseTimes: LeaseTimes;
  readonly tokenTimes: TokenTimes;
  /** The first response to HashKV for each revision and compaction. */
  readonly hashes: Map<string, number> = new Map();
  /** Whether so many members may have bad data that the cluster may need an operator. */
  mayStop = false;
  /** Whether the key of `spoilRecord` was written. */
  hasDecoy = false;
  /** The members that existed when that record was written. */
  idsBeforeDecoy: readonly bigint[] = [];
  /** The ids of the members whose files were damaged. */
  readonly damagedIds: Set<bigint> = new Set();
  /** Called when a member reaches a mark, or a fault hits it. */
  readonly onEvent: ((machine: SimulatedMember, event: string) => void)[] = [];
  acting: SimulatedMember | undefined;
  readonly #snapshots: SnapshotCheck;
  readonly #once: OnceCheck;
  readonly #commits: CommitCheck;
  /** The flags of each machine that was told which cluster it belongs to. */
  readonly #initialClusters = new Map<SimulatedMember, InitialCluster>();
  /** Those whose `--initial-cluster` was edited: that asks `--update-peer-urls` to act, once. */
  readonly #edited = new Set<SimulatedMember>();
  #nextId = 1n;
  /** When a member last ended in the middle of a large request. */
  #changeCutOffMs = Number.NEGATIVE_INFINITY;

  constructor(parts: ClusterParts) {
    this.clock = parts.clock;
    this.random = parts.random;
    this.clientRandom = parts.random.fork('client network');
    this.settings = parts.settings;
    this.trace = parts.trace;
    this.violations = parts.violations;
    this.history = parts.history;
    this.safety = parts.safety;
    this.model = new StateModel(parts.settings);
    this.promises = new DiskPromises(parts.safety);
    this.rules = new RaftRules(this);
    this.applies = new ApplyCheck(this.model, parts.history, parts.random.fork('applies'));
    this.leaseTimes = new LeaseTimes(parts.clock, this.model, parts.settings);
    this.tokenTimes = new TokenTimes(parts.settings);
    this.disks = new DiskCheck(this);
    this.#once = new OnceCheck(parts.violations);
    this.#commits = new CommitCheck(parts.violations);
    this.backups =
      parts.settings.backups > 0 ? new Backups(parts.clock, parts.random.fork('backups'), parts.settings) : undefined;
    this.repairs = new Repairs(parts.random.fork('repairs'));
    this.#snapshots = new SnapshotCheck(parts.clock, parts.violations, parts.settings.catchUpEntries);
    this.network = new SimulatedNetwork(parts.clock, parts.random.fork('network'), (message, fate) => {
      this.safety.see(message);
      this.rules.sent(message);
      this.promises.see(message);
      this.#snapshots.see(message);
      if (message.type === MessageType.MsgSnap && fate === 'sent') {
        const connectedSinceMs = this.network.connectedSinceMs(message.from, message.to);
        this.#snapshots.sent(message, connectedSinceMs ?? Number.POSITIVE_INFINITY);
      }
      this.trace.tell('network', () => `${fate} ${describeMessage(message)}`);
    });
    this.network.isOrdered = parts.settings.busy + parts.settings.knobPercent > 0;
    this.network.onArrival = (message) => this.rules.arrived(message);
    const founders = Array.from({ length: parts.settings.members }, () => this.newMember());
    const members = founders.map(({ id, url }) => clusterMember({ id, peerUrls: [url] }));
    for (const machine of founders)
      this.#tell(machine, members, { state: 'new', memberId: machine.id, clusterId, members });
  }

  /** Creates a machine that is not part of the cluster yet. */
  newMember(): SimulatedMember {
    const member = new SimulatedMember(this, this.#nextId++);
    const random = this.random.fork(`clock of ${member.name}`);
    const { driftMax } = this.settings;
    member.skew = {
      rate: 1 + driftMax * (random.below(2001) / 1000 - 1),
      offsetMs: random.below(1_000_000),
      wallOffsetMs: random.below(200_000) - 100_000,
    };
    if (this.settings.priorities > 0) member.priority = random.below(5) - 2;
    this.members.push(member);
    return member;
  }

  /** Starts a machine, after the cluster has added its member. */
  join(member: SimulatedMember, members: readonly ClusterMember[]): void {
    this.#tell(member, members);
    member.start();
  }

  #tell(machine: SimulatedMember, members: readonly ClusterMember[], founding?: MemberBootstrap): void {
    const named = members.map(({ peerUrls }) => [this.byUrls(peerUrls)?.name ?? '', peerUrls] as const);
    if (String([...(this.#initialClusters.get(machine)?.members ?? named)]) !== `${named}`) this.#edited.add(machine);
    this.#initialClusters.set(machine, { members: new Map(named), founding });
  }

  /** Whether a machine has been told which cluster it belongs to. */
  wasTold(member: SimulatedMember): boolean {
    return this.#initialClusters.has(member);
  }

  get running(): SimulatedMember[] {
    return this.members.filter((member) => member.isRunning);
  }

  get leader(): SimulatedMember | undefined {
    return this.running
      .filter(({ member }) => member?.leadership.isLeader)
      .sort((a, b) => (b.member?.term ?? 0) - (a.member?.term ?? 0))[0];
  }

  byUrls(urls: readonly string[]): SimulatedMember | undefined {
    return this.members.find(({ url }) => urls.includes(url));
  }

  /** The number of callbacks run by all processes, plus the messages delivered. */
  #ended = 0;
  get events(): number {
    let events = this.#ended + this.network.delivered;
    for (const { life } of this.members) events += life?.clock.callbacks ?? 0;
    return events;
  }

  /** Adds the callbacks of a process that has ended. */
  lifeEnded(life: Life): void {
    if (life.clock.isDead) this.#ended += life.clock.callbacks;
    if (life.endpoint) this.#snapshots.forget(life.endpoint.id);
    if (isChanging(life)) this.#changeCutOffMs = this.clock.monotonicMs();
  }

  /** Whether a member has begun to apply a large request that it has not finished, also one that has ended since. */
  hasUnfinishedChange(sinceMs: number): boolean {
    return this.#changeCutOffMs >= sinceMs || this.members.some(({ life }) => isChanging(life));
  }

  /** A member has reached a mark or waits at a failpoint, or a fault hits it. */
  happened(machine: SimulatedMember, event: string): void {
    const { member } = machine;
    if (member && event === 'a snapshot is accepted')
      this.violations.guard(() => this.applies.replacing(machine.name, member));
    if (member && event === 'a snapshot is recorded') this.backups?.recordedSnapshot(member);
    if (member) this.#commits.happened(machine.name, member, event);
    for (const listener of this.onEvent) listener(machine, event);
  }

  /** A member has opened its files. From now on, everything it applies is checked. */
  opened(machine: SimulatedMember, life: Life, member: Member): void {
    const { store, consistentIndex, watchHub } = member.state;
    const { name } = machine;
    this.autoReplace?.check.starts(machine, member.id);
    checkRepairedMember(this.violations, this.promises, machine, member);
    machine.trouble.opened();
    let next = store.revision + 1;
    store.onRestore(() => {
      next = store.revision + 1;
      machine.snapshotsInstalled++;
      this.applies.restored(member);
      this.tokenTimes.restored(life);
      this.#snapshots.installed(machine.id, consistentIndex.index);
      this.trace.tell(name, () => `replaces its database with a leader's, at revision ${store.revision}`);
    });
    store.onChange((revision, changes) => {
      if (life.clock.isDead) return;
      if (revision !== next) this.violations.add('revisions', `${name} applies ${revision} after ${next - 1}`);
      next = revision + 1;
      this.history.applied(name, revision, changes, consistentIndex, this.clock.monotonicMs());
    });
    this.violations.guard(() => this.applies.compare(`${name}, which starts,`, member.state));
    this.backups?.opened(member, () => this.history.lastRevision);
    this.trace.tell(name, () => `runs at revision ${store.revision}, ${watchHub.counts.streams} streams`);
  }

  settingsOf(machine: SimulatedMember): MemberSettings {
    // The operator corrects the flags of a machine until it has joined, and then leaves them as they are.
    const members = this.leader?.member?.state.membership.list() ?? [];
    const isFounder = this.#initialClusters.get(machine)?.founding !== undefined;
    const isJoining = members.some((each) => each.peerUrls.includes(machine.url) && !hasRun(each));
    if (!isFounder && isJoining) this.#tell(machine, members);
    const initialCluster = this.#initialClusters.get(machine);
    if (!initialCluster) throw new Error(`${machine.name} was told of no cluster`);
    return { ...memberSettings(this.settings, machine, initialCluster), lostMemberIds: machine.lostMemberIds };
  }

  portsOf(machine: SimulatedMember, process: MemberProcess): Machine {
    return simulatedMachine(this, machine, process);
  }

  /** Passes the lines that a member logs to the trace and the checks. */
  loggerOf(machine: SimulatedMember, process: MemberProcess): Logger {
    const watched = watchedLogger(machine.name, this.clock, this.violations);
    const say: Logger['info'] = (message, fields = {}) => {
      const { life } = process;
      watched.info(message, fields);
      if (life.clock.isDead) return;
      const detail = fields.reason ?? fields.error ?? fields['member-id'] ?? '';
      this.trace.tell(machine.name, () => `logs "${message}" ${detail}`);
      if (message === 'saved snapshot to disk') this.#snapshots.saved(machine.id, Number(fields['snapshot-index']));
      if (message === 'starting auto compaction') {
        checkRetention(this, Number(fields.revision));
      }
      if ('suspected-member-id' in fields && !this.hasDecoy && !this.members.some(({ isDamaged }) => isDamaged)) {
        this.violations.add('healthy members agree', `${machine.name} logs "${message}" ${JSON.stringify(fields)}`);
      }
      // No machine changes its address. Damage may take the note that the list was applied.
      if (message.startsWith('the cluster has the peer URLs') && !this.#edited.delete(machine) && !machine.isDamaged) {
        this.violations.add('a flag that was left in place does nothing', `${machine.name} logs "${message}"`);
      }
      if (Array.isArray(fields['waits-for'])) life.waitsFor = fields['waits-for'].map((id) => BigInt(`0x${id}`));
      checkLogged(this.violations, machine, message, fields);
      this.autoReplace?.logged(machine, life, message, fields);
    };
    return { debug() {}, info: say, warn: say, error: say };
  }

  hooksOf(machine: SimulatedMember, process: MemberProcess): NonNullable<Machine['hooks']> {
    return {
      ...(this.holdUps && { failpoints: this.holdUps.failpointsOf(machine, process.life.clock) }),
      onOpening: (options) => {
        if (!process.life.clock.isDead) machine.options = options;
      },
      onApplied: (kind, lent) => {
        const applied = { ...lent, entry: lastingEntry(lent.entry) };
        const { life } = process;
        const member = life.member ?? life.stopping;
        if (member) this.history.requestApplied(kind, member.state.store.revision);
        if (member && !life.clock.isDead) this.violations.guard(() => this.#applied(machine, life, member, applied));
        if (member && !life.clock.isDead) this.#once.applied(member, kind);
        if (member && !life.clock.isDead) this.backups?.applied(member);
        if (applied.entry.index !== life.failingIndex) return;
        life.hadDiskFault = true;
        life.failedIndex = applied.entry.index;
        throw new Error(`entry ${life.failingIndex} has an injected failure`);
      },
      onLeaderChanged: (leaderId, isLeader) => {
        const { life } = process;
        this.trace.tell(
          machine.name,
          () => `follows m${leaderId}${isLeader ? ', itself' : ''} in term ${life.member?.term}`,
        );
        if (isLeader && life.member) this.safety.leads(machine.id, life.member.term);
        const member = life.member ?? life.stopping;
        if (!isLeader || !member || life.clock.isDead) return;
        this.rules.elected(member);
        noteNewLeader(this, life);
      },
    };
  }

  #applied({ name }: SimulatedMember, life: Life, member: Member, applied: AppliedEntry): void {
    const isNew = applied.entry.index > this.model.latest.index;
    this.#commits.applied(name, member);
    this.rules.applied(member, applied.entry);
    const step = this.applies.applied(name, member, applied);
    if (applied.call instanceof SimulatedCall) applied.call.step = step;
    if (step.asked?.kind === 'authenticate') this.tokenTimes.learned(life, step.index, this.clock.monotonicMs());
    if (isNew) this.leaseTimes.applied(step);
  }
}

function isChanging(life: Life | undefined): boolean {
  return (life?.member ?? life?.stopping)?.state.backend.unfinishedChange !== undefined;
}
