import { joinedRanges, type KeyRange } from '@quorate/browsing';
import { compareBytes, prefixEnd } from '../gateway/bytes.ts';
import { keyText, parseKeyText } from '../gateway/visible-text.ts';
import type { Role } from './permissions.ts';

export type { KeyRange };

/** The ranges that some roles allow reading or writing, in order and without overlaps. `undefined` for every key. */
export function rangesOf(roles: readonly Role[], wanted: 'READ' | 'WRITE'): readonly KeyRange[] | undefined {
  const permissions = roles.flatMap((role) => role.permissions);
  return joinedRanges(permissions.filter(({ kind }) => kind === wanted || kind === 'READWRITE'));
}

/** Whether the range consists of all keys that begin with its first one. */
export function isPrefix({ key, end }: KeyRange): boolean {
  return compareBytes(end, prefixEnd(key)) === 0;
}

/** The range as it is typed into a search: a prefix, or `from .. to`. */
export function searchFor(range: KeyRange): string {
  return isPrefix(range) ? keyText(range.key) : `${keyText(range.key)} .. ${keyText(range.end)}`;
}

/** The inverse of {@link searchFor}. */
export function rangeFor(search: string): KeyRange {
  const [from = '', to] = search.split(' .. ', 2);
  const key = parseKeyText(from);
  return { key, end: to === undefined ? prefixEnd(key) : parseKeyText(to) };
}
