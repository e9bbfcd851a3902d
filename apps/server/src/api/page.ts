import { keyAfter } from '@quorate/backup/recover';

/** Keys in a response: by default and at most. */
const keysDefault = 1000;
const keysMax = 10_000;
/** A response gets no further key from this length on, in bytes. */
const pageBytesMax = 4 * 1024 * 1024;
/** How long a search for keys goes on, in milliseconds. Callers wait for the response, and continue from there. */
const searchMsMax = 2000;

/** What was found of a range, and the key at which to go on; empty at the end. */
export interface Page<Item> {
  readonly items: Item[];
  readonly nextKey: Uint8Array;
}

/**
 * Collects items from a list in the order of their keys until a response is full. `sizeOf` is undefined for those left
 * out.
 */
export async function collectPage<Item extends { readonly key: Uint8Array }>(
  list: AsyncIterable<Item>,
  limit: number,
  sizeOf: (item: Item) => number | undefined,
): Promise<Page<Item>> {
  const items: Item[] = [];
  const count = Math.min(limit > 0 ? limit : keysDefault, keysMax);
  const endMs = performance.now() + searchMsMax;
  let bytes = 0;
  for await (const item of list) {
    const size = sizeOf(item);
    if (size !== undefined) items.push(item);
    bytes += size ?? 0;
    const isFull = items.length >= count || bytes >= pageBytesMax || performance.now() > endMs;
    if (isFull) return { items, nextKey: keyAfter(item.key) };
  }
  return { items, nextKey: new Uint8Array(0) };
}
