import { DatabaseError, damagedFile } from '../database-error.ts';
import type { Page } from '../pages/page.ts';
import type { PageStore } from '../storage/page-store.ts';
import { circle, depthMax } from '../tree/tree.ts';
import { PageReader, ReadMemory } from './page-reader.ts';

/** What is read ahead of a scan that ends soon is wasted, so its batches begin this small, and grow. */
const firstBatchPages = 4;

const memoryByOwner = new WeakMap<object, ReadMemory>();

/**
 * The leaves under a page in order, from that of the key `start` on or backwards from the end, several at a time,
 * bypassing the cache. Throws `corrupt` or the disk's error.
 */
export async function* scanLeaves(
  store: PageStore,
  highWater: number,
  root: Page,
  start?: Uint8Array | 'end',
  endsSoon = false,
  owner?: object,
): AsyncGenerator<readonly Page[]> {
  using own = new ReadMemory();
  const memory = owner ? memoryByOwner.getOrInsertComputed(owner, () => new ReadMemory()) : own;
  const reader = new PageReader(store.cache, store.file, highWater, false, memory);
  if (endsSoon) reader.batchPages = firstBatchPages;
  if (root.isLeaf) yield [root];
  else yield* readAhead(leavesUnder(store, reader, root, 0, start));
}

/** Requests the next item from the source while the caller processes the current one. */
async function* readAhead<T>(source: AsyncGenerator<T>): AsyncGenerator<T> {
  let next = source.next();
  try {
    for (;;) {
      const { value, done } = await next;
      if (done) return;
      next = source.next();
      // An error surfaces when the promise is awaited. If the caller stops before that, it is ignored.
      next.catch(() => {});
      yield value;
    }
  } finally {
    await source.return(undefined);
  }
}

async function* leavesUnder(
  store: PageStore,
  reader: PageReader,
  branch: Page,
  depth: number,
  start: Uint8Array | 'end' | undefined,
): AsyncGenerator<readonly Page[]> {
  if (depth > depthMax) throw circle(branch.id);
  const child = (index: number) => branch.childReference(start === 'end' ? branch.count - 1 - index : index);
  for (let from = start instanceof Uint8Array ? branch.childIndexFor(start) : 0; from < branch.count;) {
    const to = Math.min(branch.count, from + reader.batchPages);
    const children = Array.from({ length: to - from }, (_, index) => child(from + index));
    const pages = (await reader.fetch(children)).map((page) => {
      if (!(page instanceof DatabaseError)) return page;
      const error = damagedFile(store.file?.path, page.message, { cause: page });
      store.cache.onDamage?.(error);
      throw error;
    });
    from += pages.length;
    // All leaves of a tree are at the same depth.
    if (pages[0]?.isLeaf) yield pages;
    else for (const page of pages) yield* leavesUnder(store, reader, page, depth + 1, start);
  }
}
