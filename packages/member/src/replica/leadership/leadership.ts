import type { Timer } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { none, type Role, type SoftState } from '@quorate/raft';
import type { MemberOptions } from '../member-options.ts';

/** After this many election timeouts without a leader, streams whose clients require one are ended. */
const leaderLostElections = 3;

export interface LeadershipOptions extends Pick<MemberOptions, 'clock' | 'logger' | 'electionMs'> {
  readonly memberId: bigint;
  /** The raft term that this member is in. */
  readonly term: () => number;
  readonly isLearner: () => boolean;
}

/** What a change of raft's state means for this member. */
export interface LeadershipChange {
  readonly hasNewLeader: boolean;
  /** This member has stopped leading. */
  readonly hasSteppedDown: boolean;
}

/** Tracks the current leader and notifies listeners of changes. */
export class Leadership {
  readonly #options: LeadershipOptions;
  readonly #lostListeners = new Set<() => void>();
  readonly #waiters = new Set<() => void>();
  #leaderId = none;
  #role: Role = 'follower';
  #electedMs = 0;
  #lost: Timer | undefined;
  #changes = 0;
  #failovers = 0;
  /** The latest term that a leader has asked another member to begin. */
  #handoverTerm = 0;
  /** The term of the last known leader, and when it was lost. */
  #leaderTerm = 0;
  #lostMs = Number.NEGATIVE_INFINITY;

  constructor(options: LeadershipOptions) {
    this.#options = options;
    this.#expectLeader();
  }

  /** `0n` if this member knows of no leader. */
  get leaderId(): bigint {
    return this.#leaderId;
  }

  get hasLeader(): boolean {
    return this.#leaderId !== none;
  }

  /** For how long this member has known no leader, in milliseconds; infinite if it never has. */
  get leaderlessMs(): number {
    return this.hasLeader ? 0 : this.#options.clock.monotonicMs() - this.#lostMs;
  }

  /**
   * Whether the leader has just been lost to an election, as in a transfer. The next one is then expected within
   * milliseconds.
   */
  get isElecting(): boolean {
    const { electionMs, term } = this.#options;
    return !this.hasLeader && term() > this.#leaderTerm && this.leaderlessMs < electionMs;
  }

  /**
   * Resolves with whether there is a leader within an election timeout of the last one's loss; undefined if that time
   * is over. Until then, a member cannot tell whether the leader has failed or it is cut off itself.
   */
  nextLeader(): Promise<boolean> | undefined {
    const leftMs = this.#options.electionMs - this.leaderlessMs;
    return leftMs > 0 ? this.until(() => this.hasLeader, leftMs) : undefined;
  }

  get isLeader(): boolean {
    return this.#role === 'leader';
  }

  /** When the current leader was first seen; monotonic milliseconds. */
  get electedMs(): number {
    return this.#electedMs;
  }

  /** How often another leader was seen. */
  get changesSeen(): number {
    return this.#changes;
  }

  /** How often a leader was replaced without having handed over. */
  get failoversSeen(): number {
    return this.#failovers;
  }

  /** Call it with each message from another member. */
  received({ type, term, context }: RaftMessage): void {
    if (type === MessageType.MsgTimeoutNow) this.#handoverTerm = term + 1;
    // Only the campaign after a handover has a context.
    else if (type === MessageType.MsgVote && context?.length) this.#handoverTerm = term;
  }

  /**
   * Calls `listener` each time there has been no leader for three election timeouts. Returns a function that removes
   * it.
   */
  onLeaderLost(listener: () => void): () => void {
    this.#lostListeners.add(listener);
    return () => this.#lostListeners.delete(listener);
  }

  /** Adopts raft's latest state. */
  update(state: SoftState): LeadershipChange {
    const before = this.#leaderId;
    const wasLeader = this.isLeader;
    if (state.role !== this.#role) this.#tell(`became ${state.role}`);
    this.#leaderId = state.leaderId;
    this.#role = state.role;
    const term = this.#options.term();
    const isSuccessor = this.hasLeader && this.#changes > 0 && term > this.#leaderTerm;
    // A learner gets no requests for votes, so it cannot tell a handover from a failure.
    if (isSuccessor && term !== this.#handoverTerm && !this.#options.isLearner()) this.#failovers++;
    if (this.hasLeader) this.#leaderTerm = term;
    else if (before !== none) this.#lostMs = this.#options.clock.monotonicMs();
    if (state.leaderId !== before) {
      this.#tellLeader(before);
      if (state.leaderId === none) this.#expectLeader();
      else this.#lost?.cancel();
    }
    const hasNewLeader = state.leaderId !== none && state.leaderId !== before;
    if (hasNewLeader) {
      this.#electedMs = this.#options.clock.monotonicMs();
      this.#changes++;
    }
    for (const waiter of [...this.#waiters]) waiter();
    return { hasNewLeader, hasSteppedDown: wasLeader && !this.isLeader };
  }

  /**
   * Resolves with true as soon as `isThere` returns true, which is checked at every change, or with false after
   * `timeoutMs`.
   */
  until(isThere: () => boolean, timeoutMs: number): Promise<boolean> {
    if (isThere()) return Promise.resolve(true);
    return new Promise((resolve) => {
      const end = (reached: boolean) => {
        timer.cancel();
        this.#waiters.delete(look);
        resolve(reached);
      };
      const look = () => {
        if (isThere()) end(true);
      };
      const timer = this.#options.clock.setTimer(timeoutMs, () => end(false));
      this.#waiters.add(look);
    });
  }

  stop(): void {
    this.#lost?.cancel();
    this.#lostListeners.clear();
    for (const waiter of [...this.#waiters]) waiter();
  }

  // The texts are those of etcd's raft, because operators and tools search the log for them.

  #tell(what: string): void {
    const { logger, memberId, term } = this.#options;
    logger.info(`${hexId(memberId)} ${what} at term ${term()}`);
  }

  #tellLeader(before: bigint): void {
    const { logger, memberId, term } = this.#options;
    const leader = hexId(this.#leaderId);
    let what = `changed leader from ${hexId(before)} to ${leader}`;
    if (before === none) what = `elected leader ${leader}`;
    else if (this.#leaderId === none) what = `lost leader ${hexId(before)}`;
    logger.info(`raft.node: ${hexId(memberId)} ${what} at term ${term()}`);
  }

  #expectLeader(): void {
    this.#lost?.cancel();
    this.#lost = this.#options.clock.setTimer(leaderLostElections * this.#options.electionMs, () => {
      for (const listener of [...this.#lostListeners]) listener();
    });
  }
}
