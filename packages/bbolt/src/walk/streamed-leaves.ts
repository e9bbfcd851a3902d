import { elementBytes, leafFlag, pageHeaderBytes, pageSizeMin } from '../format/layout.ts';
import { decodeMeta } from '../format/meta.ts';

/** Gets an entry's key, as much of its value as lies in the leaf's first page, and the size of the whole value. */
type OnEntry = (key: Uint8Array, valueStart: Uint8Array, valueBytes: number) => void;

/**
 * Shows entries of a database file while it passes by, for samples. They are of all buckets and also of free pages, and
 * those beyond the first page of a leaf are left out.
 */
export class StreamedLeaves {
  readonly #onEntry: OnEntry;
  #rest = Buffer.alloc(0);
  #pageSize = 0;
  #pageId = 0;

  constructor(onEntry: OnEntry) {
    this.#onEntry = onEntry;
  }

  push(chunk: Uint8Array): void {
    this.#rest = Buffer.concat([this.#rest, chunk]);
    if (this.#pageSize === 0) {
      if (this.#rest.length < pageSizeMin) return;
      const meta = decodeMeta(this.#rest);
      this.#pageSize = typeof meta === 'string' ? pageSizeMin : meta.pageSize;
    }
    for (; this.#rest.length >= this.#pageSize; this.#rest = this.#rest.subarray(this.#pageSize))
      this.#visit(this.#rest.subarray(0, this.#pageSize), this.#pageId++);
  }

  #visit(page: Buffer, id: number): void {
    if (page.readUIntLE(0, 6) !== id || page.readUInt16LE(8) !== leafFlag) return;
    const end = Math.min(pageHeaderBytes + page.readUInt16LE(10) * elementBytes, page.length);
    for (let at = pageHeaderBytes; at < end; at += elementBytes) {
      const keyAt = at + page.readUInt32LE(at + 4);
      const [valueAt, valueBytes] = [keyAt + page.readUInt32LE(at + 8), page.readUInt32LE(at + 12)];
      if (valueAt >= page.length) return;
      this.#onEntry(page.subarray(keyAt, valueAt), page.subarray(valueAt, valueAt + valueBytes), valueBytes);
    }
  }
}
