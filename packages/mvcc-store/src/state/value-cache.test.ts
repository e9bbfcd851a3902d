import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { RecordArena } from '../backend/record-arena.ts';
import { ValueCache } from './value-cache.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

/** The memory held by all buffers of the process. */
function bufferBytes(): number {
  // Buffers found by one collection are freed in the background, and only the next collection subtracts them.
  for (let times = 0; times < 3; times++) collectGarbage();
  return process.memoryUsage().arrayBuffers;
}

/** The position and length of a value. */
interface Kept {
  readonly at: number;
  readonly length: number;
}

function keep(cache: ValueCache, length: number): Kept {
  cache.allocate(length).fill(length);
  return { at: cache.allocatedAt, length };
}

const read = (cache: ValueCache, { at, length }: Kept) => cache.at(at, length);

it('the latest values are cached, up to the limit', () => {
  const cache = new ValueCache(1_000_000, new RecordArena());
  const values = Array.from({ length: 5_000 }, () => keep(cache, 1_000));
  expect(cache.keptBytes).toBeLessThanOrEqual(1_000_000);
  const kept = values.filter((value) => read(cache, value) !== undefined);
  expect(kept.length).toBeGreaterThan(900);
  expect(kept).toEqual(values.slice(-kept.length));
});

it('values of any size do not overlap and are intact', () => {
  const cache = new ValueCache(100_000_000, new RecordArena());
  const values = Array.from({ length: 3_000 }, (_, i) => keep(cache, (i * 37) % 12_000));
  for (const [i, value] of values.entries()) {
    const bytes = read(cache, value) as Uint8Array;
    expect(bytes).toHaveLength((i * 37) % 12_000);
    expect(bytes.every((byte) => byte === (value.length & 0xff))).toBe(true);
  }
});

it('a value above the limit is cached until the next one', () => {
  const cache = new ValueCache(1_000, new RecordArena());
  const first = keep(cache, 50_000);
  expect(read(cache, first)).toHaveLength(50_000);
  const second = keep(cache, 50_000);
  expect(read(cache, first)).toBeUndefined();
  expect(read(cache, second)).toHaveLength(50_000);
});

it.each([
  ['large values', () => 1_000_000],
  ['small and large values', (i: number) => (i % 2 === 0 ? 500 : 200_000)],
])('%s take no more memory than the bound says', (_what, lengthOf) => {
  const bytesMax = 8_000_000;
  const before = bufferBytes();
  const arena = new RecordArena();
  const cache = new ValueCache(bytesMax, arena);
  const values = Array.from({ length: 400 }, (_, i) => keep(cache, lengthOf(i)));
  arena.committed();
  expect(bufferBytes() - before).toBeLessThan(bytesMax + 2_000_000);
  const kept = values.reduce((sum, value) => sum + (read(cache, value)?.length ?? 0), 0);
  expect(kept).toBeGreaterThan(bytesMax / 2);
  expect(kept).toBeLessThanOrEqual(bytesMax);
  expect(cache.keptBytes).toBeLessThanOrEqual(bytesMax);
});

it('a small value is cached after large ones have evicted the chunk it would have used', () => {
  const cache = new ValueCache(200_000, new RecordArena());
  keep(cache, 100);
  for (let i = 0; i < 5; i++) keep(cache, 50_000);
  const small = keep(cache, 100);
  expect(read(cache, small)).toHaveLength(100);
});

it('a key that is overwritten repeatedly uses one chunk and does not evict the others', () => {
  const cache = new ValueCache(1_000_000, new RecordArena());
  const others = Array.from({ length: 100 }, () => keep(cache, 1_000));
  let latest = keep(cache, 1_000);
  for (let i = 0; i < 10_000; i++) {
    const next = keep(cache, i % 100 === 0 ? 20_000 : 1_000);
    cache.release(latest.at);
    latest = next;
  }
  expect(others.every((value) => read(cache, value) !== undefined)).toBe(true);
  expect(read(cache, latest)).toHaveLength(latest.length);
  expect(cache.keptBytes).toBeLessThan(400_000);
});

it('nothing is cached at position 0', () => {
  const cache = new ValueCache(200_000, new RecordArena());
  expect(keep(cache, 10).at).toBeGreaterThan(0);
  expect(cache.at(0, 0)).toBeUndefined();
});

it('values that are only read are cached while there is space, then one in eight', () => {
  const admitted = (cache: ValueCache) => Array.from({ length: 80 }, () => cache.admitsRead()).filter(Boolean).length;
  expect(admitted(new ValueCache(100_000, new RecordArena()))).toBe(80);
  const full = new ValueCache(1_000, new RecordArena());
  keep(full, 50_000);
  expect(admitted(full)).toBe(10);
});

it('once it is full, a request that writes many values adds only the first', () => {
  const admitted = (cache: ValueCache) => Array.from({ length: 100 }, (_, i) => cache.admitsWrite(i)).lastIndexOf(true);
  const cache = new ValueCache(1_000_000, new RecordArena());
  expect(admitted(cache)).toBe(99);
  for (let i = 0; i < 1_000; i++) keep(cache, 1_000);
  expect(admitted(cache)).toBe(7);
});

it('once it is full, one in eight writes is added whose previous version was evicted', () => {
  const admitted = (cache: ValueCache) => Array.from({ length: 80 }, () => cache.admitsWrite(0, true)).filter(Boolean);
  const cache = new ValueCache(1_000_000, new RecordArena());
  expect(admitted(cache)).toHaveLength(80);
  for (let i = 0; i < 1_000; i++) keep(cache, 1_000);
  expect(admitted(cache)).toHaveLength(10);
  expect(cache.admitsWrite(0, false)).toBe(true);
});

it('an evicted value is freed by the next commit, unless a reader may still have it', () => {
  const arena = new RecordArena();
  const cache = new ValueCache(70_000, arena);
  const [borrowed, kept] = [keep(cache, 30_000), keep(cache, 30_000)];
  const views = [cache.at(borrowed.at, borrowed.length, true), read(cache, kept)];
  keep(cache, 60_000);
  expect(views.map((view) => view?.length)).toEqual([30_000, 30_000]);
  arena.committed();
  expect(views.map((view) => view?.length)).toEqual([0, 30_000]);
});
