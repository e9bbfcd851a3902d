import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { compileCrc32 } from './compiled.ts';
import { crc32c } from './crc32c.ts';

/** CRC-32C straight from its definition, bit by bit. */
function slow(bytes: Uint8Array, seed: number): number {
  let crc = ~seed;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0x82f63b78 : crc >>> 1;
  }
  return ~crc >>> 0;
}

it('gives the check value of the standard', () => {
  expect(crc32c(new TextEncoder().encode('123456789'))).toBe(0xe3069283);
});

it('gives the examples of RFC 3720, appendix B.4', () => {
  expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa);
  expect(crc32c(new Uint8Array(32).fill(0xff))).toBe(0x62a8ab43);
  expect(crc32c(Uint8Array.from({ length: 32 }, (_, i) => i))).toBe(0x46dd794e);
  expect(crc32c(Uint8Array.from({ length: 32 }, (_, i) => 31 - i))).toBe(0x113fdb5c);
});

it('of nothing is the seed', () => {
  expect(crc32c(new Uint8Array(0), 0)).toBe(0);
  expect(crc32c(new Uint8Array(0), 0xdeadbeef)).toBe(0xdeadbeef);
});

it('goes on from any point, and reads only the range it is given', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), fc.nat(300), (bytes, cut) => {
      const at = Math.min(cut, bytes.length);
      expect(crc32c(bytes, crc32c(bytes, 0, 0, at), at)).toBe(crc32c(bytes));
      expect(crc32c(bytes, 0, at)).toBe(slow(bytes.subarray(at), 0));
    }),
  );
});

it('agrees with the definition for long ranges, which are computed in parts', () => {
  const bytes = Uint8Array.from({ length: 200_000 }, (_, i) => i * i);
  for (const [start, end] of [
    [0, 256],
    [1, 272],
    [7, 65_543],
    [3, 65_540],
    [5, 200_000],
  ] as const) {
    expect(crc32c(bytes, 0xdeadbeef, start, end)).toBe(slow(bytes.subarray(start, end), 0xdeadbeef));
  }
});

it('refuses a range outside the bytes', () => {
  expect(() => crc32c(new Uint8Array(4), 0, 0, 5)).toThrow(RangeError);
  expect(() => crc32c(new Uint8Array(4), 0, -1, 2)).toThrow(RangeError);
  expect(() => crc32c(new Uint8Array(4), 0, 3, 2)).toThrow(RangeError);
});

it('folded data has the checksum of the definition, and that of zlib, at every length', async () => {
  const bytes = Uint8Array.from(await fc.sample(fc.nat(255), { seed: 1, numRuns: 18_000 }));
  const compiled = compileCrc32();
  for (let end = 3; end < bytes.length; end += end < 1_300 ? 1 : 97) {
    const seed = Math.imul(end, 0x9e3779b1) >>> 0;
    expect(crc32c(bytes, seed, 3, end)).toBe(slow(bytes.subarray(3, end), seed));
    expect(compiled?.(bytes, seed, 3, end)).toBe(crc32(bytes.subarray(3, end), seed));
  }
});
