import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { Passwords } from '../state/auth/caller.ts';
import { silentLogger } from '@quorate/ports';
import { DeleteRangeRequest, KeyValue, LeaseGrantRequest, PutRequest, RangeRequest } from '@quorate/protocol';
import { SeededRandom, SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { Sharing } from '@quorate/scheduler';
import type { Joiner, MemberBootstrap } from '../boot/join/joiner.ts';
import { type MachineTasks, Member } from '../assembly/member.ts';
import type { MemberEnd } from '../replica/lifecycle.ts';
import { MemberMeasures } from '../state/member-measures.ts';
import type { MemberOptions } from '../replica/member-options.ts';
import { MemoryNetwork } from './memory-network.ts';

const clusterId = 0xc1a5n;
const bytes = (text: string) => new TextEncoder().encode(text);
const unreachable = () => Promise.reject(new Error('unreachable'));

/** A test that needs one of these starts it itself. */
const noTasks: MachineTasks = {
  corruption: undefined,
  backups: undefined,
  origin: undefined,
  urlUpdate: undefined,
  autoCompactor: undefined,
  autoDefragmenter: undefined,
  dataFiles: undefined,
};

/** A member of a test cluster, with its disk, which survives a restart of the member. */
export class TestMember {
  readonly id: bigint;
  readonly disk = new SimulatedDisk();
  readonly #cluster: TestCluster;
  isPublished = false;
  #member: Member | undefined;
  end: MemberEnd | undefined;
  leaderPriority = 0;
  lostMemberIds: readonly bigint[] = [];
  /** How often it has been started. */
  starts = 0;

  constructor(cluster: TestCluster, id: bigint) {
    this.#cluster = cluster;
    this.id = id;
  }

  get member(): Member {
    if (!this.#member) throw new Error(`member ${this.id} does not run`);
    return this.#member;
  }

  get isRunning(): boolean {
    return this.#member !== undefined;
  }

  async start(): Promise<void> {
    this.starts++;
    const opening = Member.open(this.#cluster.optionsOf(this), (end) => {
      this.end = end;
    });
    this.#member = await this.#cluster.finish(opening);
    this.#member.start(noTasks);
    this.isPublished = false;
    void this.#member.publish().then((isPublished) => (this.isPublished ||= isPublished));
  }

  /** Stops the member cleanly. */
  async stop(): Promise<void> {
    const stopping = this.member.stop();
    this.#member = undefined;
    await this.#cluster.finish(stopping);
  }

  /** Stops the member cleanly and starts it again. */
  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /**
   * Simulates a power failure: everything that was not synced is lost. With `all`, only the process dies and its writes
   * survive.
   */
  crash(survival: 'none' | 'all' = 'none'): void {
    this.#cluster.network.detach(this.id);
    void this.#member?.stop().catch(() => {});
    this.#member = undefined;
    this.disk.crash(survival);
  }

  async put(key: string, value: string, lease = 0n): Promise<number> {
    const request = PutRequest.create({ key: bytes(key), value: bytes(value), lease });
    const put = this.member.propose('put', request, PutRequest.encode(request));
    return (await this.#cluster.finish(put)).revision;
  }

  async delete(key: string): Promise<number> {
    const request = DeleteRangeRequest.create({ key: bytes(key) });
    const deleted = this.member.propose('deleteRange', request, DeleteRangeRequest.encode(request));
    return (await this.#cluster.finish(deleted)).deleted;
  }

  async grant(id: bigint, ttl: number): Promise<number> {
    const request = LeaseGrantRequest.create({ id, ttl });
    const granted = this.member.propose('leaseGrant', request, LeaseGrantRequest.encode(request));
    return (await this.#cluster.finish(granted)).ttl;
  }

  /** Reads a key linearizably. */
  async get(key: string): Promise<string | undefined> {
    await this.#cluster.finish(this.member.linearizableBarrier());
    return this.peek(key);
  }

  /** Reads a key from this member's own state. */
  peek(key: string): string | undefined {
    const [kv] = this.member.state.store.range(RangeRequest.create({ key: bytes(key) })).kvs;
    return kv && new TextDecoder().decode(KeyValue.decode(kv).value);
  }
}

/** A cluster in one process, with virtual time, simulated disks and an in-memory network. */
export class TestCluster {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork(this.clock);
  readonly members: TestMember[] = [];
  /** Members that tell nothing to one that votes or repairs itself. Raft and comparisons still reach them. */
  readonly silent = new Set<bigint>();
  readonly #random: SeededRandom;
  readonly #overrides: Partial<MemberOptions>;
  #founders: ClusterMember[] = [];

  constructor(size: number, overrides: Partial<MemberOptions> = {}, seed = 1) {
    this.#random = new SeededRandom(seed);
    this.#overrides = overrides;
    for (let at = 1; at <= size; at++) this.members.push(new TestMember(this, BigInt(at)));
    this.#founders = this.members.map(({ id }) => memberOf(id));
  }

  /** Creates a cluster and starts it. */
  static async started(size: number, overrides: Partial<MemberOptions> = {}): Promise<TestCluster> {
    const cluster = new TestCluster(size, overrides);
    await cluster.start();
    return cluster;
  }

  /** Starts all members and waits until they are published and know the cluster version. */
  async start(): Promise<void> {
    for (const member of this.members) await member.start();
    await this.clock.runUntil(
      () => this.running.every(({ member, isPublished }) => isPublished && member.state.clusterStore.clusterVersion),
      30_000,
    );
  }

  get running(): TestMember[] {
    return this.members.filter((member) => member.isRunning);
  }

  get leader(): TestMember {
    const leader = this.running.find(({ member }) => member.leadership.isLeader && !this.isCutOff(member.id));
    if (!leader) throw new Error('the cluster has no leader');
    return leader;
  }

  get followers(): TestMember[] {
    return this.running.filter(({ member }) => !member.leadership.isLeader);
  }

  /** The first of the followers. */
  get follower(): TestMember {
    const [follower] = this.followers;
    if (!follower) throw new Error('the cluster has no follower');
    return follower;
  }

  /** Creates a member that was added to the cluster and has no data yet. */
  addJoining(id: bigint): TestMember {
    const member = new TestMember(this, id);
    this.members.push(member);
    return member;
  }

  isCutOff(id: bigint): boolean {
    return !this.network.isConnected(id, id);
  }

  /** Advances time until a promise settles. */
  async finish<T>(promise: Promise<T>): Promise<T> {
    let settled = false;
    const done = () => {
      settled = true;
    };
    promise.then(done, done);
    await this.clock.runUntil(() => settled, 60_000);
    return promise;
  }

  /** The running member with one of these peer URLs. */
  at(urls: readonly string[], heedsSilence = true): Member {
    const urlsOf = ({ id, member }: TestMember) => (member.state.membership.get(id) ?? memberOf(id)).peerUrls;
    const source = this.running.find((each) => urlsOf(each).some((url) => urls.includes(url)));
    if (!source || (heedsSilence && this.silent.has(source.id))) throw new Error('unreachable');
    return source.member;
  }

  optionsOf({ id, disk, leaderPriority, lostMemberIds }: TestMember): MemberOptions {
    const isFounder = this.#founders.some((founder) => founder.id === id);
    const bootstrap: MemberBootstrap = this.#overrides.bootstrap ?? {
      state: isFounder ? 'new' : 'existing',
      memberId: id,
      clusterId,
      members: isFounder ? this.#founders : [...this.#founders, memberOf(id)],
    };
    return {
      clock: this.clock,
      random: this.#random.fork(`member ${id}`),
      disk,
      sharing: new Sharing({ clock: this.clock }),
      lostMemberIds,
      logger: silentLogger,
      createTransport: () => this.network.transport(id),
      remote: {
        serverVersion: async () => '3.7.1',
        renewLease: async (_urls, leaseId) => this.leader.member.leases.renewHere(leaseId),
        renewLeases: async (_urls, ids) => this.leader.member.leases.renewAllHere(ids),
        leaseTimes: async (_urls, ids) => this.leader.member.leases.timesHere(ids),
        leaseTimeToLive: async (_urls, leaseId, keys) =>
          (await this.leader.member.leases.timeToLiveHere(leaseId, keys)).lease,
        promote: async (_urls, learnerId) => this.leader.member.membershipRequests.promoteHere(learnerId),
      },
      auth: { tokens: { simpleTtlMs: 300_000 }, passwords: testPasswords, passwordChecksMax: 1 },
      name: `m${id}`,
      clientUrls: [`http://m${id}:2379`],
      dataDirectory: '/data',
      bootstrap,
      joiner: joinerOf(bootstrap),
      signal: new AbortController().signal,
      membersOf: async (urls) => this.at(urls).state.membership.list(),
      digestsOf: async (urls) => this.at(urls, false).agreement.digests,
      positionsOf: async (urls) => this.at(urls).positions,
      freeLogBytes: async () => Number.POSITIVE_INFINITY,
      wrapLog: (log) => log,
      repair: undefined,
      scrubBytesPerSecond: 0,
      heartbeatMs: 100,
      electionMs: 1000,
      preVote: true,
      leaderPriority,
      electionTickAdvance: true,
      requestBytesMax: 1_572_864,
      quotaBytes: 2 ** 31,
      snapshotEntries: 10_000,
      catchUpEntries: 5000,
      walSegmentsMax: 5,
      snapshotFilesMax: 2,
      measures: new MemberMeasures(),
      learnersMax: 1,
      strictReconfigCheck: true,
      walSegmentBytes: 256 * 1024,
      ...this.#overrides,
    };
  }
}

/** Nobody responds to a member that starts, so one without a log takes this identity. */
function joinerOf(founding: MemberBootstrap): Joiner {
  return {
    wasRemoved: false,
    name: `m${founding.memberId}`,
    peerUrls: memberOf(founding.memberId).peerUrls,
    callers: { list: () => [], async arrived() {} },
    mounts: { isMounted: async () => false, findWitness: async () => undefined },
    peers: { view: unreachable, catchUp: unreachable, replace: unreachable },
    logger: silentLogger,
    initialCluster: async () => ({ members: new Map(), founding }),
    onFounding() {},
  };
}

/** Hashes that hide nothing, because a test does not need real ones. */
const testPasswords: Passwords = {
  hash: async (password) => `hash of ${password}`,
  matches: async (password, hash) => hash === `hash of ${password}`,
  hashNow: (password) => `hash of ${password}`,
};

export function memberOf(id: bigint): ClusterMember {
  return clusterMember({ id, name: '', peerUrls: [`http://m${id}:2380`] });
}
