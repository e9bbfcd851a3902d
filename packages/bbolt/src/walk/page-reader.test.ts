import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from '../database.ts';

const mebibyte = 1024 ** 2;
const keyAt = (index: number) => Buffer.from(String(index).padStart(5, '0'));

it.each([
  [300_000, 130],
  [20_000, 2000],
])('values of %i bytes are walked in order, in a few megabytes', async (valueBytes, count) => {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('d');
  const filled = await Database.open({ disk, path: 'd/db' });
  const writing = filled.beginWrite();
  const bucket = writing.createBucketIfMissing('key');
  for (let index = 0; index < count; index++) bucket.put(keyAt(index), Buffer.alloc(valueBytes, index));
  await writing.commit();
  await filled.close();

  const buffers = new Set<ArrayBufferLike>();
  let seen = 0;
  const onLeaf = (leaf: { bytes: Uint8Array; count: number; valueEnd(index: number): number }) => {
    buffers.add(leaf.bytes.buffer);
    for (let index = 0; index < leaf.count; index++) expect(leaf.bytes[leaf.valueEnd(index) - 1]).toBe(seen++ % 256);
  };
  const expectAllSeen = () => {
    expect(seen).toBe(count);
    expect([...buffers].reduce((bytes, { byteLength }) => bytes + byteLength, 0)).toBeLessThan(20 * mebibyte);
    seen = 0;
    buffers.clear();
  };
  const database = await Database.open({ disk, path: 'd/db' }, { bucket: 'key', onLeaf });
  expectAllSeen();
  {
    using reading = database.beginRead();
    for await (const leaves of reading.scan('key')) leaves.forEach(onLeaf);
  }
  expectAllSeen();
  await database.close();
});

it('small commits share their blocks of memory', async () => {
  const database = Database.inMemory();
  const buffers = new Set<ArrayBufferLike | undefined>();
  for (let commit = 0; commit < 32; commit++) {
    const writing = database.beginWrite();
    writing.createBucketIfMissing('key').put(keyAt(0), Buffer.alloc(2000));
    await writing.commit();
    using reading = database.beginRead();
    buffers.add(reading.get('key', keyAt(0))?.buffer);
  }
  expect(buffers.size).toBeLessThan(8);
});
