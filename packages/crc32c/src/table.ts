/** What defines a checksum. */
export interface Polynomial {
  /** Its coefficients, with the bits reversed. */
  readonly reversed: number;
  /** The exponents of a multiple of it with few terms, highest first. See `compiled.ts`. */
  readonly multiple: readonly [number, ...number[]];
}

/** Bytes processed per step. Sixteen tables of 1 KiB fit into the processor's L1 cache. */
export const stride = 16;

/**
 * Creates sixteen tables in one array: entry `256 * k + b` is the contribution of byte `b` if `k` more bytes follow it.
 * A single array is faster than sixteen, because all look-ups share one base register and one bounds check.
 */
export function makeTable({ reversed }: Polynomial): Int32Array {
  const table = new Int32Array(256 * stride);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ reversed : crc >>> 1;
    table[byte] = crc;
  }
  for (let at = 256; at < table.length; at++) {
    const before = table[at - 256] ?? 0;
    table[at] = (before >>> 8) ^ (table[before & 255] ?? 0);
  }
  return table;
}
