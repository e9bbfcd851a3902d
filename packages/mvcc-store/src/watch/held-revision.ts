import type { Clock, Timer } from '@quorate/ports';
import { limits } from '@quorate/scheduler';
import { type StoreState, stateOf } from '../state/store-state.ts';
import type { Store } from '../store/store.ts';
import { StoreError } from '../store-error.ts';

/**
 * A revision whose events are read again when their clients take them. Until its last user has released it, no
 * compaction removes its records or their previous versions. As for a range, a compaction waits only so long.
 */
export class HeldRevision {
  readonly revision: number;
  /** The compacted revision that decided which previous versions the events have. */
  readonly floor: number;
  readonly #store: Store;
  readonly #state: StoreState;
  readonly #unpin: () => void;
  #users = 1;
  #deadline: Timer | undefined;
  #end: 'closed' | 'compacted' | undefined;

  /** The caller is its first user, and has kept the revision from being compacted since `floor`. */
  constructor(store: Store, clock: Clock, revision: number, floor: number) {
    this.revision = revision;
    this.floor = floor;
    this.#store = store;
    this.#state = stateOf(store);
    this.#unpin = this.#state.pins.pin(revision - 1, (isFinal) => {
      if (isFinal) this.#letGo('closed');
      else this.#deadline ??= clock.setTimer(limits.slowStream.max, () => this.#letGo('compacted'));
    });
  }

  get isReadable(): boolean {
    return this.#end === undefined && stateOf(this.#store) === this.#state;
  }

  /** @throws StoreError `closed`, `compacted` */
  requireReadable(): void {
    if (!this.isReadable) throw new StoreError(this.#end ?? 'closed');
  }

  retain(): void {
    this.#users++;
  }

  release(): void {
    if (--this.#users === 0) this.#letGo('closed');
  }

  #letGo(end: 'closed' | 'compacted'): void {
    this.#end ??= end;
    this.#deadline?.cancel();
    this.#unpin();
  }
}
