import { crc32c } from '@quorate/crc32c';
import { largeValueSizes, SeededRandom } from '@quorate/ports/simulated';
import { isTombstoneKey, mainOf, revisionKey } from '@quorate/protocol/conventions';
import { expect, it, vi } from 'vitest';
import { put, remove } from '../testdata/requests.ts';
import { openTestStore, settle, type TestStore, written } from '../testdata/test-store.ts';
import type { RevisionRange } from './range-hashes.ts';

const hashOf = (test: TestStore, range: RevisionRange, costBytesMax?: number) =>
  settle(test.clock, test.store.hashRange(range, costBytesMax));

/** The same history for each seed: puts and deletions of a few keys, up to revision 200. */
async function filled(seed: number): Promise<TestStore> {
  const test = await openTestStore({ compactionBatchMax: 10, compactionPauseMs: 10 });
  const random = new SeededRandom(seed);
  const largeBytes = largeValueSizes(random, 100);
  while (test.store.revision < 200) {
    const key = `k${random.below(8)}`;
    if (random.below(4) > 0) test.store.put(put(key, 'v'.repeat(largeBytes() ?? random.below(400))));
    else written(test.store.deleteRangeSliced(remove(key, random.below(3) === 0 ? 'l' : '')));
  }
  return test;
}

it.each([1, 2, 3, 4])('a hash depends on neither compactions nor earlier questions, with seed %i', async (seed) => {
  const [plain, compacted] = [await filled(seed), await filled(seed)];
  const random = new SeededRandom(seed);
  for (let floor = 20; floor <= 200; floor += 20) {
    compacted.store.compact(floor - random.below(2));
    for (let question = 0; question < 5; question++) {
      const from = random.below(200);
      const range = await hashOf(
        compacted,
        { from, to: from + random.below(201 - from), floor },
        random.below(20_000) + 1,
      );
      await plain.clock.advance(60_000);
      expect(await hashOf(plain, range)).toEqual(range);
      await compacted.clock.advance(random.below(8));
    }
  }
});

it('a changed or missing record shows only in the ranges that have it', async () => {
  const [right, changed, missing] = [await filled(1), await filled(1), await filled(1)];
  for (const { store } of [right, changed, missing]) store.put(put('last', 'value'));
  const kv = changed.store.keyAt('last', 201)?.slice() as Uint8Array;
  changed.store.backend.put('key', revisionKey(201, 0), kv.with(-1, 0));
  missing.store.backend.delete('key', revisionKey(201, 0));
  const hashesIn = async (range: RevisionRange) =>
    new Set(await Promise.all([right, changed, missing].map(async (test) => (await hashOf(test, range)).hash))).size;
  expect(await hashesIn({ from: 0, to: 200, floor: 0 })).toBe(1);
  expect(await hashesIn({ from: 200, to: 201, floor: 0 })).toBe(3);
  expect(await hashesIn({ from: 0, to: 201, floor: 201 })).toBe(3);
});

it('a burst of new writes is hashed without reading it, and slices of it are read', async () => {
  const [summed, read] = [await filled(1), await filled(1)];
  await hashOf(summed, { from: 0, to: 200, floor: 0 });
  for (const { store } of [summed, read]) {
    for (let key = 0; key < 12; key++) store.put(put(`large${key}`, String(key % 10).repeat(2 ** 20)));
    written(store.deleteRangeSliced(remove('large0', 'large3')));
  }
  const burst = { from: 201, to: 213, floor: 0 };
  const beginRead = vi.spyOn(summed.store.backend, 'beginRead');
  expect(await hashOf(summed, burst, 10 * 2 ** 20)).toEqual(await hashOf(read, burst, 10 * 2 ** 20));
  expect(await hashOf(summed, burst)).toEqual(await hashOf(read, burst));
  expect(beginRead).not.toHaveBeenCalled();
  for (const range of [
    { ...burst, from: 199 },
    { ...burst, floor: 213 },
  ]) {
    expect(await hashOf(summed, range)).toEqual(await hashOf(read, range));
  }
  summed.store.backend.delete('key', revisionKey(202, 0));
  await summed.clock.advance(60_000);
  await read.clock.advance(60_000);
  expect(await hashOf(summed, burst, 2 ** 19)).not.toEqual(await hashOf(read, burst, 2 ** 19));
});

it('stops early if that is enough work, and refuses a floor that is compacted', async () => {
  const test = await filled(1);
  expect((await hashOf(test, { from: 0, to: 200, floor: 0 }, 1)).to).toBe(2);
  test.store.compact(50);
  await expect(hashOf(test, { from: 60, to: 200, floor: 49 })).rejects.toMatchObject({ code: 'compacted' });
});

it.each([1, 2])('the running sum is the hash of what a finished compaction leaves, with seed %i', async (seed) => {
  const test = await filled(seed);
  for (const floor of [0, 70, 150]) {
    if (floor > 0) test.store.compact(floor);
    test.store.put(put('k1', 'written meanwhile'));
    await test.clock.advance(1000);
    // A compaction keeps a tombstone of its own revision, which only the sum counts.
    const tombstones = new Set<number>();
    for (const to of [160, 200, test.store.revision]) {
      const [summed, read] = [
        await hashOf(test, { from: 0, to, floor, summed: 1 }),
        await hashOf(test, { from: 0, to, floor }),
      ];
      tombstones.add((summed.hash - read.hash) | 0);
    }
    let expected = 0;
    test.store.backend.bucket('key').forEach((key, kv) => {
      if (isTombstoneKey(key) && mainOf(key) === floor)
        expected = (expected + crc32c(kv as Uint8Array, crc32c(key))) | 0;
    });
    expect([...tombstones]).toEqual([expected]);
  }
});
