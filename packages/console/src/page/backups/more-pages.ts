import type { KeyRange } from '../users/readable-ranges.ts';
import type { EntryPage, Point } from './backups.ts';

/** Number of keys to add to a list at a time. */
const addedEntries = 200;

type ListEntries = (point: Point, range: KeyRange, signal?: AbortSignal) => Promise<EntryPage>;

/**
 * Adds pages to those that are shown until there are enough keys, and yields all pages after each one. A member answers
 * after two seconds at most, also if it has found nothing until then.
 */
export async function* morePages(
  list: ListEntries,
  point: Point,
  range: KeyRange,
  shown: readonly EntryPage[],
  signal?: AbortSignal,
): AsyncGenerator<readonly EntryPage[], void, undefined> {
  let pages = shown;
  const wanted = countEntries(shown) + addedEntries;
  do {
    const last = pages.at(-1);
    const rest = last?.next === undefined ? range : { key: last.next, end: range.end };
    pages = [...pages, await list(last === undefined ? point : { revision: last.revision }, rest, signal)];
    yield pages;
  } while (pages.at(-1)?.next !== undefined && countEntries(pages) < wanted);
}

function countEntries(pages: readonly EntryPage[]): number {
  return pages.reduce((sum, { entries }) => sum + entries.length, 0);
}
