import { describe, expect, it } from 'vitest';
import { checkTrailer, renumberSealed, sealPage } from './page-trailer.ts';

describe('renumberSealed', () => {
  it.each([512, 4096, 65_536])('gives a page of %i bytes the trailer that sealing it again would', (length) => {
    const bytes = sealPage(new Uint8Array(length).map((_, at) => Math.imul(at, 0x9e3779b1) >>> 24));
    const words = new Uint32Array(bytes.buffer);
    for (const id of [0, ...Array.from({ length: 32 }, (_, bit) => 2 ** bit), 123_456_789, 2 ** 32 - 1, 2]) {
      renumberSealed(words, id);
      expect(words[0]).toBe(id);
      expect(checkTrailer(bytes)).toBe('good');
    }
  });
});
