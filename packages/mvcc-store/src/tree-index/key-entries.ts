import { bigEndian, difference, hashWord, headOf, wordAt } from './key-words.ts';
import { OlderRevisions, olderNumbers } from './older-revisions.ts';
import { type Chunk, RecordMemory } from './record-memory.ts';

/**
 * An entry in memory: numbers of 8 bytes, then of 4, then the key, padded with zeros to whole words.
 *
 *   | main | created | version | value at | packed sub | value bytes | leaf | older | key bytes | key … |
 *
 * The sub revision is packed with whether the revision is a tombstone: twice its number, plus 1 for a tombstone.
 */
const createdDouble = 1;
const versionDouble = 2;
const valueAtDouble = 3;
const packedWord = 8;
const valueBytesWord = 9;
const leafWord = 10;
const olderWord = 11;
const keyBytesWord = 12;
const keyWord = 13;

/** Initial size of the buffer for the sought key. */
const soughtBytesMin = 256;

/**
 * The index's data on each key: the revisions that wrote it. An entry is identified by a number. It holds the latest
 * revision. Older ones, which most keys do not have, are in a separate list, each with the size of its
 * record. A tombstone ends a key's life (etcd's "generation"). Only the mark in the database's key makes a record a
 * tombstone: a restore with an increased revision leaves an empty record, whose version is 0, that is none.
 *
 * To compare keys, set the sought key first ({@link seek}). Comparisons take four bytes at a time.
 */
export class KeyEntries {
  readonly #memory = new RecordMemory();
  readonly #chunks = this.#memory.chunks as Chunk[];
  /** Lists of older revisions, by the number in an entry's `older` field. 0 means none. */
  readonly #older = new OlderRevisions();
  #sought = new Int32Array(soughtBytesMin / 4);
  #soughtBytes = 0;
  #soughtHash = 0;
  #seekCount = 0;
  /** How many leading words the sought key shares with the last key compared. */
  #commonWords = 0;
  /** The same for the nearest known keys below and above it. All keys in between share the smaller number. */
  #commonBelow = 0;
  #commonAbove = 0;

  /** Sets the sought key: the bytes from `start` up to `end`. */
  seek(bytes: Uint8Array, start: number, end: number): void {
    const length = end - start;
    if (length > this.#sought.length * 4) this.#sought = new Int32Array((length + 3) >>> 2);
    const sought = this.#sought;
    let change = length ^ this.#soughtBytes;
    let hash = length;
    let word = 0;
    let at = start;
    for (; at + 4 <= end; at += 4, word++) {
      const next = wordAt(bytes, at);
      change |= (sought[word] as number) ^ next;
      sought[word] = next;
      hash = hashWord(hash, next);
    }
    if (at < end) {
      let next = 0;
      for (let shift = 0; at < end; at++, shift += 8) next |= (bytes[at] as number) << shift;
      change |= (sought[word] as number) ^ next;
      sought[word] = next;
      hash = hashWord(hash, next);
    }
    this.#soughtBytes = length;
    this.#soughtHash = hash;
    if (change !== 0) this.#seekCount++;
  }

  /** Changes whenever a different key is sought. */
  get seekCount(): number {
    return this.#seekCount;
  }

  /** A 32-bit hash of the sought key. */
  get soughtHash(): number {
    return this.#soughtHash;
  }

  /** Creates an entry for the sought key, from a put. */
  create(main: number, sub: number, created: number, version: number): number {
    return this.#create(main, sub * 2, created, version);
  }

  /** The same from a tombstone. */
  createDeleted(main: number, sub: number): number {
    return this.#create(main, sub * 2 + 1, 0, 0);
  }

  #create(main: number, packed: number, created: number, version: number): number {
    const entry = this.#allocate();
    const { doubles, words } = this.#chunks[entry >>> 12] as Chunk;
    const at = entry & 0xfff;
    doubles[at * 2] = main;
    doubles[at * 2 + createdDouble] = created;
    doubles[at * 2 + versionDouble] = version;
    words[at * 4 + packedWord] = packed;
    return entry;
  }

  /** Copies an entry's key for use as a bound in a tree node. */
  createBound(entry: number): number {
    this.seekKeyOf(entry);
    return this.#allocate();
  }

  /** Makes an entry's key the sought key. */
  seekKeyOf(entry: number): void {
    const key = this.key(entry);
    this.seek(key, 0, key.length);
  }

