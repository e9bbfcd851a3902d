import {
  announcedEntryKinds,
  type ClusterMember,
  clusterMember,
  type Member,
  MemberMeasures,
  type MemberOptions,
  type PeerTransport,
} from '@quorate/member';
import { MessageType } from '@quorate/protocol';
import { describeMessage } from '@quorate/raft';
import type { SeededRandom, VirtualClock } from '@quorate/simulated-ports';
import type { AgreedHistory } from '../checks/agreed-history.ts';
import { DiskCheck } from '../checks/disk-check.ts';
import { DiskPromises } from '../checks/disk-promises.ts';
import { watchedLogger } from '../checks/flood-check.ts';
import { OnceCheck } from '../checks/once-check.ts';
import type { RaftSafety } from '../checks/raft-safety.ts';
import { SnapshotCheck } from '../checks/snapshot-check.ts';
import type { Violations } from '../checks/violation.ts';
import type { Settings } from '../run/settings.ts';
import type { Trace } from '../trace/trace.ts';
import { Backups } from './backups.ts';
import type { Life } from './member-life.ts';
import { Repairs } from './repairs.ts';
import { type MachineHost, SimulatedMember } from './simulated-member.ts';
import { SimulatedNetwork } from './simulated-network.ts';
import { simulatedPasswords } from './simulated-passwords.ts';
import { SimulatedTransport } from './simulated-transport.ts';

const clusterId = 0xc1a5n;

export interface ClusterParts {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  readonly settings: Settings;
  readonly trace: Trace;
  readonly violations: Violations;
  readonly history: AgreedHistory;
  readonly safety: RaftSafety;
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
  autoReplace: MachineHost['autoReplace'];
  /** Undefined if members do not repair their databases. */
  readonly repairs: Repairs | undefined;
  readonly safety: RaftSafety;
  readonly promises: DiskPromises;
  readonly disks: DiskCheck;
  /** The ids of the members in whose files bits were flipped. */
  readonly damagedIds: Set<bigint> = new Set();
  acting: SimulatedMember | undefined;
  readonly #snapshots: SnapshotCheck;
  readonly #once: OnceCheck;
  /** The information about the cluster that a member gets when it starts without a log. */
  readonly #bootstraps = new Map<bigint, MemberOptions['bootstrap']>();
  #nextId = 1n;

  constructor(parts: ClusterParts) {
    this.clock = parts.clock;
    this.random = parts.random;
    this.clientRandom = parts.random.fork('client network');
    this.settings = parts.settings;
    this.trace = parts.trace;
    this.violations = parts.violations;
    this.history = parts.history;
    this.safety = parts.safety;
    this.promises = new DiskPromises(parts.safety);
    this.disks = new DiskCheck(this);
    this.#once = new OnceCheck(parts.violations);
    this.backups = parts.settings.backups > 0 ? new Backups(parts.clock, parts.random.fork('backups')) : undefined;
    this.repairs = parts.settings.repairs > 0 ? new Repairs(this) : undefined;
    this.#snapshots = new SnapshotCheck(parts.clock, parts.violations, parts.settings.catchUpEntries);
    this.network = new SimulatedNetwork(parts.clock, parts.random.fork('network'), (message, fate) => {
      this.safety.see(message);
      this.promises.see(message);
      this.#snapshots.see(message);
      if (message.type === MessageType.MsgSnap && fate === 'sent') {
        const connectedSinceMs = this.network.connectedSinceMs(message.from, message.to);
        this.#snapshots.sent(message, connectedSinceMs ?? Number.POSITIVE_INFINITY);
      }
      this.trace.tell('network', () => `${fate} ${describeMessage(message)}`);
    });
    const founders = Array.from({ length: parts.settings.members }, () => this.newMember());
    const members = founders.map(({ id, url }) => clusterMember({ id, peerUrls: [url] }));
    for (const { id } of founders) this.#bootstraps.set(id, { state: 'new', memberId: id, clusterId, members });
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
    this.#bootstraps.set(member.id, { state: 'existing', memberId: member.id, clusterId, members });
    member.start();
  }

  /** Whether a machine has been told which cluster it belongs to. */
  wasTold(member: SimulatedMember): boolean {
    return this.#bootstraps.has(member.id);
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
    this.#ended += life.clock.callbacks;
    if (life.endpoint) this.#snapshots.forget(life.endpoint.id);
  }

