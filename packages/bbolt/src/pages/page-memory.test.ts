import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from '../database.ts';
import { memoryOf, PageAllocator, SpareMemory } from './page-memory.ts';

const pageSize = 4096;

it('a block is used again once all of its pages were dropped unseen', () => {
  const spare = new SpareMemory();
  const first = new PageAllocator(pageSize, spare);
  const pages = Array.from({ length: 32 }, () => first.allocate(1));
  for (const { memory } of pages.slice(1)) spare.addUnseen(memory);
  const second = new PageAllocator(pageSize, spare);
  const { buffer } = second.allocate(1).memory;
  expect(buffer).toBe(pages[31]?.memory.buffer);
  expect(spare.take(16 * pageSize)).toBeUndefined();
});

it('the memory of a page with overflow is used again for one of the same size', () => {
  const spare = new SpareMemory();
  const allocator = new PageAllocator(pageSize, spare);
  const { memory } = allocator.allocate(5);
  spare.addUnseen(memory);
  expect(allocator.allocate(4).memory.buffer).not.toBe(memory.buffer);
  expect(allocator.allocate(5).memory.buffer).toBe(memory.buffer);
  expect(allocator.allocate(5).memory.buffer).not.toBe(memory.buffer);
});

it('blocks of a size that is no longer written make room for others', () => {
  const spare = new SpareMemory();
  for (let block = 0; block < 1000; block++) spare.addUnseen(memoryOf(new ArrayBuffer(4 * pageSize)));
  spare.addUnseen(memoryOf(new ArrayBuffer(5 * pageSize)));
  expect(spare.take(5 * pageSize)).toBeDefined();
});

it('few blocks wait to be used again', () => {
  const spare = new SpareMemory();
  for (let block = 0; block < 1000; block++) {
    const memory = memoryOf(new ArrayBuffer(16 * pageSize), 16);
    for (let page = 0; page < 16; page++) spare.addUnseen(memory);
  }
  let blocks = 0;
  while (spare.take(16 * pageSize) !== undefined) blocks++;
  expect(blocks).toBe(128);
});

it.each([1000, 10_000])('values of %i bytes that were read stay intact, whatever is written later', async (bytes) => {
  const disk = new SimulatedDisk();
  const db = await Database.open({ disk, path: '/db', cacheBytes: 8 * 1024 });
  const contentOf = (key: number) => new Uint8Array(bytes).fill(key % 251, 0, bytes - 100);
  const keyOf = (key: number) => Buffer.from(String(key).padStart(8, '0'));
  const seen: { readonly key: number; readonly value: Uint8Array | undefined }[] = [];
  let written = 0;
  for (let commit = 0; commit < 7; commit++) {
    const transaction = db.beginWrite();
    const bucket = transaction.createBucketIfMissing('key');
    for (let put = 0; put < 1_000_000 / bytes; put++, written++) bucket.put(keyOf(written), contentOf(written));
    await transaction.commit();
    using reader = db.beginRead();
    for (let key = commit * 37; key < written; key += (501_000 / bytes) | 1)
      seen.push({ key, value: reader.get('key', keyOf(key)) });
  }
  for (const { key, value } of seen)
    expect(Buffer.compare(value ?? Buffer.alloc(0), contentOf(key)), `key ${key}`).toBe(0);
  for await (const problem of db.check()) expect.unreachable(problem);
  await db.close();
});
