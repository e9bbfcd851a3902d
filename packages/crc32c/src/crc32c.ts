import { compileCrc } from './compiled.ts';
import { makeTable, type Polynomial, stride } from './table.ts';

/** 0x1EDC6F41 (RFC 3720, section 12.1). */
const castagnoli: Polynomial = { reversed: 0x82f63b78, multiple: [209, 144, 54, 39, 14, 0] };

const table = makeTable(castagnoli);
const compiled = compileCrc(castagnoli, table);

/** From this length on, the compiled function is faster, although the bytes are copied for it. */
const compiledBytesMin = 256;

/**
 * CRC-32C of `bytes[start … end)`, as a number from 0 to 2³² − 1. To continue a checksum, pass the result for the
 * preceding bytes as `seed`: the checksum of a concatenation is `crc32c(second, crc32c(first))`. This is Go's
 * `crc32.Update` with the Castagnoli table, which etcd uses for its log, its `.snap` files and its hashes.
 *
 * Slicing by 16: every byte is looked up in the table for its distance to the end of the stride, so the sixteen
 * look-ups do not depend on each other.
 */
export function crc32c(bytes: Uint8Array, seed = 0, start = 0, end: number = bytes.length): number {
  if (start < 0 || end > bytes.length || start > end) {
    throw new RangeError(`crc32c of bytes ${start} to ${end} of an array of ${bytes.length}`);
  }
  if (compiled !== undefined && end - start >= compiledBytesMin) return compiled(bytes, seed, start, end);
  const t = table;
  const b = bytes;
  let crc = ~seed;
  let i = start;
  for (const last = end - stride; i <= last; i += stride) {
    const x = crc ^ (byteAt(b, i) | (byteAt(b, i + 1) << 8) | (byteAt(b, i + 2) << 16) | (byteAt(b, i + 3) << 24));
    crc =
      look(t, 3840 | (x & 255)) ^
      look(t, 3584 | ((x >>> 8) & 255)) ^
      look(t, 3328 | ((x >>> 16) & 255)) ^
      look(t, 3072 | (x >>> 24)) ^
      look(t, 2816 | byteAt(b, i + 4)) ^
      look(t, 2560 | byteAt(b, i + 5)) ^
      look(t, 2304 | byteAt(b, i + 6)) ^
      look(t, 2048 | byteAt(b, i + 7)) ^
      look(t, 1792 | byteAt(b, i + 8)) ^
      look(t, 1536 | byteAt(b, i + 9)) ^
      look(t, 1280 | byteAt(b, i + 10)) ^
      look(t, 1024 | byteAt(b, i + 11)) ^
      look(t, 768 | byteAt(b, i + 12)) ^
      look(t, 512 | byteAt(b, i + 13)) ^
      look(t, 256 | byteAt(b, i + 14)) ^
      look(t, byteAt(b, i + 15));
  }
  for (; i < end; i++) crc = look(t, (crc ^ byteAt(b, i)) & 255) ^ (crc >>> 8);
  return ~crc >>> 0;
}

// Both functions read at an index that the caller has checked, and the engine inlines them. There are two, so that each
// is used with only one type of array.
function look(array: Int32Array, index: number): number {
  return array[index] as number;
}

function byteAt(bytes: Uint8Array, index: number): number {
  return bytes[index] as number;
}
