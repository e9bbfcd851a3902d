import { assert } from '@quorate/ports';

/** Records begin at multiples of 16 bytes, so that 31 bits number 32 GiB of them. */
const unitBytes = 16;
/** A chunk has 2¹² units: 64 KiB. */
const chunkBits = 12;
const chunkUnits = 1 << chunkBits;
/** Records up to 8 KiB share chunks with others of their size; larger ones get their own chunk. */
const sharedUnitsMax = 512;
/**
 * Up to this size, a record takes exactly the units it needs. Larger ones are rounded up by at most a sixteenth, which
 * limits the number of different sizes to about a hundred.
 */
const exactUnitsMax = 32;
const chunksMax = 2 ** (31 - chunkBits);

/** Memory for records of one size, accessible as bytes, as integers and as floating-point numbers. */
export interface Chunk {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly words: Int32Array<ArrayBuffer>;
  readonly doubles: Float64Array<ArrayBuffer>;
  /** Units per record. */
  readonly recordUnits: number;
  records: number;
  /** The first unit that has never been used. */
  fresh: number;
  /**
   * Head of the free list: the unit of the record freed last, or -1. The first word of each freed record points to the
   * next.
   */
  freed: number;
}

/**
 * Allocates many small records outside the engine's heap, where a million of them would slow down every garbage
 * collection. A record is identified by a positive number: its chunk's number, followed by its first unit in the last
 * twelve bits. Freed memory is reused for records of the same size, and empty chunks are released.
 */
export class RecordMemory {
  /** By number, from 1 on, so that no record has the number 0. */
  readonly chunks: (Chunk | undefined)[] = [undefined];
  readonly #freeNumbers: number[] = [];
  /** Numbers of the chunks with free space, by record size in units. */
  readonly #withRoom: number[][] = Array.from({ length: sharedUnitsMax + 1 }, () => []);

  /** Allocates `bytes` bytes, which are not zeroed. */
  allocate(bytes: number): number {
    const units = recordUnits(bytes);
    if (units > sharedUnitsMax) return this.#addChunk(units, units) << chunkBits;
    const withRoom = this.#withRoom[units] as number[];
    if (withRoom.length === 0) withRoom.push(this.#addChunk(units, chunkUnits));
    const number = withRoom[withRoom.length - 1] as number;
    const chunk = this.chunks[number] as Chunk;
    let unit = chunk.freed;
    if (unit >= 0) {
      chunk.freed = chunk.words[unit * 4] as number;
    } else {
      unit = chunk.fresh;
      chunk.fresh += units;
    }
    chunk.records++;
    if (isFull(chunk)) withRoom.pop();
    return (number << chunkBits) | unit;
  }

  free(record: number): void {
    const number = record >>> chunkBits;
    const chunk = this.chunks[number] as Chunk;
    if (chunk.recordUnits > sharedUnitsMax) {
      this.#removeChunk(number);
      return;
    }
    const withRoom = this.#withRoom[chunk.recordUnits] as number[];
    if (isFull(chunk)) withRoom.push(number);
    const unit = record & (chunkUnits - 1);
    chunk.words[unit * 4] = chunk.freed;
    chunk.freed = unit;
    chunk.records--;
    // Keep the last chunk. Otherwise adding and removing a single record would allocate and release a chunk each time.
    if (chunk.records === 0 && withRoom.length > 1) {
      withRoom.splice(withRoom.indexOf(number), 1);
      this.#removeChunk(number);
    }
  }

  #addChunk(recordUnits: number, units: number): number {
    const number = this.#freeNumbers.pop() ?? this.chunks.length;
    assert(number < chunksMax, 'the index takes less than 32 GiB');
    const buffer = new ArrayBuffer(units * unitBytes);
    this.chunks[number] = {
      bytes: new Uint8Array(buffer),
      words: new Int32Array(buffer),
      doubles: new Float64Array(buffer),
      recordUnits,
      records: 0,
      fresh: 0,
      freed: -1,
    };
    return number;
  }

  #removeChunk(number: number): void {
    this.chunks[number] = undefined;
    this.#freeNumbers.push(number);
  }
}

function isFull({ freed, fresh, recordUnits }: Chunk): boolean {
  return freed < 0 && fresh + recordUnits > chunkUnits;
}

function recordUnits(bytes: number): number {
  const units = Math.ceil(bytes / unitBytes);
  if (units <= exactUnitsMax) return units;
  const step = 2 ** (27 - Math.clz32(units));
  return Math.ceil(units / step) * step;
}
