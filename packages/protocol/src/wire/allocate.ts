/** Creating an array buffer for each message would take ten times as long as encoding it. */
const slabBytes = 32 * 1024;

let slab = new ArrayBuffer(0);
let used = 0;

/**
 * Allocates `size` bytes, which are not zeroed. Small allocations share a buffer, which stays in memory as long as any
 * of them is in use. If you keep a small message for a long time, copy it.
 */
export function allocate(size: number): Uint8Array {
  if (size > slabBytes / 8) return new Uint8Array(Buffer.allocUnsafeSlow(size).buffer);
  if (used + size > slab.byteLength) {
    slab = Buffer.allocUnsafeSlow(slabBytes).buffer;
    used = 0;
  }
  used += size;
  return new Uint8Array(slab, used - size, size);
}
