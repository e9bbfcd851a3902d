import { expect, it } from 'vitest';
import { put, range, remove, show, txn } from '../testdata/requests.ts';
import { openTestStore, settle } from '../testdata/test-store.ts';

/** A store with the keys k0 to k9 at revisions 2 to 11, which deletes three keys in a turn. */
async function openFilled() {
  const test = await openTestStore({ deletionBatchMax: 3 });
  for (let at = 0; at < 10; at++) test.store.put(put(`k${at}`, `${at}`));
  return test;
}

it('nobody sees a deletion that takes several turns before it is complete', async () => {
  const { store, clock } = await openFilled();
  const heard: number[] = [];
  store.onChange((revision, changes) => heard.push(revision, changes.length));
  const deletion = store.deleteRangeSliced(remove('k', 'l', { prevKv: true }));
  const txnRead = txn([], [range('k0', 'l')]);
  const asked: unknown[] = [];
  let slices = 0;
  let step = deletion.next();
  for (; !step.done; step = deletion.next()) {
    slices++;
    expect(show(store.range(range('k0')).kvs[0])).toBe('k0=0 c2 m2 v1');
    expect(store.range(range('k', 'l')).kvs).toHaveLength(10);
    expect(store.range(range('k', 'l', { countOnly: true }))).toMatchObject({ count: 10, revision: 11 });
    expect(store.range(range('k0', '', { countOnly: true })).count).toBe(1);
    expect(heard).toEqual([]);
    asked.push(store.readTxnSliced(txnRead));
  }
  expect(slices).toBe(3);
  expect(step.value).toMatchObject({ deleted: 10, revision: 12 });
  expect(heard).toEqual([12, 10]);
  expect(store.range(range('k', 'l'))).toMatchObject({ count: 0, revision: 12 });
  // A txn compares the latest versions, so it waits.
  for (const response of asked) {
    expect(response).toBeInstanceOf(Promise);
    expect(await settle(clock, response as Promise<unknown>)).toMatchObject({ revision: 12 });
  }
});

it('nothing is committed while a txn deletes keys over several turns', async () => {
  const { store, clock } = await openFilled();
  const { backend } = store;
  await settle(clock, backend.forceCommit());
  const writing = store.writeTxnSliced(txn([], [put('a', '1'), remove('k', 'l'), range('k', 'l')]));
  expect(writing.next().done).toBe(false);
  let isCommitted = false;
  const committing = backend.forceCommit().then(() => {
    isCommitted = true;
  });
  await clock.advance(1_000);
  expect([isCommitted, backend.pendingOperations]).toEqual([false, 3]);
  for (let step = writing.next(); !step.done;) step = writing.next();
  await settle(clock, committing);
  expect(backend.pendingOperations).toBe(0);
  expect(store.revision).toBe(12);
});

it('the hash of the database waits for a deletion, and names the revision that it has read', async () => {
  const { store, clock } = await openFilled();
  const deletion = store.deleteRangeSliced(remove('k', 'l'));
  expect(deletion.next().done).toBe(false);
  const hashing = store.hash();
  await clock.advance(1_000);
  for (let step = deletion.next(); !step.done;) step = deletion.next();
  expect(await settle(clock, hashing)).toEqual(await settle(clock, store.hash()));
});

it('a deletion that a failure has cut short shows in no txn and no hash', async () => {
  const { store, clock } = await openFilled();
  const all = { from: 0, to: 11, floor: 0 };
  await settle(clock, store.hashRange(all));
  expect(store.deleteRangeSliced(remove('k', 'l')).next().done).toBe(false);
  const waiting = store.readTxnSliced(txn([], [range('k0')])) as Promise<unknown>;
  store.backend.halt();
  const unavailable = { grpcCode: 14, message: expect.stringContaining('etcdserver: server stopped') };
  await expect(settle(clock, waiting)).rejects.toMatchObject(unavailable);
  await expect(settle(clock, store.hashRange(all))).rejects.toMatchObject(unavailable);
  await expect(settle(clock, store.hashKv(0))).rejects.toMatchObject(unavailable);
});

it('a store that is closed in the middle of a deletion keeps all keys', async () => {
  const { store, clock } = await openFilled();
  const { backend } = store;
  await settle(clock, backend.forceCommit());
  expect(store.deleteRangeSliced(remove('k', 'l')).next().done).toBe(false);
  const waiting = expect(settle(clock, backend.forceCommit())).rejects.toThrow('no more commits');
  await settle(clock, store.close());
  await settle(clock, backend.close());
  await waiting;
  const { store: reopened } = await openTestStore({}, backend.database);
  expect(reopened.range(range('k', 'l'))).toMatchObject({ count: 10, revision: 11 });
});
