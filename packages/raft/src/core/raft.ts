import { assert, mark } from '@quorate/ports';
import {
  type ConfChange,
  type ConfChangeV2,
  type ConfState,
  type Entry,
  type HardState,
  MessageType,
  type RaftMessage,
  type RaftSnapshot,
} from '@quorate/protocol';
import { changeConfiguration, restoreConfiguration } from '../confchange/changer.ts';
import { isConfChange, transitionOf } from '../confchange/conf-change.ts';
import type { ResolvedConfig } from '../config.ts';
import { RaftLog } from '../log/raft-log.ts';
import { newMessage, none } from '../message/message.ts';
import { toConfState } from '../tracker/configuration.ts';
import { Tracker } from '../tracker/tracker.ts';
import { Ballot } from './ballot.ts';
import { Candidate, isTransfer } from './candidate.ts';
import { ElectionTimer } from './election-timer.ts';
import { Follower } from './follower.ts';
import { Leader } from './leader.ts';
import { Outbox } from './outbox.ts';
import type { Role } from './ready.ts';
import type { CampaignKind, RoleHost } from './role.ts';

function isVoteRequest(type: MessageType): boolean {
  return type === MessageType.MsgVote || type === MessageType.MsgPreVote;
}

/**
 * The state machine of a node. It holds the state that outlives a change of role (term and vote, log, configuration)
 * and the current role, which handles most messages. Logic common to all roles is here: terms, votes for others, and
 * reports from the storage.
 *
 *     RawNode ── step, tick, propose ──▶ Raft ── has one role at a time ──▶ Follower
 *        │                                │                                 Candidate
 *        │                                │                                 Leader ──▶ Replicator, LeaderReads
 *        │                                ├─ log/       stored, being stored, committed, applied
 *        │                                ├─ tracker/   the configuration, and the progress of each node
 *        └── ready ◀── ReadyMaker ◀───────┴─ outbox     messages and answered reads
 *
 * Messages and entries that come in are never modified, so nodes in one process can share them.
 */
export class Raft implements RoleHost {
  readonly id: bigint;
  readonly config: ResolvedConfig;
  readonly log: RaftLog;
  readonly tracker: Tracker;
  readonly ballot = new Ballot();
  readonly electionTimer: ElectionTimer;
  readonly outbox: Outbox;
  #role: Follower | Candidate | Leader;

  /** Starts as a follower, with the state from its storage. */
  constructor(config: ResolvedConfig) {
    const { hardState, confState } = config.storage.initialState();
    this.id = config.id;
    this.config = config;
    this.log = new RaftLog(config.storage, config.committedBytesPerReadyMax);
    this.tracker = new Tracker(config.inflightMessagesMax, config.inflightBytesMax);
    this.tracker.use(restoreConfiguration(this.tracker, this.log.lastIndex(), confState));
    this.#restoreHardState(hardState);
    this.#restoreApplied(config.appliedIndex);
    this.electionTimer = new ElectionTimer(config.electionTicks, config.random);
    this.electionTimer.redraw();
    this.outbox = new Outbox(config.id, this.ballot);
    this.#role = new Follower(this, none);
  }

