import { isFreed } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from '../database.ts';
import { memoryOf, PageAllocator, releaseUnseen } from './page-memory.ts';

const pageSize = 4096;

it('a block is freed once all of its pages were dropped unseen', () => {
  const allocator = new PageAllocator(pageSize);
  const pages = Array.from({ length: 32 }, () => allocator.allocate(1));
  for (const { memory } of pages.slice(1)) releaseUnseen(memory);
  expect(pages.map(({ bytes }) => isFreed(bytes))).toEqual(pages.map((_, at) => at >= 16));
});

it('a page with overflow is freed by itself, but not memory that the allocator does not own', () => {
  const [own, other] = [new PageAllocator(pageSize).allocate(5).memory, memoryOf(new ArrayBuffer(5 * pageSize))];
  releaseUnseen(own);
  releaseUnseen(other);
  expect([own.buffer.detached, other.buffer.detached]).toEqual([true, false]);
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
