import { Turns } from '@quorate/sharing';
import type { CheckOptions } from '../api/options.ts';
import type { Reader } from '../transaction/reader.ts';
import { PageReader } from './page-reader.ts';
import { walkTree } from './walk-tree.ts';

/**
 * Checks the commit that a reader sees, then closes the reader. Yields each problem as a sentence. `takenIds` are the
 * pages that the open write transaction has taken.
 */
export async function* checkDatabase(
  reader: Reader,
  { clock, sliceMsMax = 10 }: CheckOptions,
  takenIds: Iterable<number> = [],
): AsyncGenerator<string> {
  const { store, meta } = reader;
  // At this point every page is either reached by the latest commit, or free, or about to become free.
  const unused = store.free.copyUnused();
  for (const id of takenIds) unused.add(id);
  try {
    const pace = clock && new Turns(clock).pace({ msMax: sliceMsMax / 2 });
    const problems: string[] = [];
    const reached = await walkTree(meta, {
      reader: new PageReader(store.cache, store.file, meta.highWater),
      onProblem: (problem) => problems.push(problem),
      ...(pace === undefined ? {} : { pace }),
    });
    yield* problems;
    if (!store.knowsFreePages) {
      return;
    }
    for (let page = 0; page < store.freelistSpan && meta.freelist !== undefined; page++) {
      unused.add(meta.freelist + page);
    }
    for (let id = 2; id < meta.highWater; id++) {
      if (reached.has(id) && unused.has(id)) {
        yield `page ${id} is in use, but listed as free`;
      } else if (!reached.has(id) && !unused.has(id)) {
        yield `page ${id} is neither in use nor free`;
      }
    }
  } finally {
    reader.close();
  }
}
