import { DatabaseError } from '../database-error.ts';
import { decodeBucketHeader } from '../format/bucket-header.ts';
import {
  branchFlag,
  bucketElementFlag,
  bucketHeaderBytes,
  checksumBytes,
  elementBytes,
  leafFlag,
  pageHeaderBytes,
} from '../format/layout.ts';
import {
  checksumOf,
  checkTrailer,
  hasTrailer,
  isBitFlippedIn,
  renumberSealed,
  sealPage,
  trailerBytes,
} from '../format/page-trailer.ts';
import { memoryOf, type PageMemory } from './page-memory.ts';

// Elements are read and written as 32-bit words in host byte order.
if (new Uint8Array(new Uint32Array([1]).buffer)[0] !== 1) {
  throw new Error('bbolt: this machine is big-endian; the page code reads little-endian words');
}

const headerWords = pageHeaderBytes / 4;

/** A page as its parent knows it. */
export interface PageReference {
  readonly id: number;
  /** 0 if the parent has none for it. */
  readonly checksum: number;
}

/** The length in bytes that the header at the start of `bytes` gives for a page. Throws DatabaseError `corrupt`. */
export function pageLength(bytes: Uint8Array, id: number, pageSize: number, highWater: number): number {
  if (bytes.length < pageSize) throw endsWithin(id);
  let overflow = 0;
  for (let at = pageHeaderBytes - 1; at >= pageHeaderBytes - 4; at--) overflow = overflow * 256 + (bytes[at] as number);
  if (id + overflow >= highWater) {
    throw new DatabaseError('corrupt', `page ${id} is damaged: ${overflow} overflow pages, of ${highWater} in all`);
  }
  return (overflow + 1) * pageSize;
}

export function endsWithin(id: number): DatabaseError {
  return new DatabaseError('corrupt', `the file ends within page ${id}`);
}

/**
 * A branch or leaf page in memory, overflow included. Its bytes never change once it exists, except for the id and the
 * trailer added before it is written: changing a page creates a new `Page`. Views therefore stay valid, and the writer,
 * readers and disk writes can share it.
 */
export class Page {
  #id: number;
  /** Set by `place` and `validate`. */
  #checksum = 0;
  /** Set by `sealAhead`. */
  #isSealedAhead = false;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly words: Uint32Array<ArrayBuffer>;
  readonly isLeaf: boolean;
  /** Number of elements. */
  readonly count: number;
  /** How many pages of the file it occupies; 0 for a page inline in a bucket's value. */
  readonly span: number;
  /** The commit that wrote it; 0 if unknown because the page was read from the file. */
  readonly writtenBy: number;
  /** Set at every access; checked and cleared by the cache's eviction. */
  referenced = true;
  /** Whether anybody got it from the cache, and so may still use views of its bytes. */
  seen = false;
  /** The memory block that contains its bytes. The cache uses it to measure its size. */
  readonly memory: PageMemory;
  /** Whether it is not in the file yet, and so must stay in memory. */
  unwritten = false;
  /** Whether the cache has dropped it. */
  dropped = false;
  /** Its index in the cache's list of evictable pages; -1 if it is not in the list. */
  evictionIndex = -1;

  constructor(
    bytes: Uint8Array<ArrayBuffer>,
    span: number,
    writtenBy: number,
    memory: PageMemory = memoryOf(bytes.buffer),
    words: Uint32Array<ArrayBuffer> = new Uint32Array(memory.buffer, bytes.byteOffset, bytes.length >>> 2),
  ) {
    this.bytes = bytes;
    this.memory = memory;
    this.words = words;
    this.#id = word(this.words, 0) + word(this.words, 1) * 0x1_0000_0000;
    const flagsAndCount = word(this.words, 2);
    this.isLeaf = (flagsAndCount & 0xffff) === leafFlag;
    this.count = flagsAndCount >>> 16;
    this.span = span;
    this.writtenBy = writtenBy;
  }

  /** 0 until the page has a place in the file. */
  get id(): number {
    return this.#id;
  }

  /**
   * Does most of the work of `place` and `checksumForParent` for a leaf without buckets. One request can fill ten
   * thousand leaves over many turns, but their commit takes a single one.
   */
  sealAhead(): void {
    if (!this.isLeaf || this.span !== 1) return;
    for (let index = 0; index < this.count; index++) if (this.isBucket(index)) return;
    sealPage(this.bytes, this.words);
    this.#isSealedAhead = true;
  }

  /** Gives a page that was encoded without an id its place in the file, and its trailer. */
  place(id: number): void {
    this.#id = id;
    if (this.#isSealedAhead && id < 0x1_0000_0000) {
      renumberSealed(this.words, id);
    } else {
      this.words[0] = id;
      this.words[1] = id / 0x1_0000_0000;
      sealPage(this.bytes, this.words);
    }
    this.#checksum = word(this.words, this.words.length - 1) || 1;
  }

