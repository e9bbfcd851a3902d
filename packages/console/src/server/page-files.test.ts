import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { type PageFile, pageFiles } from './page-files.ts';

const firstCompressedBytesMax = 96_000;
const allCompressedBytesMax = 300_000;

const sizeOf = (files: readonly (readonly [string, PageFile])[]) =>
  files.reduce((sum, [, { gzipped }]) => sum + gzipped.length, 0);

it('the page is small, and what it loads later is too', async () => {
  const files = [...(await pageFiles())];
  const html = gunzipSync(new Map(files).get('index.html')?.gzipped ?? '').toString();
  const first = files.filter(([name]) => name === 'index.html' || html.includes(name));
  expect(first.length).toBeGreaterThanOrEqual(3);
  expect(sizeOf(first)).toBeLessThan(firstCompressedBytesMax);
  expect(sizeOf(files)).toBeLessThan(allCompressedBytesMax);
});
