/**
 * Responses up to an eighth of this size share a buffer of this size, because a view is cheaper than a separate buffer.
 */
const chunkBytes = 64 * 1024;

let chunk = new ArrayBuffer(0);
let used = 0;

/** Memory for one response, not zeroed. It belongs to the caller alone, but keeps the whole shared buffer alive. */
export function allocateResponse(length: number): Uint8Array {
  if (length > chunkBytes / 8) return new Uint8Array(Buffer.allocUnsafeSlow(length).buffer, 0, length);
  if (used + length > chunk.byteLength) {
    chunk = Buffer.allocUnsafeSlow(chunkBytes).buffer as ArrayBuffer;
    used = 0;
  }
  const bytes = new Uint8Array(chunk, used, length);
  used += length;
  return bytes;
}

/** A copy of a small version, which does not keep its page of the database in memory. */
export function withoutPage(kv: Uint8Array): Uint8Array {
  if (kv.length > chunkBytes / 8) return kv;
  const copy = allocateResponse(kv.length);
  copy.set(kv);
  return copy;
}
