import { turnKnobs } from '@quorate/ports';
import { SeededRandom } from '@quorate/ports/simulated';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Database } from '../database.ts';
import { HastyClock } from '../testdata/hasty-clock.ts';
import { drawShape, mutate } from '../testdata/history.ts';
import { ModelBucket, requireSame, toKey, toText } from '../testdata/model.ts';
import { newDisk } from '../testdata/new-disk.ts';
import { problemsOf } from '../testdata/problems-of.ts';

// So that transactions have full leaves both with and without a place in the file.
beforeEach(() => turnKnobs((name) => (name === 'unplacedPages' ? 1 : undefined)));
afterEach(() => turnKnobs());

const path = 'd/db';
const tempPath = 'd/db.tmp.1';
const seed = Number(process.env.QUORATE_SEED || 1);

async function fillAndThin(db: Database): Promise<void> {
  const tx = db.beginWrite();
  const bucket = tx.createBucketIfMissing('key');
  for (let index = 0; index < 5000; index++) {
    bucket.put(toKey(String(index).padStart(17, '0')), new Uint8Array(100).fill(index));
  }
  await tx.commit();
  const second = db.beginWrite();
  for (let index = 0; index < 5000; index++) {
    if (index % 50 !== 0) {
      second.bucket('key')?.delete(toKey(String(index).padStart(17, '0')));
    }
  }
  await second.commit();
}

async function thinned(disk = newDisk()) {
  const db = await Database.open({ disk, path });
  await fillAndThin(db);
  return { disk, db };
}

it('a database with many deleted keys shrinks, and has the same content after reopening', async () => {
  const { disk, db } = await thinned();
  const old = db.beginRead();
  const number = db.transactionId;
  const before = db.sizeBytes();
  const result = await db.defragment({ clock: new HastyClock(), tempPath });
  expect(result.sizeBytesBefore).toBe(before);
  expect(result.sizeBytesAfter).toBe(db.sizeBytes());
  expect(db.sizeBytes()).toBeLessThan(before / 10);
  const flipPages = () => {
    for (let at = 2.5 * db.pageSize; at < db.sizeBytes(); at += db.pageSize) disk.flipBit(path, at, 0);
  };
  flipPages();
  await expect(db.copy()).rejects.toThrow(`${path}: page`);
  flipPages();
  expect(db.transactionId).toBeGreaterThanOrEqual(number);
  expect(disk.paths()).toEqual(['/d/db', '/d/other']);
  expect(old.get('key', toKey('0'.repeat(17)))?.length).toBe(100);
  old.close();
  const tx = db.beginWrite();
  tx.bucket('key')?.put(toKey('new'), toKey('value'));
  await tx.commit();
  await db.close();
  const again = await Database.open({ disk, path });
  expect(await problemsOf(again)).toEqual([]);
  using reader = again.beginRead();
  let count = 0;
  reader.bucket('key')?.forEach(() => {
    count++;
  });
  expect(count).toBe(101);
  await again.close();
  expect(disk.openFiles).toBe(0);
});

