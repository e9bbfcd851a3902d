import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { EtcdClient, prefix } from '@quorate/client';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { MemberProcess } from './harness.ts';
import { runTool } from './run-tool.ts';

let member: MemberProcess;

beforeAll(async () => {
  member = await MemberProcess.single({ kind: 'quorate' });
});

afterAll(() => member[Symbol.asyncDispose]());

async function run(words: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const result = await runTool('ours', 'quoratectl', ['--endpoints', member.endpoint, ...words], { env });
  return { code: result.code, stdout: result.stdout.toString(), stderr: result.stderr };
}

it('shows the history of a key, before and after a compaction', async () => {
  for (const words of [
    ['put', 'h', 'one'],
    ['del', 'h'],
    ['put', 'h', 'two'],
    ['put', 'other', 'x'],
  ])
    await run(words);
  const two = 'revision 4: version 1\ntwo\n';
  expect((await run(['history', 'h'])).stdout).toBe(`revision 2: version 1\none\nrevision 3: deleted\n${two}`);
  const difference = await run(['history', 'h', '--diff', '--limit', '1']);
  expect(difference.stdout).toBe('revision 4: version 1\n@@ -1,0 +1,1 @@\n+two\n');
  await run(['compaction', '5']);
  expect((await run(['history', 'h'])).stdout).toBe(two);
  const nothing = await run(['history', 'nothing']);
  expect([nothing.stdout, nothing.stderr]).toEqual(['', 'nothing does not exist.\n']);
});

it('edits a value, unless somebody else has changed it meanwhile', async () => {
  await run(['put', 'e', 'one']);
  expect((await run(['edit', 'e'], { EDITOR: 'sed -i s/one/two/' })).stdout).toBe('OK\n');
  expect((await run(['get', 'e'])).stdout).toBe('e\ntwo\n');
  const put = `'${process.env.QUORATECTL_E2E_NAMES}/etcdctl' --endpoints ${member.endpoint} put e three;`;
  const { code, stderr } = await run(['edit', 'e'], { EDITOR: `${put} sed -i s/two/four/` });
  expect([code, stderr]).toEqual([1, expect.stringContaining('was changed by somebody else meanwhile')]);
  expect((await run(['get', 'e'])).stdout).toBe('e\nthree\n');
});

it('says that an edited key is new, and which one may be meant', async () => {
  await run(['put', '/config/app/port', '1']);
  const { stdout, stderr } = await run(['edit', '/confg/app/port'], { EDITOR: 'echo 2 >' });
  expect([stdout, stderr]).toEqual(['OK\n', '/confg/app/port does not exist. Did you mean /config/app/port?\n']);
  expect((await run(['edit', '/confg/app/prt', '--yes'], { EDITOR: 'true' })).stderr).toBe('');
});

it('writes an old value again', async () => {
  await using client = new EtcdClient({ endpoints: member.endpoint });
  const bytes = Buffer.of(0xff, 0x0a);
  const { revision } = await client.kv.put('old', bytes);
  await client.kv.delete('old');
  expect((await run(['history', 'old', '--restore', `${revision}`])).stdout).toBe('OK\n');
  expect((await client.kv.get('old'))?.value).toEqual(new Uint8Array(bytes));
  expect((await run(['history', 'old', '--restore', `${revision}`])).stdout).toBe('Nothing changed\n');
  const { stderr } = await run(['history', 'old', '--restore', `${revision + 1}`]);
  expect(stderr).toBe(`Error: old did not exist at revision ${revision + 1}\n`);
});

it('writes the keys in a file that differ', async () => {
  await using client = new EtcdClient({ endpoints: member.endpoint });
  for (const key of ['i/same', 'i/other', 'i/gone']) await client.kv.put(key, 'old');
  const path = join(mkdtempSync(join(tmpdir(), 'quorate-import-')), 'keys.yaml');
  onTestFinished(() => rmSync(dirname(path), { recursive: true }));
  writeFileSync(path, (await run(['get', '--prefix', 'i/', '-w', 'yaml'])).stdout);
  await client.kv.put('i/other', 'new');
  await client.kv.delete('i/gone');
  const changes = 'created i/gone\nchanged i/other\n';
  expect((await run(['import', path, '--dry-run'])).stdout).toBe(changes);
  const { stdout, stderr } = await run(['import', path]);
  expect([stdout, stderr]).toEqual([changes, '2 keys written, 1 had the same value already\n']);
  expect((await run(['get', '--prefix', 'i/', '--print-value-only'])).stdout).toBe('old\nold\nold\n');
});

