import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from './database.ts';
import { dropChecksums } from './testdata/drop-checksums.ts';
import { hashOf } from './testdata/hash-of.ts';
import { toKey } from './testdata/model.ts';
import { problemsOf } from './testdata/problems-of.ts';
import type { Reader } from './transaction/reader.ts';
import { PageReader } from './walk/page-reader.ts';
import { walkTree } from './walk/walk-tree.ts';

const path = '/db';
const pageSize = 1024;
const options = { path, pageSize, cacheBytes: 1 };
const keyAt = (index: number, bytes = 100) => toKey(String(index).padStart(bytes, '0'));
const contentsOf = (disk: SimulatedDisk) => Buffer.from(disk.contents(path) as Uint8Array);

/** Three levels, with some overflow pages. Each round writes the same tree with other values. */
async function writeRound(db: Database, round: number): Promise<void> {
  const tx = db.beginWrite();
  const bucket = tx.createBucketIfMissing('key');
  for (let index = 0; index < 30; index++) bucket.put(keyAt(index), Buffer.alloc(index % 10 ? 100 : 1500, round));
  tx.createBucketIfMissing('inline').put(toKey('round'), Uint8Array.of(round));
  await tx.commit();
}

async function pagesInUse(db: Database): Promise<number[]> {
  using reader = db.beginRead() as Reader;
  const { store, meta } = reader;
  const pages = new PageReader(store.cache, store.file, meta.highWater);
  const reached = await walkTree(meta, { reader: pages, onProblem: (problem) => expect.fail(problem) });
  return Array.from({ length: meta.highWater }, (_, id) => id).filter((id) => reached.has(id));
}

async function drain(items: AsyncIterable<unknown>): Promise<void> {
  for await (const _item of items);
}

const scrub = (db: Database, onMetaRewritten = () => {}) => drain(db.scrub({ onMetaRewritten }));

/** Every way to read a damaged file fails. Read-only, it is opened without a check. */
async function expectNeverServed(file: Buffer, where: string): Promise<void> {
  const disk = new SimulatedDisk();
  disk.place(path, file);
  const corrupt = { code: 'corrupt' };
  await expect(Database.open({ disk, ...options }), where).rejects.toMatchObject(corrupt);
  const ways: ((db: Database) => unknown)[] = [
    hashOf,
    scrub,
    (db) => db.copy(),
    (db) => drain(db.beginRead().scan('key')),
    ...[false, true].map((isTransient) => async (db: Database) => {
      const keys = Array.from({ length: 30 }, (_, index) => keyAt(index));
      // Nobody handles an error of a fetch.
      await expect((async () => db.fetch('key', { keys, isTransient }))()).resolves.toBeUndefined();
      hashOf(db);
    }),
  ];
  for (const way of ways) {
    const db = await Database.open({ disk, path, readOnly: true });
    await expect((async () => way(db))(), where).rejects.toMatchObject(corrupt);
    await db.close();
  }
}

const faults: Record<string, (file: Buffer, at: number, older: Buffer) => void> = {
  'has lost its end': (file, at) => file.fill(0, at + pageSize / 2, at + pageSize),
  'still has its older content': (file, at, older) => older.copy(file, at, at, at + pageSize),
  'was overwritten by its neighbour': (file, at) => file.copy(file, at, at - pageSize, at),
};

it.each(Object.entries(faults))('a page that %s is never served', async (_, fault) => {
  const disk = new SimulatedDisk();
  const db = await Database.open({ disk, ...options });
  for (let round = 1; round < 6; round++) await writeRound(db, round);
  const older = contentsOf(disk);
  await writeRound(db, 6);
  const pages = await pagesInUse(db);
  await db.close();
  expect(pages.length).toBeGreaterThan(15);
  for (const id of pages) {
    const file = contentsOf(disk);
    fault(file, id * pageSize, older);
    if (!file.equals(contentsOf(disk))) await expectNeverServed(file, `page ${id}`);
  }
});

it('a newest meta page that was lost is written again by a scrub', async () => {
  const disk = new SimulatedDisk();
  const db = await Database.open({ disk, ...options });
  await writeRound(db, 1);
  const metas = contentsOf(disk).subarray(0, 2 * pageSize);
  await writeRound(db, 2);
  let rewrites = 0;
  await scrub(db, () => rewrites++);
  expect(rewrites).toBe(0);
  const file = await disk.open(path, 'read-write');
  await file.write(metas, 0);
  await scrub(db, () => rewrites++);
  expect(rewrites).toBe(1);
  await db.close();
  using reader = (await Database.open({ disk, ...options })).beginRead();
  expect(reader.get('inline', toKey('round'))).toEqual(Uint8Array.of(2));
});

it('an older meta page whose pages have been reused is refused', async () => {
  const disk = new SimulatedDisk();
  const db = await Database.open({ disk, ...options });
  for (let round = 1; round < 5; round++) await writeRound(db, round);
  const metas = contentsOf(disk).subarray(0, 2 * pageSize);
  for (let round = 5; round < 7; round++) await writeRound(db, round);
  await db.close();
  await expectNeverServed(Buffer.concat([metas, contentsOf(disk).subarray(metas.length)]), 'older metas');
});

it('commits add the checksums that a file lacks, a part each, and leave its leaves in place', async () => {
  const disk = new SimulatedDisk();
  let db = await Database.open({ disk, ...options });
  const tx = db.beginWrite();
  const buckets = [tx.createBucketIfMissing('key'), tx.createBucketIfMissing('outer').createBucketIfMissing('nested')];
  for (const bucket of buckets)
    for (let index = 0; index < 600; index++) bucket.put(keyAt(index), Buffer.alloc(150, 1));
  await tx.commit();
  const hash = hashOf(db);
  await db.close();
  const plain = contentsOf(disk);
  dropChecksums(plain, pageSize);
  disk.place(path, plain);

  db = await Database.open({ disk, ...options });
  const before = await pagesInUse(db);
  let commits = 0;
  for (; !db.isChecksummed && commits < 10; commits++) {
    const empty = db.beginWrite();
    db.addChecksums();
    await empty.commit();
    expect(await problemsOf(db)).toEqual([]);
  }
  expect([db.isChecksummed, commits > 1, hashOf(db)]).toEqual([true, true, hash]);
  const kept = (await pagesInUse(db)).filter((id) => before.includes(id));
  expect(kept.length).toBeGreaterThan(before.length * 0.6);
  await db.close();
  for (const id of kept.filter((_, index) => index % 60 === 0)) {
    disk.flipBit(path, id * pageSize + 400, 0);
    await expect(Database.open({ disk, ...options }), `page ${id}`).rejects.toThrow('its checksum is wrong');
    disk.flipBit(path, id * pageSize + 400, 0);
  }
});

it('a read that fails once is repeated, wherever it is', async () => {
  const disk = new SimulatedDisk();
  const first = await Database.open({ disk, ...options });
  await writeRound(first, 1);
  const hash = hashOf(first);
  await first.close();
  for (let failing = 1, reads = 1; reads >= failing - 1; failing++) {
    reads = 0;
    disk.faults = ({ kind }) => (kind === 'read' && ++reads === failing ? { kind: 'fail', code: 'io' } : undefined);
    const db = await Database.open({ disk, ...options });
    expect(hashOf(db)).toBe(hash);
    await scrub(db);
    await drain((await db.copy()).chunks());
    await db.close();
  }
});
