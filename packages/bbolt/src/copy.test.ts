import { SeededRandom, type SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it, vi } from 'vitest';
import type { DatabaseCopy } from './copy.ts';
import { Database } from './database.ts';
import { drawShape, mutate } from './testdata/history.ts';
import { compareBucket, ModelBucket, toKey } from './testdata/model.ts';
import { newDisk } from './testdata/new-disk.ts';
import { problemsOf } from './testdata/problems-of.ts';
import { PageReader } from './walk/page-reader.ts';

async function collect(copy: DatabaseCopy, betweenChunks?: () => void): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of copy.chunks()) {
    chunks.push(chunk);
    betweenChunks?.();
  }
  return Buffer.concat(chunks);
}

/** Writes random content with large values, so that the copy takes several chunks and overflow pages span them. */
function write(db: Database, model: ModelBucket, random: SeededRandom): Promise<void> {
  const tx = db.beginWrite();
  mutate(tx, model, 100, { ...drawShape(random), deleteShare: 10, increasing: false }, random);
  const large = tx.createBucketIfMissing('large');
  const inModel = (model.entries.get('large') as ModelBucket | undefined) ?? new ModelBucket();
  model.entries.set('large', inModel);
  for (let index = 0; index < 4; index++) {
    const key = `l${random.below(20)}`;
    const value = random.bytes(random.below(200_000));
    large.put(toKey(key), value);
    inModel.entries.set(key, value);
  }
  return tx.commit();
}

for (const kind of ['file', 'memory'] as const) {
  it(`a copy of a database in a ${kind} is the moment it was taken, whatever is written meanwhile`, async () => {
    const random = new SeededRandom(11);
    const db = kind === 'file' ? await Database.open({ disk: newDisk(), path: 'd/db' }) : Database.inMemory();
    const model = new ModelBucket();
    for (let index = 0; index < 8; index++) {
      await write(db, model, random);
    }
    const copy = await db.copy();
    const frozen = model.clone();
    const bytes = await collect(copy, () => void write(db, model, random));
    await db.flushed();
    expect(bytes.length).toBe(copy.sizeBytes);
    expect(bytes.length).toBeGreaterThan(2_000_000);
    const disk = newDisk();
    disk.place('d/copy', bytes);
    const copied = await Database.open({ disk, path: 'd/copy' });
    expect(await problemsOf(copied)).toEqual([]);
    using reader = copied.beginRead();
    for (const [name, bucket] of frozen.entries) {
      compareBucket(reader.bucket(name), bucket as ModelBucket, name);
    }
    expect(copied.transactionId).toBe(copy.transactionId);
    await db.close();
  });
}

it.each([
  ['a file', {}],
  ['a file that is checked while it is read', { checksWhileRead: true }],
  ['a file that is not checked', { skipsCheck: true }],
  ['a file that is open for reading', {}],
  ['memory', {}],
])('a copy of %s has nothing that was deleted or that is written later', async (kind, options) => {
  const disk = newDisk();
  let db = kind === 'memory' ? Database.inMemory() : await Database.open({ disk, path: 'd/db' });
  const keys = Array.from({ length: 600 }, (_, index) => index);
  /** Values share a page, fill one, or span many. */
  const change = (chosen: readonly number[], text?: string) => {
    const tx = db.beginWrite();
    const bucket = tx.createBucketIfMissing('b');
    for (const index of chosen) {
      if (text === undefined) bucket.delete(toKey(`k${index}`));
      else bucket.put(toKey(`k${index}`), Buffer.alloc([40, 40, 3_000, 40, 30_000][index % 5] as number, text));
    }
    return tx.commit();
  };
  const kept = keys.filter((index) => index % 3 === 0);
  const deleted = keys.filter((index) => index % 3 !== 0);
  await change(keys, 'secret');
  await change(kept, 'public');
  await change(deleted.slice(100));
  // This keeps the next pages from being freed.
  const earlier = db.beginRead();
  await change(deleted.slice(0, 100));
  if (kind.endsWith('reading')) {
    await db.close();
    db = await Database.open({ disk, path: 'd/db', readOnly: true });
  }
  const copy = await db.copy(undefined, options);
  if (!kind.endsWith('reading')) await change(deleted, 'future');
  const bytes = Buffer.from(await collect(copy));
  expect(['secret', 'future', 'public'].filter((text) => bytes.includes(text))).toEqual(['public']);
  disk.place('d/copy', bytes);
  const copied = await Database.open({ disk, path: 'd/copy' });
  expect(await problemsOf(copied)).toEqual([]);
  earlier.close();
  await Promise.all([db.close(), copied.close()]);
});

