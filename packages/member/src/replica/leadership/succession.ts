import type { Timer } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import { setStanding } from '@quorate/protocol/conventions';
import type { MemoryStorage, RawNode } from '@quorate/raft';
import type { RaftLoop } from '../loop/raft-loop.ts';
import type { MemberOptions } from '../member-options.ts';
import { Backoff } from './backoff.ts';
import { DiskLag } from './disk-lag.ts';
import type { LeaderTransfer } from './leader-transfer.ts';
import type { Leadership } from './leadership.ts';
import { type Standing, type Successors, slow, unfit } from './successors.ts';

// These times are in election timeouts.

/** A successor must have been steady for this long. That is also the shortest time that a fit leader stays. */
const steadyElections = 10;

/** The pause after a handover or an attempt, so that a successor that keeps failing costs ever fewer elections. */
const pauseElections = { first: 20, longest: 600 };

/** The pause after an unfit leader's handover or attempt. No write is accepted during either. */
const retryElections = { first: 2, longest: 30 };

/** How long a slow disk counts against this member. A follower cannot compare its disk with the others. */
const slowElections = { first: 60, longest: 3600 };

/** With more committed entries to apply, a new leader could not serve leases for a noticeable time. */
const unappliedEntriesMax = 1000;

export interface SuccessionOptions
  extends Pick<MemberOptions, 'clock' | 'logger' | 'heartbeatMs' | 'electionMs' | 'leaderPriority'> {
  readonly node: Pick<RawNode, 'basicStatus'>;
  readonly storage: Pick<MemoryStorage, 'lastIndex'>;
  readonly loop: Pick<RaftLoop, 'logStalledMs'>;
  readonly leadership: Leadership;
  readonly successors: Successors;
  readonly transfer: LeaderTransfer;
  readonly unappliedEntries: () => number;
}

/**
 * Decides when this member gives up leadership unasked: at once if it is unfit, and with damping if a follower has a
 * better standing. Elections are not affected, because the only member that can win one may be unfit.
 */
export class Succession {
  readonly #options: SuccessionOptions;
  readonly #unfitness = new Set<{ readonly reason: string }>();
  readonly #disk: DiskLag;
  readonly #slow: Backoff;
  readonly #pause: Backoff;
  readonly #retry: Backoff;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: SuccessionOptions) {
    this.#options = options;
    const { electionMs } = options;
    this.#disk = new DiskLag(options);
    this.#slow = new Backoff(slowElections.first * electionMs, slowElections.longest * electionMs);
    this.#pause = new Backoff(pauseElections.first * electionMs, pauseElections.longest * electionMs);
    this.#retry = new Backoff(retryElections.first * electionMs, retryElections.longest * electionMs);
  }

  /** Keeps this member from leading while another one can. Returns a function that withdraws the declaration. */
  declareUnfit(reason: string): () => void {
    const unfitness = { reason };
    this.#unfitness.add(unfitness);
    this.#reviewIn(0);
    return () => void this.#unfitness.delete(unfitness);
  }

  /** Adds this member's standing to the heartbeat responses among messages that are about to be sent. */
  sending(messages: readonly RaftMessage[]): void {
    for (const message of messages) {
      if (message.type !== MessageType.MsgHeartbeatResp) continue;
      const { unappliedEntries, loop, electionMs } = this.#options;
      const isBusy = unappliedEntries() > unappliedEntriesMax || loop.logStalledMs > electionMs;
      setStanding(message, isBusy ? Math.min(slow, this.#standing()) : this.#standing());
    }
  }

  /** Call it in every turn, once raft has the turn's proposals. */
  observe(): void {
    const { leadership, node, storage } = this.#options;
    if (!leadership.isLeader) return;
    const { lastIndex, hardState } = node.basicStatus();
    this.#disk.observe(lastIndex, hardState.commit, storage.lastIndex());
  }

  /** The leader or this member's role has changed. */
  leadershipChanged(): void {
    const { clock, leadership, successors, heartbeatMs } = this.#options;
    successors.reset();
    this.#disk.reset();
    // A leader measures its disk afresh.
    if (leadership.isLeader) this.#slow.end(clock.monotonicMs());
    // By then the followers have reported their standing.
    this.#reviewIn(2 * heartbeatMs);
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #standing(): Standing {
    if (this.#unfitness.size > 0) return unfit;
    const { clock, leaderPriority = 0 } = this.#options;
    return this.#disk.isSlow || this.#slow.isActive(clock.monotonicMs()) ? slow : leaderPriority;
  }

  #reviewIn(delayMs: number): void {
    const { clock, leadership } = this.#options;
    this.#timer?.cancel();
    if (leadership.isLeader && !this.#isStopped) this.#timer = clock.setTimer(delayMs, () => this.#review());
  }

  #review(): void {
    const { clock, successors, transfer, heartbeatMs, electionMs } = this.#options;
    if (this.#unfitness.size > 0 && this.#awaitsReport()) {
      this.#reviewIn(heartbeatMs);
      return;
    }
    this.#reviewIn(electionMs);
    successors.review();
    if (transfer.isUnderWay) return;
    const [unfitness] = this.#unfitness;
    if (unfitness === undefined) this.#yieldToBetter(clock.monotonicMs());
    else if (!this.#retry.isActive(clock.monotonicMs()) && successors.list().length > 0) {
      void transfer.toAnybody(unfitness.reason).then(() => this.#retry.begin(clock.monotonicMs()));
    }
  }

  /** Whether the best successor may be unfit too, and has not had an election timeout to say so. */
  #awaitsReport(): boolean {
    const { clock, leadership, successors, electionMs } = this.#options;
    const [best] = successors.list();
    if (best === undefined || successors.hasReported(best.id)) return false;
    return clock.monotonicMs() - leadership.electedMs < electionMs;
  }

  #yieldToBetter(nowMs: number): void {
    const { successors, transfer, electionMs } = this.#options;
    if (this.#pause.isActive(nowMs)) return;
    const standing = this.#standing();
    const successor = successors
      .list()
      .find((other) => other.standing > standing && (other.steadyMs ?? 0) >= steadyElections * electionMs);
    if (successor === undefined) return;
    this.#pause.begin(nowMs);
    if (standing === slow) {
      this.#slow.begin(nowMs);
      this.#options.logger.warn('giving up leadership, because the disk is much slower than those of the followers');
    }
    void transfer.attempt(successor.id, standing === slow ? 'slow disk' : 'the transferee has a higher priority');
  }
}