  /** A member has opened its files. From now on, everything it applies is checked. */
  opened(machine: SimulatedMember, life: Life, member: Member): void {
    const { store, consistentIndex, watchHub } = member.state;
    const { name } = machine;
    let next = store.revision + 1;
    store.onRestore(() => {
      next = store.revision + 1;
      machine.snapshotsInstalled++;
      this.#snapshots.installed(machine.id, consistentIndex.index);
      this.trace.tell(name, () => `replaces its database with a leader's, at revision ${store.revision}`);
    });
    store.onChange((revision, changes) => {
      if (life.clock.isDead) return;
      if (revision !== next) this.violations.add('revisions', `${name} applies ${revision} after ${next - 1}`);
      next = revision + 1;
      this.history.applied(name, revision, changes, consistentIndex, this.clock.monotonicMs());
    });
    this.backups?.opened(life, member, () => this.history.lastRevision);
    this.trace.tell(name, () => `runs at revision ${store.revision}, ${watchHub.counts.streams} streams`);
  }

  optionsOf(machine: SimulatedMember, life: Life): MemberOptions {
    const { settings } = this;
    const bootstrap = this.#bootstraps.get(machine.id);
    if (!bootstrap) throw new Error(`${machine.name} was told of no cluster`);
    return {
      clock: life.clock,
      random: this.random.fork(`member ${machine.id} ${life.number}`),
      disk: machine.disk,
      logger: watchedLogger(machine.name, this.clock, this.violations),
      createTransport: (): PeerTransport =>
        new SimulatedTransport(this.network, machine.id, life, machine.isOld ? [] : announcedEntryKinds),
      remote: this.#remoteOf(life),
      auth: { tokens: { simpleTtlMs: 300_000 }, passwords: simulatedPasswords, passwordChecksMax: 1 },
      measures: new MemberMeasures(),
      onApplied: (kind) => {
        if (machine.isOld && announcedEntryKinds.includes(kind)) {
          this.violations.add('members get only entries that they can apply', `${machine.name} gets ${kind}`);
        }
        const member = life.member ?? life.stopping;
        if (member) this.history.requestApplied(kind, member.state.store.revision);
        if (member && !life.clock.isDead) this.#once.applied(member, kind);
        if (life.member && !life.clock.isDead) this.backups?.applied(life.member);
      },
      onLeaderChanged: (leaderId, isLeader) => {
        this.trace.tell(
          machine.name,
          () => `follows m${leaderId}${isLeader ? ', itself' : ''} in term ${life.member?.term}`,
        );
        if (isLeader && life.member) this.safety.leads(machine.id, life.member.term);
      },
      name: machine.name,
      clientUrls: [`http://${machine.name}:2379`],
      dataDirectory: '/data',
      bootstrap,
      heartbeatMs: settings.heartbeatMs,
      electionMs: settings.electionMs,
      preVote: settings.preVote,
      leaderPriority: machine.priority,
      electionTickAdvance: true,
      requestBytesMax: 1_572_864,
      quotaBytes: settings.quotaBytes,
      snapshotEntries: settings.snapshotEntries,
      catchUpEntries: settings.catchUpEntries,
      walSegmentsMax: settings.walSegmentsMax,
      snapshotFilesMax: settings.snapshotFilesMax,
      learnersMax: 1,
      strictReconfigCheck: true,
      walSegmentBytes: settings.walSegmentBytes,
      databaseCacheBytes: settings.databaseCacheBytes,
      batchIntervalMs: settings.batchIntervalMs,
      batchOperationsMax: settings.batchOperationsMax,
      compactionBatchMax: settings.compactionBatchMax,
      // Few keys are deleted at a time, and yet some deletions should take several turns.
      deletionBatchMax: Math.ceil(settings.compactionBatchMax / 5),
      compactionPauseMs: 10,
      leaseCheckpointSeconds: settings.leaseCheckpointSeconds,
      ...this.repairs?.optionsOf(machine, life),
    };
  }

  #remoteOf(life: Life): MemberOptions['remote'] {
    const ask = <T>(urls: readonly string[], question: (member: Member) => Promise<T>): Promise<T> => {
      const callee = this.byUrls(urls);
      const { endpoint } = life;
      if (!callee || !endpoint) return Promise.reject(new Error('unknown member'));
      return this.network.call(endpoint, callee.id, () =>
        callee.member ? question(callee.member) : Promise.reject(new Error('not running')),
      );
    };
    return {
      serverVersion: (urls) => ask(urls, async () => '3.7.1'),
      renewLease: (urls, id) => ask(urls(), (member) => member.leases.renewHere(id)),
      leaseTimeToLive: (urls, id, keys) =>
        ask(urls(), async (member) => (await member.leases.timeToLiveHere(id, keys)).lease),
      promote: (urls, id) => ask(urls, (member) => member.membershipRequests.promoteHere(id)),
    };
  }
}
