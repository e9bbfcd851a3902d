import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { OperationResult } from '../result/results.ts';
import type { Store } from '../store/store.ts';
import { StoreWrites } from '../store/store-writes.ts';
import { StoreError } from '../store-error.ts';
import { compare, put, range, remove, show, txn } from '../testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from '../testdata/test-store.ts';

let opened: TestStore;
let store: Store;
// a: revisions 2 and 4 (version 2) · b: 3, on lease 5
beforeEach(async () => {
  opened = await openTestStore();
  store = opened.store;
  opened.leases.grant(5n);
  store.put(put('a', 'x'));
  store.put(put('b', 'y', { lease: 5n }));
  store.put(put('a', 'z'));
});

const error = (code: string) => expect.objectContaining({ code });
const holds = (...compares: Parameters<typeof txn>[0]) => written(store.writeTxnSliced(txn(compares, []))).succeeded;

/** Responses in a readable form. */
const read = (responses: readonly OperationResult[]): unknown[] => responses.map(readOne);

function readOne(response: OperationResult): unknown {
  switch (response.case) {
    case 'range':
      return response.value.kvs.map(show).join(', ');
    case 'put':
      return `put at ${response.value.revision}`;
    case 'deleteRange':
      return `deleted ${response.value.deleted} at ${response.value.revision}`;
    case 'txn':
      return [response.value.succeeded, ...read(response.value.responses)];
  }
}

it('a put under one condition takes a shorter path with the same outcome', async () => {
  const other = await openTestStore();
  other.leases.grant(5n);
  for (const each of [put('a', 'x'), put('b', 'y', { lease: 5n }), put('a', 'z')]) other.store.put(each);
  const outcome = (of: Store, run: () => unknown) => {
    let result: unknown;
    try {
      result = run();
    } catch (error) {
      result = error;
    }
    const { puts, putBytes, ranges, txns } = of.counters;
    return [result, puts, putBytes, ranges, txns, written(of.writeTxnSliced(txn([], [range('a', 'z')])))];
  };
  const guards = [
    ...[compare('a', 'mod', '>', 0), compare('a', 'mod', '=', 1), compare('a', 'value', '!=', 'none')],
    ...[compare('none', 'create', '=', 0), compare('none', 'value', '=', ''), compare('b', 'lease', '=', 5n)],
    compare('a', 'version', '>', 1, 'c'),
  ];
  const options = [{}, { prevKv: true }, { lease: 5n }, { lease: 6n }, { ignoreLease: true }];
  const puts = options.flatMap((each) => [put('a', 'new', each), put('c', 'new', each)]);
  const plainPuts = vi.spyOn(StoreWrites.prototype, 'put');
  onTestFinished(() => plainPuts.mockRestore());
  for (const request of guards.flatMap((guard) => puts.map((each) => txn([guard], [each], [range('a')])))) {
    // With its condition twice, it takes the general path.
    const general = { ...request, compare: [...request.compare, ...request.compare] };
    const expected = outcome(other.store, () => written(other.store.writeTxnSliced(general)));
    expect(outcome(store, () => written(store.writeTxnSliced(request)))).toEqual(expected);
  }
  expect(plainPuts).toHaveReturnedTimes(32);
});

it('a range with an order that etcd does not know is refused before anything is written', () => {
  const { revision } = store;
  const unknown = range('a', '', { sortOrder: 9 as 0 });
  for (const operation of [unknown, txn([], [unknown])]) {
    expect(() => written(store.writeTxnSliced(txn([], [put('new', '1'), operation])))).toThrow(
      error('invalid-sort-option'),
    );
  }
  expect(store.revision).toBe(revision);
  expect(store.range(range('new')).count).toBe(0);
});

it('ignore_lease drops a lease that no longer exists', () => {
  opened.leases.remove(5n);
  store.put(put('b', 'w', { ignoreLease: true }));
  expect(show(store.range(range('b')).kvs[0])).toBe('b=w c3 m5 v2');
});

it('a failure after a partial write is fatal', () => {
  opened.leases.attach = () => {
    throw new StoreError('lease-not-found');
  };
  const request = put('b', 'w', { lease: 5n });
  expect(() => store.put(request)).toThrow('after part of it was written');
  expect(() => written(store.writeTxnSliced(txn([], [put('a', 'w'), request])))).toThrow(
    'after part of it was written',
  );
});