it.each(['yaml', 'json', 'json --decode', 'jsonl', 'csv'])('imports what get prints with -w %s', async (format) => {
  await using client = new EtcdClient({ endpoints: member.endpoint });
  const words = ['--prefix', '/app/', '-w', ...format.split(' ')];
  const imported = (stdin: string) =>
    runTool('ours', 'quoratectl', ['--endpoints', member.endpoint, 'import', '-'], { stdin });
  const stored = async () => (await run(['get', '--prefix', '/app/', '-w', 'jsonl'])).stdout;
  await client.kv.delete(prefix('/app/'));
  // Both are valid base64 too.
  await client.kv.put('/app/env', 'prod');
  for (const values of [[], ['', ' \n', '0400', '\ufeff a,"b"\r\n', Uint8Array.of(0xff)]]) {
    for (const [index, value] of values.entries()) await client.kv.put(`/app/${index}`, value);
    const [before, printed] = [await stored(), (await run(['get', ...words])).stdout];
    expect((await imported((await run(['get', '--keys-only', ...words])).stdout)).code).toBe(128);
    expect(await stored()).toBe(before);
    await client.kv.delete(prefix('/app/'));
    expect((await imported(printed)).code).toBe(0);
    expect(await stored()).toBe(before);
  }
  await client.kv.delete(prefix('/app/'));
});

it('does not store the byte order mark or the encoding of an editor', async () => {
  const saving = (bytes: string) => ({ EDITOR: `printf '${bytes}' >` });
  await run(['put', 'marked', 'old']);
  await run(['edit', 'marked'], saving('\\357\\273\\277new'));
  expect((await run(['edit', 'marked'], saving('caf\\351'))).stderr).toContain('this is not valid UTF-8');
  expect((await run(['get', 'marked', '-w', 'raw'])).stdout).toBe('new');
  const stdin = '\ufeffvalue("marked") = "new"\r\n\r\n\r\n\r\n';
  const { stdout } = await runTool('ours', 'quoratectl', ['--endpoints', member.endpoint, 'txn'], { stdin });
  expect(stdout.toString()).toBe('SUCCESS\n');
});

it('writes exactly the value with -w raw', async () => {
  await run(['put', 'raw', 'no line break']);
  expect((await run(['get', 'raw', '-w', 'raw'])).stdout).toBe('no line break');
});

it('edits a Kubernetes object as YAML, and asks again about a mistake', async () => {
  // A ConfigMap named `a`, with the data `mode: fast`.
  const object = 'k8s\0\x0a\x0f\x0a\x02v1\x12\x09ConfigMap\x12\x13\x0a\x03\x0a\x01a\x12\x0c\x0a\x04mode\x12\x04fast';
  await runTool('ours', 'quoratectl', ['--endpoints', member.endpoint, 'put', 'k'], { stdin: object });
  expect((await run(['edit', 'k'], { EDITOR: 'sed -i s/fast/slow/' })).stdout).toBe('OK\n');
  expect((await run(['get', 'k', '--print-value-only'])).stdout).toBe(`${object.replace('fast', 'slow')}\n`);
  // The editor opens twice. The second time, it changes nothing more.
  const { code, stderr } = await run(['edit', 'k'], { EDITOR: 'sed -i s/slow/7/' });
  expect([code, stderr]).toEqual([
    1,
    expect.stringContaining('line 3: data.mode must be text: write "7". Nothing was written'),
  ]);
});

it('shows what a deletion would delete', async () => {
  await run(['put', 'd/1', 'x']);
  const { stdout, stderr } = await run(['del', '--prefix', 'd/', '--dry-run']);
  expect([stdout, stderr]).toEqual(['d/1\n', '1 key would be deleted. Nothing has been.\n']);
  expect((await run(['get', 'd/1'])).stdout).toBe('d/1\nx\n');
});

it('gives up completing if the cluster is silent, whatever timeouts the environment has', async () => {
  const env = { ETCDCTL_COMMAND_TIMEOUT: '1h', ETCDCTL_DIAL_TIMEOUT: '1h' };
  member.signal('SIGSTOP');
  onTestFinished(() => member.signal('SIGCONT'));
  const words = ['__complete', '--', '--endpoints', member.endpoint, 'get', ''];
  const startMs = performance.now();
  expect(await run(words, env)).toEqual({ code: 0, stdout: '', stderr: '' });
  expect(performance.now() - startMs, 'an error ends it at once').toBeGreaterThan(1500);
});

