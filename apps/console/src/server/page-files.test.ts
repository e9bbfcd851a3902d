import { expect, it } from 'vitest';
import { type PageFile, pageFiles } from './page-files.ts';

const firstCompressedBytesMax = 90_000;
const allCompressedBytesMax = 300_000;

const sizeOf = (files: readonly (readonly [string, PageFile])[]) =>
  files.reduce((sum, [, { gzipped }]) => sum + gzipped.length, 0);

it('the page is small, and what it loads later is too', async () => {
  const files = [...(await pageFiles())];
  const first = files.filter(([name]) => /^index\.html$|^assets\/index-/.test(name));
  expect(first.length).toBe(3);
  expect(sizeOf(first)).toBeLessThan(firstCompressedBytesMax);
  expect(sizeOf(files)).toBeLessThan(allCompressedBytesMax);
});
