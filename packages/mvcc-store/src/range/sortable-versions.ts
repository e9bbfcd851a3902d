import { emptyBytes, KeyValue, type RangeRequest, SortOrder, SortTarget } from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import { sortInSlices } from './go-sort.ts';
import { passes } from './range-order.ts';

/** Numbers in a row: the chunk, where the version begins and ends in it, and the same for the bytes to sort by. */
const rowLength = 5;

/** Versions that there is room for at first. */
const roomMin = 16;

/**
 * Versions that pass a request's filters, to be sorted. They are copied into a few large arrays: a hundred thousand
 * objects that live until all are read would occupy the garbage collector for longer than it takes to sort them.
 */
export class SortableVersions {
  readonly #request: RangeRequest;
  readonly #chunks: Buffer[] = [];
  // A growing array of numbers stops everything for 10 ms and more when it is copied.
  #rows = new Int32Array(roomMin * rowLength);
  /** The number to sort by, or the first bytes of the key or value. Comparing numbers is much faster. */
  #ranks = new Float64Array(roomMin);
  #length = 0;
  #seen = 0;

  constructor(request: RangeRequest) {
    this.#request = request;
  }

  /** Versions added, including those that did not pass. */
  get seen(): number {
    return this.#seen;
  }

  /** Versions that passed. */
  get length(): number {
    return this.#length;
  }

  /** Adds encoded versions in key order. */
  add(versions: readonly Uint8Array[]): void {
    this.#seen += versions.length;
    const chunk = Buffer.allocUnsafe(versions.reduce((bytes, { length }) => bytes + length, 0));
    const number = this.#chunks.push(chunk) - 1;
    const sortedBy = sortables[this.#request.sortTarget];
    this.#makeRoom(this.#length + versions.length);
    let start = 0;
    for (const encoded of versions) {
      const kv = KeyValue.decode(encoded);
      if (!passes(kv, this.#request)) continue;
      chunk.set(encoded, start);
      const { rank, bytes } = sortedBy(kv);
      const bytesStart = bytes.length === 0 ? start : start + bytes.byteOffset - encoded.byteOffset;
      const row = this.#length * rowLength;
      this.#rows[row] = number;
      this.#rows[row + 1] = start;
      this.#rows[row + 2] = start + encoded.length;
      this.#rows[row + 3] = bytesStart;
      this.#rows[row + 4] = bytesStart + bytes.length;
      this.#ranks[this.#length++] = rank;
      start += encoded.length;
    }
  }

  #makeRoom(versions: number): void {
    if (versions <= this.#ranks.length) return;
    const room = Math.max(versions, 2 * this.#ranks.length);
    const [rows, ranks] = [this.#rows, this.#ranks];
    this.#rows = new Int32Array(room * rowLength);
    this.#ranks = new Float64Array(room);
    this.#rows.set(rows);
    this.#ranks.set(ranks);
  }

  /**
   * Sorts in slices, and returns the positions of the versions in the requested order. Only the first `count` are at
   * their places. A target without an order means ascending.
   */
  *sorted(count: number): Computation<Uint32Array> {
    const positions = new Uint32Array(this.#length);
    for (let position = 0; position < positions.length; position++) positions[position] = position;
    const isDescending = this.#request.sortOrder === SortOrder.Descend;
    // They came in the order of their keys, of which no two are equal.
    if (this.#request.sortTarget === SortTarget.Key) return isDescending ? positions.reverse() : positions;
    const isBefore = (a: number, b: number) => this.#isBefore(a, b);
    yield* sortInSlices(positions, isDescending ? (a, b) => isBefore(b, a) : isBefore, count);
    return positions;
  }

  at(position: number): Uint8Array {
    const row = position * rowLength;
    const { buffer, byteOffset } = this.#chunks[this.#rows[row] as number] as Buffer;
    const start = this.#rows[row + 1] as number;
    return new Uint8Array(buffer, byteOffset + start, (this.#rows[row + 2] as number) - start);
  }

  #isBefore(a: number, b: number): boolean {
    const rankA = this.#ranks[a] as number;
    const rankB = this.#ranks[b] as number;
    return rankA === rankB ? this.#compareBytes(a * rowLength, b * rowLength) < 0 : rankA < rankB;
  }

  /** Compares what two versions are sorted by, if the rank is not everything. */
  #compareBytes(a: number, b: number): number {
    const rows = this.#rows;
    if (rows[a + 3] === rows[a + 4] && rows[b + 3] === rows[b + 4]) return 0;
    const chunkA = this.#chunks[rows[a] as number] as Buffer;
    const chunkB = this.#chunks[rows[b] as number] as Buffer;
    return chunkA.compare(chunkB, rows[b + 3], rows[b + 4], rows[a + 3], rows[a + 4]);
  }
}

/** What a version is sorted by: a number, and bytes for those with equal numbers. */
interface Sortable {
  readonly rank: number;
  readonly bytes: Uint8Array;
}

const sortables: Readonly<Record<SortTarget, (kv: KeyValue) => Sortable>> = {
  [SortTarget.Key]: () => ({ rank: 0, bytes: emptyBytes }),
  [SortTarget.Version]: ({ version }) => ({ rank: version, bytes: emptyBytes }),
  [SortTarget.Create]: ({ createRevision }) => ({ rank: createRevision, bytes: emptyBytes }),
  [SortTarget.Mod]: ({ modRevision }) => ({ rank: modRevision, bytes: emptyBytes }),
  [SortTarget.Value]: ({ value }) => ({ rank: firstBytes(value), bytes: value }),
};

/** The first six bytes as a number, which orders like the bytes themselves. Missing ones count as zero. */
function firstBytes(bytes: Uint8Array): number {
  let number = 0;
  for (let index = 0; index < 6; index++) number = number * 256 + (bytes[index] ?? 0);
  return number;
}
