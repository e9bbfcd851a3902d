import { assert, type Clock, knob, mark } from '@quorate/ports';
import { isTombstoneKey, mainOf, revisionKey, subOf, tombstoneKey } from '@quorate/protocol/conventions';
import { keyOf, keyTextOf } from '../history/record-reader.ts';
import { encodeDeleted } from '../state/key-value.ts';
import { type StoreState, stateOf } from '../state/store-state.ts';
import { WorkSlice } from '../state/work-slice.ts';
import type { Store } from '../store/store.ts';
import type { EventPack } from './event-pack.ts';
import type { RecordPlace } from './find-records.ts';
import { type KeyAt, WatchEvent } from './watch-event.ts';

/** The work of one step, in records. It takes a few milliseconds. */
export const watchStepRecords = knob('watchStepRecords', 4_000, 1);

/** Records that are looked at for one fetch of previous versions. */
const recordsAhead = knob('watchRecordsAhead', 2_000, 4);

/** The watchers that history is read for. */
interface Audience {
  /** Whether some of them still lack the current record. */
  readonly isWithinEvent: boolean;
  readonly watchers: { readonly previousCount: number; wantsPrevious(key: string): boolean };
}

/**
 * Reads history for some watchers, in steps that may end in the middle of a revision. Until it is closed, no compaction
 * removes what it has yet to read, so a revision that it has begun is complete and has its previous values.
 */
export class HistoryReader {
  /** The next record. */
  revision: number;
  sub: number;
  /** Counts the work of a step. */
  readonly slice: WorkSlice;
  /** Looks up previous versions, also if they were compacted after this reader was opened. */
  readonly keyAt: KeyAt;
  /** The compacted revision below which `keyAt` finds nothing. */
  readonly floor: number;
  readonly close: () => void;
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #state: StoreState;
  readonly #fanOut: Audience;
  /** For how many records the previous versions have been fetched. */
  #fetchedRecords = Number.POSITIVE_INFINITY;
  #stepBytes = 0;
  /** Set if it reads only these records, the next one last, and then is past the revision `last`. */
  #only: { readonly places: RecordPlace[]; readonly last: number } | undefined;

  /** Only a caller that has held the revision since an earlier compaction may pass that as `floor`. */
  constructor(
    store: Store,
    clock: Clock,
    fanOut: Audience,
    revision: number,
    sub = 0,
    floor: number = store.compactRevision,
  ) {
    const state = stateOf(store);
    this.floor = floor;
    this.revision = revision;
    this.sub = sub;
    this.slice = new WorkSlice(state, watchStepRecords.max);
    this.keyAt = (key, at) => {
      const kv = state.readKeyAt(key, at, true, floor);
      this.#spend(0, kv?.length ?? 0);
      return kv;
    };
    this.close = state.pins.pin(revision - 1);
    this.#store = store;
    this.#clock = clock;
    this.#state = state;
    this.#fanOut = fanOut;
  }

  /** Whether some watchers have a part of the current revision. */
  get isWithinRevision(): boolean {
    return this.sub > 0 || this.#fanOut.isWithinEvent;
  }

  /** Skips all other records, and stops after the revision `last`. */
  readOnly(places: readonly RecordPlace[], last: number): void {
    this.#only = { places: places.toReversed(), last };
  }

