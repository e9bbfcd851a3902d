import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualClock } from '@quorate/ports/simulated';
import { afterAll, expect, it, vi } from 'vitest';
import { requireWritable } from './check-directories.ts';
import { StartFiles } from './start-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-start-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('parses a file again only when its contents have changed', async () => {
  const [files, path] = [new StartFiles(new VirtualClock()), join(folder, 'key')];
  const parse = vi.fn((read: (path: string) => Buffer) => `${read(path)}`);
  const look = () => files.parse('key', [path], undefined, parse);
  await expect(look()).rejects.toThrow(/ENOENT/);
  writeFileSync(path, 'a');
  expect([await look(), await look()]).toEqual(['a', 'a']);
  writeFileSync(path, 'b');
  expect(await look()).toBe('b');
  expect(parse).toHaveBeenCalledTimes(3);
});

it('leaves one call in a file system that hangs, and goes on when it responds', async () => {
  const clock = new VirtualClock();
  const [files, other] = [new StartFiles(clock), join(folder, 'other')];
  writeFileSync(other, '');
  for (const path of [folder, other]) await files.at(path, async () => {});
  const { promise, resolve } = Promise.withResolvers<void>();
  const work = vi.fn(() => promise);
  for (const path of [folder, other, folder, other]) {
    const failure = files.at(path, work).catch(String);
    await vi.waitFor(() => expect(work).toHaveBeenCalled(), { interval: 1 });
    await clock.advance(3_000);
    expect(await failure).toContain(`the file system of ${path} does not respond`);
  }
  expect(work).toHaveBeenCalledTimes(1);
  resolve();
  await vi.waitFor(() => files.at(other, work), { interval: 1 });
});

it('does not blame the file system for a pause of the process', async () => {
  const clock = new VirtualClock();
  // The timer that is set when the process stops for a minute is the only one to fire in that time.
  const setTimer = clock.setTimer.bind(clock);
  vi.spyOn(clock, 'setTimer').mockImplementationOnce((_, callback) => setTimer(60_000, callback));
  const { promise, resolve } = Promise.withResolvers<string>();
  const outcome = new StartFiles(clock).at(folder, () => promise).catch(String);
  await clock.advance(60_000);
  resolve('read');
  expect(await outcome).toBe('read');
});

it('leaves nothing in a directory that it has tried, and names one that fails', async () => {
  const before = readdirSync(folder);
  await requireWritable(folder);
  expect(readdirSync(folder)).toEqual(before);
  await expect(requireWritable(`${folder}/gone`)).rejects.toThrow(`cannot create a file in ${folder}/gone: ENOENT`);
});
