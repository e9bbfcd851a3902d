// What docs/install.md says about Node's `--permission`.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MemberProcess } from './process/member-process.ts';
import { bareEnvironment } from './programs/bare-environment.ts';
import { inRepository } from './programs/repository.ts';

const server = inRepository('apps/server/dist/program/main.js');
const ctl = inRepository('apps/ctl/dist/program/main.js');
const net = '--allow-net';
const addons = '--allow-addons';
const child = '--allow-child-process';
const everything = [net, addons, child, '--allow-worker', '--allow-fs-read=*', '--allow-fs-write=*'];
const names = ['hosts', 'nsswitch.conf', 'resolv.conf'].map((name) => `--allow-fs-read=/etc/${name}`);

let member: MemberProcess;
beforeAll(async () => {
  member = await MemberProcess.single({ kind: 'quorate' });
});
afterAll(() => member[Symbol.asyncDispose]());

/** Runs Node, which may read the installation, and has these flags besides. */
function node(flags: readonly string[], ...words: readonly string[]) {
  const all = ['--no-warnings', '--permission', `--allow-fs-read=${inRepository('.')}`, ...flags, ...words];
  const options = { cwd: inRepository('tools/e2e'), env: bareEnvironment(), timeout: 60_000 };
  const { status, stdout, stderr } = spawnSync(process.execPath, all, { ...options, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

const program = (flags: readonly string[], code: string) => node(flags, '--input-type=module', '--eval', code);
const works = (output: string) => ({ status: 0, output });
const fails = (status: number, text: string) => ({ status, output: expect.stringContaining(text) });

const greet = (endpoint: string) => `import { EtcdClient } from '@quorate/client';
const client = new EtcdClient({ endpoints: ${endpoint} });
await client.kv.put('greeting', 'hello');
console.log(await client.kv.getText('greeting'));`;

describe('the client', () => {
  const at = (host: string) => `${greet(`'${host}:${member.clientPort}'`)} await client.close();`;

  it('needs the network', () => {
    expect(program([net], at('localhost'))).toEqual(works('hello\n'));
    expect(program([], at('localhost'))).toEqual(fails(1, `the client needs ${net}\n`));
  });

  it.runIf(process.platform === 'linux')('needs the files of the resolver for a name', () => {
    const create = `new (await import('@quorate/client')).EtcdClient({ endpoints: 'etcd.test:1' }).close();`;
    expect(program([net, ...names], create)).toEqual(works(''));
    expect(program([net], create)).toEqual(fails(1, `the client needs ${names.join(' ')}\n`));
    // As for a name that a member list or a backup target brings up later.
    const lookUp = `await (await import('@quorate/go-net')).addressesOf('etcd.test');`;
    expect(program([net], lookUp)).toEqual(fails(1, `the lookup of etcd.test needs ${names.join(' ')}\n`));
  });

  it('needs nothing in an audit', () => {
    expect(program(['--permission-audit'], at('127.0.0.1'))).toEqual(works('hello\n'));
  });
});

describe('an embedded member', () => {
  const embed = (options: object) => `import { startMember } from '@quorate/server';
await using member = await startMember(${JSON.stringify(options)});
${greet('member.clientUrl')}
await client.auth.users.add('root', 'secret');
await client.close();`;

  it('needs the network and addons in memory', () => {
    expect(program([net, addons], embed({ inMemory: true }))).toEqual(works('hello\n'));
    expect(program([], embed({ inMemory: true }))).toEqual(fails(1, `a member needs ${net} ${addons}\n`));
  });

  it('refuses a data directory', () => {
    const dataDir = join(member.folder, 'embedded');
    expect(program(everything, embed({ dataDir }))).toEqual(fails(1, 'start Node without --permission'));
    expect(existsSync(dataDir)).toBe(false);
  });
});

describe('the server', () => {
  it.each([[[]], [everything]])('refuses to start with %j, and writes nothing', (flags) => {
    const dataDir = join(member.folder, 'refused');
    expect(node(flags, server, `--data-dir=${dataDir}`)).toEqual(fails(1, 'start Node without --permission'));
    expect(existsSync(dataDir)).toBe(false);
  });

  it('is refused only because Node disables fsync', () => {
    const sync = `(await import('node:fs')).fdatasyncSync(1);`;
    expect(program(everything, sync)).toEqual(fails(1, 'fdatasync API is disabled'));
  });
});

describe('quoratectl', () => {
  const run = (flags: readonly string[], ...words: string[]) =>
    node(flags, ctl, `--endpoints=${member.endpoint}`, '--command-timeout=30s', ...words);

  it('needs the network', () => {
    expect(run([net], 'put', 'k', 'v')).toEqual(works('OK\n'));
    expect(run([], 'put', 'k', 'v')).toEqual(fails(128, `the client needs ${net}\n`));
  });

  it('needs child processes to run a command', () => {
    expect(run([net, child], 'lock', 'name', 'echo', 'held')).toEqual(works('held\n'));
    expect(run([net], 'lock', 'name', 'echo', 'held')).toEqual(fails(1, child));
  });

  it('saves no snapshot that it cannot sync', () => {
    const file = join(member.folder, 'snapshot.db');
    expect(run(everything, 'snapshot', 'save', file)).toEqual(fails(5, "Node's --permission disables that"));
    expect(existsSync(file)).toBe(false);
  });
});
