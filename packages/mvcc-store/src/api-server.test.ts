import { beforeEach, expect, it } from 'vitest';
import type { TxnResult } from './result/results.ts';
import type { Store } from './store/store.ts';
import { compare, keysOf, put, range, remove, txn } from './testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from './testdata/test-store.ts';

/** The requests that the Kubernetes API server makes of a store. */
let opened: TestStore;
let store: Store;
beforeEach(async () => {
  opened = await openTestStore();
  store = opened.store;
});

const pod = (number: number) => `/registry/pods/default/pod-${String(number).padStart(4, '0')}`;

const create = (key: string, value: string, lease = 0n): TxnResult =>
  written(store.writeTxnSliced(txn([compare(key, 'mod', '=', 0)], [put(key, value, { lease })], [range(key)])));

it('a list in pages of 500 at one revision is consistent despite concurrent changes', async () => {
  for (let i = 0; i < 1_750; i++) create(pod(i), `${i}`);
  create('/registry/services/x', 'no pod');
  const [prefix, end] = ['/registry/pods/', '/registry/pods0'];
  const first = store.range(range(prefix, end, { limit: 500 }));
  expect(first).toMatchObject({ count: 1_750, more: true });
  const { revision } = first;
  const listed = keysOf(first.kvs);
  let page = first;
  const remaining: number[] = [];
  while (page.more) {
    store.put(put(pod(2_000 + listed.length), 'created meanwhile'));
    written(store.deleteRangeSliced(remove(pod(listed.length + 1))));
    const next = `${listed.at(-1)}\0`;
    page = await settle(opened.clock, Promise.resolve(store.rangeSliced(range(next, end, { limit: 500, revision }))));
    remaining.push(page.count);
    listed.push(...keysOf(page.kvs));
  }
  expect(remaining).toEqual([1_250, 750, 250]);
  expect(listed).toEqual(Array.from({ length: 1_750 }, (_, i) => pod(i)));
  expect(store.range(range(prefix, end, { countOnly: true })).count).toBe(1_750);
});

it('many events share one lease and expire together', () => {
  opened.leases.grant(7n);
  for (let i = 0; i < 1_000; i++) create(`/registry/events/e${String(i).padStart(4, '0')}`, 'x', 7n);
  const keys = opened.leases.take(7n) as string[];
  expect(keys).toHaveLength(1_000);
  const before = store.revision;
  expect(written(store.deleteKeysSliced(keys))).toBe(before + 1);
  expect(store.range(range('/registry/events/', '/registry/events0')).count).toBe(0);
});
