import { assert } from './assert.ts';

declare const owned: unique symbol;

/**
 * Bytes that fill a buffer of their own, and have one owner, who frees them. Everybody else borrows a plain
 * `Uint8Array`, and copies what it needs for longer.
 *
 * The garbage collector finds an unused buffer only after many megabytes of others, so each new one is cold memory, and
 * together they start full collections. Freed memory goes back to the allocator at once, and serves the next request.
 * Bytes that are never freed are only slower: the collector gets them.
 */
export type OwnedBytes = Uint8Array<ArrayBuffer> & { readonly [owned]: true };

/** All bytes that this process has allocated or adopted, and freed. Tests count leaks by them. */
export const ownedTotals = { ownedBytes: 0, freedBytes: 0 };

/** Allocates bytes, which are not zeroed. */
export function allocateOwned(length: number): OwnedBytes {
  ownedTotals.ownedBytes += length;
  return new Uint8Array(Buffer.allocUnsafeSlow(length).buffer) as OwnedBytes;
}

/** Takes over a chunk that nobody else refers to. Returns undefined if its buffer has other bytes too. */
export function adopt(chunk: Uint8Array): OwnedBytes | undefined {
  if (chunk.length !== chunk.buffer.byteLength) return undefined;
  ownedTotals.ownedBytes += chunk.length;
  return chunk as OwnedBytes;
}

/**
 * Frees the memory and detaches its buffer, so no view can ever show what is stored there next. Views then have no
 * length, and copying or slicing them throws. The system must be done with the bytes: it does not notice.
 */
export function free({ buffer, length }: OwnedBytes): void {
  assert(length > 0 || !buffer.detached, 'bytes are freed once');
  ownedTotals.freedBytes += length;
  buffer.transfer(0);
}

/** Whether a view has outlived its memory. Ask this where an empty array would pass for valid content. */
export function isFreed(bytes: Uint8Array): boolean {
  return bytes.length === 0 && (bytes.buffer as ArrayBuffer).detached;
}
