import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it } from 'vitest';
import { MemberDisk } from './member-disk.ts';

const folder = mkdtempSync(`${tmpdir()}/member-disk-`);
const disk = new MemberDisk((error) => expect.unreachable(String(error)));
afterAll(() => disk.close().finally(() => rmSync(folder, { recursive: true })));

it('the thread of the log writes bytes of any size to their places, also many at a time', async () => {
  const parts = [1, 3_000_000, 0, 5_000_000, 17, 4 * 1024 * 1024, 2].map((size) => randomBytes(size));
  const whole = Buffer.concat(parts);
  const file = await disk.urgent.open(`${folder}/0.tmp`, 'create-new');
  await Promise.all([
    file.writeAll(parts, 0),
    file.write(whole, whole.length),
    file.writeDurably(parts, 2 * whole.length),
  ]);
  await file.truncate(3 * whole.length - 1);
  await file.sync();
  await disk.urgent.rename(file.path, `${folder}/log`);
  await disk.urgent.syncDirectory(folder);
  await file.close();
  expect(readFileSync(`${folder}/log`).equals(Buffer.concat([whole, whole, whole.subarray(0, -1)]))).toBe(true);
  expect(await disk.urgent.birthOf(`${folder}/log`)).toBe(await disk.birthOf(`${folder}/log`));
});

it('its errors are those of the pool', async () => {
  const failureOf = async (way: typeof disk.urgent) => {
    const missing = await way.open(`${folder}/missing`, 'read').catch((error) => error);
    const file = await way.open(folder, 'read');
    const refused = await file.write(Buffer.from('x'), 0).catch((error) => error);
    await file.close();
    return [missing, refused].map(({ code, message, cause }) => [code, message, cause.code]);
  };
  expect(await failureOf(disk.urgent)).toEqual(await failureOf(disk));
});

it('calls fail once the thread has ended', async () => {
  const ended = new MemberDisk(() => {});
  await ended.close();
  await expect(ended.urgent.syncDirectory(folder)).rejects.toThrow('its thread has ended');
});
