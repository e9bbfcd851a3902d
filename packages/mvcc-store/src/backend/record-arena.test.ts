import { isFreed } from '@quorate/ports';
import { revisionKey } from '@quorate/protocol/conventions';
import { describe, expect, it } from 'vitest';
import type { Store } from '../store/store.ts';
import { put, range, remove } from '../testdata/requests.ts';
import { openTestStore, settle, written } from '../testdata/test-store.ts';
import { RecordArena } from './record-arena.ts';

const readers: Record<string, (store: Store) => Uint8Array | undefined> = {
  'a range': (store) => store.range(range('key')).kvs[0],
  'a range in the past': (store) => {
    const { revision } = store;
    store.put(put('key', 'later'));
    return store.range(range('key', '', { revision })).kvs[0];
  },
  'a put': (store) => store.put(put('key', 'later', { prevKv: true })).prevKv,
  'a deletion': (store) => written(store.deleteRangeSliced(remove('key', '', { prevKv: true }))).prevKvs[0],
  keyAt: (store) => store.keyAt('key', store.revision),
  'the backend': (store) => store.backend.get('key', revisionKey(store.revision, 0)),
  'a visit of the history': (store) => {
    const records: Uint8Array[] = [];
    store.visitHistory(store.revision, (_, kv) => records.push(kv) < 0);
    return records[0];
  },
};

/** Large values evict the others from the cache, and the commit then frees them. */
async function evictAndCommit({ store, clock }: Awaited<ReturnType<typeof openTestStore>>) {
  for (let at = 0; at < 3; at++) store.put(put(`large ${at}`, 'x'.repeat(1_000_000)));
  await settle(clock, store.backend.forceCommit());
}

describe.each([10_000, 100_000])('a record of %i bytes that is not committed yet', (length) => {
  it.each(Object.entries(readers))('stays intact for %s', async (_, read) => {
    const opened = await openTestStore({ valueCacheBytesMax: 2_000_000 });
    opened.store.put(put('key', 'v'.repeat(length)));
    const kv = read(opened.store) as Uint8Array;
    const copy = Buffer.from(kv);
    await evictAndCommit(opened);
    expect(copy.length).toBeGreaterThan(length);
    expect(copy.equals(kv)).toBe(true);
  });

  it('is freed if it was only borrowed', async () => {
    const opened = await openTestStore({ valueCacheBytesMax: 2_000_000 });
    const borrowed: Uint8Array[] = [];
    opened.store.onChange((_, changes) => borrowed.push(...changes.map(({ kv }) => kv)));
    opened.store.put(put('key', 'v'.repeat(length)));
    await evictAndCommit(opened);
    expect(isFreed(borrowed[0] as Uint8Array)).toBe(true);
    expect(opened.store.range(range('key')).kvs[0]?.length).toBeGreaterThan(length);
  });
});

it('holds on to few of the blocks of a long transaction, and to none while no commit is due', () => {
  let isCommitDue = false;
  const arena = new RecordArena(() => isCommitDue);
  const evicted = arena.allocateBlock(100_000);
  arena.release(evicted);
  isCommitDue = true;
  const records = Array.from({ length: 100 }, () => arena.allocate(1024 * 1024));
  arena.committed();
  expect([evicted.detached, records.filter(isFreed).length]).toEqual([false, 8]);
});
