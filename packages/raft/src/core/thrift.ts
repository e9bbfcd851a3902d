import type { Progress } from '../tracker/progress.ts';
import type { Tracker } from '../tracker/tracker.ts';

/**
 * Thrifty replication: new entries go only to the fastest quorum. The other followers, the reserves, get them once they
 * are committed, in the message that would otherwise carry just the commit index. The first commit after each tick
 * shows who is fastest. To a reserve it looks like a slow network, so safety does not depend on any of this.
 */
export class Thrift {
  readonly #id: bigint;
  readonly #tracker: Tracker;
  readonly #isEnabled: boolean;
  #mayChoose = false;
  #hasReserves = false;

  constructor(id: bigint, tracker: Tracker, isEnabled: boolean) {
    this.#id = id;
    this.#tracker = tracker;
    this.#isEnabled = isEnabled;
  }

  get hasReserves(): boolean {
    return this.#hasReserves;
  }

  /** Lets the next commit choose the reserves. */
  allow(): void {
    this.#mayChoose = this.#isEnabled;
  }

  /** Called when the commit index has advanced to `index`. */
  committed(index: number): void {
    if (!this.#mayChoose) return;
    this.#mayChoose = false;
    for (const progress of this.#tracker.all) {
      // A learner is promoted only if its `match` shows that it keeps up.
      if (progress.id === this.#id || progress.isLearner || progress.state !== 'replicate' || progress.match >= index)
        continue;
      progress.isReserve = true;
      this.#hasReserves = true;
    }
  }

  /** Treats all followers alike until `allow` is called. Calls `send` for each one that was a reserve. */
  end(send?: (progress: Progress) => void): void {
    this.#mayChoose = false;
    if (!this.#hasReserves) return;
    this.#hasReserves = false;
    for (const progress of this.#tracker.all) {
      if (!progress.isReserve) continue;
      progress.isReserve = false;
      send?.(progress);
    }
  }
}
