import { isOpenEnd, prefixEnd } from '@quorate/protocol';
import type { TreeIndex } from '../tree-index/tree-index.ts';

/** Versions per slice, which then takes about a millisecond. */
const sliceVersionsMax = 4_000;

/** The keys from `start` up to `end`; undefined means to the last. */
export interface KeySpan {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

export function spanOfPrefix(prefix: Uint8Array): KeySpan {
  const end = prefixEnd(prefix);
  return { start: prefix, end: isOpenEnd(end) ? undefined : end };
}

/** Calls `visit` for each entry of a span in order, including deleted keys. The index may change between slices. */
export function* visitInSlices(index: TreeIndex, span: KeySpan, visit: (entry: number) => void): Generator<void, void> {
  const { entries } = index;
  let next: Uint8Array | undefined = span.start;
  while (next !== undefined) {
    const start: Uint8Array = next;
    let versions = 0;
    next = undefined;
    index.visit(start, span.end, (entry) => {
      if (versions >= sliceVersionsMax) {
        next = entries.key(entry);
        return false;
      }
      versions += entries.count(entry);
      visit(entry);
      return true;
    });
    if (next !== undefined) yield;
  }
}