  /** What its parent stores for it: its checksum, or 0 if it lacks one for a page that it refers to. */
  checksumForParent(): number {
    if (this.#isSealedAhead) return this.#checksum;
    for (let index = 0; index < this.count; index++) {
      if (this.isLeaf ? this.isBucket(index) && this.#lacksRootChecksum(index) : this.childChecksum(index) === 0)
        return 0;
    }
    return this.#checksum;
  }

  #lacksRootChecksum(index: number): boolean {
    const { rootId, rootChecksum } = decodeBucketHeader(this.value(index));
    return rootId !== 0 && rootChecksum === 0;
  }

  key(index: number): Uint8Array {
    const element = headerWords + index * 4;
    const position = pageHeaderBytes + index * elementBytes;
    return this.isLeaf
      ? this.#view(position + word(this.words, element + 1), word(this.words, element + 2))
      : this.#view(position + word(this.words, element), word(this.words, element + 1));
  }

  /** For a leaf: the bytes of a value, which is a bucket header if `isBucket`. */
  value(index: number): Uint8Array {
    const element = headerWords + index * 4;
    const position = pageHeaderBytes + index * elementBytes;
    const keyBytes = word(this.words, element + 2);
    return this.#view(position + word(this.words, element + 1) + keyBytes, word(this.words, element + 3));
  }

  /** The position of a key in `bytes`. In a leaf, the value follows directly. */
  keyStart(index: number): number {
    return pageHeaderBytes + index * elementBytes + word(this.words, headerWords + index * 4 + (this.isLeaf ? 1 : 0));
  }

  #keyEnd(index: number): number {
    return this.keyStart(index) + word(this.words, headerWords + index * 4 + (this.isLeaf ? 2 : 1));
  }

  valueStart(index: number): number {
    return this.#keyEnd(index);
  }

  valueEnd(index: number): number {
    return this.valueStart(index) + word(this.words, headerWords + index * 4 + 3);
  }

  isBucket(index: number): boolean {
    return this.isLeaf && (word(this.words, headerWords + index * 4) & bucketElementFlag) !== 0;
  }

  /** For a branch: the child page of an element. */
  child(index: number): number {
    const element = headerWords + index * 4;
    return word(this.words, element + 2) + word(this.words, element + 3) * 0x1_0000_0000;
  }

  /** For a branch: the checksum of a child; 0 if it has none. */
  childChecksum(index: number): number {
    const { words, count } = this;
    const start = this.bytes.length - trailerBytes - count * checksumBytes;
    return hasTrailer(words) && this.#keyEnd(count - 1) <= start ? word(words, (start >>> 2) + index) : 0;
  }

  childReference(index: number): PageReference {
    return { id: this.child(index), checksum: this.childChecksum(index) };
  }

  /** For a branch: the index of the child whose keys could include `key`. */
  childIndexFor(key: Uint8Array): number {
    const index = this.search(key);
    return index >= 0 ? index : index === -1 ? 0 : ~index - 1;
  }

