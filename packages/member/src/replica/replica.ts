import type { HashKvResult } from '@quorate/mvcc-store';
import { EntryType } from '@quorate/protocol';
import { foundingTerm, hexId, type SnapshotBody } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import type { PeerAddress } from '../boot/join/joiner.ts';
import type { BootedMember } from '../boot/open-state.ts';
import type { RecoveryState } from '../boot/recovery-state.ts';
import type { DatabaseRequest } from '../boot/repair/repair-options.ts';
import { originOf } from '../boot/settle-origin.ts';
import type { SlowApplies } from '../state/apply/slow-applies.ts';
import type { Authorization } from '../state/auth/authorization.ts';
import type { Caller } from '../state/auth/caller.ts';
import type { AppliedResults } from '../state/entry/applied-results.ts';
import type { LoggedRequests, RequestKind } from '../state/entry/request-envelope.ts';
import type { Provenance } from '../state/hash-comparison.ts';
import { explained, MemberError } from '../state/member-error.ts';
import type { MemberMeasures } from '../state/member-measures.ts';
import type { MemberState } from '../state/member-state.ts';
import { isOnlyVoter } from './create-node.ts';
import type { Leadership } from './leadership/leadership.ts';
import type { LeaseRequests } from './lease/lease-requests.ts';
import type { Lifecycle } from './lifecycle.ts';
import type { MemberOptions } from './member-options.ts';
import type { MembershipRequests } from './membership/membership-requests.ts';
import { publish } from './membership/publish.ts';
import { Agreement } from './peers/agreement.ts';
import { giveDatabase } from './peers/give-database.ts';
import type { UrlsOf } from './peers/peer-directory.ts';
import { PeerReceiver } from './peers/peer-receiver.ts';
import { RaftWork } from './raft-work.ts';
import type { ReplicaParts } from './replica-parts.ts';
import type { ClusterVersion } from './version/cluster-version.ts';
import type { WithheldVote } from './voting/awaited-voters.ts';
import type { WriteListener } from './write-path/write.ts';

/** The status of a member. */
export interface MemberStatus {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  readonly leaderId: bigint;
  readonly isLeader: boolean;
  readonly isLearner: boolean;
  readonly term: number;
  readonly committedIndex: number;
  readonly appliedIndex: number;
  readonly pendingProposals: number;
  readonly leaderChangesSeen: number;
}

/** Raft, its log on disk and the replicated state, at work. `Member` adds the tasks that keep it whole. */
export abstract class Replica {
  readonly id: bigint;
  readonly clusterId: bigint;
  readonly state: MemberState;
  readonly leadership: Leadership;
  readonly authorization: Authorization;
  readonly prefixQuotas: ReplicaParts['prefixQuotas'];
  readonly leases: LeaseRequests;
  readonly membershipRequests: MembershipRequests;
  readonly version: ClusterVersion;
  readonly measures: MemberMeasures;
  /** Reports slow requests that do not go through the log: reads. */
  readonly slowApplies: SlowApplies;
  /** The recovery state: what the log and the database cannot show. */
  readonly databaseNotes: RecoveryState;
  readonly agreement: Agreement;
  readonly lifecycle: Lifecycle;
  readonly gate: ReplicaParts['gate'];
  readonly progress: ReplicaParts['progress'];
  protected readonly options: MemberOptions;
  protected readonly booted: BootedMember;
  protected readonly parts: ReplicaParts;
  #closed: Promise<void> | undefined;

