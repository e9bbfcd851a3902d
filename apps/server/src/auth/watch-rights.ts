import type { Member } from '@quorate/member';
import { knob } from '@quorate/ports';
import type { WatcherOptions } from '@quorate/protocol/conventions';
import type { Pace } from '@quorate/scheduler';
import { mayRead } from './authorize.ts';

export type Keys = Pick<WatcherOptions, 'key' | 'rangeEnd'>;

/** As the end of a range: all keys from its start on. */
const openEnd = Uint8Array.of(0);

/** Watchers that are checked between two looks at the clock. Ending them all takes less than a millisecond. */
const checksPerLook = knob('watchChecksPerLook', 32, 1);

/** A watcher that lasts for as long as its user may read its keys. */
export interface GuardedWatcher {
  readonly user: string;
  /** Ends it if its user may not read its keys now. */
  check(): void;
}

interface User {
  readonly watchers: Set<GuardedWatcher>;
  /** Ranges that the user could read, and that contain the keys of all its watchers; undefined if none are known. */
  ranges: readonly Keys[] | undefined;
}

/**
 * Has watchers checked after users or roles have changed, or a majority has outvoted the member. That happens in the
 * background, and only for users who can read less than before. Until it is done, `isChecking` is true, and a watcher
 * must be checked before it gets an event.
 */
export class WatchRights {
  readonly #member: Member;
  readonly #users = new Map<string, User>();
  #changes = 0;
  #checkedChanges = 0;
  #stopListening: (() => void) | undefined;

  constructor(member: Member) {
    this.#member = member;
    const { damage } = member.state;
    damage.onChange(() => damage.isOutvoted && this.#changed());
  }

  get isChecking(): boolean {
    return this.#checkedChanges !== this.#changes;
  }

  /** Its user must have the right now. */
  add(watcher: GuardedWatcher): void {
    const { auth } = this.#member.state;
    this.#stopListening ??= auth.onChange(() => this.#changed());
    const known = this.#users.get(watcher.user);
    const user = known ?? { watchers: new Set(), ranges: undefined };
    // The ranges that were recorded may be older than its right.
    if (this.isChecking || !auth.isEnabled) user.ranges = undefined;
    else if (known === undefined) user.ranges = this.#rangesOf(watcher.user);
    user.watchers.add(watcher);
    this.#users.set(watcher.user, user);
  }

  remove(watcher: GuardedWatcher): void {
    const watchers = this.#users.get(watcher.user)?.watchers;
    if (watchers?.delete(watcher) && watchers.size === 0) this.#users.delete(watcher.user);
    if (this.#users.size > 0) return;
    this.#stopListening?.();
    this.#stopListening = undefined;
  }

  #changed(): void {
    const wasChecking = this.isChecking;
    this.#changes++;
    if (!wasChecking) void this.#checkAll(this.#member.state.store.sharing.turns.pace());
  }

  async #checkAll(pace: Pace): Promise<void> {
    while (this.isChecking) {
      await pace.pause();
      const changes = this.#changes;
      for (const [name, user] of this.#users) {
        if (!user.ranges?.every((keys) => mayRead(this.#member, name, keys))) await this.#checkUser(name, user, pace);
        else user.ranges = this.#rangesOf(name);
        if (pace.isOver) await pace.pause();
      }
      this.#checkedChanges = changes;
    }
  }

  async #checkUser(name: string, user: User, pace: Pace): Promise<void> {
    const changes = this.#changes;
    user.ranges = undefined;
    let checked = 0;
    for (const watcher of user.watchers) {
      watcher.check();
      if (++checked % checksPerLook.max === 0 && pace.isOver) await pace.pause();
    }
    if (changes === this.#changes) user.ranges = this.#rangesOf(name);
  }

  #rangesOf(name: string): Keys[] | undefined {
    const { auth } = this.#member.state;
    if (!auth.isEnabled) return undefined;
    const ranges = auth.readableRanges({ name, revision: auth.revision });
    if (ranges === undefined) return [{ key: openEnd, rangeEnd: openEnd }];
    return ranges.map(({ start, end = openEnd }) => ({ key: start, rangeEnd: end }));
  }
}