  /** Index of `key` if it exists; otherwise the complement (`~`) of the index of the first greater key. */
  search(key: Uint8Array): number {
    const { bytes, words } = this;
    const shift = this.isLeaf ? 1 : 0;
    const length = key.length;
    let low = 0;
    let high = this.count;
    // All keys between two others begin with the bytes that both of those share with the wanted key.
    let sharedBelow = 0;
    let sharedAbove = 0;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const element = headerWords + middle * 4 + shift;
      const start = (element - shift) * 4 + (words[element] as number);
      const size = words[element + 1] as number;
      const common = Math.min(size, length);
      let at = Math.min(sharedBelow, sharedAbove);
      while (at < common && bytes[start + at] === key[at]) {
        at++;
      }
      const order = at < common ? (bytes[start + at] as number) - (key[at] as number) : size - length;
      if (order < 0) {
        low = middle + 1;
        sharedBelow = at;
      } else if (order > 0) {
        high = middle;
        sharedAbove = at;
      } else {
        return middle;
      }
    }
    return ~low;
  }

  /** Order of a key and one in another page: negative, zero or positive. */
  compareKey(index: number, other: Page, otherIndex: number): number {
    const { bytes } = this;
    const { bytes: otherBytes } = other;
    const end = this.#keyEnd(index);
    const otherEnd = other.#keyEnd(otherIndex);
    let at = this.keyStart(index);
    let otherAt = other.keyStart(otherIndex);
    while (at < end && otherAt < otherEnd) {
      const difference = (bytes[at++] as number) - (otherBytes[otherAt++] as number);
      if (difference !== 0) return difference;
    }
    return end - at - (otherEnd - otherAt);
  }

  #view(start: number, length: number): Uint8Array {
    return new Uint8Array(this.memory.buffer, this.bytes.byteOffset + start, length);
  }

  /**
   * Checks that everything the other methods read is within the page and that keys are in ascending order, so that a
   * damaged page causes an error instead of a wrong result. The `expected` checksum from its parent is proof enough.
   * Without one, a correct trailer has to do. Pages written by bbolt have neither. But bbolt packs keys and values
   * without gaps, in the order of the elements, so a damaged count, position or size is detected, except for the sizes
   * of the last element.
   *
   * @throws DatabaseError `corrupt`, naming the page.
   */
  validate(expectedId: number, highWater: number, expected = 0): void {
    const { words, bytes, count } = this;
    const flags = word(words, 2) & 0xffff;
    if (this.id !== expectedId) {
      throw this.#damaged(expectedId, `its header says it is page ${this.id}`);
    }
    if (flags !== branchFlag && flags !== leafFlag) {
      throw this.#damaged(expectedId, `its type is 0x${flags.toString(16)}, not branch or leaf`);
    }
    const checksum = this.span === 0 ? 0 : checksumOf(bytes, words);
    const trailer = this.span === 0 ? 'absent' : checkTrailer(bytes, words, checksum);
    this.#checksum = checksum || 1;
    if (expected !== 0 && expected !== this.#checksum) {
      const outdated = 'it is not the version that its parent refers to, so a write was lost';
      throw this.#damaged(expectedId, trailer === 'good' ? outdated : 'its checksum is wrong');
    }
    if (expected !== 0 || trailer === 'good') {
      return;
    }
    if (pageHeaderBytes + count * elementBytes > bytes.length) {
      throw this.#damaged(expectedId, `its ${count} elements do not fit into ${bytes.length} bytes`);
    }
    if (!this.isLeaf && count === 0) {
      throw this.#damaged(expectedId, 'a branch without children');
    }
    if (count === 0 && words.length > headerWords + 2 && word(words, headerWords + 2) !== 0) {
      throw this.#damaged(expectedId, 'it says that it is empty, but there is a key');
    }
    const shift = this.isLeaf ? 1 : 0;
    let end = pageHeaderBytes + count * elementBytes;
    for (let index = 0; index < count; index++) {
      const element = headerWords + index * 4;
      const start = element * 4 + word(words, element + shift);
      if (start !== end) {
        throw this.#damaged(expectedId, `element ${index} has its key at ${start}, not at ${end}`);
      }
      end += word(words, element + shift + 1) + (this.isLeaf ? word(words, element + 3) : 0);
      if (end > bytes.length) {
        throw this.#damaged(expectedId, `element ${index} reaches beyond the page`);
      }
      this.#validateElement(index, expectedId, highWater);
    }
    this.#validateSpan(end, expectedId);
    if (trailer === 'wrong' && !this.#looksLikeTrailer(end)) {
      throw this.#damaged(expectedId, 'its checksum is wrong');
    }
    for (let index = 1; index < count; index++) {
      if (this.compareKey(index - 1, this, index) >= 0) {
        throw this.#damaged(expectedId, `the keys of elements ${index - 1} and ${index} do not ascend`);
      }
    }
  }

  #validateElement(index: number, expectedId: number, highWater: number): void {
    const element = headerWords + index * 4;
    if (!this.isLeaf) {
      if (this.child(index) < 2 || this.child(index) >= highWater) {
        throw this.#damaged(expectedId, `element ${index} refers to page ${this.child(index)} of ${highWater}`);
      }
    } else if (word(this.words, element) > bucketElementFlag) {
      throw this.#damaged(expectedId, `element ${index} has flags 0x${word(this.words, element).toString(16)}`);
    } else if (this.isBucket(index) && word(this.words, element + 3) < bucketHeaderBytes) {
      throw this.#damaged(expectedId, `element ${index} is a bucket of ${word(this.words, element + 3)} bytes`);
    }
  }

  /**
   * An inline page must be exactly as long as its contents. Any other must have as many pages as its contents need,
   * with or without our trailer, or one more if an old version of bolt wrote it.
   */
  #validateSpan(end: number, expectedId: number): void {
    if (this.span === 0) {
      if (end !== this.bytes.length) {
        throw this.#damaged(expectedId, `an inline bucket of ${this.bytes.length} bytes holds ${end}`);
      }
      return;
    }
    const pageSize = this.bytes.length / this.span;
    const needed = Math.ceil((end + trailerBytes) / pageSize);
    if (
      this.span !== needed &&
      this.span !== Math.ceil(end / pageSize) &&
      this.span !== Math.floor(end / pageSize) + 1
    ) {
      throw this.#damaged(expectedId, `it claims ${this.span} pages for ${end} bytes`);
    }
  }

  /** Whether this is a full page written by bbolt whose data only looks like a trailer at the end. */
  #looksLikeTrailer(end: number): boolean {
    const last = headerWords + (this.count - 1) * 4;
    const sizes = this.isLeaf ? [last + 2, last + 3] : [last + 1];
    return end > this.bytes.length - trailerBytes && !isBitFlippedIn(this.bytes, sizes);
  }

  #damaged(id: number, how: string): DatabaseError {
    const where = this.span === 0 ? '' : ` (at byte ${(id * this.bytes.length) / this.span} of the file)`;
    return new DatabaseError('corrupt', `page ${id}${where} is damaged: ${how}`);
  }
}

function word(words: Uint32Array, index: number): number {
  return words[index] as number;
}