it('every target is compared with every operator', () => {
  for (const [target, value] of [
    ['version', 2],
    ['create', 2],
    ['mod', 4],
  ] as const) {
    expect(holds(compare('a', target, '=', value))).toBe(true);
    expect(holds(compare('a', target, '!=', value))).toBe(false);
    expect(holds(compare('a', target, '>', value - 1))).toBe(true);
    expect(holds(compare('a', target, '>', value))).toBe(false);
    expect(holds(compare('a', target, '<', value + 1))).toBe(true);
    expect(holds(compare('a', target, '<', value))).toBe(false);
  }
  expect(holds(compare('a', 'value', '=', 'z'))).toBe(true);
  expect(holds(compare('a', 'value', '>', 'y'))).toBe(true);
  expect(holds(compare('a', 'value', '<', 'za'))).toBe(true);
  expect(holds(compare('b', 'lease', '=', 5n))).toBe(true);
  expect(holds(compare('b', 'lease', '>', 4n))).toBe(true);
  expect(holds(compare('a', 'lease', '=', 0n))).toBe(true);
});

it('a missing key compares as zero; conditions on its value fail', () => {
  expect(holds(compare('q', 'version', '=', 0))).toBe(true);
  expect(holds(compare('q', 'create', '<', 1))).toBe(true);
  expect(holds(compare('q', 'mod', '!=', 0))).toBe(false);
  expect(holds(compare('q', 'lease', '=', 0n))).toBe(true);
  for (const result of ['=', '!=', '<', '>'] as const) expect(holds(compare('q', 'value', result, ''))).toBe(false);
  written(store.deleteRangeSliced(remove('a')));
  expect(holds(compare('a', 'create', '=', 0))).toBe(true);
});

it('a condition on a range must hold for every key; an empty range is like a missing key', () => {
  expect(holds(compare('a', 'version', '>', 0, 'c'))).toBe(true);
  expect(holds(compare('a', 'version', '>', 1, 'c'))).toBe(false);
  expect(holds(compare('a', 'value', '!=', 'q', '\0'))).toBe(true);
  expect(holds(compare('a', 'value', '!=', 'y', '\0'))).toBe(false);
  expect(holds(compare('q', 'version', '=', 0, 'r'))).toBe(true);
  expect(holds(compare('q', 'value', '!=', 'y', 'r'))).toBe(false);
  expect(holds(compare('b', 'version', '=', 0, 'a'))).toBe(true);
});

it('a number of another target counts as zero, and an unknown operator holds', () => {
  expect(holds({ ...compare('a', 'version', '=', 2), targetUnion: { case: 'modRevision', value: 2 } })).toBe(false);
  expect(holds({ ...compare('a', 'version', '>', 2), targetUnion: undefined })).toBe(true);
  expect(holds({ ...compare('a', 'version', '=', 9), result: 7 as 0 })).toBe(true);
  expect(holds({ ...compare('a', 'version', '=', 9), target: 7 as 0 })).toBe(true);
});

it('without conditions, the success branch runs; otherwise all must hold', () => {
  expect(holds()).toBe(true);
  const both = [compare('a', 'version', '=', 2), compare('b', 'version', '=', 2)];
  const { succeeded, responses, revision } = written(
    store.writeTxnSliced(txn(both, [put('s')], [put('f'), range('b')])),
  );
  expect([succeeded, read(responses), revision]).toEqual([false, ['put at 5', 'b=y c3 m3 v1 lease 5'], 5]);
});

it('operations see the writes of earlier ones, and share one revision', () => {
  const { responses, revision } = written(
    store.writeTxnSliced(
      txn([], [range('a'), put('c', '1'), range('c'), remove('a'), range('a'), put('d', '2'), range('a', 'z')]),
    ),
  );
  expect(read(responses)).toEqual([
    'a=z c2 m4 v2',
    'put at 5',
    'c=1 c5 m5 v1',
    'deleted 1 at 5',
    '',
    'put at 5',
    'b=y c3 m3 v1 lease 5, c=1 c5 m5 v1, d=2 c5 m5 v1',
  ]);
  expect(revision).toBe(5);
  const inner = responses.map(({ value }) => value.revision);
  expect(inner).toEqual([4, 5, 5, 5, 5, 5, 5]);
  const subs: string[] = [];
  store.visitHistory(5, (recordKey, kv) => subs.push(`${recordKey[16]} ${show(kv)}`) > 0);
  expect(subs).toEqual(['0 c=1 c5 m5 v1', '1 a= c0 m0 v0', '2 d=2 c5 m5 v1']);
});

