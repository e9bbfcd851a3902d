import { overlapOf } from '@quorate/browsing';
import { type Bytes, noBytes } from '../gateway/bytes.ts';
import { addressOf, keyFromAddress, keyToAddress } from '../shell/location.ts';
import { type KeyRange, rangeFor, searchFor } from '../users/readable-ranges.ts';
import type { LevelQuery } from './list-level.ts';

/** The state of the page that is stored in its address. */
export interface View {
  /** The search as typed: a prefix, or `from .. to`. */
  readonly find: string;
  readonly separator: string;
  /** 0 for the latest. */
  readonly revision: number;
  readonly key: Bytes | undefined;
  /** Whether the editor is open, for the key or for a new one. */
  readonly edit: 'key' | 'new' | undefined;
  /** What to look for in the values of the selected keys; `undefined` to show the keys. */
  readonly text: string | undefined;
}

export function viewOf({ find = '', by = '/', at = '0', key, edit, text }: Readonly<Record<string, string>>): View {
  return {
    find: decodeURIComponent(find),
    separator: decodeURIComponent(by),
    revision: Number(at) || 0,
    key: key === undefined ? undefined : keyFromAddress(key),
    edit: edit === 'key' || edit === 'new' ? edit : undefined,
    text: text === undefined ? undefined : decodeURIComponent(text),
  };
}

function parametersOf({
  find,
  separator,
  revision,
  key,
  edit,
  text,
}: View): Readonly<Record<string, string | undefined>> {
  return {
    find: find === '' ? undefined : encodeURIComponent(find),
    by: separator === '/' ? undefined : encodeURIComponent(separator),
    at: revision === 0 ? undefined : String(revision),
    key: key && keyToAddress(key),
    edit,
    text: text === undefined ? undefined : encodeURIComponent(text),
  };
}

export function addressFor(view: View): string {
  return addressOf('keys', parametersOf(view));
}

export function show(view: View): void {
  window.location.hash = addressFor(view);
}

/** Shows a view in place of the current one, so that the browser's Back button does not return to it. */
export function showInstead(view: View): void {
  window.location.replace(addressFor(view));
}

/** What a tree starts with: a range of keys, and the prefix that the names of its folders follow. */
export type TreeRange = Pick<LevelQuery, 'prefix' | 'from' | 'end'>;

/** The keys that a search selects: those with a prefix, or those between two keys separated by ` .. `. */
export function spanOf(find: string): TreeRange {
  const { key, end } = rangeFor(find);
  return { prefix: isRange(find) ? noBytes : key, from: key, end };
}

/** Whether a search is written as `from .. to`. */
export function isRange(find: string): boolean {
  return find.includes(' .. ');
}

/** Whether a search looks like the beginning of keys, and not like a part of their names. */
export function isPath({ find, separator }: Pick<View, 'find' | 'separator'>): boolean {
  return find.startsWith('/') || (separator !== '' && find.endsWith(separator));
}

/** The parts of a search that a user may read. `readable` is undefined if that is everything. */
export function readableSpans(find: string, readable: readonly KeyRange[] | undefined): readonly TreeRange[] {
  const wanted = spanOf(find);
  if (readable === undefined) return [wanted];
  return readable.flatMap((range) => {
    const both = overlapOf(range, { key: wanted.from, end: wanted.end });
    if (both === undefined) return [];
    const isWhole = both.key === range.key && both.end === range.end;
    return [isWhole ? spanOf(searchFor(range)) : { prefix: wanted.prefix, from: both.key, end: both.end }];
  });
}
