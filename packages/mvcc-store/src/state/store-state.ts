import { assert, knob, recoveryAdvice } from '@quorate/ports';
import { mainOf, revisionKey, revisionKeyBytes, subOf, writeRevisionKey } from '@quorate/protocol/conventions';
import type { Backend } from '../backend/backend.ts';
import type { WrittenSums } from '../hash/written-sums.ts';
import { RecordCounts } from '../history/record-counts.ts';
import { RecordReader, undecodable } from '../history/record-reader.ts';
import { withoutPage } from '../result/allocate-response.ts';
import { StoreError } from '../store-error.ts';
import { keyBytes, keyText } from '../tree-index/key-text.ts';
import type { TreeIndex } from '../tree-index/tree-index.ts';
import { RevisionPins } from './revision-pins.ts';
import { ValueCache } from './value-cache.ts';

/** Leaves to fetch when records are read in order. They have about as many as are read in one go. */
const leavesAhead = knob('leavesAhead', 100, 2);

/** Below this share of the file, reading only the pages of a range is faster than reading the file in order. */
const readAheadShareMin = 1 / 6;

/** The pages of one list share one pass over the file if they follow within this many milliseconds. */
const readAheadEveryMs = 30_000;

/** Copying a record up to this size costs less than keeping its page in memory for its sake. */
const copiedRecordBytesMax = 512;

const scratchKey = new Uint8Array(revisionKeyBytes);
const reader = new RecordReader();

interface VersionsWanted {
  /** How many keys to look at, and how many versions to fetch of them. */
  readonly keysMax: number;
  readonly versionsMax?: number;
  readonly bytesMax: number;
  readonly withLatest: boolean;
  readonly account: unknown;
  readonly isTransient?: boolean;
}

/** All state that belongs to one database. A snapshot replaces both together. */
export class StoreState {
  readonly backend: Backend;
  readonly index: TreeIndex;
  readonly values: ValueCache;
  readonly pins = new RevisionPins();
  /** The latest complete revision. */
  revision = 1;
  /** The revision up to which history was removed; -1 if it never was. */
  compactRevision = -1;
  /** From this revision on, the database had every record when it was opened. */
  gaplessFrom = 2;
  /** Shows a missing last record of a revision, which leaves no gap. */
  recordCounts: RecordCounts = new RecordCounts();
  /** The sum of the CRCs of all records up to `revision`, as they were found at the start or written since. */
  recordSum = 0;
  /** Kept from the first comparison with other members on. */
  writtenSums: WrittenSums | undefined = undefined;
  /** Set once events were cut off by damage. They are then read before they are promised, so their watcher can end. */
  hasDamagedEvents = false;
  #readAheadMs = Number.NEGATIVE_INFINITY;

  constructor(backend: Backend, index: TreeIndex, valueCacheBytesMax: number) {
    states.set(backend, this);
    this.backend = backend;
    this.index = index;
    this.values = new ValueCache(valueCacheBytesMax, backend.records);
  }

  /** Makes a revision the latest, once all its records are written. `sum` is that of their CRCs. */
  complete(revision: number, records: number, sum: number, costBytes: number): void {
    this.revision = revision;
    this.recordCounts.set(revision, records);
    this.recordSum = (this.recordSum + sum) | 0;
    this.writtenSums?.add(revision, sum, costBytes);
  }

  /** The encoded KeyValue of a key's latest version. If `isTransient`, it is valid only until the next read. */
  readLatest(entry: number, isTransient = false): Uint8Array {
    return this.cachedLatest(entry, isTransient) ?? this.#readStoredLatest(entry, isTransient);
  }

  /** The same if it is in memory, otherwise undefined. If `isTransient`, it is valid until the next commit. */
  cachedLatest(entry: number, isTransient = false): Uint8Array | undefined {
    const { entries } = this.index;
    return this.values.at(entries.valueAt(entry), entries.valueBytes(entry), isTransient);
  }

  /**
   * The database's key of the version that a read at a revision needs. Undefined if there is none, or if it is in
   * memory.
   */
  storedKeyAt(entry: number, revision: number): Uint8Array | undefined {
    const { entries } = this.index;
    if (entries.main(entry) <= revision) {
      if (entries.isDeleted(entry) || this.cachedLatest(entry, true) !== undefined) return undefined;
      return revisionKey(entries.main(entry), entries.sub(entry));
    }
    const position = entries.positionAt(entry, revision);
    if (position < 0 || entries.isTombstoneAt(entry, position)) return undefined;
    return revisionKey(entries.mainAt(entry, position), entries.subAt(entry, position));
  }

