/**
 * Returns a function that allocates bytes, which are not zeroed, from shared slabs: creating an array buffer for each
 * message takes ten times as long as encoding it. More than an eighth of a slab gets its own memory.
 */
export function slabAllocator(slabBytes: number): (size: number) => Uint8Array {
  let slab: ArrayBuffer = new ArrayBuffer(0);
  let used = 0;
  return (size) => {
    if (size > slabBytes / 8) return new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
    if (used + size > slab.byteLength) {
      slab = Buffer.allocUnsafeSlow(slabBytes).buffer;
      used = 0;
    }
    const room = new Uint8Array(slab, used, size);
    used += size;
    return room;
  };
}

const allocateMessage = slabAllocator(32 * 1024);

/**
 * Allocates `size` bytes, which are not zeroed. Small allocations share a buffer, which stays in memory as long as any
 * of them is in use. If you keep a small message for a long time, copy it.
 */
export function allocate(size: number): Uint8Array {
  return allocateMessage(size);
}