  free(entry: number): void {
    this.#older.free(this.#word(entry, olderWord));
    this.#memory.free(entry);
  }

  /** A copy of the key's bytes. */
  key(entry: number): Uint8Array {
    return this.keyView(entry).slice();
  }

  /** The key's bytes, until the entry is freed. A copy of more than 64 bytes costs ten times as much. */
  keyView(entry: number): Uint8Array {
    const start = this.keyStart(entry);
    return this.keyMemory(entry).subarray(start, start + this.keyBytes(entry));
  }

  /** The memory that holds the key, from {@link keyStart} on. It is valid until the entry is freed. */
  keyMemory(entry: number): Uint8Array {
    return (this.#chunks[entry >>> 12] as Chunk).bytes;
  }

  keyStart(entry: number): number {
    return ((entry & 0xfff) * 4 + keyWord) * 4;
  }

  keyBytes(entry: number): number {
    return this.#word(entry, keyBytesWord);
  }

  /** Four bytes of the key as a number, so that keys are in the order of these numbers. 0 after the end of the key. */
  orderedWord(entry: number, word: number): number {
    const { words } = this.#chunks[entry >>> 12] as Chunk;
    const at = (entry & 0xfff) * 4;
    if (word * 4 >= (words[at + keyBytesWord] as number)) return 0;
    return bigEndian(words[at + keyWord + word] as number) >>> 0;
  }

  /** Four bytes of the key from byte `from` on, as a signed number that orders like them. Missing ones are zero. */
  head(entry: number, from: number): number {
    const { words } = this.#chunks[entry >>> 12] as Chunk;
    const at = (entry & 0xfff) * 4;
    return headOf(words, at + keyWord, words[at + keyBytesWord] as number, from);
  }

  /** The same for the sought key. */
  soughtHead(from: number): number {
    return headOf(this.#sought, 0, this.#soughtBytes, from);
  }

  /** How many leading bytes two keys share. */
  commonBytes(left: number, right: number): number {
    const max = Math.min(this.keyBytes(left), this.keyBytes(right));
    const word = this.commonWords(left, right, 0, max >>> 2);
    const bits = Math.clz32(this.orderedWord(left, word) ^ this.orderedWord(right, word));
    return Math.min(max, word * 4 + (bits >>> 3));
  }

  /** How many leading words two keys share, at most `max`. They are known to share the first `from`. */
  commonWords(left: number, right: number, from: number, max: number): number {
    const { words } = this.#chunks[left >>> 12] as Chunk;
    const { words: others } = this.#chunks[right >>> 12] as Chunk;
    const at = (left & 0xfff) * 4;
    const otherAt = (right & 0xfff) * 4;
    const bytes = Math.min(words[at + keyBytesWord] as number, others[otherAt + keyBytesWord] as number);
    const end = Math.min((bytes + 3) >>> 2, max);
    let word = from;
    while (word < end && words[at + keyWord + word] === others[otherAt + keyWord + word]) word++;
    return word;
  }

  /** The latest revision that wrote the key. */
  main(entry: number): number {
    return this.#double(entry, 0);
  }

  sub(entry: number): number {
    return this.#word(entry, packedWord) >>> 1;
  }

  /** Whether the latest revision deleted the key. */
  isDeleted(entry: number): boolean {
    return (this.#word(entry, packedWord) & 1) === 1;
  }

  /** Revision at which the key's current life began; 0 if the key is deleted. */
  created(entry: number): number {
    return this.#double(entry, createdDouble);
  }

  /** Number of writes in the key's current life; 0 if the key is deleted. */
  version(entry: number): number {
    return this.#double(entry, versionDouble);
  }

  /** Number of the leaf in the ordered tree that contains the entry. */
  leaf(entry: number): number {
    return this.#word(entry, leafWord);
  }

  setLeaf(entry: number, leaf: number): void {
    (this.#chunks[entry >>> 12] as Chunk).words[(entry & 0xfff) * 4 + leafWord] = leaf;
  }

  /** Address of the latest version in the value cache; 0 if it was never cached. */
  valueAt(entry: number): number {
    return this.#double(entry, valueAtDouble);
  }

  /** Size of the latest version, encoded; without meaning for a deleted key. */
  valueBytes(entry: number): number {
    return this.#word(entry, valueBytesWord);
  }

  setValue(entry: number, at: number, bytes: number): void {
    const chunk = this.#chunks[entry >>> 12] as Chunk;
    chunk.doubles[(entry & 0xfff) * 2 + valueAtDouble] = at;
    chunk.words[(entry & 0xfff) * 4 + valueBytesWord] = bytes;
  }

  /** Adds a put, which becomes the latest revision. The previous one moves to the list of older revisions. */
  write(entry: number, main: number, sub: number, created: number, version: number): void {
    this.#write(entry, main, sub * 2, created, version);
  }

  /** The same for a tombstone. It has no effect on a key that is already deleted, which can occur in a database. */
  delete(entry: number, main: number, sub: number): void {
    if (!this.isDeleted(entry)) this.#write(entry, main, sub * 2 + 1, 0, 0);
  }

  #write(entry: number, main: number, packed: number, created: number, version: number): void {
    const { doubles, words } = this.#chunks[entry >>> 12] as Chunk;
    const double = (entry & 0xfff) * 2;
    const word = double * 2;
    const previous = words[word + packedWord] as number;
    const bytes = words[word + valueBytesWord] as number;
    const older = words[word + olderWord] as number;
    words[word + olderWord] = this.#older.add(older, doubles[double] as number, previous, bytes);
    doubles[double] = main;
    doubles[double + createdDouble] = created;
    doubles[double + versionDouble] = version;
    doubles[double + valueAtDouble] = 0;
    words[word + packedWord] = packed;
  }

  /** Adds the later revisions of an entry with the same key, from one of its positions up to another. */
  appendHistory(entry: number, later: number, from = 0, to: number = this.count(later)): void {
    // Creation and version are kept only of the latest revision, so it does not matter which ones older puts get.
    for (let position = from; position < to; position++) {
      const main = this.mainAt(later, position);
      const sub = this.subAt(later, position);
      if (this.isTombstoneAt(later, position)) this.delete(entry, main, sub);
      else this.write(entry, main, sub, this.created(later), this.version(later));
      this.setValue(entry, 0, this.valueBytesAt(later, position));
    }
  }

  /** Number of revisions. */
  count(entry: number): number {
    return this.olderVersions(entry).length / olderNumbers + 1;
  }

  /** Position of the newest revision whose main part is at most `revision`; -1 if all are later. */
  positionAt(entry: number, revision: number): number {
    const older = this.olderVersions(entry);
    if (this.main(entry) <= revision) return older.length / olderNumbers;
    let low = 0;
    let high = older.length / olderNumbers;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((older[middle * olderNumbers] as number) <= revision) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  mainAt(entry: number, position: number): number {
    return this.olderVersions(entry)[position * olderNumbers] ?? this.main(entry);
  }

  subAt(entry: number, position: number): number {
    return (this.olderVersions(entry)[position * olderNumbers + 1] ?? this.#word(entry, packedWord)) >>> 1;
  }

  isTombstoneAt(entry: number, position: number): boolean {
    return ((this.olderVersions(entry)[position * olderNumbers + 1] ?? this.#word(entry, packedWord)) & 1) === 1;
  }

  /** All revisions but the latest, oldest first, with {@link olderNumbers} for each. */
  olderVersions(entry: number): readonly number[] {
    return this.#older.at(this.#word(entry, olderWord));
  }

  /** Size of a version, encoded; without meaning for a tombstone. */
  valueBytesAt(entry: number, position: number): number {
    return this.olderVersions(entry)[position * olderNumbers + 2] ?? this.valueBytes(entry);
  }

  /** Whether the key exists at a revision. */
  isAliveAt(entry: number, revision: number): boolean {
    if (this.main(entry) <= revision) return !this.isDeleted(entry);
    const position = this.positionAt(entry, revision);
    return position >= 0 && !this.isTombstoneAt(entry, position);
  }

  /**
   * Whether a compaction at `revision` keeps this version. It keeps the newest one up to `revision`, unless that is an
   * earlier tombstone. `keepTombstone` says whether to keep a tombstone exactly at `revision`.
   */
  isKept(entry: number, main: number, sub: number, revision: number, keepTombstone: boolean): boolean {
    const position = this.positionAt(entry, revision);
    if (position < 0 || this.mainAt(entry, position) !== main || this.subAt(entry, position) !== sub) return false;
    return !this.isTombstoneAt(entry, position) || (keepTombstone && main === revision);
  }

  /** Removes the versions that a compaction at `revision` does not keep. Returns false if none are left. */
  compact(entry: number, revision: number): boolean {
    const position = this.positionAt(entry, revision);
    if (position < 0) return true;
    const isGone = this.isTombstoneAt(entry, position) && this.mainAt(entry, position) < revision;
    const from = isGone ? position + 1 : position;
    if (from >= this.count(entry)) return false;
    if (from > 0) {
      const older = this.#older.remove(this.#word(entry, olderWord), from);
      (this.#chunks[entry >>> 12] as Chunk).words[(entry & 0xfff) * 4 + olderWord] = older;
    }
    return true;
  }

  /** Whether an entry's key is the sought one. */
  isSought(entry: number): boolean {
    return this.#word(entry, keyBytesWord) === this.#soughtBytes && this.#compare(entry, 0) === 0;
  }

  /** Zero if the sought key begins with the entry's first `bytes`. Otherwise negative if those are below it. */
  comparePrefix(entry: number, bytes: number): number {
    return this.#compare(entry, 0, bytes);
  }

  /** Starts a search: clears the known bounds of the sought key. */
  beginSearch(): void {
    this.#commonBelow = 0;
    this.#commonAbove = 0;
  }

  /**
   * Index of the first entry, from `from` on, whose key is at least the sought one, or above it if `isAbove`. The
   * entries must be sorted. Returns `to` if there is none before it.
   */
  search(entries: ArrayLike<number>, from: number, isAbove: boolean, to: number = entries.length): number {
    const belowMax = isAbove ? 0 : -1;
    let low = from;
    let high = to;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const skipped = Math.min(this.#commonBelow, this.#commonAbove);
      if (this.#compare(entries[middle] as number, skipped) <= belowMax) {
        low = middle + 1;
        this.#commonBelow = this.#commonWords;
      } else {
        high = middle;
        this.#commonAbove = this.#commonWords;
      }
    }
    return low;
  }

  /**
   * Negative, zero or positive if the entry's key is below, equal to or above the sought one. The first `from` words
   * are known to be equal. Only the first `bytesMax` of both count.
   */
  #compare(entry: number, from: number, bytesMax = 0x3fff_ffff): number {
    const { words } = this.#chunks[entry >>> 12] as Chunk;
    const sought = this.#sought;
    const at = (entry & 0xfff) * 4;
    const key = at + keyWord;
    const keyBytes = words[at + keyBytesWord] as number;
    const bytes = Math.min(keyBytes, this.#soughtBytes, bytesMax);
    const whole = bytes >>> 2;
    for (let word = from; word < whole; word++) {
      const left = words[key + word] as number;
      const right = sought[word] as number;
      if (left !== right) {
        this.#commonWords = word;
        return difference(left, right);
      }
    }
    this.#commonWords = whole;
    if ((bytes & 3) !== 0) {
      const mask = (1 << ((bytes & 3) * 8)) - 1;
      const left = (words[key + whole] as number) & mask;
      const right = (sought[whole] as number) & mask;
      if (left !== right) return difference(left, right);
    }
    return bytes === bytesMax ? 0 : keyBytes - this.#soughtBytes;
  }

  /** Allocates an entry that holds the sought key and zeroes otherwise. */
  #allocate(): number {
    const keyWords = (this.#soughtBytes + 3) >>> 2;
    const entry = this.#memory.allocate((keyWord + keyWords) * 4);
    const { words } = this.#chunks[entry >>> 12] as Chunk;
    const at = (entry & 0xfff) * 4;
    for (let word = 0; word < keyBytesWord; word++) words[at + word] = 0;
    words[at + keyBytesWord] = this.#soughtBytes;
    const sought = this.#sought;
    for (let word = 0; word < keyWords; word++) words[at + keyWord + word] = sought[word] as number;
    return entry;
  }

  #word(entry: number, word: number): number {
    return (this.#chunks[entry >>> 12] as Chunk).words[(entry & 0xfff) * 4 + word] as number;
  }

  #double(entry: number, double: number): number {
    return (this.#chunks[entry >>> 12] as Chunk).doubles[(entry & 0xfff) * 2 + double] as number;
  }
}
