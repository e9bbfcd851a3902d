import { compareBytes, isOpenEnd, prefixEnd } from '@quorate/protocol/key-order';
import { expect, it } from 'vitest';
import { type KeyRange, readInPages } from './read-in-pages.ts';

const bytes = (text: string) => Uint8Array.from(Buffer.from(text));
const everything: readonly KeyRange[] = [{ key: bytes(''), end: Uint8Array.of(0) }];
const sizes = { keysFirst: 10, keysMax: 100, bytesMax: 10_000 };
const numbered = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, i) => `${prefix}${String(i).padStart(4, '0')}`);

/** Reads ranges of some keys, all with values of the same size. */
async function readAll(keys: readonly string[], ranges = everything, valueBytes = 0) {
  const sorted = keys.map(bytes).sort(compareBytes);
  const value = new Uint8Array(valueBytes);
  const read: string[] = [];
  const served = { pages: 0, counted: 0, largest: 0 };
  const pages = readInPages(ranges, sizes, async ({ key, end }, limit) => {
    const found = sorted.filter(
      (each) => compareBytes(each, key) >= 0 && (isOpenEnd(end) || compareBytes(each, end) < 0),
    );
    served.counted += found.length;
    const keyValues = found.slice(0, limit).map((each) => ({ key: each, value }));
    return { keyValues, count: found.length, more: found.length > limit };
  });
  for await (const { keyValues } of pages) {
    served.pages++;
    served.largest = Math.max(served.largest, keyValues.length);
    read.push(...keyValues.map(({ key }) => Buffer.from(key).toString()));
  }
  return { read, ...served };
}

it('every key is read once, and the server counts only a part of them for most pages', async () => {
  const keys = [...numbered('/a/b/', 3_000), '/a/c', ...numbered('/b/', 3), ...numbered('/c/d/', 500), 'z'];
  const { read, pages, counted } = await readAll(keys);
  expect(read).toEqual(keys);
  expect(pages).toBeLessThan(100);
  expect(counted).toBeLessThan(7 * keys.length);
});

it('only keys of the ranges are read', async () => {
  const below = (prefix: string) => ({ key: bytes(prefix), end: prefixEnd(bytes(prefix)) });
  const { read } = await readAll([...numbered('/a/', 900), '/b', '/c/1', '/c/2', '/d'], [below('/a/05'), below('/c/')]);
  expect(read).toEqual([...numbered('/a/', 900).slice(500, 600), '/c/1', '/c/2']);
});

it('large values come in small pages', async () => {
  const { read, largest } = await readAll(numbered('/a/', 50), everything, 5_000);
  expect(read).toHaveLength(50);
  expect(largest).toBe(10);
});