  protected constructor(options: MemberOptions, booted: BootedMember, parts: ReplicaParts, lifecycle: Lifecycle) {
    this.options = options;
    this.booted = booted;
    this.parts = parts;
    this.lifecycle = lifecycle;
    this.id = booted.log.memberId;
    this.clusterId = booted.log.clusterId;
    this.state = parts.state;
    this.leadership = parts.leadership;
    this.authorization = parts.authorization;
    this.prefixQuotas = parts.prefixQuotas;
    this.gate = parts.gate;
    this.progress = parts.progress;
    this.leases = parts.leases;
    this.membershipRequests = parts.membershipRequests;
    this.version = parts.version;
    this.measures = options.measures;
    this.slowApplies = parts.slowApplies;
    const { recovery } = booted;
    this.databaseNotes = recovery;
    this.agreement = new Agreement(parts.state, options.clock, recovery, () => this.#othersDigests());
    lifecycle.halt = () => this.#halt();
  }

  /** Starts to take part in the cluster. */
  protected startRaft(): void {
    const [{ electionTickAdvance }, { bootstrap }] = [this.options, this.booted];
    const { node, loop, peers, transport } = this.parts;
    const { membership } = this.state;
    transport.setHandler(new PeerReceiver({ ...this.parts, lifecycle: this.lifecycle }));
    // Until the first snapshot or entry arrives, only the options say who the members are.
    const members = membership.list();
    peers.replace(members.length > 0 ? members : bootstrap.members);
    this.lifecycle.advance('started');
    const directory = this.booted.layout.memberDirectory;
    const fail = (error: unknown) => this.lifecycle.fail(explained(error, directory));
    loop.start(new RaftWork(this.options, this.parts, fail));
    if (electionTickAdvance && isOnlyVoter(this.id, node, bootstrap)) {
      // The first entries of a founder add the founder itself, and it cannot campaign until they are applied.
      loop.turn();
      node.campaign();
      loop.schedule();
    }
  }

  /** Looks for the other members at other URLs than their stored ones; without `urlsOf`, at those again. */
  redirectPeers(urlsOf?: UrlsOf): void {
    const { peers, loop } = this.parts;
    peers.redirect(urlsOf);
    if (loop.isStarted && !loop.isStopped) peers.replace(this.state.membership.list());
  }

  /** Publishes name and client URLs, retrying until it succeeds. Resolves with false if the member stops first. */
  async publish(): Promise<boolean> {
    const isStopped = () => this.lifecycle.isAt('stopped');
    const { abstention, guard, leadership, raise, reads } = this.parts;
    const { name, clientUrls } = this.options;
    const catchUp = async () => {
      const isLed = await leadership.until(() => leadership.hasLeader || isStopped(), this.requestTimeoutMs);
      if (!isLed) throw new MemberError('timeout');
      await reads.barrier();
    };
    const isPublished = await publish({
      ...this.parts.basics,
      name,
      clientUrls,
      clusterId: this.clusterId,
      isStopped,
      prepare: () => guard.fillNewLog(catchUp, isStopped).then(() => raise.complete(catchUp)),
      nextInstall: () => this.parts.exchange.nextInstall,
      propose: (request, raw) => this.propose('clusterMemberAttrSet', request, raw),
    });
    if (!isPublished) return false;
    this.lifecycle.advance('published');
    // If this fails, the doubt stays until the next start.
    await guard.caughtUp(isStopped).then(
      () => abstention.endPatience(),
      () => {},
    );
    if (!isStopped()) await raise.cover();
    return true;
  }

  /** Sends a request through the log without creating a promise; see `WritePath.write`. */
  write<K extends RequestKind>(
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
    caller: Caller,
    listener: WriteListener<AppliedResults[K]>,
  ): void {
    this.parts.writes.write(kind, request, raw, caller, listener);
  }

  /**
   * Sends a request through the log and resolves with its result. `raw` is the encoded request; its bytes are copied.
   * Rejects with a MemberError, an AuthError, or the error from applying the request.
   */
  propose<K extends RequestKind>(
    kind: K,
    request: LoggedRequests[K],
    raw: Uint8Array,
    caller?: Caller,
    call?: WriteListener<never>['call'],
  ): Promise<AppliedResults[K]> {
    return this.parts.writes.propose(kind, request, raw, caller, call);
  }

  /** Resolves when this member may answer a linearizable read. All calls in a turn share one read index. */
  linearizableBarrier(): Promise<void> {
    return this.parts.reads.barrier();
  }

  /** The index of the last entry that was applied to the store. */
  get appliedIndex(): number {
    return this.state.consistentIndex.index;
  }

  /** The index of the last entry that is on disk. */
  get syncedIndex(): number {
    return this.booted.storage.lastIndex();
  }

  /** The term of the last entry that is on disk. */
  get syncedTerm(): number {
    return this.booted.storage.term(this.syncedIndex) ?? 0;
  }

  /** For how long the log has had something to write and finished nothing, in milliseconds. */
  get logStalledMs(): number {
    return this.parts.loop.logStalledMs;
  }

  /** The fingerprint of the data that the cluster was restored from; undefined if it has none. */
  get origin(): string | undefined {
    return this.booted.log.fingerprint;
  }

  /** Tells the cluster from one that was founded or restored separately. A forced start has none: it keeps the log. */
  get originId(): string | undefined {
    const { kind, id } = originOf(this.booted);
    return kind === 'forced' ? undefined : id;
  }

  /** Where the other members are looked for, once this one has started. */
  get peerAddresses(): readonly PeerAddress[] {
    return this.parts.peers.addresses;
  }

  /** The members that this start has left behind with `--force-new-cluster`. */
  get formerPeers(): readonly PeerAddress[] {
    return this.booted.formerPeers;
  }

  /** Whether the member has run before this start. */
  get isRestart(): boolean {
    return this.booted.isRestart;
  }

  /** Whether its log is known to lack its last writes. */
  get isShort(): boolean {
    return this.booted.log.isShort === true;
  }

  /** Whether a program may have overwritten its files with a copy since it last ran. */
  get isRetouched(): boolean {
    return this.booted.log.isRetouched === true;
  }

  /** Whether the member is known to have begun without data, and not from a restore. */
  get beganEmpty(): boolean {
    return this.booted.log.beganEmpty === true && this.origin === undefined;
  }

  /** Whether it has yet to apply an entry that adds a founder, and so does not know all of them. */
  get isFounding(): boolean {
    return this.parts.node.termAt(this.appliedIndex + 1) === foundingTerm;
  }

  /** The request in an entry of the log: empty if it has none, undefined if the log in memory lacks the entry. */
  requestAt(index: number): Uint8Array | undefined {
    const entry = this.parts.node.entryAt(index);
    if (entry === undefined) return undefined;
    return entry.type === EntryType.EntryNormal ? entry.data : new Uint8Array(0);
  }

  /** How often the member has replaced its damaged database in the last 24 hours. */
  get recentRepairs(): number {
    return this.databaseNotes.recentRepairs.length;
  }

  /** Copies the database for a member that repairs its own. Rejects if this one's is damaged or too old. */
  databaseFor(request: Pick<DatabaseRequest, 'memberId' | 'indexMin'>): Promise<SnapshotBody> {
    return giveDatabase(this.id, this.state, request);
  }

  /** Hashes the keys for another member, which compares them. Rejects if they are wrong and about to be replaced. */
  async hashForPeer(revision: number): Promise<HashKvResult & Provenance & { readonly isCopy: boolean }> {
    const { repair } = this.options;
    if (repair && !repair.keepsOutvoted) this.state.damage.requireNotOutvoted();
    return { ...(await this.state.store.hashKv(revision)), ...this.agreement.provenance };
  }

  #othersDigests(): Promise<(string | undefined)[]> {
    const { peers, isReachable } = this.parts;
    const others = this.state.membership.list().filter(({ id }) => id !== this.id && isReachable(id));
    const ask = async (other: ClusterMember) =>
      this.options.digestsOf(peers.urlsOf(other)).catch(() => {
        throw new MemberError('unhealthy', { detail: `member ${hexId(other.id)} has not said whether members differ` });
      });
    return Promise.all(others.map(ask));
  }

