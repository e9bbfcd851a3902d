import { chownSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { backupPlace } from './backup-place.ts';

it.runIf(process.geteuid?.() === 0)('leaves nothing of root in a folder that belongs to the members', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-owner-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  chownSync(folder, 1234, 5678);
  const { target } = await backupPlace({ flags: { string: () => '', bool: () => false } } as never, folder);
  await target.put('timeline/verified/marker', Uint8Array.of(1));
  const owners = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => statSync(join(folder, name)));
  expect(owners.map(({ uid, gid }) => [uid, gid])).toEqual(Array(3).fill([1234, 5678]));
});
