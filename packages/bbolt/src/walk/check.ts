import { limits, Turns } from '@quorate/scheduler';
import type { CheckOptions } from '../api/options.ts';
import type { PageBitmap } from '../pages/page-bitmap.ts';
import type { Reader } from '../transaction/reader.ts';
import { PageReader } from './page-reader.ts';
import { walkTree } from './walk-tree.ts';

/**
 * Checks the commit that a reader sees, then closes the reader. Yields each problem as a sentence. `unused` are the
 * pages that the commit should not reach.
 */
export async function* checkDatabase(
  reader: Reader,
  unused: PageBitmap,
  { clock, sliceMsMax = 2 * limits.upkeepTurn.max }: CheckOptions,
): AsyncGenerator<string> {
  const { store, meta } = reader;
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
