import fs, { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { NodeDisk } from './node-disk.ts';

const directory = mkdtempSync(join(tmpdir(), 'node-file-'));
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true, force: true });
});

it('a file is slow for a while after several reads in a row that took long', async () => {
  const path = join(directory, 'file');
  writeFileSync(path, 'content');
  const file = await new NodeDisk().open(path, 'read');
  let nowMs = 1;
  let readMs = 0.002;
  // Each read looks at the clock twice.
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += readMs));
  const read = (times: number) => {
    for (let count = 0; count < times; count++) file.readNow(new Uint8Array(7), 0);
  };
  read(100);
  readMs = 3;
  read(1);
  expect(file.isSlow).toBe(false);
  read(9);
  expect(file.isSlow).toBe(true);
  readMs = 0.002;
  nowMs += 2_000;
  expect(file.isSlow).toBe(false);
  read(100);
  expect(file.isSlow).toBe(false);
  await file.close();
});

it('a call that waits for a thread reaches its file although that is closed meanwhile', async () => {
  mkdirSync(directory, { recursive: true });
  const [first, next] = [join(directory, 'first'), join(directory, 'next')];
  for (const path of [first, next]) writeFileSync(path, 'content');
  const { ftruncate } = fs;
  vi.spyOn(fs, 'ftruncate').mockImplementation((...values) => void setTimeout(ftruncate, 50, ...values));
  const file = await new NodeDisk().open(first, 'create');
  const truncated = file.truncate(3);
  await file.close();
  const other = await new NodeDisk().open(next, 'create');
  await truncated;
  await other.close();
  expect([first, next].map((path) => readFileSync(path, 'utf8'))).toEqual(['con', 'content']);
});
