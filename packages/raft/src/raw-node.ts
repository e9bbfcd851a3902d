import { assert } from '@quorate/ports';
import {
  ConfChange,
  type ConfChangeV2,
  type ConfState,
  type Entry,
  EntryType,
  MessageType,
  type RaftMessage,
} from '@quorate/protocol';
import { type Founder, foundingEntries, foundingTerm, isLocalKind } from '@quorate/protocol/conventions';
import { confChangeEntry } from './confchange/conf-change.ts';
import { type RaftConfig, resolveConfig } from './config.ts';
import { Raft } from './core/raft.ts';
import type { Ready, Role } from './core/ready.ts';
import { ReadyMaker } from './core/ready-maker.ts';
import { isLocalThread, isResponseKind, newMessage, none } from './message/message.ts';
import { RaftError } from './raft-error.ts';
import type { BasicStatus, Status } from './status.ts';
import { toConfState } from './tracker/configuration.ts';

/** The state machine inside a node, for this package's tests and tools. */
export let raftOf: (node: RawNode) => Raft;

/**
 * One node of a group that agrees on a log (Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm"; Ongaro's thesis "Consensus: Bridging Theory and Practice"). It is a state machine without its own clock,
 * disk, network or randomness: ticks, messages and proposals go in, a {@link Ready} comes out. All calls are
 * synchronous.
 *
 * @example
 * ```ts
 * node.propose(data);
 * while (node.hasReady()) {
 *   const ready = node.ready();
 *   store(ready); send(ready.messages); apply(ready.committedEntries);
 *   node.advance();
 * }
 * ```
 */
export class RawNode {
  readonly #raft: Raft;
  readonly #maker: ReadyMaker;

  static {
    raftOf = (node) => node.#raft;
  }

  /**
   * Creates a node that continues from the state in its storage. With an empty storage it has no configuration and
   * waits for a snapshot from a leader.
   *
   * @throws {RaftError} `INVALID_CONFIG`
   * @throws {InvariantError} if the stored state contradicts the stored log
   */
  constructor(config: RaftConfig) {
    this.#raft = new Raft(resolveConfig(config));
    this.#maker = new ReadyMaker(this.#raft);
  }

  /**
   * Creates a new group. The node's storage must be empty, and every founding node must be given the same peers in the
   * same order. The first Ready contains the entries that add them. They are already committed, and must be stored and
   * applied like any others.
   *
   * @throws {RaftError} `INVALID_CONFIG` if there are no peers, or if the log is not empty
   */
  bootstrap(peers: readonly Founder[]): void {
    const raft = this.#raft;
    if (peers.length === 0) throw new RaftError('INVALID_CONFIG', 'must provide at least one peer to Bootstrap');
    if (raft.log.lastIndex() !== 0) throw new RaftError('INVALID_CONFIG', "can't bootstrap a nonempty Storage");
    raft.becomeFollower(foundingTerm, none);
    const entries = foundingEntries(peers);
    raft.log.append(entries);
    raft.log.commitTo(entries.length);
    // Apply the changes at once, so that messages from the other founders are accepted. Applying the entries again
    // later changes nothing.
    for (const { data } of entries) raft.applyConfChange(ConfChange.decode(data));
  }

  get id(): bigint {
    return this.#raft.id;
  }

  get role(): Role {
    return this.#raft.role;
  }

  /** The leader of the current term; `0n` if this node does not know it. */
  get leaderId(): bigint {
    return this.#raft.leaderId;
  }

  get term(): number {
    return this.#raft.term;
  }

  get committedIndex(): number {
    return this.#raft.log.committed;
  }

  /** Up to this index, the node reads entries from its storage, and keeps none itself. */
  get stableIndex(): number {
    return this.#raft.log.unstable.offset - 1;
  }

  /**
   * Advances the clock by one tick, whose length is up to the caller. Starts elections and sends heartbeats when they
   * are due.
   */
  tick(): void {
    this.#raft.tick();
  }

  /**
   * The entry at `index`, stored or not; undefined if the log lacks it. Until it is stored, the storage may have
   * another one there, which it replaces.
   */
  entryAt(index: number): Entry | undefined {
    const { log } = this.#raft;
    return index > log.lastIndex() ? undefined : log.entriesFrom(index, 0, index)?.[0];
  }

  /** Like `entryAt` for the term, which is also known for the last entry of a snapshot, stored or not. */
  termAt(index: number): number | undefined {
    return this.#raft.log.term(index);
  }

  /** On a `thrifty` leader: the last index, while it waits for only some of the followers to commit it. */
  get withheldIndex(): number | undefined {
    return this.#raft.leader?.withheldIndex;
  }

  /** Makes a `thrifty` leader send all entries to all followers, until the next tick. */
  replicateToAll(): void {
    this.#raft.leader?.replicateToAll();
  }

  /**
   * Starts an election now, as if the election timeout had passed (paper, section 5.2). Does nothing on a leader or
   * learner.
   */
  campaign(): void {
    this.#raft.campaign(this.#raft.config.preVote ? 'pre-election' : 'election');
  }

  /**
   * Proposes one entry. It may still fail to be committed.
   *
   * @throws {RaftError} `PROPOSAL_DROPPED`
   */
  propose(data: Uint8Array): void {
    this.#raft.propose([{ type: EntryType.EntryNormal, term: 0, index: 0, data }]);
  }

