import { SortOrder, SortTarget } from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { put, range, remove } from '../testdata/requests.ts';
import { openTestStore, written } from '../testdata/test-store.ts';

const name = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f');
const change = fc.oneof(
  fc.record({ kind: fc.constant('put' as const), key: name }),
  fc.record({ kind: fc.constant('remove' as const), key: name }),
);
const bound = fc.integer({ min: 0, max: 12 });

it('the oldest or newest key is the first of all keys sorted by creation', async () => {
  await fc.assert(
    fc.property(
      fc.array(change, { maxLength: 12 }),
      fc.record({ maxCreateRevision: bound, minModRevision: bound }),
      fc.constantFrom(SortOrder.Ascend, SortOrder.Descend),
      async (changes, filters, sortOrder) => {
        const { store } = await openTestStore();
        for (const { kind, key } of changes)
          kind === 'put' ? store.put(put(key, 'v')) : written(store.deleteRangeSliced(remove(key)));
        const sorted = { ...filters, sortOrder, sortTarget: SortTarget.Create };
        const all = store.range(range('a', 'f', sorted));
        const first = store.range(range('a', 'f', { ...sorted, limit: 1 }));
        expect(first).toEqual({ ...all, kvs: all.kvs.slice(0, 1), more: all.kvs.length > 1 });
      },
    ),
  );
});