  /** Like {@link readLatest}, but may cache the value. For keys that are requested by name. */
  readLatestKept(entry: number): Uint8Array {
    const { entries } = this.index;
    const atHand = this.cachedLatest(entry);
    if (atHand !== undefined) return atHand;
    const stored = this.#readStoredLatest(entry, false);
    if (!this.values.admitsRead()) return stored;
    const kv = this.values.allocate(stored.length);
    kv.set(stored);
    entries.setValue(entry, this.values.allocatedAt, kv.length);
    this.backend.records.keep(kv);
    return kv;
  }

  /** The encoded KeyValue of the version at a position in the entry. The version must not be a tombstone. */
  readAt(entry: number, position: number, isTransient = false): Uint8Array {
    const { entries } = this.index;
    if (position === entries.count(entry) - 1) return this.readLatest(entry, isTransient);
    const bytes = entries.valueBytesAt(entry, position);
    return this.#read(entry, entries.mainAt(entry, position), entries.subAt(entry, position), bytes, isTransient);
  }

  /** The record of a revision, which the index says has `bytes`. It is valid only until the next read. */
  readRecord(main: number, sub: number, bytes: number): Uint8Array {
    return this.#read(undefined, main, sub, bytes, true);
  }

  /**
   * The encoded KeyValue of a key at a revision; undefined if the key did not exist, or the revision is below `floor`.
   * Only a caller that has pinned history may pass an earlier compaction's revision for that.
   */
  readKeyAt(key: string, revision: number, isTransient = false, floor = this.compactRevision): Uint8Array | undefined {
    if (revision < floor) return undefined;
    const entry = this.index.find(keyBytes(key));
    if (entry === 0) return undefined;
    const position = this.index.entries.positionAt(entry, revision);
    const isMissing = position < 0 || this.index.entries.isTombstoneAt(entry, position);
    return isMissing ? undefined : this.readAt(entry, position, isTransient);
  }

  /** The length of what {@link readKeyAt} returns, from the index alone. */
  bytesOfKeyAt(key: string, revision: number, floor: number): number | undefined {
    const { entries } = this.index;
    const entry = revision < floor ? 0 : this.index.find(keyBytes(key));
    const position = entry === 0 ? -1 : entries.positionAt(entry, revision);
    return position < 0 || entries.isTombstoneAt(entry, position) ? undefined : entries.valueBytesAt(entry, position);
  }

  /**
   * Brings the versions that the first keys of a range have at a revision into memory. `withLatest`: also those that
   * are still the latest. Returns undefined if they are in memory.
   */
  fetchVersions(
    start: Uint8Array,
    end: Uint8Array | undefined,
    revision: number,
    { keysMax, versionsMax = keysMax, bytesMax, withLatest, account, isTransient = false }: VersionsWanted,
  ): Promise<void> | undefined {
    const { entries } = this.index;
    const keys: Uint8Array[] = [];
    let seen = 0;
    let bytes = 0;
    this.index.visit(start, end, (entry) => {
      const key = withLatest || entries.main(entry) > revision ? this.storedKeyAt(entry, revision) : undefined;
      if (key !== undefined) {
        keys.push(key);
        bytes += entries.valueBytesAt(entry, entries.positionAt(entry, revision));
      }
      return ++seen < keysMax && keys.length < versionsMax && bytes <= bytesMax;
    });
    return keys.length > 0 ? this.backend.fetch('key', { keys, account, isTransient }) : undefined;
  }

