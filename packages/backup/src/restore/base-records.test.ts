import { Database } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { KeyValue } from '@quorate/protocol';
import { mainOf, revisionKey } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import { baseRecords } from './base-records.ts';
import { BatchedWrites } from './batched-writes.ts';

async function databaseWith(count: number, valueBytes: number) {
  const disk = new SimulatedDisk({ record: true });
  await disk.makeDirectory('/data');
  const database = await Database.open({ disk, path: '/data/db' });
  using transaction = database.beginWrite();
  const keys = transaction.createBucketIfMissing('key');
  for (let main = 1; main <= count; main++) {
    const record = KeyValue.create({ key: Buffer.from(`key ${main}`), value: new Uint8Array(valueBytes) });
    keys.put(revisionKey(main, 0), KeyValue.encode(record));
  }
  await transaction.commit();
  return { disk, database };
}

it.each([
  [0, 0],
  [30_000, 100],
  [2000, 10_000],
  [5, 2_000_000],
])('each of %i records of %i bytes comes once, although most are deleted on the way', async (count, valueBytes) => {
  const { database } = await databaseWith(count, valueBytes);
  const seen: string[] = [];
  using writes = new BatchedWrites(database, undefined);
  for await (const { records, bytes } of baseRecords(database)) {
    await writes.write(bytes, (transaction) => {
      for (const [record, key] of records) {
        seen.push(Buffer.from(key).toString());
        if (mainOf(record) % 3 > 0) transaction.bucket('key')?.delete(record);
      }
    });
  }
  await writes.flush();
  expect(seen).toEqual(Array.from({ length: count }, (_, at) => `key ${at + 1}`));
  let kept = 0;
  for await (const { records } of baseRecords(database)) kept += records.length;
  expect(kept).toBe(Math.floor(count / 3));
});

it('many small steps share a commit, and one that fails is reported', async () => {
  const { disk, database } = await databaseWith(0, 0);
  using writes = new BatchedWrites(database, undefined);
  const put = (main: number) =>
    writes.write(10, (transaction) => transaction.bucket('key')?.put(revisionKey(main, 0), new Uint8Array(10)));
  const before = disk.operations.length;
  for (let main = 1; main <= 5000; main++) await put(main);
  await writes.flush();
  expect(disk.operations.slice(before).filter(({ kind }) => kind === 'sync')).toHaveLength(2 * 3);
  disk.faults = ({ kind }) => (kind === 'sync' ? { kind: 'fail', code: 'io' } : undefined);
  await put(5001);
  await expect(writes.flush()).rejects.toMatchObject({ code: 'write-failed' });
});
