import { ownedTotals } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import type { Leaf, ReadTransaction } from '../api/transaction.ts';
import { Database } from '../database.ts';

const key = (number: number) => Buffer.from(String(number).padStart(8, '0'));

async function entriesOf(transaction: ReadTransaction, bucket: string): Promise<string[]> {
  const entries: string[] = [];
  for await (const leaves of transaction.scan(bucket)) {
    for (const leaf of leaves) {
      for (let index = 0; index < leaf.count; index++) {
        entries.push(`${Buffer.from(leaf.key(index))} ${leaf.value(index).length}`);
      }
    }
  }
  return entries;
}

/** Writes values of every size: small ones, some that share a page, and some larger than a page. */
async function fill(database: Database, count: number): Promise<string[]> {
  using writer = database.beginWrite();
  const bucket = writer.createBucketIfMissing('all');
  const expected = Array.from({ length: count }, (_, number) => {
    const length = number % 500 === 0 ? 20_000 : number % 90;
    bucket.put(key(number), new Uint8Array(length));
    return `${key(number)} ${length}`;
  });
  writer.createBucketIfMissing('empty');
  writer.createBucketIfMissing('small').put(key(1), key(2));
  await writer.commit();
  return expected;
}

it.each(['memory', 'file'])('a scan gives all entries of a moment in order, from %s', async (where) => {
  const database =
    where === 'memory'
      ? Database.inMemory()
      : await Database.open({ disk: new SimulatedDisk(), path: '/db', cacheBytes: 100_000 });
  const expected = await fill(database, 20_000);
  using transaction = database.beginRead();
  const scanned = entriesOf(transaction, 'all');
  // The scan must not see anything written while it runs.
  for (let round = 0; round < 3; round++) {
    using writer = database.beginWrite();
    for (let number = round; number < 20_000; number += 3) writer.bucket('all')?.delete(key(number));
    await writer.commit();
  }
  expect(await scanned).toEqual(expected);
  expect(await entriesOf(transaction, 'small')).toEqual([`${key(1)} 8`]);
  expect(await entriesOf(transaction, 'empty')).toEqual([]);
  expect(await entriesOf(transaction, 'missing')).toEqual([]);
  await database.close();
});

it('a scan from the end gives the leaves of a tree of three levels in descending order', async () => {
  const database = await Database.open({ disk: new SimulatedDisk(), path: '/db', cacheBytes: 100_000 });
  const expected = await fill(database, 40_000);
  {
    using transaction = database.beginRead();
    const keys: string[] = [];
    for await (const leaves of transaction.scan('all', 'end')) {
      for (const leaf of leaves) for (let at = leaf.count - 1; at >= 0; at--) keys.push(`${Buffer.from(leaf.key(at))}`);
    }
    expect(keys).toEqual(expected.map((entry) => entry.slice(0, 8)).reverse());
  }
  await database.close();
});

it('an opening scan can look up a value first, and get the leaves from the end', async () => {
  const options = { disk: new SimulatedDisk(), path: '/db' };
  const written = await Database.open(options);
  const expected = await fill(written, 40_000);
  await written.close();
  const seen: string[] = [];
  const database = await Database.open(options, {
    bucket: 'all',
    isFromEnd: true,
    onStart: (transaction) => void seen.push(`${Buffer.from(transaction.get('small', key(1)) ?? [])}`),
    onLeaf(leaf) {
      for (let at = leaf.count - 1; at >= 0; at--) seen.push(`${Buffer.from(leaf.key(at))}`);
    },
  });
  expect(seen).toEqual([`${key(2)}`, ...expected.map((entry) => entry.slice(0, 8)).reverse()]);
  await database.close();
});

it('a scan of large, scattered leaves waits for the disk far less often than once a leaf', async () => {
  const disk = new SimulatedDisk();
  const database = await Database.open({ disk, path: '/db', cacheBytes: 100_000 });
  const count = 200;
  const value = (number: number) => Buffer.alloc(40_000, number);
  for (let round = 0; round < 4; round++) {
    using writer = database.beginWrite();
    for (let at = round; at < count; at += 4) writer.createBucketIfMissing('all').put(key(at), value(at));
    await writer.commit();
  }
  // Reads that begin in the same turn of the event loop end together.
  let turns = 0;
  let turn: Promise<void> | undefined;
  disk.hangs = () => {
    turn ??= new Promise<void>((resolve) => setImmediate(resolve)).then(() => {
      turns++;
      turn = undefined;
    });
    return turn;
  };
  let seen = 0;
  let leafCount = 0;
  {
    using transaction = database.beginRead();
    for await (const leaves of transaction.scan('all')) {
      leafCount += leaves.length;
      for (const leaf of leaves) {
        for (let index = 0; index < leaf.count; index++) expect(value(seen++).equals(leaf.value(index))).toBe(true);
      }
    }
  }
  expect(seen).toBe(count);
  expect(turns).toBeGreaterThan(0);
  expect(turns).toBeLessThan(leafCount / 5);
  await database.close();
});

it('opening passes on the same entries, each as it is in memory', async () => {
  const disk = new SimulatedDisk();
  const database = await Database.open({ disk, path: '/db' });
  const expected = await fill(database, 20_000);
  await database.close();
  for (const [bucket, entries] of [
    ['all', expected],
    ['small', [`${key(1)} 8`]],
    ['empty', []],
    ['missing', []],
  ] as const) {
    const found: string[] = [];
    const onLeaf = (leaf: Leaf): void => {
      for (let index = 0; index < leaf.count; index++) {
        const value = leaf.bytes.subarray(leaf.valueStart(index), leaf.valueEnd(index));
        expect(Buffer.compare(value, leaf.value(index))).toBe(0);
        found.push(`${Buffer.from(leaf.bytes.subarray(leaf.keyStart(index), leaf.valueStart(index)))} ${value.length}`);
      }
    };
    const again = await Database.open({ disk, path: '/db', readOnly: bucket === 'all' }, { bucket, onLeaf });
    await again.close();
    expect(found).toEqual(entries);
  }
});

it('a scan that ends soon reads little more than it needs, and can still go on to the end', async () => {
  const disk = new SimulatedDisk();
  const database = await Database.open({ disk, path: '/db', cacheBytes: 100_000 });
  await fill(database, 40_000);
  using transaction = database.beginRead();
  const batches: number[] = [];
  let last = '';
  for await (const leaves of transaction.scan('all', key(1000), true)) {
    batches.push(leaves.length);
    for (const leaf of leaves) last = `${Buffer.from(leaf.key(leaf.count - 1))}`;
  }
  expect(Math.max(...batches.slice(0, 3))).toBeLessThan(12);
  expect(Math.max(...batches)).toBeGreaterThan(40);
  expect(last).toBe(`${key(39_999)}`);
});

it.each([1, 3, Number.POSITIVE_INFINITY])('a scan that ends after %d batches frees its memory', async (batches) => {
  const database = await Database.open({ disk: new SimulatedDisk(), path: '/db', cacheBytes: 100_000 });
  await fill(database, 20_000);
  const before = { ...ownedTotals };
  {
    using reader = database.beginRead();
    let count = 0;
    for await (const _leaves of reader.scan('all', undefined, true)) if (++count === batches) break;
  }
  expect(ownedTotals.ownedBytes).toBeGreaterThan(before.ownedBytes);
  expect(ownedTotals.freedBytes - before.freedBytes).toBe(ownedTotals.ownedBytes - before.ownedBytes);
  await database.close();
});
