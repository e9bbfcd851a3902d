import zlib from 'node:zlib';
import { type CompiledCrc, compileCrc32 } from '@quorate/crc32c';

/**
 * bbolt's pages have no checksum, but it never reads past the data of a page's last element. There, at the very end of
 * the page (including overflow), we write
 *
 *   | magic u32 | CRC-32 u32, over everything before the magic |
 *
 * It detects every burst of up to 32 bits, and any 1, 2 or 3 flipped bits in a page of 4 KiB. The format stays
 * compatible with bbolt in both directions. Pages written by bbolt end in zeros, or in data if they are full.
 */
export const trailerBytes = 8;
const magic = 0x5170_c327;

/** Compiled on first use. Null where the engine cannot. */
let compiled: CompiledCrc | null | undefined;

function crcBeforeTrailer(bytes: Uint8Array): number {
  const end = bytes.length - trailerBytes;
  if (compiled === undefined) compiled = compileCrc32() ?? null;
  return compiled ? compiled(bytes, 0, 0, end) : zlib.crc32(bytes.subarray(0, end));
}

/**
 * Writes the trailer of the encoded page in `bytes`, which includes its overflow, and returns `bytes`. The last
 * `trailerBytes` must be free. `words` is the same memory as `bytes`.
 */
export function sealPage(
  bytes: Uint8Array<ArrayBuffer>,
  words: Uint32Array = new Uint32Array(bytes.buffer, bytes.byteOffset, bytes.length >>> 2),
): Uint8Array<ArrayBuffer> {
  words[words.length - 2] = magic;
  words[words.length - 1] = crcBeforeTrailer(bytes);
  return bytes;
}

/** For each length of a page: how its CRC changes with each bit of its first word. */
const changesByLength = new Map<number, Uint32Array>();

function changesOfFirstWord(length: number): Uint32Array {
  const known = changesByLength.get(length);
  if (known !== undefined) return known;
  const bytes = new Uint8Array(length);
  const words = new Uint32Array(bytes.buffer);
  const ofZeros = crcBeforeTrailer(bytes);
  const changes = new Uint32Array(32).map((_, bit) => {
    words[0] = 1 << bit;
    return crcBeforeTrailer(bytes) ^ ofZeros;
  });
  changesByLength.set(length, changes);
  return changes;
}

/**
 * Changes the id of a sealed page without reading its content again. A CRC is linear, so a bit changes it in the same
 * way whatever the other bits are. Both ids must be below 2³².
 */
export function renumberSealed(words: Uint32Array, id: number): void {
  const changes = changesOfFirstWord(words.byteLength);
  let crc = words[words.length - 1] as number;
  for (let bits = (words[0] as number) ^ id, bit = 0; bits !== 0; bits >>>= 1, bit++) {
    if (bits & 1) crc ^= changes[bit] as number;
  }
  words[0] = id;
  words[words.length - 1] = crc;
}

/** Whether a page, given as its words, ends like one that we wrote. */
export function hasTrailer(words: Uint32Array): boolean {
  return words[words.length - 2] === magic;
}

/**
 * The checksum of all bytes of a page: the one in its trailer if that is right. So a page of bbolt's gets a checksum
 * without being written again. `words` is the same memory as `bytes`.
 */
export function checksumOf(bytes: Uint8Array, words: Uint32Array): number {
  const crc = crcBeforeTrailer(bytes);
  return hasTrailer(words) && words[words.length - 1] === crc ? crc : zlib.crc32(bytes.subarray(-trailerBytes), crc);
}

/** `absent`: the page was written by bbolt or has lost its end. `good`: we wrote it like this, at some time. */
export type TrailerState = 'absent' | 'good' | 'wrong';

/** `words` is the same memory as `bytes`. */
export function checkTrailer(
  bytes: Uint8Array<ArrayBuffer>,
  words: Uint32Array = new Uint32Array(bytes.buffer, bytes.byteOffset, bytes.length >>> 2),
  checksum: number = checksumOf(bytes, words),
): TrailerState {
  if (!hasTrailer(words)) {
    return 'absent';
  }
  return words[words.length - 1] === checksum ? 'good' : 'wrong';
}

/**
 * Whether a single flipped bit in one of these 32-bit words explains a wrong trailer. Used on the sizes of the last
 * element if the page seems full to its end. Either such a size is damaged, or bbolt wrote the page and the end of its
 * last value looks like a trailer.
 */
export function isBitFlippedIn(bytes: Uint8Array<ArrayBuffer>, wordIndexes: readonly number[]): boolean {
  const copy = bytes.slice();
  const words = new Uint32Array(copy.buffer, 0, copy.length >>> 2);
  for (const index of wordIndexes) {
    const damaged = words[index] as number;
    for (let bit = 0; bit < 32; bit++) {
      words[index] = damaged ^ (1 << bit);
      if (checkTrailer(copy) === 'good') {
        return true;
      }
    }
    words[index] = damaged;
  }
  return false;
}
