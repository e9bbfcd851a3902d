import { keyAfter } from '@quorate/protocol/conventions';
import { compareBytes, isOpenEnd } from '@quorate/protocol/key-order';

type Bytes = Uint8Array<ArrayBuffer>;

/** The keys from `key` to before `end`. A single zero byte as `end` means no upper bound. */
export interface KeyRange {
  readonly key: Bytes;
  readonly end: Bytes;
}

/**
 * The ranges that some permissions cover together, in order and without overlaps. `undefined` if that is every key.
 *
 * @param granted as etcd stores permissions: an empty `end` stands for a single key
 */
export function joinedRanges(granted: readonly KeyRange[]): readonly KeyRange[] | undefined {
  const ranges: KeyRange[] = [];
  const sorted = granted
    .map(({ key, end }) => ({ key, end: end.length === 0 ? keyAfter(key) : end }))
    .sort((a, b) => compareBytes(a.key, b.key));
  for (const range of sorted) {
    const last = ranges.at(-1);
    if (last === undefined || !(isOpenEnd(last.end) || compareBytes(range.key, last.end) <= 0)) ranges.push(range);
    else if (isBehind(range.end, last.end)) ranges[ranges.length - 1] = { key: last.key, end: range.end };
  }
  const [first] = ranges;
  const isEverything = first !== undefined && compareBytes(first.key, Uint8Array.of(0)) <= 0 && isOpenEnd(first.end);
  return isEverything ? undefined : ranges;
}

/** The keys that two ranges have in common; `undefined` if there are none. */
export function overlapOf(one: KeyRange, other: KeyRange): KeyRange | undefined {
  const key = compareBytes(one.key, other.key) > 0 ? one.key : other.key;
  const end = isBehind(one.end, other.end) ? other.end : one.end;
  return isOpenEnd(end) || compareBytes(key, end) < 0 ? { key, end } : undefined;
}

function isBehind(end: Bytes, other: Bytes): boolean {
  return !isOpenEnd(other) && (isOpenEnd(end) || compareBytes(end, other) > 0);
}
