import { assert, knob } from '@quorate/ports';
import { keyAfter } from '@quorate/protocol/conventions';
import type { Computation } from '@quorate/scheduler';
import type { KeptRevisions } from './kept-revisions.ts';
import { KeyEntries } from './key-entries.ts';
import { KeyHints } from './key-hints.ts';
import { OrderedTree } from './ordered-tree.ts';

/** Entries visited per slice when walking the whole index. Until the code is hot, they take a millisecond or two. */
const indexSliceEntries = knob('indexSliceEntries', 1_000, 2);

/** A number of keys. */
export interface KeyCount {
  readonly keys: number;
  /** How many had to be looked at one by one. */
  readonly looked: number;
  /** Where to continue; undefined if all are counted. */
  readonly next: Uint8Array | undefined;
}

/** Keeps count of what some keys take in the database. */
export interface IndexMeters {
  readonly bytes: readonly number[];
  /** Counts the version that was just written. */
  addLatest(entry: number): void;
  /** Counts all versions of a key. */
  add(entry: number): void;
  /** Takes back all versions of a key. */
  subtract(entry: number): void;
}

/**
 * All keys and the revisions that wrote them, in memory. The values are in the database. A key is identified by the
 * number of its entry.
 */
export class TreeIndex {
  /** The entries' data. Only the index writes to it, except for the address of the value. */
  readonly entries: KeyEntries;
  /** Keeps count of the sizes of some prefixes, if any are wanted. Whoever writes a version tells it. */
  meters: IndexMeters | undefined = undefined;
  readonly #tree: OrderedTree;
  readonly #hints: KeyHints;

  constructor(
    entries: KeyEntries = new KeyEntries(),
    tree: OrderedTree = new OrderedTree(entries),
    hints: KeyHints = new KeyHints(entries),
  ) {
    this.entries = entries;
    this.#tree = tree;
    this.#hints = hints;
  }

  /** Number of live keys. */
  get live(): number {
    return this.#tree.live;
  }

  /** Number of keys in the index, including deleted ones. */
  get size(): number {
    return this.#tree.size;
  }

  /** The entry of the key in `bytes` from `start` up to `end`; 0 for none. */
  find(bytes: Uint8Array, start = 0, end = bytes.length): number {
    this.entries.seek(bytes, start, end);
    const hinted = this.#hints.find();
    if (hinted !== 0) return hinted;
    const found = this.#tree.find();
    if (found !== 0) this.#hints.add(found, this.#tree.size);
    return found;
  }

  /** The entry of a live key; 0 if the key is missing or deleted. */
  findAlive(key: Uint8Array): number {
    const entry = this.find(key);
    return entry !== 0 && !this.entries.isDeleted(entry) ? entry : 0;
  }

  /** The size of a key's encoded latest version; 0 if the key does not exist. */
  latestBytesOf(key: Uint8Array): number {
    const entry = this.findAlive(key);
    return entry === 0 ? 0 : this.entries.valueBytes(entry);
  }

  /** Adds a key that is not in the index, written at `main`, `sub`. */
  add(key: Uint8Array, main: number, sub: number, created: number, version: number): number {
    this.entries.seek(key, 0, key.length);
    return this.#addSought(main, sub, created, version);
  }

  /** Records a put of a key. `created` and `version` continue the key's current life or start a new one. */
  write(entry: number, main: number, sub: number, created: number, version: number): void {
    const liveChange = this.entries.isDeleted(entry) ? 1 : 0;
    this.entries.write(entry, main, sub, created, version);
    this.#tree.wrote(entry, liveChange);
  }

  /** Records the deletion of a key. */
  delete(entry: number, main: number, sub: number): void {
    assert(!this.entries.isDeleted(entry), 'only a key that lives is deleted');
    this.entries.delete(entry, main, sub);
    this.#tree.wrote(entry, -1);
  }

  /**
   * Calls `visit` for every entry from `start` up to `end` (undefined: to the last), including those of deleted keys,
   * until it returns false.
   */
  visit(start: Uint8Array, end: Uint8Array | undefined, visit: (entry: number) => boolean): void {
    this.#tree.visit(start, end, visit);
  }

  /** Roughly how many entries there are from `start` up to `end` (undefined: to the last), including deleted keys. */
  span(start: Uint8Array, end: Uint8Array | undefined): number {
    return this.#tree.span(start, end);
  }

  /**
   * How many keys from `start` up to `end` (undefined: to the last) exist at `revision`. Stops after looking at about
   * `looksMax` of them one by one, which is only necessary where keys have changed since that revision.
   */
  count(start: Uint8Array, end: Uint8Array | undefined, revision: number, looksMax?: number): KeyCount {
    const keys = this.#tree.count(start, end, revision, looksMax);
    const { countLooked: looked, countStoppedAt } = this.#tree;
    return { keys, looked, next: countStoppedAt === 0 ? undefined : this.entries.key(countStoppedAt) };
  }

  /**
   * Removes the versions that a compaction at `revision` does not keep. Each call of `next` handles one slice, and keys
   * may be written in between. Adds the versions up to `revision` that it keeps to `kept`, at most one for each key
   * there is at the beginning. The generator returns whether there were any.
   */
  *compact(revision: number, kept?: KeptRevisions): Computation<boolean> {
    const { entries, meters } = this;
    let keptAny = false;
    for (const slice of this.#slices()) {
      for (const entry of slice) {
        meters?.subtract(entry);
        const hasVersions = entries.compact(entry, revision);
        if (hasVersions && entries.mainAt(entry, 0) <= revision) {
          keptAny = true;
          kept?.add(entries.mainAt(entry, 0), entries.subAt(entry, 0));
        }
        // A deletion at this very revision stays in the database for watchers, but no read needs it. A member that is
        // short of memory takes no writes, so there might never be a later revision to compact to.
        if (!hasVersions || (entries.isDeleted(entry) && entries.main(entry) <= revision)) this.#remove(entry);
        else meters?.add(entry);
      }
      yield;
    }
    return keptAny;
  }

  /**
   * Whether a compaction at `revision` would keep any version other than tombstones. Works in slices; the generator
   * returns the result.
   */
  *keepsAny(revision: number): Computation<boolean> {
    for (const slice of this.#slices()) {
      if (slice.some((entry) => this.entries.isAliveAt(entry, revision))) return true;
      yield;
    }
    return false;
  }

  /** All entries, a slice at a time. Each slice begins after the last key of the previous one. */
  *#slices(): Generator<number[]> {
    let start: Uint8Array | undefined = new Uint8Array(0);
    while (start !== undefined) {
      const slice: number[] = [];
      this.#tree.visit(start, undefined, (entry) => slice.push(entry) < indexSliceEntries.max);
      // Read the last key before the caller removes entries.
      start = slice.length < indexSliceEntries.max ? undefined : keyAfter(this.entries.key(slice.at(-1) as number));
      yield slice;
    }
  }

  #addSought(main: number, sub: number, created: number, version: number): number {
    const entry = this.entries.create(main, sub, created, version);
    this.#hints.add(entry, this.#tree.size + 1);
    this.#tree.add(entry);
    return entry;
  }

  #remove(entry: number): void {
    this.entries.seekKeyOf(entry);
    this.#hints.delete(entry);
    this.#tree.remove(entry);
    this.entries.free(entry);
  }
}
