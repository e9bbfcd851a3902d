import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { etcdApiVersion, etcdVersion } from '@quorate/protocol';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Container, makeImage } from './deploy/container.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const run = promisify(execFile);
const onLinux = process.platform === 'linux';

let folder: string;
let quorate: string;
let quoratectl: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-executable-'));
  quorate = join(folder, 'build/quorate');
  quoratectl = join(folder, 'build/quoratectl');
  mkdirSync(join(folder, 'build'));
  writeFileSync(join(folder, 'build/other'), '');
  if (onLinux) {
    await run(process.execPath, [inRepository('scripts/executables.mjs'), '--output', join(folder, 'build')]);
  }
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs the executable with nothing from this machine, neither Node.js nor packages, and returns its output. */
async function answer(member: MemberProcess, ...words: readonly string[]): Promise<string> {
  const { stdout } = await run(quoratectl, ['--endpoints', member.endpoint, ...words], { env: {}, cwd: '/' });
  return stdout;
}

it.runIf(onLinux)('one file is server and command line, and keeps its data through kill -9', async () => {
  await using member = await MemberProcess.single({ program: [quorate] });
  expect(await answer(member, 'put', 'greeting', 'hello')).toBe('OK\n');
  // The file also contains the native module that hashes passwords, and the console's pages.
  expect(await answer(member, 'user', 'add', 'ann:secret')).toBe('User ann created\n');
  const page = await fetch(`${member.endpoint}/console/`);
  expect(await page.text()).toContain('<script');
  await member.stop('SIGKILL');
  member.restart();
  await member.ready();
  expect(await answer(member, 'get', 'greeting', '--print-value-only')).toBe('hello\n');
  member.assertCleanLog();
});

it.runIf(onLinux)('it has the names of etcd’s programs, and gives their versions', async () => {
  const output = async (name: string, word: string) =>
    (await run(join(folder, 'build', name), [word], { env: {} })).stdout;
  expect(await output('etcd', '--version')).toContain(`etcd Version: ${etcdVersion}\n`);
  expect(await output('quorate', '--version')).toMatch(/^Git SHA: [\da-f]{8}/m);
  expect(await output('etcdctl', 'version')).toBe(`etcdctl version: ${etcdVersion}\nAPI version: ${etcdApiVersion}\n`);
  expect(await output('etcdutl', 'version')).toBe(`etcdutl version: ${etcdVersion}\nAPI version: ${etcdApiVersion}\n`);
});

it.runIf(onLinux)('building it leaves other files in the folder alone', () => {
  expect(readdirSync(join(folder, 'build')).sort()).toEqual([
    'NOTICES',
    'etcd',
    'etcdctl',
    'etcdutl',
    'other',
    'quorate',
    'quoratectl',
  ]);
});

const isRoot = process.getuid?.() === 0;

it.runIf(onLinux)(
  `the image’s file system has all that the server needs, as process 1 of a user without rights${isRoot ? '' : ' (SKIPPED: needs root)'}`,
  async () => {
    if (!isRoot) return;
    const image = makeImage('quorate', quorate, join(folder, 'image'));
    expect(readFileSync(join(image.root, 'licenses/LICENSE'), 'utf8')).toContain('Apache License');
    await using killed = new Container(image);
    await killed.serving();
    await killed.stop('SIGKILL');
    // Both are process 1, so a lock with the process id would prove nothing.
    const log = join(image.root, image.workingDirectory, 'default.etcd/member/wal');
    expect(readdirSync(log)).not.toContain('lock.tmp.lock');
    await using container = new Container(image);
    await container.serving();
    expect(await container.exec('quoratectl', 'user', 'add', 'ann:secret')).toContain('created');
    expect(await container.exec(...image.health)).toContain('is healthy');
    expect(await container.stop('SIGTERM')).toBe(0);
    expect(container.log.tail()).toContain('received signal; shutting down');
  },
);