it('a write transaction without changes survives the switch, and one with changes delays it', async () => {
  const db = Database.inMemory();
  await fillAndThin(db);
  const idle = db.beginWrite();
  const bucket = idle.bucket('key');
  const cursor = bucket?.cursor();
  cursor?.first();
  await db.defragment({ clock: new HastyClock(), tempPath });
  expect(cursor?.next()).toBe(true);
  expect(toText(cursor?.key as Uint8Array)).toBe('50'.padStart(17, '0'));
  bucket?.put(toKey('a'), toKey('1'));
  let isDone = false;
  const done = db.defragment({ clock: new HastyClock(), tempPath }).then(() => {
    isDone = true;
  });
  for (let turn = 0; turn < 300; turn++) {
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(isDone).toBe(false);
  await idle.commit();
  await done;
  expect(toText(db.beginRead().get('key', toKey('a')) as Uint8Array)).toBe('1');
  expect(await problemsOf(db)).toEqual([]);
});

it('closing the database during a defragmentation removes the temporary file and fails the call', async () => {
  const { disk, db } = await thinned();
  const done = db.defragment({ clock: new HastyClock(), tempPath });
  const outcome = expect(done).rejects.toMatchObject({ code: 'closed' });
  await expect(db.defragment({ clock: new HastyClock(), tempPath })).rejects.toMatchObject({
    code: 'defragment-in-progress',
  });
  await db.close();
  await outcome;
  expect(disk.paths()).toEqual(['/d/db', '/d/other']);
});

it('a defragmentation that waits for a write transaction does not delay the replacement of the file', async () => {
  const { disk, db } = await thinned();
  const tx = db.beginWrite();
  tx.createBucketIfMissing('still');
  const defragmentation = db.defragment({ clock: new HastyClock(), tempPath }).catch((error: unknown) => error);
  for (let turn = 0; turn < 300; turn++) await new Promise((resolve) => setImmediate(resolve));
  await db.releasePath();
  expect(await defragmentation).toMatchObject({ code: 'closed' });
  await tx.commit();
  await db.close();
  expect(disk.paths()).toEqual(['/d/db', '/d/other']);
});

it('a database whose file is about to be replaced cannot be defragmented', async () => {
  const { disk, db } = await thinned();
  const defragmentation = db.defragment({ clock: new HastyClock(), tempPath }).catch((error: unknown) => error);
  await db.releasePath();
  const other = new Uint8Array(10).fill(1);
  disk.place(path, other);
  await expect(db.defragment({ clock: new HastyClock(), tempPath })).rejects.toThrow('about to replace it');
  expect(await defragmentation).toMatchObject({ code: 'closed' });
  const tx = db.beginWrite();
  tx.createBucketIfMissing('still');
  await tx.commit();
  await db.close();
  expect(disk.contents(path)).toEqual(other);
  expect(disk.paths()).toEqual(['/d/db', '/d/other']);
});

it('the copy gets the name of the database only after its last write and sync', async () => {
  const { disk, db } = await thinned();
  const kinds: string[] = [];
  disk.hangs = ({ kind }) => void kinds.push(kind);
  await db.defragment({ clock: new HastyClock(), tempPath });
  const at = kinds.indexOf('rename');
  expect(kinds[at - 1]).toBe('sync');
  expect(kinds.slice(at).filter((kind) => kind === 'write' || kind === 'sync')).toEqual([]);
  await db.close();
});

it('continuous writes do not keep it from finishing', async () => {
  const { db } = await thinned();
  let isDone = false;
  const done = db.defragment({ clock: new HastyClock(), tempPath }).finally(() => {
    isDone = true;
  });
  let writes = 0;
  while (!isDone) {
    const tx = db.beginWrite();
    for (let index = 0; index < 5000; index += 250) {
      tx.bucket('key')?.put(toKey(String(index).padStart(17, '0')), new Uint8Array(3000).fill(writes));
    }
    writes++;
    await tx.commit();
    await new Promise((resolve) => setImmediate(resolve));
  }
  await done;
  using reader = db.beginRead();
  for (let index = 0; index < 5000; index += 250) {
    const value = reader.get('key', toKey(String(index).padStart(17, '0')));
    expect(value?.[0]).toBe((writes - 1) & 0xff);
  }
  expect(await problemsOf(db)).toEqual([]);
  await db.close();
});

async function writeDuring(random: SeededRandom): Promise<void> {
  const disk = newDisk();
  const options = { disk, path, pageSize: 1024, cacheBytes: 64 * 1024 };
  let db = await Database.open(options);
  let model = new ModelBucket();
  const shape = drawShape(random);
  const write = async () => {
    const changed = model.clone();
    const tx = db.beginWrite();
    for (let part = 0; part <= random.below(3); part++) {
      mutate(tx, changed, 1 + random.below(60), shape, random);
      await new Promise((resolve) => setImmediate(resolve));
    }
    const durable = tx.commit();
    model = changed;
    await (random.below(2) === 0 ? durable : undefined);
    for (let turn = random.below(100); turn > 0; turn--) {
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  for (let index = 0; index < 3; index++) {
    await write();
  }
  const before = { reader: db.beginRead(), model };
  let isDone = false;
  const done = db.defragment({ clock: new HastyClock(), tempPath }).finally(() => {
    isDone = true;
  });
  let during = before;
  for (let index = 0; !isDone && index < 30; index++) {
    await write();
    during = index === 2 ? { reader: db.beginRead(), model } : during;
  }
  await done;
  await write();
  requireSame(before.reader, before.model);
  requireSame(during.reader, during.model);
  requireSame(db.beginRead(), model);
  expect(await problemsOf(db)).toEqual([]);
  await db.close();
  db = await Database.open(options);
  requireSame(db.beginRead(), model);
  await db.close();
}

it(`writes during a defragmentation are in its result (seed ${seed})`, async () => {
  const runs = process.env.QUORATE_CASES === 'many' ? 100 : 10;
  for (let run = 0; run < runs; run++) {
    try {
      await writeDuring(new SeededRandom(seed + run));
    } catch (cause) {
      throw new Error(`run with QUORATE_SEED=${seed + run}`, { cause });
    }
  }
});

it('whichever write of the copy finds the disk full, the error says so and the database stays usable', async () => {
  for (let spared = 0; ; spared++) {
    const { disk, db } = await thinned();
    let writes = 0;
    disk.faults = (operation) => {
      // Only the last meta page is written after the switch, and its space has been taken before.
      const takesSpace =
        operation.path.endsWith(tempPath) && operation.kind === 'write' && operation.bytes > db.pageSize;
      return takesSpace && writes++ >= spared ? { kind: 'fail', code: 'no-space' } : undefined;
    };
    const error = await db.defragment({ clock: new HastyClock(), tempPath }).then(
      () => undefined,
      (cause) => cause,
    );
    if (error === undefined) {
      expect(spared).toBeGreaterThan(1);
      return db.close();
    }
    expect(error.message).toMatch(/^cannot defragment d\/db: .*; the database is unchanged and still in use\. Free/);
    expect(disk.paths()).toEqual(['/d/db', '/d/other']);
    const tx = db.beginWrite();
    tx.bucket('key')?.put(toKey('new'), toKey('value'));
    await tx.commit();
    await db.close();
  }
});

it('a large copy is synced in parts, and the failure of one of them leaves the database unchanged', async () => {
  const disk = newDisk();
  const db = await Database.open({ disk, path });
  const tx = db.beginWrite();
  for (let key = 0; key < 1000; key++) tx.createBucketIfMissing('b').put(toKey(`k${key}`), new Uint8Array(40_000));
  await tx.commit();
  let writtenBytes = 0;
  let failedAtBytes = 0;
  disk.faults = (operation) => {
    if (!operation.path.endsWith(tempPath)) return undefined;
    if (operation.kind === 'write') writtenBytes += operation.bytes;
    if (operation.kind !== 'sync' || writtenBytes < 1e6 || failedAtBytes > 0) return undefined;
    failedAtBytes = writtenBytes;
    return { kind: 'fail', code: 'io' };
  };
  await expect(db.defragment({ clock: new HastyClock(), tempPath })).rejects.toMatchObject({
    code: 'defragment-failed',
  });
  expect(failedAtBytes).toBeLessThan(36 * 1024 ** 2);
  expect(disk.paths()).toEqual(['/d/db', '/d/other']);
  await db.close();
});
