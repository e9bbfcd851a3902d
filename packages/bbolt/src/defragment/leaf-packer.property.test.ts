import { largeValueSizes, SeededRandom } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from '../database.ts';
import { hashOf } from '../testdata/hash-of.ts';
import { HastyClock } from '../testdata/hasty-clock.ts';
import { toKey } from '../testdata/model.ts';
import { newDisk } from '../testdata/new-disk.ts';
import { problemsOf } from '../testdata/problems-of.ts';

const seed = Number(process.env.QUORATE_SEED || 1);
const runs = process.env.QUORATE_CASES === 'many' ? 150 : 8;
const pageSize = 4096;
const keyAt = (index: number) => toKey(String(index).padStart(17, '0'));

/** Appends values as etcd does, with a commit after every `commitBytes`. */
async function filled(sizes: readonly number[], commitBytes: number, fillPercent = 0.9): Promise<Database> {
  const db = await Database.open({ disk: newDisk(), path: 'd/db', pageSize });
  for (let at = 0; at < sizes.length;) {
    const tx = db.beginWrite();
    const bucket = Object.assign(tx.createBucketIfMissing('key'), { fillPercent });
    for (let bytes = 0; at < sizes.length && bytes < commitBytes; at++) {
      bucket.put(keyAt(at), new Uint8Array(sizes[at] as number).fill(at));
      bytes += 33 + (sizes[at] as number);
    }
    await tx.commit();
  }
  return db;
}

/** It must free what was free, but for the pages of its own last commit. Twice, because then nothing is free. */
async function expectShrinking(db: Database): Promise<void> {
  const hash = hashOf(db);
  for (let round = 0; round < 2; round++) {
    db.beginWrite().rollback();
    const [sizeBytes, usedBytes] = [db.sizeBytes(), db.sizeInUseBytes()];
    const { sizeBytesAfter } = await db.defragment({ clock: new HastyClock(), tempPath: 'd/db.tmp' });
    expect(db.sizeBytes()).toBe(sizeBytesAfter);
    expect(sizeBytesAfter).toBeLessThanOrEqual(Math.min(sizeBytes, 1.005 * usedBytes + 6 * pageSize));
  }
  expect(hashOf(db)).toBe(hash);
  expect(await problemsOf(db)).toEqual([]);
}

it.each([
  [1_000_000, 11],
  [420_000, 20],
])('values of %i bytes take hardly more than their size, before and after', async (size, count) => {
  const db = await filled(Array(count).fill(size), 1);
  expect(db.sizeBytes()).toBeLessThan(1.02 * count * size);
  await expectShrinking(db);
  await db.close();
});

it('two values that fill a page to its last byte share one, although ours has a trailer', async () => {
  const db = await filled(Array(1000).fill((pageSize - 16) / 2 - 33), 1e9);
  await expectShrinking(db);
  expect(db.sizeBytes()).toBeLessThan(515 * pageSize);
  await db.close();
});

it('a copy that is larger than the file is discarded, but what was deleted leaves the disk', async () => {
  const disk = newDisk();
  const db = await Database.open({ disk, path: 'd/db' });
  // The copy is committed in parts, and each replaces a few pages.
  const tx = db.beginWrite();
  const bucket = Object.assign(tx.createBucketIfMissing('key'), { fillPercent: 1 });
  for (let at = 0; at < 2500; at++) bucket.put(keyAt(at), new Uint8Array(2000));
  tx.createBucketIfMissing('other').put(toKey('key'), toKey('a secret'));
  await tx.commit();
  const deletion = db.beginWrite();
  deletion.deleteBucket('other');
  await deletion.commit();
  const hasSecret = () => Buffer.from(disk.contents('d/db') ?? []).includes('a secret');
  expect(hasSecret()).toBe(true);
  const next = db.beginWrite();
  disk.faults = ({ kind }) => (kind === 'rename' ? { kind: 'fail', code: 'io' } : undefined);
  const { sizeBytesBefore, sizeBytesAfter } = await db.defragment({ clock: new HastyClock(), tempPath: 'd/db.tmp' });
  expect([sizeBytesAfter, hasSecret()]).toEqual([sizeBytesBefore, false]);
  expect(disk.paths()).toEqual(['/d/db', '/d/other']);
  next.bucket('key')?.put(keyAt(8), toKey('value'));
  await next.commit();
  expect(await problemsOf(db)).toEqual([]);
  await db.close();
  const again = await Database.open({ disk, path: 'd/db' });
  expect(await problemsOf(again)).toEqual([]);
  await again.close();
});

it(`whatever the sizes of values, a defragmentation frees what was free (seed ${seed})`, async () => {
  for (let run = seed; run < seed + runs; run++) {
    const random = new SeededRandom(run);
    const largeBytes = largeValueSizes(random, [1, 3, 100, 1e9][random.below(4)] as number);
    const [least, spread] = [random.below(2 ** random.below(16)), 2 ** random.below(13)];
    const sizes: number[] = [];
    for (let left = 2 ** (18 + random.below(6)); left > 0; left -= 200 + (sizes.at(-1) as number)) {
      sizes.push(largeBytes() ?? least + random.below(spread));
    }
    const db = await filled(sizes, 2 ** (15 + random.below(9)), random.oneIn(2) ? 0.9 : 1);
    const [tx, deletedPercent] = [db.beginWrite(), random.below(2) * random.below(100)];
    tx.bucket('key')?.deleteAll(sizes.flatMap((_, at) => (random.below(100) < deletedPercent ? [keyAt(at)] : [])));
    await tx.commit();
    await expectShrinking(db).catch((cause) => {
      throw new Error(`run with QUORATE_SEED=${run}`, { cause });
    });
    await db.close();
  }
});
