import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import type { HeldLock } from '@quorate/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { jobProcesses } from '../../child/job-processes.ts';
import { noOutput } from '../../ctl-io.ts';
import { runJob } from './lock.ts';

vi.mock('../../child/job-processes.ts', { spy: true });

/** Runs a script whose `$0` is the work. Once that runs, interrupts it if asked to, and lets the work go on. */
async function isDoneAtRelease(script: string, interrupts: boolean): Promise<boolean> {
  const folder = await mkdtemp(join(tmpdir(), 'lock-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const stop = new AbortController();
  const env = { PATH: process.env.PATH, D: folder };
  const io = { stdin: new PassThrough(), stdout: noOutput, stderr: noOutput, env, interrupted: stop.signal };
  const held = { key: Buffer.from(folder) as Uint8Array, signal: new AbortController().signal } as HeldLock;
  const work = ': > "$D/ready"; while [ -e "$D/ready" ]; do sleep 0.02; done; sleep 0.2; : > "$D/done"';
  const isDone = runJob(io, ['bash', '-c', script, work], held, 1, 'ignore').then(() =>
    existsSync(join(folder, 'done')),
  );
  await vi.waitUntil(() => existsSync(join(folder, 'ready')), { timeout: 20_000 });
  if (interrupts) stop.abort();
  await rm(join(folder, 'ready'));
  return await isDone;
}

it.runIf(process.platform === 'linux').each([
  ['the script is killed', 'sh -c "$0" & kill -KILL $$'],
  ['its child has a process group of its own', 'set -m; sh -c "$0" & kill -KILL $$'],
])('holds the lock until the work has ended, if %s', async (_, script) => {
  expect(await isDoneAtRelease(script, false)).toBe(true);
});

it('does not stop a script whose children cannot be found', async () => {
  vi.mocked(jobProcesses).mockReturnValue([]);
  onTestFinished(() => void vi.mocked(jobProcesses).mockReset());
  expect(await isDoneAtRelease('sh -c "$0"; :', true)).toBe(true);
});
