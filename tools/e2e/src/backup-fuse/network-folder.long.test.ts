import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freeBytesIn } from '@quorate/node-ports/process';
import { expect, it, vi } from 'vitest';
import { MemberProcess } from '../process/member-process.ts';
import { inRepository } from '../programs/repository.ts';

const run = promisify(execFile);
const patience = { timeout: 120_000, interval: 500 };
const canMount =
  existsSync('/usr/include/fuse3/fuse.h') &&
  spawnSync('unshare', ['--mount', 'sh', '-c', 'command -v cc && : <> /dev/fuse']).status === 0;

/** The mount is in a namespace of its own, which others reach through the root of its process. */
async function mounted() {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-fuse-'));
  const [program, backing, point] = [join(folder, 'program'), join(folder, 'backing'), join(folder, 'mount')];
  await Promise.all([mkdir(backing), mkdir(point)]);
  await run('cc', [join(import.meta.dirname, 'network-folder.c'), '-I/usr/include/fuse3', '-lfuse3', '-o', program]);
  const server = spawn('unshare', ['--mount', program, backing, point], { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'exit');
  await Promise.race([once(server.stdout, 'data'), ended.then(() => Promise.reject(new Error('it is not mounted')))]);
  return {
    folder,
    backing,
    path: `/proc/${server.pid}/root${point}`,
    async [Symbol.asyncDispose]() {
      server.kill('SIGKILL');
      await ended;
      await rm(folder, { recursive: true });
    },
  };
}

const ctl = (...words: string[]) => run(inRepository('bin/quoratectl'), words);

it.runIf(canMount)(
  'backups work in a folder that has no types of entries, changes and hangs',
  async () => {
    await using mount = await mounted();
    const { folder, backing, path } = mount;
    expect(await freeBytesIn(path)).toBe(1000 * 4096);

    await using member = await MemberProcess.single({ flags: [`--backup-to=${path}`] });
    const put = (value: string) => ctl(`--endpoints=${member.endpoint}`, '--command-timeout=60s', 'put', 'key', value);
    const stored = (revision: number) =>
      vi.waitFor(async () => {
        expect((await ctl('backup', 'list', `--from=${backing}`)).stdout).toMatch(new RegExp(`Z, \\d+, ${revision}, `));
      }, patience);
    await stored(1);
    await put('first');
    await stored(2);

    // The listing of the segments returns, and then nothing more. A restart makes the member list at once.
    await member.stop();
    await writeFile(join(backing, 'hang'), '');
    try {
      member.restart();
      await vi.waitFor(() => expect(existsSync(join(backing, 'hung'))).toBe(true), patience);
      for (const value of ['second', 'third']) await put(value);
      expect((await fetch(`${member.endpoint}/livez`)).status).toBe(200);
    } finally {
      await rm(join(backing, 'hang'));
    }
    await stored(4);
    await member.stop();

    // As in a merge, the names that were listed go, and others come. A writer of format 2 has no head to show that.
    const names = await readdir(backing, { recursive: true });
    const segments = names.filter((name) => name.includes('/segments/')).sort();
    await rm(join(backing, names.find((name) => name.endsWith('.heads')) ?? 'heads'), { recursive: true });
    const merge = segments.slice(1).map((name) => `mv ${name} ${name.replace(/-(\d+-\w+-\w+)$/, '-0$1')}`);
    await writeFile(join(backing, 'during'), merge.join(' && '));
    const { stdout } = await ctl('backup', 'restore', `--from=${path}`, `--data-dir=${join(folder, 'restored')}`);
    expect(existsSync(join(backing, 'running'))).toBe(true);
    expect(stdout).toContain('Restored revision 4 ');
  },
  600_000,
);
