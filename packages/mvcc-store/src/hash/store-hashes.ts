import type { Clock } from '@quorate/ports';
import type { Turns } from '@quorate/scheduler';
import type { HashKvResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import type { CountingStoreCounters } from '../store/store-counters.ts';
import { type DatabaseHash, hashDatabase } from './hash-database.ts';
import { hashKv } from './hash-kv.ts';
import { HashQueue } from './hash-queue.ts';
import { RangeHashes } from './range-hashes.ts';

/** Computes the hashes that a store is asked for, one of each kind at a time, and measures how long they take. */
export class StoreHashes {
  readonly ranges: RangeHashes;
  readonly #ofRevisions = new HashQueue<HashKvResult>();
  readonly #ofDatabase = new HashQueue<DatabaseHash>();
  readonly #clock: Clock;
  readonly #turns: Turns;
  readonly #counters: CountingStoreCounters;
  readonly #state: () => StoreState;

  /** `state` is called when it is a hash's turn, and throws if the store is closed. */
  constructor(clock: Clock, turns: Turns, counters: CountingStoreCounters, state: () => StoreState) {
    this.#clock = clock;
    this.#turns = turns;
    this.#counters = counters;
    this.#state = state;
    this.ranges = new RangeHashes(clock, turns, state);
  }

  ofRevision(revision: number): Promise<HashKvResult> {
    return this.#ofRevisions.run(revision, () => {
      const state = this.#state();
      return this.#counters.revisionHashes.time(this.#clock, () => hashKv(state, this.#turns.pace(), revision));
    });
  }

  ofDatabase(): Promise<DatabaseHash> {
    return this.#ofDatabase.run(0, async () => {
      const state = this.#state();
      return this.#counters.hashes.time(this.#clock, () => hashDatabase(state, this.#turns.pace()));
    });
  }
}
