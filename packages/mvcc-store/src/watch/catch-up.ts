import { type Clock, knob, mark } from '@quorate/ports';
import { limits } from '@quorate/scheduler';
import { keyTextOf } from '../history/record-reader.ts';
import { stateOf } from '../state/store-state.ts';
import type { Store } from '../store/store.ts';
import type { EventPack } from './event-pack.ts';
import { FanOut } from './fan-out.ts';
import { findRecords, type Share } from './find-records.ts';
import { Gathering } from './gathering.ts';
import { eventOf, HistoryReader } from './history-reader.ts';
import { KeyFilter } from './key-filter.ts';
import type { WatchEvent } from './watch-event.ts';
import type { Watcher, WatcherSet } from './watcher.ts';
import { WatcherIndex } from './watcher-index.ts';

/** Revisions with events that a watcher receives in one response. The number is etcd's. */
const watchResponseRevisions = knob('watchResponseRevisions', 1_000, 5);

/** Revisions in a section, so that watchers without events do not wait for too long. */
const watchSectionRevisions = knob('watchSectionRevisions', 100_000, 20);

/** The smallest section, as a share of the largest. */
export const sectionShareMin: number = 1 / 64;

/**
 * A larger delivery is taken in chunks, so it counts as waiting and the next sections shrink. Otherwise each slow
 * client could hold a full section of its own.
 */
const wholeShareMax = 2 * sectionShareMin;

/** What an event takes in memory besides its record, in bytes. */
const eventExtraBytes = 128;

/** Whether the events are the records as they are, and no limit can end their section early. */
function isPlain(shares: readonly Share[], bytesMax: number): boolean {
  const bytes = shares.reduce((sum, share) => sum + share.bytes + share.records * eventExtraBytes, 0);
  return (
    bytes <= bytesMax && shares.every(({ watcher, records }) => watcher.isPlain && records < watchResponseRevisions.max)
  );
}

/**
 * A section of history, read for some watchers in steps from the first revision that one of them has not received. It
 * is long enough that they get the same responses as from etcd. Once it is complete, the watchers take their events.
 */
export class HistorySection {
  readonly watchers: readonly Watcher[];
  /** There is one section at a time, so this limits their memory. */
  readonly gathering: Gathering;
  readonly #store: Store;
  readonly #reader: HistoryReader;
  readonly #fanOut = new FanOut(new WatcherIndex());
  /** Set if all watchers are for single keys. */
  readonly #keys: KeyFilter | undefined;
  readonly #end: number;
  /** For each watcher, if the records go straight to them. */
  readonly #plainPacks: readonly (EventPack | undefined)[] | undefined;
  /** A watcher has as many events as fit into a response. */
  #isFull = false;
  /** For each watcher with events, the set that holds them. Complete once everything has been read. */
  #sets: ReadonlyMap<Watcher, WatcherSet> | undefined;
  /** Number of watchers that have taken their events. */
  #served = 0;

  /** It may be for only the first of the candidates. */
  constructor(store: Store, clock: Clock, candidates: readonly Watcher[], bytesMax: number) {
    this.#store = store;
    this.gathering = new Gathering(store, clock, bytesMax, store.sharing.bytesMax(limits.history) * wholeShareMax);
    const first = candidates.reduce(
      (least, { nextRevision }) => Math.min(least, nextRevision),
      Number.POSITIVE_INFINITY,
    );
    this.#end = Math.min(store.revision, first + watchSectionRevisions.max - 1);
    const found = findRecords(stateOf(store), candidates, first, this.#end);
    this.watchers = found?.watchers ?? candidates;
    if (found === undefined && candidates.every(({ isExact }) => isExact)) this.#keys = new KeyFilter();
    for (const watcher of this.watchers) {
      this.#fanOut.watchers.add(watcher);
      this.#keys?.add(watcher.start);
    }
    this.#reader = new HistoryReader(store, clock, this.#fanOut, first);
    if (found !== undefined) this.#reader.readOnly(found.places, this.#end);
    if (found?.shares === undefined || !isPlain(found.shares, bytesMax)) return;
    mark('records go straight to their watchers');
    // A watcher without records may be in the set of one that has some.
    this.#plainPacks = found.shares.map(({ watcher, records, bytes }) =>
      records === 0 ? undefined : watcher.set?.expect(watcher, records, bytes),
    );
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
    if (this.#plainPacks !== undefined) return this.#reader.stepToWatchers(this.#plainPacks);
    return this.#reader.step(
      (revision) => revision <= this.#end && !this.#isFull && !this.gathering.isFull,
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
      const bytes = this.gathering.add(set, event, keyAt, this.gathering.overflowAt(event, this.#reader));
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

  /** Ends it, whether or not its watchers have been served. */
  close(): void {
    this.finish();
    this.gathering.close();
    for (const set of this.#sets?.values() ?? []) set.clear();
  }

  /** The next watcher to serve, and the set with its events if there are any; undefined once all have been served. */
  next(): { readonly watcher: Watcher; readonly set: WatcherSet | undefined } | undefined {
    const watcher = this.watchers[this.#served++];
    return watcher && { watcher, set: this.#sets?.get(watcher) };
  }
}
