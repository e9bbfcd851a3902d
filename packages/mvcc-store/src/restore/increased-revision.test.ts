import { revisionKey } from '@quorate/protocol/conventions';
import { describe, expect, it } from 'vitest';
import { markScheduled } from '../compaction/past-compactions.ts';
import { put, range, remove } from '../testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from '../testdata/test-store.ts';

const hashKv = (test: TestStore, revision = 0) => settle(test.clock, test.store.hashKv(revision));
const compact = (test: TestStore, revision: number) => settle(test.clock, test.store.compact(revision).done);

/** Opens the store as a restore with `--bump-revision 1000 --mark-compacted` leaves it. */
async function restoreIncreased(before: TestStore): Promise<TestStore> {
  const revision = before.store.revision + 1_000;
  before.store.backend.put('key', revisionKey(revision, 0), new Uint8Array(0));
  markScheduled(before.store.backend, revision);
  const after = await before.reopen();
  await after.clock.advance(1_000);
  return after;
}

/** What is written before the restore, and the hash that etcdutl 3.7.4 prints after it. */
const histories: readonly [string, number, (test: TestStore) => unknown][] = [
  ['one key', 2_052_188_846, ({ store }) => store.put(put('a', '1'))],
  [
    'only deleted keys',
    1_356_433_265,
    ({ store }) => {
      store.put(put('a', '1'));
      store.put(put('a', '2'));
      written(store.deleteRangeSliced(remove('a')));
    },
  ],
  [
    'keys that were created again',
    15_825_734,
    ({ store }) => {
      store.put(put('a', '1'));
      written(store.deleteRangeSliced(remove('a')));
      store.put(put('a', '2'));
      store.put(put('a', '3'));
      store.put(put('b', '1'));
      written(store.deleteRangeSliced(remove('b')));
      store.put(put('b', '3'));
    },
  ],
  [
    'a compacted deletion',
    1_395_037_097,
    async (test) => {
      test.store.put(put('a', '1'));
      test.store.put(put('b', '1'));
      written(test.store.deleteRangeSliced(remove('a')));
      await compact(test, 4);
    },
  ],
];

it.each(histories)('with %s, the hash is the same as in etcd', async (_, hash, write) => {
  const before = await openTestStore();
  await write(before);
  const { revision } = before.store;
  expect(await hashKv(await restoreIncreased(before))).toMatchObject({ hash, hashRevision: revision + 1_000 });
});

// Recorded from a cluster of etcd 3.7.4.
it('the empty record remains when later writes are compacted, and nobody reads it', async () => {
  const before = await openTestStore();
  before.store.put(put('a', '1'));
  let after = await restoreIncreased(before);
  after.store.put(put('b', '1'));
  after.store.put(put('b', '2'));
  written(after.store.deleteRangeSliced(remove('a')));
  expect(await hashKv(after)).toMatchObject({ hash: 997_880_879, compactRevision: 1_002 });
  await compact(after, 1_004);
  expect(await hashKv(after)).toMatchObject({ hash: 2_144_844_955, compactRevision: 1_004 });
  expect(await hashKv(after, 1_004)).toMatchObject({ hash: 582_249_644 });
  after = await after.reopen();
  expect(await hashKv(after)).toMatchObject({ hash: 2_144_844_955 });
  expect(after.store.range(range('\0', '\0')).count).toBe(1);
});

/** All that members compare, and the records of the database. */
async function contentOf(test: TestStore) {
  await test.clock.advance(1_000);
  const { store } = test;
  const { revision, compactRevision, keyCount } = store;
  const records: string[] = [];
  store.backend
    .bucket('key')
    .forEach((key, value) => void records.push(Buffer.concat([key, value ?? key]).toString('hex')));
  const sum = await settle(test.clock, store.hashRange({ from: 0, to: revision, floor: compactRevision, summed: 1 }));
  return { revision, compactRevision, keyCount, records, sum, hash: await hashKv(test) };
}

describe.each(histories)('with %s, a store that raises its revision while it runs', (_, hash, write) => {
  it('has the hash of etcd', async () => {
    const test = await openTestStore();
    await write(test);
    test.store.raise(test.store.revision + 1_000);
    expect((await contentOf(test)).hash).toMatchObject({ hash });
  });

  it.each([0, 1])('stays the same as a restored one, after %i earlier restores', async (earlier) => {
    const prepare = async () => {
      const test = await openTestStore();
      await write(test);
      return earlier === 0 ? test : restoreIncreased(test);
    };
    const [running, restored] = [await prepare(), await restoreIncreased(await prepare())];
    running.store.raise(running.store.revision + 1_000);
    expect(await contentOf(running)).toEqual(await contentOf(restored));
    for (const test of [running, restored]) await compact(test, test.store.put(put('a', 'later')).revision);
    expect(await contentOf(running)).toEqual(await contentOf(restored));
    expect(await contentOf(await running.reopen())).toEqual(await contentOf(await restored.reopen()));
  });
});
