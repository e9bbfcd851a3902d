import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Database } from '../database.ts';
import { leafFlag } from '../format/layout.ts';
import { toKey } from '../testdata/model.ts';
import type { Reader } from '../transaction/reader.ts';
import { Page } from './page.ts';
import { PageCache } from './page-cache.ts';
import { PageAllocator } from './page-memory.ts';

const pageSize = 4096;
const mib = 1024 * 1024;

function writePage(cache: PageCache, id: number, allocator?: PageAllocator): void {
  const { bytes, memory } = allocator?.allocate(1) ?? { bytes: new Uint8Array(pageSize), memory: undefined };
  const words = new Uint32Array(bytes.buffer, bytes.byteOffset);
  bytes.fill(0);
  words[0] = id;
  words[2] = leafFlag;
  const page = new Page(bytes, 1, 1, memory);
  cache.install(page);
  cache.written(page);
}

it('written pages that are not read are evicted after a while; others stay', () => {
  const cache = new PageCache(pageSize, undefined, 256 * mib);
  const pages = (64 * mib) / pageSize;
  for (let id = 2; id < pages; id++) {
    writePage(cache, id);
    if (id % 100 === 0) cache.page(id, 0);
  }
  expect(cache.bytes).toBeLessThan(20 * mib);
  for (let id = 2; id < pages - (16 * mib) / pageSize; id++) {
    expect(cache.peek(id) !== undefined).toBe(id % 100 === 0);
  }
  expect(cache.peek(pages - 1)).toBeDefined();
});

it('keeps a quarter of its size for other pages while unwritten ones fill it', () => {
  const cache = new PageCache(pageSize, undefined, mib);
  cache.install(new Page(new Uint8Array(2 * mib), (2 * mib) / pageSize, 1));
  for (let id = 2; id < 66; id++) writePage(cache, id, cache.allocator);
  expect(cache.evictablePages).toBe(64);
  for (let id = 66; id < 1000; id++) writePage(cache, id, cache.allocator);
  expect(cache.bytes).toBeLessThan(2.3 * mib);
});

it.each([
  ['nobody has', true, () => undefined],
  ['one was read', false, (cache: PageCache) => cache.page(7, 0)],
  ['one was looked at', false, (cache: PageCache) => cache.peek(7)],
])('the memory of written pages is freed only if nobody has seen them: %s', (_, isFreed, look) => {
  const cache = new PageCache(pageSize, undefined, 256 * mib);
  const allocator = new PageAllocator(pageSize);
  for (let id = 2; id < 18; id++) writePage(cache, id, allocator);
  const buffer = cache.peekTransient(2)?.memory.buffer;
  const page = look(cache);
  // As when the hand of the clock has passed.
  if (page !== undefined) page.referenced = false;
  for (let id = 18; id < 18 + (4 * mib) / pageSize; id++) writePage(cache, id);
  expect(cache.peek(7)).toBeUndefined();
  expect(buffer?.detached).toBe(isFreed);
});

it('transient reads of scattered small records cache only the leaves that they soon need again', async () => {
  const [disk, records] = [new SimulatedDisk(), 20_000];
  const keyAt = (index: number) => toKey(String(index).padStart(5, '0'));
  const written = await Database.open({ disk, path: '/db', pageSize: 1024 });
  const transaction = written.beginWrite();
  const filled = transaction.createBucketIfMissing('key');
  for (let index = 0; index < records; index++) filled.put(keyAt(index), keyAt(index));
  await transaction.commit();
  await written.close();
  const database = await Database.open({ disk, path: '/db', readOnly: true });
  using reader = database.beginRead() as Reader;
  const read = (index: number) => expect(reader.bucket('key')?.get(keyAt(index), true)).toEqual(keyAt(index));
  for (let index = 0; index < records; index += 100) read(index);
  // It has read 200 leaves, and the branches above them.
  expect(reader.store.cache.evictablePages).toBeLessThan(100);
  const { pageReads } = database;
  for (let round = 0; round < 20; round++) for (const index of [50, 5050, 9050]) read(index);
  expect(database.pageReads - pageReads).toBeLessThanOrEqual(6);
});
