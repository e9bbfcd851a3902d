import { type Clock, knob } from '@quorate/ports';
import { limits } from '@quorate/sharing';
import { keyTextOf } from '../history/record-reader.ts';
import type { Store } from '../store/store.ts';
import { FanOut } from './fan-out.ts';
import { eventOf, HistoryReader } from './history-reader.ts';
import { KeyFilter } from './key-filter.ts';
import type { WatchEvent } from './watch-event.ts';
import type { Watcher, WatcherSet } from './watcher.ts';
import { WatcherIndex } from './watcher-index.ts';

/** Revisions with events that a watcher receives in one response. The number is etcd's. */
const watchResponseRevisions = knob('watchResponseRevisions', 1_000, 5);

/** Revisions in a section, so that watchers without events do not wait for too long. */
const watchSectionRevisions = knob('watchSectionRevisions', 100_000, 20);

/**
 * A section of history, read for some watchers in steps from the first revision that one of them has not received. It
 * is long enough that they get the same responses as from etcd. Once it is complete, the watchers take their events.
 */
export class HistorySection {
  readonly watchers: readonly Watcher[];
  readonly #store: Store;
  readonly #reader: HistoryReader;
  readonly #fanOut = new FanOut(new WatcherIndex());
  /** Set if all watchers are for single keys. */
  readonly #keys: KeyFilter | undefined;
  readonly #end: number;
  /** There is one section at a time, so this limits their memory. */
  readonly #bytesMax: number;
  #bytes = 0;
  /** A watcher has as many events as fit into a response. */
  #isFull = false;
  /** For each watcher with events, the set that holds them. Complete once everything has been read. */
  #sets: ReadonlyMap<Watcher, WatcherSet> | undefined;
  /** Number of watchers that have taken their events. */
  #served = 0;

  constructor(store: Store, clock: Clock, watchers: readonly Watcher[]) {
    this.#store = store;
    this.#bytesMax = store.sharing.bytesMax(limits.history);
    this.watchers = watchers;
    if (watchers.every(({ isExact }) => isExact)) this.#keys = new KeyFilter();
    let first = Number.POSITIVE_INFINITY;
    for (const watcher of watchers) {
      this.#fanOut.watchers.add(watcher);
      this.#keys?.add(watcher.start);
      first = Math.min(first, watcher.nextRevision);
    }
    this.#reader = new HistoryReader(store, clock, this.#fanOut, first);
    this.#end = Math.min(store.revision, first + watchSectionRevisions.max - 1);
  }

  /** The last revision that was read completely. */
  get lastRevision(): number {
    return this.#reader.revision - 1;
  }

  /** Resolves when what `read` needs next is in memory, if the disk is slow. Never rejects. */
  async fetch(): Promise<void> {
    if (this.#sets === undefined) await this.#reader.fetch();
  }

  /** Reads some more. Returns false once the section is complete. Throws if a page with that history is damaged. */
  read(): boolean {
    if (this.#sets !== undefined || this.#readStep()) return this.#sets === undefined;
    this.finish();
    return false;
  }

  /** Returns false if there is no more to read. */
  #readStep(): boolean {
    // Watchers get what was read before the compaction, and learn of it afterwards.
    if (!this.#reader.isWithinRevision && this.#reader.revision < this.#store.compactRevision) return false;
    return this.#reader.step(
      (revision) => revision <= this.#end && !this.#isFull && this.#bytes <= this.#bytesMax,
      (recordKey, kv) => this.#add(recordKey, kv),
    );
  }

  #add(recordKey: Uint8Array, kv: Uint8Array): void {
    if (this.#keys?.mayHave(kv) === false) return;
    const key = keyTextOf(kv);
    const { keyAt, slice } = this.#reader;
    let event: WatchEvent | undefined;
    this.#fanOut.step(key, (set) => {
      event ??= eventOf(key, recordKey, kv);
      const bytes = set.append(event, keyAt);
      this.#bytes += bytes;
      slice.spend(1, bytes);
      if (set.revisions.length >= watchResponseRevisions.max) this.#isFull = true;
      return bytes;
    });
  }

  /** Reads no more. The watchers no longer belong to the section, so that they can join others. */
  finish(): void {
    if (this.#sets !== undefined) return;
    this.#reader.close();
    const sets = new Map<Watcher, WatcherSet>();
    for (const watcher of this.watchers) {
      const { set } = watcher;
      if (set !== undefined && set.eventCount > 0) sets.set(watcher, set);
      watcher.set = undefined;
    }
    this.#sets = sets;
  }

  /** The next watcher to serve, and the set with its events if there are any; undefined once all have been served. */
  next(): { readonly watcher: Watcher; readonly set: WatcherSet | undefined } | undefined {
    const watcher = this.watchers[this.#served++];
    return watcher && { watcher, set: this.#sets?.get(watcher) };
  }
}