it('each meta page of a copy leads to its content alone', async () => {
  const disk = newDisk();
  const db = await Database.open({ disk, path: 'd/db', pageSize: 1024 });
  const tx = db.beginWrite();
  tx.createBucketIfMissing('b').put(toKey('k'), toKey('v'));
  await tx.commit();
  const bytes = await collect(await db.copy());
  for (const damaged of [0, 1]) {
    const other = newDisk();
    other.place('d/copy', bytes);
    other.flipBit('d/copy', damaged * 1024 + 40, 3);
    const copied = await Database.open({ disk: other, path: 'd/copy' });
    expect(copied.openReport.damagedMeta).toContain(`meta page ${damaged}`);
    expect(copied.beginRead().get('b', toKey('k'))).toEqual(toKey('v'));
    await copied.close();
  }
});

it('an abandoned copy releases its pages', async () => {
  const db = await Database.open({ disk: newDisk(), path: 'd/db' });
  for await (const chunk of (await db.copy()).chunks()) {
    expect(chunk.length).toBe(2 * 4096);
    break;
  }
  const copy = await db.copy();
  expect(db.openReadTransactions).toBe(1);
  copy.close();
  expect(db.openReadTransactions).toBe(0);
  for (let index = 0; index < 50; index++) {
    const tx = db.beginWrite();
    tx.createBucketIfMissing('b').put(toKey('k'), new Uint8Array(3000).fill(index));
    await tx.commit();
  }
  expect(db.sizeBytes()).toBeLessThan(12 * 4096);
  await db.close();
});

it('a copy that ends early keeps its pages until its last read has ended', async () => {
  const disk = newDisk();
  const db = await Database.open({ disk, path: 'd/db' });
  const tx = db.beginWrite();
  tx.createBucketIfMissing('b').put(toKey('k'), new Uint8Array(4 * 1024 * 1024));
  await tx.commit();

  const abandoned = (await db.copy()).chunks();
  await abandoned.next();
  const reads: (() => void)[] = [];
  disk.hangs = ({ kind }) => (kind === 'read' ? new Promise((resolve) => reads.push(resolve)) : undefined);
  const chunk = abandoned.next();
  await vi.waitFor(() => expect(reads).toHaveLength(1));
  reads.pop()?.();
  await chunk;
  const ended = abandoned.return(undefined);
  await new Promise(setImmediate);
  expect(db.openReadTransactions).toBe(1);
  reads.pop()?.();
  await ended;
  expect(db.openReadTransactions).toBe(0);
  disk.hangs = undefined;

  const failing = (await db.copy()).chunks();
  await failing.next();
  let count = 0;
  disk.faults = ({ kind }) => (kind === 'read' && ++count >= 2 ? { kind: 'fail', code: 'io' } : undefined);
  expect((await failing.next()).done).toBe(false);
  await expect(failing.next()).rejects.toMatchObject({ code: 'io' });
  expect(db.openReadTransactions).toBe(0);
  disk.faults = undefined;
  await db.close();
});

async function filled(onDamage: (error: Error) => void): Promise<{ disk: SimulatedDisk; db: Database }> {
  const disk = newDisk();
  const db = await Database.open({ disk, path: 'd/db', onDamage });
  const tx = db.beginWrite();
  const bucket = tx.createBucketIfMissing('b');
  for (let index = 1000; index < 2000; index++) bucket.put(toKey(`k${index}`), Buffer.alloc(10_000, `v${index}`));
  await tx.commit();
  return { disk, db };
}

it.each(['v1000', 'v1500', 'v1999'])('a copy that is checked while read ends early if %s is damaged', async (value) => {
  const heard: Error[] = [];
  const { disk, db } = await filled((error) => heard.push(error));
  expect((await collect(await db.copy(undefined, { checksWhileRead: true }))).length).toBe(db.sizeBytes());
  disk.flipBit('d/db', Buffer.from(disk.contents('d/db') as Uint8Array).indexOf(value.repeat(9)), 1);

  const copy = await db.copy(undefined, { checksWhileRead: true });
  let bytes = 0;
  const read = async () => {
    for await (const chunk of copy.chunks()) bytes += chunk.length;
  };
  await expect(read()).rejects.toMatchObject({ code: 'corrupt' });
  expect(bytes).toBeLessThan(copy.sizeBytes);
  expect(heard).toHaveLength(1);
  expect(db.openReadTransactions).toBe(0);
  await db.close();
});