  /** Whether another member runs etcd, or has not connected yet and so may. */
  get hasEtcdPeer(): boolean {
    return this.parts.support.mayIncludeEtcd;
  }

  /**
   * Every setting that can be without effect for the sake of etcd members, and whether it is. A held cluster
   * version alone suspends nothing.
   */
  get suspendedFeatures(): Readonly<Record<'lease-checkpoints' | 'several-learners', boolean>> {
    const { leaseCheckpointSeconds, learnersMax } = this.options;
    const { leaseProposals, support } = this.parts;
    return {
      'lease-checkpoints': leaseCheckpointSeconds !== undefined && !leaseProposals.usesCheckpoints,
      'several-learners': support.learnersMax < learnersMax,
    };
  }

  /** How far this member's log is synced and committed, and how far it has seen those of the others. */
  get positions(): string {
    return this.parts.positions.text;
  }

  /** Defined while the member waits for other voters before it votes. */
  get withheldVote(): WithheldVote | undefined {
    return this.parts.node.basicStatus().leaderId === 0n ? this.parts.awaited.withheld : undefined;
  }

  /** Whether the member has failed, possibly in the middle of an entry. */
  get hasFailed(): boolean {
    return this.lifecycle.isAt('failed');
  }

  /** Returns a request id that is unique in the cluster. */
  nextRequestId(): bigint {
    return this.parts.ids.nextId();
  }

