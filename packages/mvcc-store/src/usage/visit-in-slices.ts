import { knob } from '@quorate/ports';
import { isOpenEnd, prefixEnd } from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';
import type { Computation } from '@quorate/scheduler';
import type { TreeIndex } from '../tree-index/tree-index.ts';

/** A slice takes less than a millisecond, and its entries fit in the processor's cache. */
const usageSliceKeys = knob('usageSliceKeys', 1_000, 2);
const sliceVersionsMax = knob('usageSliceVersions', 20_000, 2);

/** The keys from `start` up to `end`; undefined means to the last. */
export interface KeySpan {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

export function spanOfPrefix(prefix: Uint8Array): KeySpan {
  const end = prefixEnd(prefix);
  return { start: prefix, end: isOpenEnd(end) ? undefined : end };
}

/**
 * Calls `visit` with the entries of a span in order, including deleted keys, a slice at a time. The index may change
 * between slices. Collecting the entries first loads them from memory side by side, which is much faster.
 */
export function* visitInSlices(
  index: TreeIndex,
  span: KeySpan,
  visit: (slice: readonly number[]) => void,
): Computation<void> {
  const { entries } = index;
  for (let start = span.start; ; yield) {
    const slice: number[] = [];
    index.visit(start, span.end, (entry) => slice.push(entry) < usageSliceKeys.max);
    const isFull = slice.length === usageSliceKeys.max;
    let versions = 0;
    let length = 0;
    while (length < slice.length && versions < sliceVersionsMax.max)
      versions += entries.count(slice[length++] as number);
    const hasMore = isFull || length < slice.length;
    slice.length = length;
    visit(slice);
    if (!hasMore) return;
    start = keyAfter(entries.key(slice.at(-1) as number));
  }
}
