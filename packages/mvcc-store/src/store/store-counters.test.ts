import { expect, it } from 'vitest';
import { compare, put, range, remove, txn } from '../testdata/requests.ts';
import { openTestStore, settle, written } from '../testdata/test-store.ts';

it('operations are counted, also in txns', async () => {
  const { store, clock } = await openTestStore();
  store.put(put('a', '12'));
  store.range(range('a'));
  store.rangeSliced(range('a'));
  written(store.deleteRangeSliced(remove('nothing')));
  expect(store.counters).toMatchObject({ puts: 1, ranges: 2, deletes: 1, txns: 0, putBytes: 3 });
  written(store.writeTxnSliced(txn([], [put('a', '3')])));
  expect(store.counters).toMatchObject({ puts: 2, txns: 0, putBytes: 5 });
  const nested = txn([compare('a', 'version', '=', 99)], [put('x')], [remove('b'), range('a')]);
  written(store.writeTxnSliced(txn([], [put('b', '4'), nested], [range('z')])));
  expect(store.counters).toMatchObject({ puts: 3, ranges: 3, deletes: 2, txns: 1, putBytes: 7 });
  expect(() => store.put(put('q', '', { ignoreValue: true }))).toThrow();
  expect(store.counters.puts).toBe(3);
  await settle(clock, store.compact(store.revision).done);
  // The first version of a, and b. The tombstone is at the compacted revision.
  expect(store.counters.compactedRecords).toBe(2);
  written(store.writeTxnSliced(txn([], [txn([], [put('a'), put('b')]), txn([], [put('c')])])));
  expect(store.counters).toMatchObject({ puts: 6, txns: 2 });
});