  /** Whether the database would stay within its quota after growing by this many bytes. */
  hasRoomFor(bytes: number): boolean {
    return this.parts.quota.hasRoomFor(bytes);
  }

  /** Whether this member has asked for its own NOSPACE alarm since the last call. */
  takeAskedForAlarm(): boolean {
    return this.parts.quota.takeAskedForAlarm();
  }

  /** The timeout of requests, in milliseconds. */
  get requestTimeoutMs(): number {
    return this.parts.basics.requestTimeoutMs;
  }

  /** The current raft term. */
  get term(): number {
    return this.parts.loop.term;
  }

  status(): MemberStatus {
    const { node, loop, writes } = this.parts;
    const { id, clusterId, leadership, state } = this;
    const { term } = node.basicStatus().hardState;
    return {
      memberId: id,
      clusterId,
      leaderId: leadership.leaderId,
      isLeader: leadership.isLeader,
      isLearner: state.membership.get(id)?.isLearner ?? false,
      term,
      committedIndex: loop.reportedCommit(state.consistentIndex.index),
      appliedIndex: state.consistentIndex.index,
      pendingProposals: writes.size,
      leaderChangesSeen: leadership.changesSeen,
    };
  }

  /** Raft's own status, for diagnostics. */
  raftStatus(): ReturnType<RawNode['status']> {
    return this.parts.node.status();
  }

  /** Transfers leadership to another voter; resolves when that voter leads. */
  moveLeader(targetId: bigint): Promise<void> {
    return this.parts.transfer.to(targetId);
  }

  /** Transfers leadership to another voter, if there is one, which saves the cluster an election. */
  async handOver(): Promise<void> {
    if (this.hasFailed) return;
    await this.parts.transfer.toAnybody('the member stops');
    // Forwards the proposals that waited for the transfer.
    this.parts.loop.turn();
  }

  /**
   * Keeps this member from leading while another one can: it hands over now and whenever it is elected, and no leader
   * hands over to it. `reason` is logged. Returns a function that withdraws the declaration.
   */
  declareUnfitToLead(reason: string): () => void {
    return this.parts.succession.declareUnfit(reason);
  }

  /** Transfers leadership if possible, fails pending requests, and closes the files. */
  stop(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    await this.handOver();
    this.lifecycle.advance('stopped');
    const { leadership, loop, applier, writes, readQueues, transport, snapshots } = this.parts;
    leadership.stop();
    this.parts.succession.stop();
    await loop.stop();
    if (!this.hasFailed) await applier.finish();
    writes.stop();
    for (const reads of readQueues) reads.stop();
    await transport.stop();
    await snapshots.idle();
    await this.lifecycle.idle();
    await this.databaseNotes.close();
    await this.booted.log.wal.close();
    // A commit that waited for a failed log fails too. The cause has been reported.
    await this.state.close().catch((error) => this.hasFailed || Promise.reject(error));
  }

  /**
   * Called after a failure, possibly in the middle of an entry. Nothing more may reach the database, and pending
   * callers get an error. The caller of `open` is told next and stops the member.
   */
  #halt(): void {
    this.state.halt();
    this.parts.loop.stop().catch(() => {});
    this.parts.succession.stop();
    this.parts.writes.stop();
    for (const reads of this.parts.readQueues) reads.stop();
  }
}