  /**
   * Call this when the disk is slow for a range of about `bytes`. Reads the whole file ahead if the range is a good
   * part of it, and if the system can keep it in `memoryBytes`.
   */
  readAheadFor(bytes: number, memoryBytes: number, nowMs: number): void {
    const fileBytes = this.backend.database.sizeBytes();
    const isWorthIt = bytes >= fileBytes * readAheadShareMin && fileBytes <= memoryBytes / 2;
    if (!isWorthIt || nowMs - this.#readAheadMs < readAheadEveryMs) return;
    this.#readAheadMs = nowMs;
    void this.backend.fetch('key', { keys: [], readsAhead: true });
  }

  /** If the disk is slow, brings the next records from this key on into memory. Returns undefined if they are there. */
  fetchRecords(from: Uint8Array): Promise<void> | undefined {
    return this.backend.isSlow ? this.backend.fetch('key', { keys: [from], leaves: leavesAhead.max }) : undefined;
  }

  /**
   * Calls `visit` for each record from a revision and `firstSub` on, in order, until it returns false. With
   * `isTransient`, it must not keep the bytes, may read the database only by key, and the pages stay out of the cache.
   *
   * @throws StoreError `corrupt` at a gap in the history, which would make a watcher miss an event, or at a record
   *   that cannot be decoded
   */
  visitRecords(
    revision: number,
    visit: (recordKey: Uint8Array, kv: Uint8Array) => boolean,
    firstSub = 0,
    isTransient = false,
  ): void {
    const cursor = this.backend.bucket('key').cursor(isTransient);
    const checkedFrom = Math.max(revision, this.gaplessFrom, this.compactRevision + 1);
    const isWithin = firstSub > 0 && checkedFrom === revision;
    let lastMain = isWithin ? revision : checkedFrom - 1;
    let lastSub = isWithin ? firstSub - 1 : Number.POSITIVE_INFINITY;
    for (let isThere = cursor.seek(revisionKey(revision, firstSub)); isThere; isThere = cursor.next()) {
      const { key } = cursor;
      const main = mainOf(key);
      if (main >= checkedFrom) {
        const sub = subOf(key);
        if (main > lastMain) this.#requireLast(lastMain, lastSub);
        if (main === lastMain && sub !== lastSub + 1) throw this.missing(main, lastSub + 1);
        if (main > lastMain && (main > lastMain + 1 || sub > 0)) throw this.missing(lastMain + 1, 0);
        lastMain = main;
        lastSub = sub;
      }
      const kv = this.checked(main, subOf(key), cursor.value);
      if (!isTransient) this.backend.records.keep(kv);
      if (!visit(key, kv)) return;
    }
    this.#requireLast(lastMain, lastSub);
    if (lastMain < this.revision) throw this.missing(lastMain + 1, 0);
  }

  /**
   * Returns a record that was read from the database. Pages that etcd wrote have no checksums, and most records go into
   * a response without being decoded.
   *
   * @throws StoreError `corrupt` if it is missing or cannot be decoded
   */
  checked(main: number, sub: number, kv: Uint8Array | undefined): Uint8Array {
    if (kv === undefined) throw this.missing(main, sub);
    try {
      reader.read(kv, 0, kv.length);
      return kv;
    } catch (error) {
      throw this.#damaged(undecodable(error, main, sub));
    }
  }

  #requireLast(main: number, sub: number): void {
    if (sub + 1 < this.recordCounts.of(main)) throw this.missing(main, sub + 1);
  }

  /** Reports that a record is missing, and returns the error to throw. */
  missing(main: number, sub: number): StoreError {
    return this.#damaged(`revision ${main}/${sub} is not in it`);
  }

  #readStoredLatest(entry: number, isTransient: boolean): Uint8Array {
    const { entries } = this.index;
    return this.#read(entry, entries.main(entry), entries.sub(entry), entries.valueBytes(entry), isTransient);
  }

  #read(entry: number | undefined, main: number, sub: number, bytes: number, isTransient: boolean): Uint8Array {
    writeRevisionKey(scratchKey, main, sub);
    const isCopied = !isTransient && bytes <= copiedRecordBytesMax;
    const kv = this.backend.bucket('key').get(scratchKey, isTransient || isCopied);
    if (kv?.length === bytes) {
      if (!isTransient && !isCopied) this.backend.records.keep(kv);
      return this.checked(main, sub, isCopied ? withoutPage(kv) : kv);
    }
    const shown = entry === undefined ? '' : ` of the key ${JSON.stringify(keyText(this.index.entries.key(entry)))}`;
    const problem = kv === undefined ? 'is not in it' : `has ${kv.length} bytes instead of ${bytes}`;
    throw this.#damaged(`revision ${main}/${sub}${shown} ${problem}`);
  }

  /** Every read that finds wrong content gets its error here, so that each of them starts a repair. */
  #damaged(problem: string): StoreError {
    const error = new StoreError('corrupt', `${problem}; ${recoveryAdvice}`);
    this.backend.damageListener?.(error);
    return error;
  }
}

const states = new WeakMap<Backend, StoreState>();

/** The state of a store's current database. As a member of `Store`, it would be part of the public API. */
export function stateOf({ backend }: { readonly backend: Backend }): StoreState {
  const state = states.get(backend);
  assert(state !== undefined, "a store's backend has a state");
  return state;
}