  /**
   * Proposes several entries at once. They are accepted or dropped together, and sent in as few messages as the size
   * limits allow.
   *
   * @throws {RaftError} `PROPOSAL_DROPPED`
   */
  proposeBatch(batch: readonly Uint8Array[]): void {
    if (batch.length === 0) return;
    // The optimised `map` returns an array of another kind than `[]`, which would deoptimise everything that reads it.
    const entries: Entry[] = [];
    for (const data of batch) entries.push({ type: EntryType.EntryNormal, term: 0, index: 0, data });
    this.#raft.propose(entries);
  }

  /**
   * Proposes a configuration change (paper, section 6; thesis, chapter 4). A change that the current configuration does
   * not allow becomes an empty entry, unless validation is disabled.
   *
   * @throws {RaftError} `PROPOSAL_DROPPED`
   */
  proposeConfChange(change: ConfChange | ConfChangeV2): void {
    this.#raft.propose([confChangeEntry(change)]);
  }

  /**
   * Applies a committed configuration change. Call it for each one while applying committed entries. To reject a
   * change, skip the call or set the node id to 0.
   *
   * @returns the new configuration, to be stored with the next snapshot
   * @throws {RaftError} `INVALID_CONF_CHANGE` if the change is not allowed; the configuration then remains unchanged
   */
  applyConfChange(change: ConfChange | ConfChangeV2): ConfState {
    return this.#raft.applyConfChange(change);
  }

  /**
   * Handles a message from another node, or a response from a local storage thread.
   *
   * @throws {RaftError} `STEP_LOCAL_MESSAGE`, `STEP_PEER_NOT_FOUND`, and `PROPOSAL_DROPPED` for a forwarded proposal
   */
  step(message: RaftMessage): void {
    const { type, from } = message;
    if (!isLocalThread(from)) {
      if (isLocalKind(type)) throw new RaftError('STEP_LOCAL_MESSAGE');
      if (isResponseKind(type) && !this.#raft.tracker.get(from)) throw new RaftError('STEP_PEER_NOT_FOUND');
    }
    this.#raft.step(message);
  }

  /**
   * Requests a linearizable read (thesis, section 6.4). The response is a {@link ReadState} with the same context in a
   * later Ready. It may never arrive if there is no leader or a message is lost; then try again with a new context.
   * Each context must be unique in the cluster, so that a late response is not mistaken for another one.
   */
  readIndex(context: Uint8Array): void {
    const message = newMessage(MessageType.MsgReadIndex, none);
    message.entries = [{ type: EntryType.EntryNormal, term: 0, index: 0, data: context }];
    // Not in `term`: etcd-io/raft panics if it has to forward a read that has one.
    if (this.#raft.config.readsConfirmLeader) message.logTerm = this.#raft.term;
    this.#raft.step(message);
  }

  /**
   * Asks the leader to hand over to this voter once it has caught up (thesis, section 3.10). The leader gives up after
   * an election timeout.
   */
  transferLeader(transfereeId: bigint): void {
    const message = newMessage(MessageType.MsgTransferLeader, none);
    message.from = transfereeId;
    this.#raft.step(message);
  }

  /**
   * Makes a follower forget its leader, so that it may vote at once despite `checkQuorum`. Does nothing with
   * lease-based reads.
   */
  forgetLeader(): void {
    this.#raft.step(newMessage(MessageType.MsgForgetLeader, none));
  }

  /** Reports that messages to a node may have been lost. The leader then probes it instead of streaming entries. */
  reportUnreachable(id: bigint): void {
    this.#raft.leader?.reportUnreachable(id);
  }

  /**
   * Reports whether a snapshot was sent successfully. Call it for every MsgSnap. Otherwise a follower whose snapshot
   * was lost would wait forever.
   */
  reportSnapshot(id: bigint, status: 'finished' | 'failed'): void {
    this.#raft.leader?.reportSnapshot(id, status === 'finished');
  }

  /**
   * In place of the snapshot that a follower waits for, sends it compacted entries that the caller still has. They
   * follow the entry `previous`; without any, the append only asks for a response. Replication resumes once all of them
   * are acknowledged. Does nothing unless this node leads and that follower waits for a snapshot.
   */
  sendCommitted(id: bigint, previous: Pick<Entry, 'index' | 'term'>, entries: Entry[]): void {
    this.#raft.leader?.sendCommitted(id, previous, entries);
  }

  /** Whether there is any work for {@link ready}. */
  hasReady(): boolean {
    return this.#maker.hasReady();
  }

  /** All work since the last Ready. The caller must do it, because it is returned only once. */
  ready(): Ready {
    return this.#maker.ready();
  }

  /**
   * Call this when the work of the last Ready is done, with all entries stored and applied. Not for asynchronous
   * storage writes.
   */
  advance(): void {
    assert(!this.#raft.config.asyncStorageWrites, 'with asynchronous storage writes the responses advance the node');
    for (const message of this.#maker.takeAdvanceSteps()) this.#raft.step(message);
  }

  /** The state of the node, including its view of each peer. Allocates memory, so do not use it in hot paths. */
  status(): Status {
    const { tracker, role } = this.#raft;
    return {
      ...this.basicStatus(),
      confState: toConfState(tracker.configuration),
      progress: role === 'leader' ? tracker.all.map((progress) => progress.toStatus()) : [],
    };
  }

  /** The state of the node without its peers. */
  basicStatus(): BasicStatus {
    const { id, role, leaderId, ballot, log, leader } = this.#raft;
    return {
      id,
      role,
      leaderId,
      hardState: { term: ballot.term, vote: ballot.vote, commit: log.committed },
      appliedIndex: log.applied,
      lastIndex: log.lastIndex(),
      pendingSnapshotIndex: log.unstable.snapshot?.metadata.index ?? 0,
      transfereeId: leader?.transfereeId ?? none,
    };
  }
}
