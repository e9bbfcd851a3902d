import { IntervalIndex } from './interval-index.ts';
import { type Watcher, WatcherSet } from './watcher.ts';

/** Finds watchers by key. Watchers of single keys are in a hash map, those of ranges in an interval index. */
export class WatcherIndex {
  /** Number of watchers, and of those that want previous values. */
  size = 0;
  previousCount = 0;
  readonly #byKey = new Map<string, WatcherSet>();
  readonly #byRange = new IntervalIndex<WatcherSet>();

  /** Adds a watcher. One with an empty range is never found. */
  add(watcher: Watcher): void {
    const { start, end, isExact } = watcher;
    let set = isExact ? this.#byKey.get(start) : this.#byRange.get(start, end);
    if (set === undefined) {
      set = new WatcherSet();
      if (isExact) this.#byKey.set(start, set);
      else this.#byRange.add(start, end, set);
    }
    set.add(watcher);
    this.size++;
    if (watcher.prevKv) this.previousCount++;
  }

  remove(watcher: Watcher): void {
    const { start, end, isExact, set } = watcher;
    set?.remove(watcher);
    this.size--;
    if (watcher.prevKv) this.previousCount--;
    if (set === undefined || set.watchers.length > 0) return;
    if (isExact) this.#byKey.delete(start);
    else this.#byRange.delete(start, end);
  }

  /** Whether a watcher of the key wants previous values. */
  wantsPrevious(key: string): boolean {
    let isWanted = false;
    this.visit(key, (set) => {
      isWanted ||= set.wantsPrevious;
    });
    return isWanted;
  }

  /** Calls `visit` with every set that watches the key. */
  visit(key: string, visit: (set: WatcherSet) => void): void {
    // Avoids hashing the key for an empty table.
    const exact = this.#byKey.size > 0 ? this.#byKey.get(key) : undefined;
    if (exact !== undefined) visit(exact);
    if (this.#byRange.size > 0) this.#byRange.visit(key, visit);
  }
}
