// The index keeps keys as words of four bytes, little-endian. The last one is padded with zeros.

export function bigEndian(word: number): number {
  return (word << 24) | ((word & 0xff00) << 8) | ((word >>> 8) & 0xff00) | (word >>> 24);
}

/** Four bytes from byte `from` on of the key at `words[start]`, as a signed number that orders like them. */
export function headOf(words: Int32Array, start: number, keyBytes: number, from: number): number {
  const word = from >>> 2;
  const shift = (from & 3) * 8;
  const first = from < keyBytes ? (words[start + word] as number) >>> shift : 0;
  const second = shift > 0 && word * 4 + 4 < keyBytes ? (words[start + word + 1] as number) << (32 - shift) : 0;
  return bigEndian(first | second) ^ 0x8000_0000;
}

/** The difference between the first bytes in which two unequal words differ. */
export function difference(left: number, right: number): number {
  const bits = left ^ right;
  const shift = (31 - Math.clz32(bits & -bits)) & 24;
  return ((left >>> shift) & 0xff) - ((right >>> shift) & 0xff);
}

/** Continues the hash of a key with its next word. */
export function hashWord(hash: number, word: number): number {
  const mixed = Math.imul(hash ^ word, 0x9e37_79b1);
  return mixed ^ (mixed >>> 15);
}

/** The word of the four bytes from a position on. */
export function wordAt(bytes: Uint8Array, at: number): number {
  return (
    (bytes[at] as number) |
    ((bytes[at + 1] as number) << 8) |
    ((bytes[at + 2] as number) << 16) |
    ((bytes[at + 3] as number) << 24)
  );
}
