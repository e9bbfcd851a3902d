import { allocateOwned, free, knob, type OwnedBytes } from '@quorate/ports';
import type { Entry } from '@quorate/protocol';

const logBlockBytes = knob('logBlockBytes', 64 * 1024, 128);

/** Consecutive entries with the same term and type share one. */
type Header = Pick<Entry, 'term' | 'type'>;

/**
 * A sequence of entries whose data is copied back to back into blocks. Entries that stay in memory
 * for seconds as objects of their own reach the old generation, and every few dozen megabytes of them would cost a full
 * garbage collection.
 *
 * The caller knows where each entry's data lies: at an offset that counts all data ever added.
 */
export class PackedEntries {
  #headers: Header[] = [];
  readonly #blocks: OwnedBytes[] = [];
  /** The offset at which the first block begins. */
  #start = 0;

  get length(): number {
    return this.#headers.length;
  }

  term(at: number): number | undefined {
    return this.#headers[at]?.term;
  }

  /** Adds an entry whose data begins at `offset`, directly behind that of the last one. */
  push({ term, type, data }: Entry, offset: number): void {
    const last = this.#headers.at(-1);
    if (last === undefined) this.#start = offset;
    this.#headers.push(last?.term === term && last.type === type ? last : { term, type });
    for (let done = 0; done < data.length;) {
      const position = offset + done - this.#start;
      const number = Math.floor(position / logBlockBytes.max);
      this.#blocks[number] ??= allocateOwned(logBlockBytes.max);
      const length = Math.min(data.length - done, logBlockBytes.max - (position % logBlockBytes.max));
      const part = length === data.length ? data : data.subarray(done, done + length);
      this.#blocks[number].set(part, position % logBlockBytes.max);
      done += length;
    }
  }

  /** A copy of the entry at a position, which has this index and its data from `start` to `end`. */
  copy(at: number, index: number, start: number, end: number): Entry {
    const { term, type } = this.#headers[at] as Header;
    const data = new Uint8Array(end - start);
    for (let done = 0; done < data.length;) {
      const position = start + done - this.#start;
      const from = position % logBlockBytes.max;
      const block = this.#blocks[Math.floor(position / logBlockBytes.max)] as Uint8Array;
      const part = block.subarray(from, from + data.length - done);
      data.set(part, done);
      done += part.length;
    }
    return { type, term, index, data };
  }

  /** Drops the first `count` entries, whose data ends at `end`. */
  dropFirst(count: number, end: number): void {
    this.#headers = this.#headers.slice(count);
    const blocks = this.length === 0 ? this.#blocks.length : Math.floor((end - this.#start) / logBlockBytes.max);
    this.#start += blocks * logBlockBytes.max;
    for (const block of this.#blocks.splice(0, blocks)) free(block);
  }

  /** Keeps only the first `count` entries. */
  truncate(count: number): void {
    this.#headers.length = count;
  }
}
