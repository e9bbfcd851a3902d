import { ownedTotals } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from '../database.ts';

const pageSize = 1024;
const key = (number: number) => new TextEncoder().encode(`key-${String(number).padStart(20, '0')}`);

/** Three levels in `large`, values with overflow pages, a bucket of one page, and an inline one. */
async function filled(disk: SimulatedDisk): Promise<Database> {
  const db = await Database.open({ disk, path: '/db', pageSize });
  const transaction = db.beginWrite();
  const large = transaction.createBucketIfMissing('large');
  for (let at = 0; at < 300; at++) large.put(key(at), new Uint8Array(at % 50 === 0 ? 2500 : 200).fill(1));
  transaction.createBucketIfMissing('one-page').put(key(0), new Uint8Array(600).fill(2));
  transaction.createBucketIfMissing('inline').put(key(0), Uint8Array.of(3));
  await transaction.commit();
  return db;
}

async function scrubbed(db: Database): Promise<string> {
  try {
    for await (const _bytes of db.scrub());
    return 'intact';
  } catch (error) {
    return String(error);
  }
}

it('finds damage in every page in use, although the cache has them all', async () => {
  const disk = new SimulatedDisk();
  const db = await filled(disk);
  expect(await scrubbed(db)).toBe('intact');
  // The pages before these are the metas, and those of the empty database.
  for (let id = 4; id < db.sizeBytes() / pageSize; id++) {
    disk.flipBit('/db', id * pageSize + 500, 0);
    expect(await scrubbed(db), `page ${id}`).toMatch(/\/db: page \d+ .*is damaged/);
    disk.flipBit('/db', id * pageSize + 500, 0);
  }
  await db.close();
});

it('reads large leaves one at a time', async () => {
  const db = await Database.open({ disk: new SimulatedDisk(), path: '/db' });
  const transaction = db.beginWrite();
  for (let at = 0; at < 20; at++) transaction.createBucketIfMissing('large').put(key(at), new Uint8Array(300_000));
  await transaction.commit();
  const steps: number[] = [];
  for await (const bytes of db.scrub()) steps.push(bytes);
  expect(Math.max(...steps)).toBeLessThan(1.3e6);
  expect(steps.reduce((sum, bytes) => sum + bytes)).toBeGreaterThan(6e6);
  await db.close();
});

it('keeps no page from being reused between its steps, and follows a tree that changes', async () => {
  const db = await filled(new SimulatedDisk());
  const rewrite = async () => {
    const transaction = db.beginWrite();
    for (let at = 0; at < 300; at++) transaction.bucket('large')?.put(key(at), new Uint8Array(200));
    await transaction.commit();
  };
  for (let round = 0; round < 4; round++) await rewrite();
  const before = db.sizeBytes();
  let steps = 0;
  for await (const _bytes of db.scrub()) {
    steps++;
    await rewrite();
  }
  expect(steps).toBeGreaterThan(4);
  expect(db.sizeBytes()).toBe(before);
  await db.close();
});

it('has freed the memory of each step when it pauses', async () => {
  const db = await filled(new SimulatedDisk());
  const before = { ...ownedTotals };
  for await (const _bytes of db.scrub()) {
    expect(ownedTotals.freedBytes - before.freedBytes).toBe(ownedTotals.ownedBytes - before.ownedBytes);
  }
  expect(ownedTotals.ownedBytes - before.ownedBytes).toBeGreaterThan(db.sizeBytes());
  await db.close();
});
