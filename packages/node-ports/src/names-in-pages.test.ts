import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { NodeDisk } from './node-disk.ts';

it.each([
  ['small', 4096],
  ['large', 2 ** 30],
])('a %s directory is listed in pages, without `opendir` in this thread', async (_, size) => {
  const directory = fs.mkdtempSync(join(tmpdir(), 'quorate-names-'));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  onTestFinished(() => void vi.restoreAllMocks());
  const names = Array.from({ length: 1001 }, (_, index) => `${index}`).sort();
  for (const name of names) fs.writeFileSync(join(directory, name), '');
  vi.spyOn(fs.promises, 'stat').mockResolvedValue({ size } as never);
  const opendir = vi.spyOn(fs.promises, 'opendir');
  const list = async (path: string) => {
    const pages = [];
    for await (const page of new NodeDisk().listInPages(path)) pages.push(page);
    return pages;
  };
  const pages = await list(directory);
  expect(pages.map(({ length }) => length)).toEqual([1000, 1]);
  expect(pages.flat().sort()).toEqual(names);
  expect(opendir).not.toHaveBeenCalled();
  await expect(list(join(directory, 'missing'))).rejects.toMatchObject({ code: 'not-found' });
});
