import { allEnded } from '../all-ended.ts';
import { endsWithin, Page, type PageReference, pageLength } from '../pages/page.ts';
import { guessBytesMax } from '../pages/span-guess.ts';
import type { Reader } from '../transaction/reader.ts';

/** Reads under way at once: enough to keep Node's thread pool busy, and few for the log to wait behind. */
const readsMax = 8;

/**
 * Loads scattered pages for transient reads, each with one read if it is no longer than those before it. Their memory
 * is used again, and they do not displace the pages that others need.
 */
export class TransientPages {
  readonly #buffers: ArrayBuffer[] = [];

  /** Loads no more than `allowance`, and reduces it. Calls must not overlap. */
  async load(reader: Reader, wanted: readonly PageReference[], allowance: { bytes: number }): Promise<void> {
    const { pageSize, guess } = reader.store.cache;
    const rest = wanted.values();
    const loadRest = async (_: unknown, index: number) => {
      this.#buffers[index] ??= new ArrayBuffer(guessBytesMax);
      const buffer = this.#buffers[index];
      for (const page of rest) {
        if (allowance.bytes > 0)
          await this.#loadOne(reader, page, new Uint8Array(buffer, 0, guess.span * pageSize), allowance);
      }
    };
    await allEnded(Array.from({ length: Math.min(readsMax, wanted.length) }, loadRest));
  }

  async #loadOne(
    { store, meta }: Reader,
    { id, checksum }: PageReference,
    first: Uint8Array,
    allowance: { bytes: number },
  ): Promise<void> {
    const { cache, file, pageSize } = store;
    if (file === undefined || id < 2 || id >= meta.highWater) throw new RangeError(`there is no page ${id}`);
    let read = await file.read(first, id * pageSize);
    const span = pageLength(first.subarray(0, read), id, pageSize, meta.highWater) / pageSize;
    const { memory, bytes } = cache.allocator.allocate(span);
    allowance.bytes -= bytes.length;
    bytes.set(first.subarray(0, Math.min(read, bytes.length)));
    if (read < bytes.length) read += await file.read(bytes.subarray(read), id * pageSize + read);
    if (read < bytes.length) throw endsWithin(id);
    const page = new Page(bytes, span, 0, memory);
    page.validate(id, meta.highWater, checksum);
    cache.guess.note(page);
    // Somebody else may have read it meanwhile.
    if (cache.peekTransient(id) === undefined) cache.addUnread(page);
  }
}
