import type { SeededRandom } from './seeded-random.ts';

/** The largest value that fits into a request under the default `--max-request-bytes`, with room for its key. */
const valueBytesMax = 1_572_864 - 1024;

/**
 * Returns a function that gives the size of a large value once in `odds` calls, and otherwise undefined. Sizes go from
 * 1.5 KiB to the limit of a request, and each power of two is as likely as that limit. It draws from a fork of
 * `random`, so the other choices of a seed stay the same.
 */
export function largeValueSizes(random: SeededRandom, odds: number): () => number | undefined {
  const own = random.fork('large values');
  return () => {
    if (!own.oneIn(odds)) return undefined;
    const least = valueBytesMax >>> own.below(11);
    return Math.min(valueBytesMax, least + own.below(least));
  };
}
