import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FolderTarget } from '@quorate/backup';
import { NodeDisk } from '@quorate/node-ports';
import { expect, it, onTestFinished } from 'vitest';
import type { CommandContext } from '../../command-spec.ts';
import { takeBaseBackup } from './base.ts';
import { listBackups } from './list.ts';

const timeline = (number: number) => `${'c'.repeat(16)}/00000${number}-1700000000000-${`${number}`.repeat(8)}`;

/** A target whose objects are empty: their names are all that these commands need. */
async function setUp(flags: Record<string, string>) {
  const from = await mkdtemp(join(tmpdir(), 'quorate-rivals-'));
  onTestFinished(() => rm(from, { recursive: true }));
  const target = new FolderTarget(new NodeDisk(), from);
  const put = (name: string) => target.put(name, new Uint8Array(0));
  const putBase = (number: number, runMs: number, atMs = Date.now()) =>
    put(`${timeline(number)}/bases/2-2-${runMs}-${atMs}-1000-0-aaaaaaaa/000000-0-0.last`);
  const output: string[] = [];
  const stream = { write: (text: unknown) => output.push(`${text}`) > 0 };
  const context = {
    flags: { string: (name: string) => ({ from, ...flags })[name] ?? '', bool: () => false, has: () => false },
    io: { stdout: stream, stderr: stream, interrupted: new AbortController().signal },
  } as unknown as CommandContext;
  return { target, put, putBase, context, output };
}

it('--make-default fails beside a clone that still writes, and withdraws its request', async () => {
  const { target, put, putBase, context, output } = await setUp({ 'make-default': '11111111' });
  for (const number of [1, 2]) await putBase(number, 1000);
  const outcome = takeBaseBackup(context).catch((error) => error);
  await expect.poll(() => output, { timeout: 30_000 }).toHaveLength(1);
  await putBase(2, 60_000);
  await putBase(3, 2000);
  await put(`${timeline(1)}/notes/chosen-33333333`);
  expect((await outcome).message).toBe('another cluster with this id still writes to the target');
  expect(await target.list(`${timeline(1)}/notes/`)).toMatchObject([{ name: expect.stringContaining('chosen') }]);
});

it('the list says that a rival does not expire', async () => {
  const { putBase, context, output } = await setUp({ 'write-out': 'simple' });
  await putBase(1, 1000, Date.now() - 3600_000);
  await putBase(2, 2000);
  await listBackups(context);
  expect(output.join('')).toMatch(/11111111.* does not expire until you choose/);
});
