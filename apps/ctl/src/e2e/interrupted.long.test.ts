import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadTool, runCtl } from '@quorate/ctl';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { MemberProcess } from './harness.ts';
import { runTool, ToolProcess } from './run-tool.ts';

let member: MemberProcess;

beforeAll(async () => {
  member = await MemberProcess.single({ kind: 'quorate' });
});

afterAll(() => member[Symbol.asyncDispose]());

const words = (line: string) => ['--endpoints', member.endpoint, ...line.split(' ')];
const run = async (line: string) => (await runTool('ours', 'etcdctl', words(line))).stdout.toString();
/** Without an exit code, the signal has ended the tool, so that a script around it ends too. */
const start = (line: string) => new ToolProcess('ours', 'etcdctl', words(line));

it.each(['perf', 'datascale'])('check %s takes its keys with it when it is interrupted', async (check) => {
  const keys = `get --prefix /etcdctl-check-${check}/ --keys-only --limit 1`;
  await using checking = start(`check ${check}`);
  await expect.poll(() => run(keys)).not.toBe('');
  expect(await checking.interrupt()).toMatchObject({ code: null, stderr: 'Error: context canceled\n' });
  expect(await run(keys)).toBe('');
});

it('a snapshot that is not restored to the end leaves nothing', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-interrupted-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await run(`snapshot save ${folder}/db`);
  const output = { isTerminal: false, columns: 80, write() {} };
  const io = {
    stdin: process.stdin,
    stdout: output,
    stderr: output,
    env: {},
    interrupted: AbortSignal.abort('SIGINT'),
  };
  const tool = await loadTool('etcdutl');
  expect(await runCtl(tool, ['snapshot', 'restore', `${folder}/db`, '--data-dir', `${folder}/new`], io)).toBe(5);
  expect(await readdir(folder)).toEqual(['db']);
});

it('one interrupt ends a command that waits for input', async () => {
  await run('put a 1');
  await using watching = start('watch -i');
  watching.type('watch a --rev 1\n');
  await watching.printed(/PUT/);
  await using transaction = start('txn -i');
  await transaction.printed(/compares/);
  for (const tool of [watching, transaction]) expect(await tool.interrupt()).toMatchObject({ code: null, stderr: '' });
});

it('a mirror needs rights on its own keys alone', async () => {
  await run('put app/a 1');
  await run('put other 1');
  for (const line of [
    'role add mirror',
    'role grant-permission mirror readwrite --prefix app/',
    'role grant-permission mirror readwrite --prefix copy/',
    'user add mirror:secret',
    'user grant-role mirror mirror',
    'user add root:secret',
    'auth enable',
  ]) {
    await run(line);
  }
  const flags = '--user mirror:secret --dest-user mirror:secret --prefix app/ --dest-prefix copy/';
  await using mirror = start(`make-mirror ${member.endpoint} ${flags}`);
  await expect.poll(() => run('--user mirror:secret get copy/a')).toBe('copy/a\n1\n');
  expect((await mirror.interrupt()).code).toBe(0);
});
