import type { Clock } from '@quorate/ports';
import type { RawNode } from '@quorate/raft';
import { installedBytesPerMsMin } from '../../state/member-state.ts';

/**
 * How long the log is kept for a member that was sent a database and makes no progress, in milliseconds; as in etcd.
 */
const patienceMs = 30_000;

/** How long the log is kept for an unreachable member, in milliseconds: a little longer than a reconnect takes. */
const absenceMs = 1_000;

/** How often lagging members are checked while entries are applied, in milliseconds. */
const lookMs = 100;

interface Lagging {
  /** Entries after this index must be kept for the member. */
  index: number;
  /** When it last made progress, or should have installed the database; monotonic milliseconds. */
  aliveMs: number;
  /** When it was last reachable; monotonic milliseconds. */
  reachableMs: number;
  isSending: boolean;
  /** Whether a database has reached it since it began to lag. */
  hasDatabase: boolean;
  /** Index of the last database that it was sent, or 0. */
  readonly databaseIndex: number;
}

/**
 * Tracks members that are receiving a snapshot. The log must keep the entries after the snapshot until these members
 * have caught up. Otherwise, under load, each would need another snapshot as soon as it has installed this one.
 */
export class LaggingMembers {
  readonly #clock: Clock;
  readonly #node: RawNode;
  readonly #isReachable: (id: bigint) => boolean;
  readonly #lagging = new Map<bigint, Lagging>();
  #lookedMs = 0;

  constructor(clock: Clock, node: RawNode, isReachable: (id: bigint) => boolean) {
    this.#clock = clock;
    this.#node = node;
    this.#isReachable = isReachable;
  }

  /** Called when this member starts sending a snapshot at `index` to another one. */
  sending(id: bigint, index: number, databaseIndex: number = this.databaseIndex(id)): void {
    const nowMs = this.#clock.monotonicMs();
    const hasDatabase = this.hasDatabase(id);
    this.#lagging.set(id, { index, aliveMs: nowMs, reachableMs: nowMs, isSending: true, hasDatabase, databaseIndex });
  }

  /** Called when a member has received the whole database. It installs it afterwards. */
  delivered(id: bigint): void {
    const member = this.#lagging.get(id);
    if (member) member.hasDatabase = true;
  }

  /** Whether a member has received a database and has not caught up since. */
  hasDatabase(id: bigint): boolean {
    return this.#lagging.get(id)?.hasDatabase ?? false;
  }

  /** Index of the last database that a member was sent while it lags, or 0. */
  databaseIndex(id: bigint): number {
    return this.#lagging.get(id)?.databaseIndex ?? 0;
  }

  /** Whether one of these is out of reach, and so falls behind. */
  includeAbsent(ids: readonly bigint[]): boolean {
    return ids.some((id) => id !== this.#node.id && !this.#isReachable(id));
  }

  get isEmpty(): boolean {
    return this.#lagging.size === 0;
  }

  /** Called when sending has ended, successfully or not. `databaseBytes` is the size of what it has to install. */
  sent(id: bigint, databaseBytes = 0): void {
    const member = this.#lagging.get(id);
    const aliveMs = this.#clock.monotonicMs() + databaseBytes / installedBytesPerMsMin;
    if (member) Object.assign(member, { isSending: false, aliveMs });
  }

  /**
   * Called when entries were applied. `wanted` is the index up to which the log could be dropped without lagging
   * members.
   */
  applied(wanted: number): void {
    if (this.#lagging.size > 0 && this.#clock.monotonicMs() - this.#lookedMs >= lookMs) this.compactableTo(wanted);
  }

  /**
   * Returns the index up to which the log can be dropped: `wanted`, or less if a member still needs earlier entries.
   */
  compactableTo(wanted: number): number {
    if (this.#lagging.size === 0) return wanted;
    const nowMs = this.#clock.monotonicMs();
    this.#lookedMs = nowMs;
    const { progress } = this.#node.status();
    let index = wanted;
    for (const [id, member] of this.#lagging) {
      // Raft has no progress for it if this member stopped leading or the other one was removed.
      const { matchIndex = 0, state } = progress.find((each) => each.id === id) ?? {};
      if (matchIndex > member.index) Object.assign(member, { index: matchIndex, aliveMs: nowMs });
      // A late acknowledgement ends raft's wait, but the member installs the database unless it has all of that.
      const isLevel = state === 'replicate' && matchIndex >= Math.max(wanted, member.databaseIndex);
      if (member.isSending || this.#isReachable(id)) member.reachableMs = nowMs;
      const isStuck = !member.isSending && nowMs - member.aliveMs > patienceMs;
      const isAbandoned = isStuck || nowMs - member.reachableMs > absenceMs;
      if (state === undefined || isLevel || isAbandoned) this.#lagging.delete(id);
      else index = Math.min(index, member.index);
    }
    return index;
  }
}
