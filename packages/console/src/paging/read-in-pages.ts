import type { KeyRange } from '@quorate/browsing';
import { keyAfter } from '@quorate/protocol/conventions';
import { compareBytes, isOpenEnd, prefixEnd } from '@quorate/protocol/key-order';

type Bytes = Uint8Array<ArrayBuffer>;

export type { KeyRange };

export interface Page {
  readonly keyValues: readonly { readonly key: Uint8Array; readonly value: Uint8Array }[];
  /** Number of keys in the range of the page, regardless of the limit. */
  readonly count: number;
  readonly more: boolean;
}

export interface PageSize {
  readonly keysFirst: number;
  readonly keysMax: number;
  /** Aim for the keys and values of a page together. Only a single key can be larger. */
  readonly bytesMax: number;
}

/** A page whose range holds more keys than this many pages is followed by one with a shorter range. */
const countedPagesMax = 4;

/**
 * Reads any number of keys in pages of a suitable size. etcd counts all keys up to the end of a range for each
 * response, however few it returns. So each page ends where the first bytes of its keys change.
 */
export async function* readInPages<Read extends Page>(
  ranges: readonly KeyRange[],
  { keysFirst, keysMax, bytesMax }: PageSize,
  read: (range: KeyRange, limit: number) => Promise<Read>,
): AsyncGenerator<Read, void, undefined> {
  let limit = keysFirst;
  for (const { key, end } of ranges) {
    let from: Bytes | undefined = key;
    /** How many first bytes the keys of the next page share. Adapts to how many keys that leaves. */
    let sharedBytes = 0;
    while (from !== undefined) {
      const near: Bytes = sharedBytes === 0 ? end : nearer(prefixEnd(from.subarray(0, sharedBytes)), end);
      const page: Read = await read({ key: from, end: near }, limit);
      yield page;
      const { keyValues, count, more } = page;
      const first = keyValues[0]?.key;
      const last = keyValues.at(-1)?.key;
      if (more && first !== undefined && last !== undefined) {
        from = keyAfter(last);
        if (count > countedPagesMax * limit) sharedBytes = commonBytes(first, last) + 1;
      } else {
        from = near === end ? undefined : near;
        if (keyValues.length < limit / 2) sharedBytes = Math.max(0, sharedBytes - 1);
      }
      const bytes = keyValues.reduce((sum, each) => sum + each.key.length + each.value.length, 1);
      const fitting = Math.floor((bytesMax * keyValues.length) / bytes);
      if (keyValues.length > 0) limit = Math.max(1, Math.min(fitting, 4 * limit, keysMax));
    }
  }
}

function nearer(a: Bytes, b: Bytes): Bytes {
  if (isOpenEnd(a)) return b;
  return isOpenEnd(b) || compareBytes(a, b) < 0 ? a : b;
}

function commonBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) if (a[i] !== b[i]) return i;
  return length;
}
