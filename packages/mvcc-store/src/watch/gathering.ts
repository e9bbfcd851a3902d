import { assert, type Clock, knob, mark } from '@quorate/ports';
import { limits } from '@quorate/scheduler';
import { stateOf } from '../state/store-state.ts';
import type { Store } from '../store/store.ts';
import type { Delivery, Overflow } from './event-pack.ts';
import { HeldRevision } from './held-revision.ts';
import type { HistoryReader } from './history-reader.ts';
import type { KeyAt, WatchEvent } from './watch-event.ts';
import type { Outcome, Watcher, WatcherSet } from './watcher.ts';

/** A delivery up to this many bytes is one frame of HTTP/2, so streaming it would gain nothing. */
const smallDeliveryBytes = knob('smallDeliveryBytes', 16 * 1024, 40);

/**
 * Limits the memory of events that are prepared together. It takes no further revision once it is full. A revision
 * cannot be cut, so what does not fit of the last one is only measured.
 */
export class Gathering {
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #fullBytes: number;
  readonly #keptBytesMax: number;
  readonly #wholeBytesMax: number;
  #bytes = 0;
  /** Bytes of large deliveries, counted once per watcher. */
  #handedBytes = 0;
  #held: HeldRevision | undefined;

  /** A delivery above `wholeBytesMax` is always taken in chunks. */
  constructor(
    store: Store,
    clock: Clock,
    fullBytes: number = store.sharing.bytesMax(limits.history),
    wholeBytesMax: number = Number.POSITIVE_INFINITY,
  ) {
    this.#wholeBytesMax = wholeBytesMax;
    this.#store = store;
    this.#clock = clock;
    this.#keptBytesMax = store.sharing.bytesMax(limits.keptEvents);
    this.#fullBytes = Math.min(fullBytes, this.#keptBytesMax);
  }

  get isFull(): boolean {
    return this.#bytes > this.#fullBytes;
  }

  /** Undefined while there is room for the event, at which the reader is. */
  overflowAt(event: WatchEvent, reader: HistoryReader | undefined): Overflow | undefined {
    if (reader === undefined || this.#bytes <= this.#keptBytesMax) return undefined;
    const { revision, sub, floor } = reader;
    mark('the events of a revision do not fit into memory');
    this.#held ??= new HeldRevision(this.#store, this.#clock, revision, floor);
    assert(this.#held.revision === revision, 'a full gathering takes no further revision');
    // Only a deletion can have far more previous values than its request has bytes.
    const state = stateOf(this.#store);
    const isMeasured = event.isDelete && !state.hasDamagedEvents;
    return {
      held: this.#held,
      sub,
      previousBytes: isMeasured ? state.bytesOfKeyAt(event.key, revision - 1, floor) : undefined,
    };
  }

  /** Adds an event to a set, and returns the memory that this takes. */
  add(set: WatcherSet, event: WatchEvent, keyAt: KeyAt, overflow: Overflow | undefined): number {
    const bytes = set.append(event, keyAt, overflow);
    this.#bytes += bytes;
    return bytes;
  }

  /** Offers a watcher its events up to `nextRevision`. `revision` is for the response's header. */
  offer(watcher: Watcher, delivery: Delivery, nextRevision: number, revision: number = delivery.lastRevision): Outcome {
    return watcher.stream.offer(watcher, { delivery, revision, nextRevision, isStreamed: this.#streams(delivery) });
  }

  /** Call it once every watcher has been offered its events, or they are given up. */
  close(): void {
    this.#held?.release();
    this.#held = undefined;
  }

  /**
   * A connection counts what waits on it as its own. Thousands that got the same megabyte at once would seem to fill
   * the memory, so they take it in chunks.
   */
  #streams({ tail, byteLength }: Delivery): boolean {
    if (tail !== undefined) return true;
    if (byteLength <= smallDeliveryBytes.max) return false;
    if (byteLength > this.#wholeBytesMax) return true;
    const isBeyond = this.#handedBytes > this.#keptBytesMax;
    this.#handedBytes += byteLength;
    return isBeyond;
  }
}
