import type { Clock } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import type { Violations } from './violation.ts';

/** A leader keeps the entries that follow a snapshot for 30 s, and clocks run up to a tenth too fast. */
const keptMs = 25_000;

/** How long it takes to tell the leader that a snapshot is installed. Meanwhile, it may send another one. */
const responseMs = 5;

interface BroughtUp {
  readonly by: bigint;
  readonly term: number;
  readonly index: number;
  readonly sentMs: number;
  installedMs: number | undefined;
}

/**
 * Checks that one snapshot is enough for a member. Until the member has caught up, the same leader has no reason to
 * send another.
 */
export class SnapshotCheck {
  readonly #clock: Clock;
  readonly #violations: Violations;
  /** The leader keeps this many entries before its latest snapshot. A member that needs no more has caught up. */
  readonly #catchUpEntries: number;
  readonly #members = new Map<bigint, BroughtUp>();
  /** The index of each member's latest own snapshot. */
  readonly #saved = new Map<bigint, number>();

  constructor(clock: Clock, violations: Violations, catchUpEntries: number) {
    this.#clock = clock;
    this.#violations = violations;
    this.#catchUpEntries = catchUpEntries;
  }

  /** Call this for every message. The responses to appends show how long a member's log is. */
  see({ from, to, type, index, reject }: RaftMessage): void {
    if (type !== MessageType.MsgAppResp || reject) return;
    if (index + this.#catchUpEntries >= (this.#saved.get(to) ?? 0)) this.#members.delete(from);
  }

  /** A member has taken a snapshot, and may drop the entries before it. */
  saved(id: bigint, index: number): void {
    this.#saved.set(id, index);
  }

  /** A MsgSnap is sent. `connectedSinceMs` is when the two members' current connection began. */
  sent({ from, to, term, snapshot }: RaftMessage, connectedSinceMs: number): void {
    const { by, term: before, sentMs = 0, installedMs = Number.NEGATIVE_INFINITY } = this.#members.get(to) ?? {};
    const nowMs = this.#clock.monotonicMs();
    const sinceMs = nowMs - installedMs;
    const isSoon = sinceMs > responseMs && sinceMs < keptMs;
    // The leader keeps no entries for a member that is out of reach, also while that one still installs the first.
    if (by === from && before === term && isSoon && connectedSinceMs <= sentMs) {
      this.#violations.add(
        'one snapshot brings a member up',
        `m${from} sends m${to} another one before it has caught up`,
      );
    }
    const index = snapshot?.metadata.index ?? 0;
    this.#members.set(to, { by: from, term, index, sentMs: nowMs, installedMs: undefined });
  }

  /**
   * A member has switched to a database it received, which replaces the log up to `index`. If its disk hung, this may
   * not be the last one it was sent.
   */
  installed(id: bigint, index: number): void {
    const member = this.#members.get(id);
    if (member && index >= member.index) member.installedMs = this.#clock.monotonicMs();
  }

  /** A member has died, so it may need another snapshot for a different reason. */
  forget(id: bigint): void {
    this.#members.delete(id);
  }
}