it('a copy that is closed during its check does not take reused pages for damage', async () => {
  const heard: Error[] = [];
  const { disk, db } = await filled((error) => heard.push(error));
  const copy = await db.copy(undefined, { checksWhileRead: true });
  const chunks = copy.chunks();
  const resumed = Promise.withResolvers<void>();
  disk.hangs = ({ kind }) => (kind === 'read' ? resumed.promise : undefined);
  await chunks.next();
  copy.close();
  for (let round = 0; round < 3; round++) {
    const tx = db.beginWrite();
    tx.createBucketIfMissing('c').put(toKey('k'), Buffer.alloc(round * 2000, 1));
    await tx.commit();
  }
  resumed.resolve();
  await expect(collect({ ...copy, chunks: () => chunks })).rejects.toThrow(/transaction/);
  expect(heard).toEqual([]);
  await db.close();
});

it('a copy reads into the chunks that are handed back, and into no others', async () => {
  const db = await Database.open({ disk: newDisk(), path: 'd/db' });
  const tx = db.beginWrite();
  tx.createBucketIfMissing('large').put(toKey('k'), new SeededRandom(5).bytes(12_500_000));
  await tx.commit();
  const copy = await db.copy();
  const chunks: Uint8Array[] = [];
  const memories = new Set<ArrayBufferLike>();
  for await (const chunk of copy.chunks()) {
    memories.add(chunk.buffer);
    const isKept = chunks.length === 2;
    chunks.push(isKept ? chunk : chunk.slice());
    if (!isKept) copy.recycle?.(chunk);
  }
  expect(Buffer.compare(Buffer.concat(chunks), await collect(await db.copy()))).toBe(0);
  expect(memories.size).toBeLessThan(chunks.length - 4);
  await db.close();
});

it('a file that was scanned ahead opens without being read again, unless it has changed', async () => {
  const { disk, db } = await filled(() => {});
  const tx = db.beginWrite();
  for (let index = 1000; index < 1100; index++) tx.createBucketIfMissing('b').delete(toKey(`k${index}`));
  await tx.commit();
  disk.place('d/copy', await collect(await db.copy()));
  const usual = await Database.open({ disk, path: 'd/copy' });
  const inUseBytes = usual.sizeInUseBytes();
  await usual.close();

  let entries = 0;
  const scan = await Database.scanAhead(disk, 'd/copy', { bucket: 'b', onLeaf: ({ count }) => (entries += count) });
  await disk.rename('d/copy', 'd/renamed');
  const opened = await Database.open({ disk, path: 'd/renamed' }, scan);
  expect(entries).toBe(900);
  expect(opened.sizeInUseBytes()).toBe(inUseBytes);
  expect(await problemsOf(opened)).toEqual([]);
  const change = opened.beginWrite();
  change.createBucketIfMissing('c');
  await change.commit();
  await opened.close();
  await expect(Database.open({ disk, path: 'd/renamed' }, scan)).rejects.toThrow('not at the commit that was checked');
  await db.close();
});

it('a copy keeps pace with a slow check, and does not fall silent before its last chunk', async () => {
  const { db } = await filled(() => {});
  const tx = db.beginWrite();
  const bucket = tx.createBucketIfMissing('b');
  for (let index = 2000; index < 6000; index++) bucket.put(toKey(`k${index}`), Buffer.alloc(10_000));
  await tx.commit();
  await db.flushed();
  const chunks = (await db.copy(undefined, { checksWhileRead: true })).chunks();
  // Time is counted in the check's batches of pages.
  let batches = 0;
  const { fetch } = PageReader.prototype;
  using _slow = vi.spyOn(PageReader.prototype, 'fetch').mockImplementation(async function (this: PageReader, ...args) {
    await new Promise((resolve) => setTimeout(resolve, 5));
    batches++;
    return fetch.apply(this, args);
  });
  const arrivals = [0];
  for await (const _chunk of chunks) arrivals.push(batches);
  const silences = arrivals.slice(1).map((count, index) => count - (arrivals[index] as number));
  expect(Math.max(...silences)).toBeLessThan(batches / 3);
  await db.close();
});

it('a copy that was closed gives no further chunk, because its pages may have been reused', async () => {
  const db = await Database.open({ disk: newDisk(), path: 'd/db' });
  await write(db, new ModelBucket(), new SeededRandom(11));
  const copy = await db.copy();
  await expect(collect(copy, () => copy.close())).rejects.toMatchObject({ name: 'DatabaseError' });
});
