import { Database } from '@quorate/bbolt';
import { Store } from '@quorate/mvcc-store';
import { VirtualClock } from '@quorate/ports/simulated';
import { DeleteRangeRequest, KeyValue, PutRequest, RangeRequest } from '@quorate/protocol';
import { allAtOnce, type Computation } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { openBackend, openLessor } from './testdata/test-lessor.ts';

const bytes = (text: string) => Buffer.from(text);
const put = (key: string, lease = 0n) => PutRequest.create({ key: bytes(key), value: bytes('v'), lease });
const allKeys = RangeRequest.create({ key: new Uint8Array(1), rangeEnd: new Uint8Array(1) });

async function openBoth(database = Database.inMemory()) {
  const clock = new VirtualClock();
  const backend = openBackend(clock, database);
  const leases = openLessor({ backend }, clock);
  const opening = Store.open({ backend, clock, leases: leases.lessor });
  await clock.runTurns();
  const store = await opening;
  const keys = () => store.range(allKeys).kvs.map((kv) => Buffer.from(KeyValue.decode(kv).key).toString());
  return { ...leases, clock, backend, store, keys, database };
}

function revoke({ lessor, store }: Pick<Awaited<ReturnType<typeof openBoth>>, 'lessor' | 'store'>, id: bigint): void {
  allAtOnce(store.deleteKeysSliced(allAtOnce(lessor.sortKeys(id))) as Computation<number>);
  lessor.revoke(id);
}

it('revocation deletes the keys of a lease in one revision', async () => {
  const { lessor, store, keys } = await openBoth();
  lessor.grant(1n, 60);
  for (const key of ['c', 'a', 'b']) store.put(put(key, 1n));
  store.put(put('d'));
  store.put(put('b'));
  revoke({ lessor, store }, 1n);
  expect(keys()).toEqual(['b', 'd']);
  expect(store.revision).toBe(7);
  expect(lessor.leaseOf('a')).toBe(0n);
});

it('a lease without keys leaves the revision alone', async () => {
  const { lessor, store } = await openBoth();
  lessor.grant(1n, 60);
  store.put(put('a', 1n));
  allAtOnce(store.deleteRangeSliced(DeleteRangeRequest.create({ key: bytes('a') })) as Computation<unknown>);
  revoke({ lessor, store }, 1n);
  expect(store.revision).toBe(3);
});

it('puts move keys between leases, and many keys share one', async () => {
  const { lessor, store } = await openBoth();
  lessor.grant(1n, 60);
  lessor.grant(2n, 60);
  for (let i = 0; i < 1_000; i++) store.put(put(`key${i}`, 1n));
  store.put(put('key7', 2n));
  store.put(put('key8'));
  expect(lessor.lookup(1n)?.keys.size).toBe(998);
  expect(lessor.lookup(2n)?.keys).toEqual(new Set(['key7']));
});

it('an expired lease is revoked together with its keys', async () => {
  const { lessor, store, clock, expiredIds, keys } = await openBoth();
  lessor.promote(0);
  lessor.grant(1n, 5);
  lessor.grant(2n, 50);
  store.put(put('short', 1n));
  store.put(put('long', 2n));
  await clock.advance(5_000);
  for (const id of expiredIds.flat()) revoke({ lessor, store }, id);
  expect(keys()).toEqual(['long']);
});

it('after a restart, leases have their keys again', async () => {
  const first = await openBoth();
  first.lessor.grant(1n, 60);
  first.store.put(put('a', 1n));
  first.store.put(put('b', 1n));
  first.store.put(put('b'));
  await first.store.close();
  await first.backend.close();
  const again = await openBoth(first.database);
  expect(again.lessor.lookup(1n)?.keys).toEqual(new Set(['a']));
  revoke(again, 1n);
  expect(again.keys()).toEqual(['b']);
});