it('completes keys folder by folder', async () => {
  for (const key of ['c/pods/a', 'c/pods/b', 'c/nodes/a', 'c/z']) await run(['put', key, 'x']);
  const complete = async (typed: string) => {
    const words = ['__complete', '--', '--endpoints', member.endpoint, 'get', typed];
    const { stdout } = await runTool('ours', 'quoratectl', words);
    return stdout.toString().split('\t\n').filter(Boolean);
  };
  expect(await complete('c/')).toEqual(['c/nodes/', 'c/pods/', 'c/z']);
  expect(await complete('c/pods/')).toEqual(['c/pods/a', 'c/pods/b']);
  expect(await complete('nothing')).toEqual([]);
  const members = await run(['__complete', '--', '--endpoints', member.endpoint, 'member', 'remove', '']);
  expect(members.stdout).toMatch(/^[0-9a-f]+\t\w+\n$/);
});

it('compares keys below two prefixes, and at two revisions', async () => {
  for (const [key, value] of [
    ['f/same', 'x'],
    ['t/same', 'x'],
    ['f/other', 'one'],
    ['t/other', 'two'],
    ['f/gone', 'x'],
  ] as const)
    await run(['put', key, value]);
  expect((await run(['diff', 'f/', 't/', '--keys-only'])).stdout).toBe('deleted f/gone\nchanged f/other\n');
  const change = ['--- f/other', '+++ t/other', '@@ -1,1 +1,1 @@', '-one', '+two', ''].join('\n');
  const { code, stdout } = await run(['diff', 'f/o', 't/o', '--exit-code']);
  expect([code, stdout]).toEqual([1, change]);
  const { stdout: fields } = await run(['put', 'f/other', 'three', '-w', 'fields']);
  const revision = Number(/"Revision" : (\d+)/.exec(fields)?.[1]);
  const since = await run(['diff', 'f/', '--rev', `${revision - 1}`]);
  expect(since.stdout).toContain(`--- f/other (revision ${revision - 1})\n+++ f/other\n`);
});

it('starts at the keys that a user may read', async () => {
  await using client = new EtcdClient({ endpoints: member.endpoint });
  for (const key of ['/app/one/x', '/app/two/y', '/app/two/z', '/motd', '/z']) await client.kv.put(key, 'x');
  expect((await run(['tree', '/app'])).stdout).toBe('/app/\n├── one/\n│   └── x\n└── two/\n    ├── y\n    └── z\n');
  const { revision } = await client.kv.range('/motd');
  await client.kv.put('/app/one/x', 'changed');
  await client.auth.roles.add('team');
  await client.auth.roles.grantPermission('team', 'read', prefix('/app/two/'));
  await client.auth.roles.grantPermission('team', 'readwrite', '/motd');
  await client.auth.users.add('root', 'r');
  await client.auth.users.grantRole('root', 'root');
  await client.auth.users.add('dev', 'd');
  await client.auth.users.grantRole('dev', 'team');
  await client.auth.enable();
  const { stdout, stderr } = await run(['--user', 'dev:d', 'tree', '--separator', '//']);
  const difference = await run(['--user', 'dev:d', 'diff', '/app', '/motd', '--keys-only']);
  const since = (start: string) => run(['--user', 'dev:d', 'diff', start, `--rev=${revision}`, '--exit-code']);
  const [partly, fully] = [await since('/app/'), await since('/app/two/')];
  const refused = await run(['--user', 'dev:d', 'tree', '/z']);
  const completed = await run(['__complete', '--', '--endpoints', member.endpoint, '--user', 'dev:d', 'get', '/app/']);
  await run(['--user', 'root:r', 'auth', 'disable']);
  expect([stdout, stderr]).toEqual([
    '.\n├── /app/two/y\n├── /app/two/z\n└── /motd\n',
    'These are only the keys that dev may read.\n',
  ]);
  // No name can be read on both sides, so none is known to be missing.
  expect(difference).toMatchObject({ stdout: '', stderr: 'These are only the keys that dev may read.\n' });
  expect(partly).toMatchObject({ code: 1, stderr: expect.stringContaining('may not read could differ') });
  expect(fully).toMatchObject({ code: 0, stderr: '' });
  expect(refused.stderr).toContain('permission denied');
  expect(completed.stdout).toBe('/app/two/\t\n');
});

it('says that a permission also covers the folders beside', async () => {
  await using client = new EtcdClient({ endpoints: member.endpoint });
  for (const key of ['n/app/a', 'n/app-old/a', 'n/app2/a']) await client.kv.put(key, 'x');
  await client.auth.roles.add('beside');
  const grant = ['role', 'grant-permission', 'beside', 'read', '--prefix'];
  expect((await run([...grant, 'n/app'])).stderr).toBe(
    'This permission also covers 2 keys outside n/app/, such as n/app-old/a.\n',
  );
  expect((await run([...grant, 'n/app/'])).stderr).toBe('');
});