it('a txn that changes nothing leaves the revision, deletions of nothing included', () => {
  const { revision, responses } = written(store.writeTxnSliced(txn([], [range('a'), remove('q'), txn([], [])])));
  expect([revision, read(responses)]).toEqual([4, ['a=z c2 m4 v2', 'deleted 0 at 4', [true]]]);
  expect(store.revision).toBe(4);
  const changed = written(store.writeTxnSliced(txn([], [put('q'), remove('nothing')])));
  expect(read(changed.responses)).toEqual(['put at 5', 'deleted 0 at 5']);
});

it('nested conditions are evaluated before anything runs', () => {
  const inner = txn([compare('c', 'version', '=', 0)], [put('d', 'was missing')], [put('d', 'was there')]);
  const { responses } = written(store.writeTxnSliced(txn([], [put('c', '1'), inner, range('d')])));
  expect(read(responses)).toEqual(['put at 5', [true, 'put at 5'], 'd=was missing c5 m5 v1']);
});

it('txns nest deeply, each with its own outcome', () => {
  const innermost = txn([compare('a', 'version', '=', 99)], [], [put('deep', '1')]);
  const middle = txn([], [innermost, range('deep')]);
  const { responses } = written(store.writeTxnSliced(txn([], [middle, txn([], [remove('deep')]), range('deep')])));
  expect(read(responses)).toEqual([[true, [false, 'put at 5'], 'deep=1 c5 m5 v1'], [true, 'deleted 1 at 5'], '']);
});

it('errors are found before anything runs', async () => {
  const refused =
    (...operations: Parameters<typeof txn>[1]) =>
    () =>
      written(store.writeTxnSliced(txn([], operations)));
  expect(refused(put('c'), range('a', '', { revision: 5 }))).toThrow(error('future-revision'));
  expect(refused(put('c'), put('d', '', { lease: 77n }))).toThrow(error('lease-not-found'));
  expect(refused(put('c'), put('q', '', { ignoreValue: true }))).toThrow(error('key-not-found'));
  expect(refused(put('c'), txn([], [put('q', '', { ignoreLease: true })]))).toThrow(error('key-not-found'));
  // The first operation would create the key, but the check looks at the state before the txn.
  expect(refused(put('c'), txn([], [put('c', '', { ignoreValue: true })]))).toThrow(error('key-not-found'));
  await settle(opened.clock, store.compact(3).done);
  expect(refused(put('c'), range('a', '', { revision: 2 }))).toThrow(error('compacted'));
  expect(refused(put('c'), range('a', '', { revision: -1 }))).toThrow(error('compacted'));
  expect(store.revision).toBe(4);
  expect(store.range(range('c')).count).toBe(0);
});

it('errors in the branch that does not run are ignored', () => {
  const faulty = [put('d', '', { lease: 77n }), range('a', '', { revision: 99 })];
  expect(written(store.writeTxnSliced(txn([], [put('c')], faulty))).succeeded).toBe(true);
});

it('if a put has two errors, the unknown lease is reported first, also in a txn', () => {
  const faulty = put('q', '', { ignoreValue: true, lease: 77n });
  expect(() => store.put(faulty)).toThrow(error('lease-not-found'));
  expect(() => written(store.writeTxnSliced(txn([], [faulty])))).toThrow(error('lease-not-found'));
});

it('ranges in a txn support limits, orders and old revisions', () => {
  const { responses } = written(
    store.writeTxnSliced(
      txn([], [range('a', 'z', { limit: 1 }), range('a', '', { revision: 2 }), range('a', 'z', { countOnly: true })]),
    ),
  );
  expect(responses.map(({ value }) => value)).toMatchObject([
    { more: true, count: 2 },
    { more: false, count: 1 },
    { kvs: [], count: 2 },
  ]);
});
