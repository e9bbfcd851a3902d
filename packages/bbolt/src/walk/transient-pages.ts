import { Page } from '../pages/page.ts';
import type { Reader } from '../transaction/reader.ts';

/** Reads under way at once: enough to keep Node's thread pool busy, and few for the log to wait behind. */
const readsMax = 8;

/** The most that is read before the length of a page is known. */
const firstReadBytesMax = 64 * 1024;

/**
 * Loads scattered pages for transient reads, each with one read if it is no longer than those before it. Their memory
 * is used again, and they do not displace the pages that others need.
 */
export class TransientPages {
  readonly #buffers: ArrayBuffer[] = [];
  /** The longest page that the last call loaded, in bytes. */
  #expectedBytes = 0;

  /** Loads no more than `allowance`, and reduces it. Calls must not overlap. */
  async load(reader: Reader, ids: readonly number[], allowance: { bytes: number }): Promise<void> {
    const { pageSize } = reader.store;
    const firstBytes = Math.max(pageSize, Math.min(this.#expectedBytes, firstReadBytesMax));
    this.#expectedBytes = 0;
    const rest = ids.values();
    const loadRest = async (_: unknown, index: number) => {
      this.#buffers[index] ??= new ArrayBuffer(Math.max(pageSize, firstReadBytesMax));
      const first = new Uint8Array(this.#buffers[index], 0, firstBytes);
      for (const id of rest) if (allowance.bytes > 0) await this.#loadOne(reader, id, first, allowance);
    };
    // All reads must have ended before their buffers are used again.
    const results = await Promise.allSettled(Array.from({ length: Math.min(readsMax, ids.length) }, loadRest));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  async #loadOne({ store, meta }: Reader, id: number, first: Uint8Array, allowance: { bytes: number }): Promise<void> {
    const { cache, file, pageSize } = store;
    if (file === undefined || id < 2 || id >= meta.highWater) throw new RangeError(`there is no page ${id}`);
    let read = await file.read(first, id * pageSize);
    const span = (new Uint32Array(first.buffer, 12, 1)[0] as number) + 1;
    if (read < pageSize || id + span > meta.highWater) throw new RangeError(`page ${id} is damaged`);
    const { memory, bytes } = cache.allocator.allocate(span);
    allowance.bytes -= bytes.length;
    bytes.set(first.subarray(0, Math.min(read, bytes.length)));
    if (read < bytes.length) read += await file.read(bytes.subarray(read), id * pageSize + read);
    if (read < bytes.length) throw new RangeError(`the file ends within page ${id}`);
    const page = new Page(bytes, span, 0, memory);
    page.validate(id, meta.highWater);
    if (bytes.length <= firstReadBytesMax) this.#expectedBytes = Math.max(this.#expectedBytes, bytes.length);
    // Somebody else may have read it meanwhile.
    if (cache.peekTransient(id) === undefined) cache.addUnread(page);
  }
}
