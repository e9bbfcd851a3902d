import { assert } from '@quorate/ports';
import type { ProgressStatus, ReplicationState } from '../status.ts';
import type { Inflights } from './inflights.ts';

/**
 * What a leader knows about one node, and what it may send to it next.
 *
 * ```
 *            reject, unreachable                     behind the log
 *   replicate ──────────────────▶ probe ──────────────────────────▶ snapshot
 *       ▲                          │ ▲                                  │
 *       └──────────────────────────┘ └──────────────────────────────────┘
 *              acknowledged               sent, failed, or caught up
 * ```
 *
 * In state `probe`, the leader sends one append and waits for a response. In `replicate` it streams appends and assumes
 * that they arrive. In `snapshot` it sends nothing until the transfer of the snapshot has ended.
 */
export class Progress {
  readonly id: bigint;
  /** The last index known to be stored on the node (paper, figure 2: matchIndex). */
  match = 0;
  /** The next index to send (nextIndex); above `match`. */
  next: number;
  /**
   * The last commit index sent to the node. It is too high if messages were lost, which the next heartbeat response
   * corrects.
   */
  sentCommit = 0;
  state: ReplicationState = 'probe';
  /** In state `snapshot`: the index of the snapshot being sent. */
  pendingSnapshot = 0;
  /**
   * Whether the node has responded since the last quorum check. A new node counts as active, because it has not had
   * time to respond.
   */
  isRecentlyActive = false;
  /** Whether to wait for a response, to an append or a heartbeat, because the probe was sent or the window is full. */
  isFlowPaused = false;
  /** In state `replicate`: whether it is sent only committed entries, because others make up the quorum. */
  isReserve = false;
  isLearner: boolean;
  inflights: Inflights;
  /** The latest read of this leader that the node has confirmed by responding to a heartbeat. */
  readAcknowledged = 0;

  constructor(id: bigint, next: number, isLearner: boolean, inflights: Inflights) {
    this.id = id;
    this.next = next;
    this.isLearner = isLearner;
    this.inflights = inflights;
  }

  /** Resets the progress for a new leader (paper, figure 2). */
  reset(lastIndex: number, isSelf: boolean): void {
    this.#enter('probe');
    this.match = isSelf ? lastIndex : 0;
    this.next = lastIndex + 1;
    this.sentCommit = 0;
    this.isRecentlyActive = false;
    this.readAcknowledged = 0;
  }

  #enter(state: ReplicationState): void {
    this.state = state;
    this.isReserve = false;
    this.isFlowPaused = false;
    this.pendingSnapshot = 0;
    this.inflights.clear();
  }

  /** Switches to one append at a time. After a snapshot, the first one starts right behind it. */
  becomeProbe(): void {
    const afterSnapshot = this.state === 'snapshot' ? this.pendingSnapshot + 1 : 0;
    this.#enter('probe');
    this.next = Math.max(this.match + 1, afterSnapshot);
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
  }

  /** Switches to streaming appends. */
  becomeReplicate(): void {
    this.#enter('replicate');
    this.next = this.match + 1;
  }

  /** Switches to waiting for a snapshot that was sent. */
  becomeSnapshot(snapshotIndex: number): void {
    this.#enter('snapshot');
    this.pendingSnapshot = snapshotIndex;
    this.next = snapshotIndex + 1;
    this.sentCommit = snapshotIndex;
  }

  /** Records that an append with `count` entries and `bytes` of data was sent. */
  appendSent(count: number, bytes: number): void {
    assert(this.state !== 'snapshot', 'no appends are sent while a snapshot is under way');
    if (this.state === 'probe') {
      // An empty append does not count as the probe, because it may only be there to send the commit index.
      if (count > 0) this.isFlowPaused = true;
      return;
    }
    if (count > 0) {
      this.next += count;
      this.inflights.add(this.next - 1, bytes);
    }
    this.isFlowPaused = this.inflights.isFull();
  }

  /** Whether sending this commit index would let the node commit more entries than the last one sent. */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommit && this.sentCommit < this.next - 1;
  }

  /** Records that the node has stored everything up to `index`. Returns false if that was already known. */
  matched(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    this.isFlowPaused = false;
    return true;
  }

  /**
   * Handles the rejection of an append after index `rejected`. `hint` is the index at which the logs may match. Returns
   * whether to try again from there: false for an outdated response.
   */
  rejected(rejected: number, hint: number): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
    } else {
      // Probes are sent one at a time, so only a response to the last one counts.
      if (rejected !== this.next - 1) return false;
      this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
      this.isFlowPaused = false;
    }
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
    return true;
  }

  /** Whether to send no entries until the node responds. */
  isPaused(): boolean {
    return this.state === 'snapshot' || this.isFlowPaused;
  }

  /** A copy that can be modified while the original is still in use. */
  copy(): Progress {
    const copy = new Progress(this.id, this.next, this.isLearner, this.inflights.copy());
    copy.match = this.match;
    copy.sentCommit = this.sentCommit;
    copy.state = this.state;
    copy.pendingSnapshot = this.pendingSnapshot;
    copy.isRecentlyActive = this.isRecentlyActive;
    copy.isFlowPaused = this.isFlowPaused;
    copy.isReserve = this.isReserve;
    copy.readAcknowledged = this.readAcknowledged;
    return copy;
  }

  /** For observers. */
  toStatus(): ProgressStatus {
    return {
      id: this.id,
      state: this.state,
      matchIndex: this.match,
      nextIndex: this.next,
      isLearner: this.isLearner,
      isPaused: this.isPaused(),
      pendingSnapshotIndex: this.pendingSnapshot,
      isRecentlyActive: this.isRecentlyActive,
      inflightMessages: this.inflights.count,
      isInflightFull: this.inflights.isFull(),
    };
  }
}