  #restoreHardState({ term, vote, commit }: HardState): void {
    if (term === 0 && vote === none && commit === 0) return;
    assert(commit >= this.log.committed, 'the stored commit index is not before the beginning of the log');
    this.log.commitTo(commit);
    this.ballot.restore(term, vote);
  }

  #restoreApplied(appliedIndex: number): void {
    if (appliedIndex <= this.log.applied) return;
    // A crash may have lost the latest commit index, but all applied entries were committed.
    this.log.commitTo(appliedIndex);
    this.log.appliedTo(appliedIndex);
  }

  get term(): number {
    return this.ballot.term;
  }

  get role(): Role {
    return this.#role.name;
  }

  /** The leader of the current term, or `none` if this node does not know it. */
  get leaderId(): bigint {
    return this.#role.leaderId;
  }

  /** The leader role; undefined unless this node is the leader. */
  get leader(): Leader | undefined {
    const role = this.#role;
    return role.name === 'leader' ? role : undefined;
  }

  becomeFollower(term: number, leaderId: bigint): void {
    this.#enterTerm(term);
    this.#role = new Follower(this, leaderId);
  }

  becomeCandidate(kind: CampaignKind): void {
    assert(this.role !== 'leader', 'a leader does not campaign');
    // A pre-candidate stays in its term and keeps its vote.
    if (kind !== 'pre-election') {
      this.#enterTerm(this.term + 1);
      this.ballot.voteFor(this.id);
    }
    const candidate = new Candidate(this, kind);
    this.#role = candidate;
    candidate.requestVotes();
  }

  becomeLeader(): void {
    assert(this.role === 'candidate', 'only a candidate becomes leader');
    this.#enterTerm(this.term);
    const leader = new Leader(this);
    this.#role = leader;
    leader.start();
    mark('a leader is elected');
  }

  #enterTerm(term: number): void {
    this.ballot.enterTerm(term);
    this.electionTimer.redraw();
  }

  tick(): void {
    const { leader } = this;
    if (leader) {
      leader.tick();
    } else if (this.electionTimer.tick() && this.#isPromotable()) {
      this.electionTimer.restart();
      this.campaign(this.config.preVote ? 'pre-election' : 'election');
    }
  }

  campaign(kind: CampaignKind): void {
    if (this.role === 'leader' || !this.#isPromotable()) return;
    // If a committed configuration change has not taken effect yet, the node might win with an outdated quorum.
    if (this.#hasUnappliedConfChange()) return;
    this.becomeCandidate(kind);
  }

  /**
   * Whether this node may become leader. It must be a voter, and must not be about to replace its log with a snapshot.
   */
  #isPromotable(): boolean {
    const self = this.tracker.get(this.id);
    return self !== undefined && !self.isLearner && this.log.unstable.snapshot === undefined;
  }

  #hasUnappliedConfChange(): boolean {
    const { log, config } = this;
    const end = log.committed + 1;
    // Compacted entries have been applied, even if that has not been reported yet.
    for (let low = Math.max(log.applied + 1, log.firstIndex()); low < end;) {
      const page = log.slice(low, end, config.committedBytesPerReadyMax);
      if (page.some(isConfChange)) return true;
      low += page.length;
    }
    return false;
  }

  /**
   * Proposes new entries. Throws `PROPOSAL_DROPPED` if this node is not the leader and cannot forward them to one, or
   * if the leader does not accept them.
   */
  propose(entries: Entry[]): void {
    const { leader } = this;
    if (leader) {
      leader.propose(entries);
      return;
    }
    const message = newMessage(MessageType.MsgProp, none);
    message.from = this.id;
    message.entries = entries;
    this.step(message);
  }

  /** Handles a message: first its term, then its content. Messages with term 0 belong to no term. */
  step(message: RaftMessage): void {
    const { term } = this.ballot;
    if (message.term > term) {
      if (isVoteRequest(message.type) && this.#isInLease() && !isTransfer(message)) return;
      this.#adoptTerm(message);
    } else if (message.term !== 0 && message.term < term) {
      this.#respondToOldTerm(message);
      return;
    }
    switch (message.type) {
      case MessageType.MsgVote:
      case MessageType.MsgPreVote:
        this.#respondToVoteRequest(message);
        return;
      case MessageType.MsgStorageAppendResp:
        if (message.index !== 0) this.log.unstable.stableTo(message.index, message.logTerm);
        if (message.snapshot) this.#snapshotApplied(message.snapshot);
        return;
      case MessageType.MsgStorageApplyResp:
        this.#entriesApplied(message.entries);
        return;
    }
    this.#role.step(message);
  }

  /**
   * Whether to ignore candidates because the leader was heard from within an election timeout (thesis, section 4.2.3).
   */
  #isInLease(): boolean {
    return this.config.checkQuorum && this.leaderId !== none && this.electionTimer.isRecent;
  }

  /**
   * Becomes a follower in the message's higher term (paper, section 5.1), unless it is only a pre-vote for that term.
   */
  #adoptTerm(message: RaftMessage): void {
    switch (message.type) {
      case MessageType.MsgPreVote:
        return;
      case MessageType.MsgPreVoteResp:
        // A granted pre-vote contains the requested term. A rejection with a higher term comes from a node that is
        // ahead.
        if (message.reject) this.becomeFollower(message.term, none);
        return;
      case MessageType.MsgApp:
      case MessageType.MsgHeartbeat:
      case MessageType.MsgSnap:
        this.becomeFollower(message.term, message.from);
        return;
      default:
        this.becomeFollower(message.term, none);
    }
  }

  /** Ignores a message of a lower term, but tells some senders that they are behind. */
  #respondToOldTerm(message: RaftMessage): void {
    const { checkQuorum, preVote } = this.config;
    switch (message.type) {
      case MessageType.MsgApp:
      case MessageType.MsgHeartbeat:
        // This node has rejoined with a higher term. During the leader's lease, the others ignore its vote requests, so
        // the leader steps down only if it gets a response. Without these options, this node's next campaign makes it
        // step down.
        if (checkQuorum || preVote) this.outbox.sendPlain(MessageType.MsgAppResp, message.from);
        return;
      case MessageType.MsgPreVote: {
        // Without a response, a node with a lower term and a longer log could keep asking in vain.
        const response = newMessage(MessageType.MsgPreVoteResp, message.from);
        response.term = this.term;
        response.reject = true;
        this.outbox.send(response);
        return;
      }
      case MessageType.MsgStorageAppendResp:
        // The entries may have been overwritten since. A snapshot is committed whatever the term.
        if (message.snapshot) this.#snapshotApplied(message.snapshot);
        return;
    }
  }

  /**
   * Responds to a vote request (paper, figure 2: RequestVote). For a pre-vote, only says whether it would vote for the
   * node.
   */
  #respondToVoteRequest(request: RaftMessage): void {
    const { term, vote } = this.ballot;
    const isPre = request.type === MessageType.MsgPreVote;
    const response = newMessage(isPre ? MessageType.MsgPreVoteResp : MessageType.MsgVoteResp, request.from);
    // Learners vote too. One that was promoted to voter may not know that yet, and its vote may be needed.
    const isFree = vote === request.from || (vote === none && this.leaderId === none) || (isPre && request.term > term);
    if (isFree && this.log.isUpToDate(request.index, request.logTerm)) {
      // Use the request's term, because a pre-vote is about a future term.
      response.term = request.term;
      this.outbox.send(response);
      if (isPre) return;
      this.electionTimer.restart();
      this.ballot.voteFor(request.from);
      mark('a vote is granted');
      return;
    }
    if (isFree && request.index > this.log.lastIndex()) mark('a longer log of an earlier term gets no vote');
    response.term = term;
    response.reject = true;
    this.outbox.send(response);
  }

  #entriesApplied(entries: readonly Entry[]): void {
    const last = entries.at(-1);
    if (last === undefined) return;
    this.log.appliedTo(Math.max(last.index, this.log.applied));
    this.leader?.entriesApplied(entries);
  }

  /** Called when a snapshot is stored and the state machine has been restored from it. */
  #snapshotApplied({ metadata: { index } }: RaftSnapshot): void {
    this.log.unstable.snapshotStableTo(index);
    this.log.appliedTo(Math.max(index, this.log.applied));
    this.leader?.leaveJointIfApplied();
  }

  /** Applies a committed configuration change. */
  applyConfChange(change: ConfChange | ConfChangeV2): ConfState {
    this.tracker.use(changeConfiguration(this.tracker, this.log.lastIndex(), transitionOf(change)));
    this.leader?.configurationChanged();
    mark('the members change');
    return toConfState(this.tracker.configuration);
  }
}
