import { setImmediate } from 'node:timers/promises';
import { DiskError, type DiskFile } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Database } from '../database.ts';

const keyAt = (index: number) => Buffer.from(String(index).padStart(5, '0'));

/** A database of 20 MB with no leaf in memory, its file, and keys whose leaves are far apart. */
async function coldDatabase(keyCount: number) {
  const disk = new SimulatedDisk();
  const filled = await Database.open({ disk, path: '/db' });
  const writing = filled.beginWrite();
  const bucket = writing.createBucketIfMissing('key');
  for (let index = 0; index < 1000; index++) bucket.put(keyAt(index), Buffer.alloc(20_000, index));
  await writing.commit();
  await filled.close();
  const open = vi.spyOn(disk, 'open');
  const database = await Database.open({ disk, path: '/db' });
  onTestFinished(() => database.close());
  const file: DiskFile = await open.mock.results.at(-1)?.value;
  return { database, file, keys: Array.from({ length: keyCount }, (_, index) => keyAt(15 * index)) };
}

it('megabytes of leaves that were fetched for transient reads are still there', async () => {
  const { database, keys } = await coldDatabase(50);
  await database.fetch('key', { keys, isTransient: true });
  expect(database.fetch('key', { keys, isTransient: true })).toBeUndefined();
});

it('a fetch keeps its transaction until all reads have ended, although one has failed', async () => {
  const { database, file, keys } = await coldDatabase(50);
  // This loads the branches.
  await database.fetch('key', { keys: [keyAt(500), keyAt(999)] });
  await database.fetch('key', { keys: [keyAt(200), keyAt(700)] });
  const slowRead = Promise.withResolvers<number>();
  vi.spyOn(file, 'read').mockImplementation((_, position) =>
    position < 5e6 ? Promise.reject(new DiskError('io', '/db', 'cannot read')) : slowRead.promise,
  );
  const fetching = database.fetch('key', { keys });
  expect(await Promise.race([fetching, setImmediate('waiting')])).toBe('waiting');
  slowRead.resolve(0);
  await fetching;
});