  /** Resolves when what the next step needs is in memory, if the disk is slow. Never rejects. */
  async fetch(): Promise<void> {
    const { backend } = this.#state;
    await (this.#only
      ? this.#fetchPlaces(this.#only.places)
      : this.#state.fetchRecords(revisionKey(this.revision, this.sub)));
    if (!backend.isSlow || this.#fanOut.watchers.previousCount === 0) return;
    const keys = this.#nextPreviousVersions();
    if (keys.length === 0) return;
    const fetched = backend.fetch('key', { keys, isTransient: true });
    // Each previous version may be on a page of its own.
    const records = this.#state.recordCounts.of(this.revision) - this.sub;
    const { processBytes } = this.#store.sharing;
    if (fetched) this.#state.readAheadFor(records * backend.database.pageSize, processBytes, this.#clock.monotonicMs());
    await fetched;
  }

  #fetchPlaces(places: readonly RecordPlace[]): Promise<void> | undefined {
    const { backend } = this.#state;
    if (!backend.isSlow || places.length === 0) return undefined;
    const keys = places.slice(-this.slice.planFetch()).map(keyOfPlace);
    this.#fetchedRecords = keys.length;
    return backend.fetch('key', { keys, isTransient: true });
  }

  /** Calls `visit` with the next records until it returns false, without moving on. */
  #visit(visit: (recordKey: Uint8Array, kv: Uint8Array) => boolean): void {
    if (this.#only === undefined)
      this.#store.visitHistory(this.revision, visit, { firstSub: this.sub, isTransient: true });
    else this.#visitPlaces(this.#only.places, visit);
  }

  #visitPlaces(places: readonly RecordPlace[], visit: (recordKey: Uint8Array, kv: Uint8Array) => boolean): void {
    const bucket = this.#state.backend.bucket('key');
    // Looking up a previous version would overwrite the record that it is for.
    const isTransient = this.#fanOut.watchers.previousCount === 0;
    for (let at = places.length - 1; at >= 0; at--) {
      const place = places[at] as RecordPlace;
      const key = keyOfPlace(place);
      if (!visit(key, this.#state.checked(place.main, place.sub, bucket.get(key, isTransient)))) return;
    }
  }

  /** They are anywhere in the file. Read one in each step, they would come more slowly than new events. */
  #nextPreviousVersions(): Uint8Array[] {
    const state = this.#state;
    const keys: Uint8Array[] = [];
    const keysMax = this.slice.planFetch();
    const recordsMax = Math.min(recordsAhead.max, this.#fetchedRecords);
    let records = 0;
    this.slice.begin();
    const visit = (recordKey: Uint8Array, kv: Uint8Array) => {
      const entry = this.#fanOut.watchers.wantsPrevious(keyTextOf(kv)) ? state.index.find(keyOf(kv)) : 0;
      const stored = entry === 0 ? undefined : state.storedKeyAt(entry, mainOf(recordKey) - 1);
      if (stored !== undefined) keys.push(stored);
      this.slice.spend(1, kv.length);
      return ++records < recordsMax && keys.length < keysMax && !this.slice.isOver;
    };
    try {
      this.#visit(visit);
      this.#fetchedRecords = Math.max(1, records);
    } catch {
      // The step gets the same error.
    }
    return keys;
  }

  /**
   * Calls `add` with the next records, and again in the next step with one that the fan-out has not finished.
   * `isWanted` is asked before each revision. Returns false if it has refused one, or all are read. Throws if a page is
   * damaged.
   */
  step(isWanted: (revision: number) => boolean, add: (recordKey: Uint8Array, kv: Uint8Array) => void): boolean {
    const { slice } = this;
    const recordsMax = this.#fetchedRecords;
    this.#fetchedRecords = Number.POSITIVE_INFINITY;
    // The database may have the beginning of a later revision.
    const end = this.#only?.last ?? this.#state.revision;
    let records = 0;
    let stop: 'refused' | 'paused' | undefined;
    const visit = (recordKey: Uint8Array, kv: Uint8Array) => {
      const revision = mainOf(recordKey);
      if (revision > end) return false;
      if (revision > this.revision) this.#moveTo(revision);
      if (!this.isWithinRevision && !isWanted(revision)) stop = 'refused';
      else if (records > 0 && (records === recordsMax || slice.isOver)) stop = 'paused';
      if (stop !== undefined) return false;
      records++;
      this.#spend(1, kv.length);
      add(recordKey, kv);
      if (this.#fanOut.isWithinEvent) stop = 'paused';
      else this.#pass(recordKey);
      return stop === undefined;
    };
    slice.begin();
    this.#visit(visit);
    if (stop === undefined && this.revision <= end) this.#moveTo(end + 1);
    this.#countStep();
    if (this.sub > 0) mark('a revision is read in several steps');
    return stop === 'paused';
  }

  /**
   * Like `step`, for records that were named with `readOnly`, and are all wanted. Each goes straight to the pack of its
   * watcher, which must be its only one, and want plain events.
   */
  stepToWatchers(packs: readonly (EventPack | undefined)[]): boolean {
    assert(this.#only !== undefined, 'only found records name their watcher');
    const { places, last } = this.#only;
    const { slice } = this;
    const leftMin = Math.max(0, places.length - this.#fetchedRecords);
    this.#fetchedRecords = Number.POSITIVE_INFINITY;
    slice.begin();
    while (places.length > leftMin) {
      const place = places.pop() as RecordPlace;
      const { main, sub, isTombstone, watcherAt } = place;
      const kv = isTombstone ? this.#deletionAt(place) : this.#state.readRecord(main, sub, place.bytes);
      (packs[watcherAt] as EventPack).addPlain(main, isTombstone, kv);
      this.revision = main;
      this.sub = sub + 1;
      this.#spend(2, kv.length);
      if (slice.isOver) break;
    }
    if (places.length === 0) this.#moveTo(last + 1);
    this.#countStep();
    return places.length > 0;
  }

  /** The KeyValue of its event. */
  #deletionAt(place: RecordPlace): Uint8Array {
    const stored = this.#state.backend.bucket('key').get(keyOfPlace(place), true);
    return encodeDeleted(keyOf(this.#state.checked(place.main, place.sub, stored)), place.main);
  }

  #countStep(): void {
    this.#store.sharing.streams.count(this.#stepBytes);
    this.#stepBytes = 0;
  }

  #spend(records: number, bytes: number): void {
    this.slice.spend(records, bytes);
    this.#stepBytes += bytes;
  }

  #pass(recordKey: Uint8Array): void {
    this.sub = subOf(recordKey) + 1;
    this.#only?.places.pop();
  }

  #moveTo(revision: number): void {
    this.revision = revision;
    this.sub = 0;
  }
}

function keyOfPlace({ main, sub, isTombstone }: RecordPlace): Uint8Array {
  return isTombstone ? tombstoneKey(main, sub) : revisionKey(main, sub);
}

/** The event of a record in the database. */
export function eventOf(key: string, recordKey: Uint8Array, kv: Uint8Array): WatchEvent {
  const revision = mainOf(recordKey);
  const isDelete = isTombstoneKey(recordKey);
  return new WatchEvent(key, revision, isDelete, isDelete ? encodeDeleted(keyOf(kv), revision) : kv);
}

/** Whether a database page is unreadable or damaged, or a record is missing or wrong. */
export function isDamage(error: unknown): error is Error {
  if (!(error instanceof Error)) return false;
  return error.name === 'DiskError' || ('code' in error && error.code === 'corrupt');
}
