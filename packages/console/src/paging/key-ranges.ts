import type { KeyRange } from '@quorate/browsing';
import { keyAfter } from '@quorate/protocol/conventions';
import { compareBytes, isOpenEnd } from '@quorate/protocol/key-order';

/** A range of one key. */
export function onlyKey(key: Uint8Array<ArrayBuffer>): KeyRange {
  return { key, end: keyAfter(key) };
}

/** Whether all keys of a range are in another one. */
export function contains(outer: KeyRange, inner: KeyRange): boolean {
  if (compareBytes(outer.key, inner.key) > 0) return false;
  return isOpenEnd(outer.end) || (!isOpenEnd(inner.end) && compareBytes(inner.end, outer.end) <= 0);
}
