import { knob } from '@quorate/ports';
import type { WatcherSet } from './watcher.ts';
import type { WatcherIndex } from './watcher-index.ts';

/** Sets that get one event in a step. They take a few milliseconds. */
const fanOutSets = knob('fanOutSets', 4_000, 1);

/** Each set gets a copy of the event, and this many bytes take as long as another set. */
const bytesPerSet = 2 * 1024;

/** Brings one event after the other to the sets that watch its key. Any number of ranges may contain that key. */
export class FanOut {
  readonly watchers: WatcherIndex;
  /** The sets that lack the current event, if others have it. */
  readonly #rest: WatcherSet[] = [];

  constructor(watchers: WatcherIndex) {
    this.watchers = watchers;
  }

  get isWithinEvent(): boolean {
    return this.#rest.length > 0;
  }

  /**
   * Calls `append`, which returns the bytes that it has copied, with as many sets as a step allows. Returns false if
   * some remain. The next call must then be for the same event.
   */
  step(key: string, append: (set: WatcherSet) => number): boolean {
    const rest = this.#rest;
    let work = 0;
    if (rest.length === 0) {
      this.watchers.visit(key, (set) => {
        if (work < fanOutSets.max) work += 1 + append(set) / bytesPerSet;
        else rest.push(set);
      });
    }
    while (rest.length > 0 && work < fanOutSets.max) work += 1 + append(rest.pop() as WatcherSet) / bytesPerSet;
    return rest.length === 0;
  }

  /** Gives up the current event. */
  clear(): void {
    this.#rest.length = 0;
  }
}
