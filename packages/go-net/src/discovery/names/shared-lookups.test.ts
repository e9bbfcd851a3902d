import { expect, it } from 'vitest';
import { sharedLookups } from './shared-lookups.ts';

function lookups(repeatMs: number) {
  const queries: PromiseWithResolvers<readonly string[]>[] = [];
  const lookUp = sharedLookups(() => {
    const query = Promise.withResolvers<readonly string[]>();
    queries.push(query);
    return query.promise;
  }, repeatMs);
  return { queries, lookUp };
}

it('sends one query for all who wait for a name, and remembers nothing', async () => {
  const { queries, lookUp } = lookups(Number.POSITIVE_INFINITY);
  const waiting = [lookUp('a'), lookUp('a')];
  void lookUp('b');
  expect(queries).toHaveLength(2);
  queries[0]?.reject(new Error('gone'));
  for (const each of waiting) await expect(each).rejects.toThrow('gone');
  void lookUp('a');
  expect(queries).toHaveLength(3);
});

it.each([0, 1])('gives all the first response, which is that to query %i', async (first) => {
  const { queries, lookUp } = lookups(0);
  const waiting = [lookUp('a'), lookUp('a')];
  queries[first]?.resolve(['10.0.0.1']);
  expect(await Promise.all(waiting)).toEqual([['10.0.0.1'], ['10.0.0.1']]);
});
