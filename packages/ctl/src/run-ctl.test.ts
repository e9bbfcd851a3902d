import { Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { setFlagsFromEnvironment } from './arguments/flags-from-environment.ts';
import { parseFlags } from './arguments/parse-flags.ts';
import { type CtlIo, type CtlOutput, noOutput } from './ctl-io.ts';
import { runCtl } from './run-ctl.ts';
import { clusterFlags } from './tools/global-flags.ts';
import { loadTool, type ToolName } from './tools/load-tool.ts';

class Collected implements CtlOutput {
  readonly isTerminal = false;
  readonly columns = 80;
  text = '';

  write(data: string | Uint8Array): void {
    this.text += Buffer.from(data).toString();
  }
}

/** Runs a tool without a server. */
async function run(
  name: ToolName,
  typed: readonly string[],
  env: CtlIo['env'] = {},
  interrupted = new AbortController().signal,
) {
  const [stdout, stderr] = [new Collected(), new Collected()];
  const io = { stdin: Readable.from([]), stdout, stderr, env, interrupted };
  const code = await runCtl(await loadTool(name), typed, io);
  return { code, stdout: stdout.text, stderr: stderr.text };
}

it('warns before it deletes all keys between two', async () => {
  const { code, stderr } = await run('etcdctl', ['del', 'a', 'b'], {}, AbortSignal.abort());
  expect([code, stderr]).toEqual([5, expect.stringMatching(/^Warning: Keys between "a" and "b" will be deleted\./)]);
});

it.each([
  ['argument 1', ['user', 'add', 'a\udcff']],
  ['argument 1', ['role', 'grant-permission', '\udcff', 'read', 'key']],
  ['argument 1', ['history', '\udcff']],
  ['the value of --password', ['get', 'a', '--password', '\udcff']],
])('refuses %s of %j, which must be text', async (what, words) => {
  expect(await run('quoratectl', words)).toMatchObject({ code: 128, stderr: `Error: ${what} is not valid UTF-8\n` });
});

it('does not write only the first word of a value', async () => {
  const { code, stderr } = await run('quoratectl', ['put', 'greeting', 'hello', 'world']);
  expect([code, stderr]).toEqual([128, expect.stringContaining('Hint: Quote a value with spaces: "hello world"')]);
});

it.each(['a,b', 'a=b', '', ' a', 'a ', '"a"'])('adds no member called %j', async (name) => {
  const { code, stderr } = await run(
    'etcdctl',
    ['member', 'add', name, '--peer-urls=http://127.0.0.1:1'],
    {},
    AbortSignal.abort(),
  );
  expect([code, stderr]).toEqual([128, expect.stringContaining('cannot stand in --initial-cluster')]);
});

describe('endpoints', () => {
  it('are required', async () => {
    const nothing = { code: 2, stdout: '', stderr: 'Error: etcdclient: no available endpoints\n' };
    expect(await run('etcdctl', ['--endpoints', '', 'get', 'a'])).toEqual(nothing);
    expect(await run('etcdctl', ['--endpoints', ',', 'watch', 'a'])).toEqual(nothing);
  });

  it('rejects an invalid one immediately and shows the format', async () => {
    const { code, stderr } = await run('etcdctl', ['--endpoints', 'foo bar', 'get', 'a']);
    expect(code).toBe(128);
    expect(stderr).toBe(
      'Error: "foo bar" is not a valid endpoint: write http://host:port, https://host:port or unix:///path\n',
    );
    const mirror = await run('etcdctl', ['make-mirror', 'nowhere']);
    expect([mirror.code, mirror.stderr]).toEqual([
      128,
      'Error: "nowhere" is not a valid endpoint: write http://host:port, https://host:port or unix:///path\n',
    ]);
  });

  it('rejects a port that cannot exist immediately', async () => {
    const { code, stderr } = await run('quoratectl', ['--endpoints', '127.0.0.1:301100', 'get', 'a']);
    expect(code).toBe(128);
    expect(stderr).toBe('Error: "127.0.0.1:301100" is not a valid endpoint: its port must not be above 65535\n');
  });

  it('gives people a hint', async () => {
    const { stderr } = await run('quoratectl', ['--endpoints', '', 'get', 'a']);
    expect(stderr).toContain('Hint: Specify them with --endpoints host:port');
  });
});

describe('a flag that cannot be parsed', () => {
  it.each([
    [['get', 'a', '--prefx'], 'Hint: Did you mean --prefix?\n'],
    [['get', '-prefix', 'a'], 'Hint: Did you mean --prefix?\n'],
    [['put', 'a', '-5'], 'Hint: Write -- before keys and values that begin with a hyphen.\n'],
    [['--prefx', 'get', 'a'], 'Hint: Did you mean --prefix?\n'],
    [['get', 'a', '--nonsense'], "Error: unknown flag: --nonsense\nRun 'quoratectl get --help' for usage.\n"],
  ])('%j ends with what to write instead, if that is clear', async (typed, end) => {
    const { code, stderr } = await run('quoratectl', typed);
    expect(code).toBe(1);
    expect(stderr.endsWith(end)).toBe(true);
  });

  it.each(['etcdctl', 'etcdutl', 'quoratectl'] as const)('is reported once by %s, on standard error', async (name) => {
    for (const typed of [['--nonsense'], ['version', '--nonsense'], ['nonsense']]) {
      const { code, stdout, stderr } = await run(name, typed);
      expect([code, stdout, stderr.match(/^Error: /gm)]).toEqual([1, '', ['Error: ']]);
    }
  });
});

it('the help of every command of quoratectl has the formats and the saved clusters', async () => {
  const { stdout } = await run('quoratectl', ['get', '--help']);
  expect(stdout).toMatch(/--write-out string .*yaml/);
  expect(stdout).toContain('--cluster-name');
  expect((await run('etcdctl', ['get', '--help'])).stdout).not.toContain('--write-out');
});

it('the help of a command has only the formats that it supports', async () => {
  const formatsOf = async (...command: readonly string[]) =>
    /set the output format \(([^)]*)\)/.exec((await run('quoratectl', [...command, '--help'])).stdout)?.[1];
  expect(await formatsOf('get')).toBe('csv, fields, json, jsonl, protobuf, raw, simple, yaml');
  expect(await formatsOf('lease', 'timetolive')).toBe('fields, json, protobuf, simple, yaml');
  expect(await formatsOf('endpoint', 'status')).toBe('fields, json, simple, table, yaml');
});

it('is done when its output has been taken', async () => {
  const taken: string[] = [];
  const output = (name: string): CtlOutput => ({
    isTerminal: false,
    columns: 80,
    write: () => {},
    flushed: async () => {
      await wait(5);
      taken.push(name);
    },
  });
  const interrupted = new AbortController().signal;
  const io = { stdin: Readable.from([]), stdout: output('stdout'), stderr: output('stderr'), env: {}, interrupted };
  expect(await runCtl(await loadTool('etcdctl'), ['version'], io)).toBe(0);
  expect(taken).toEqual(['stdout', 'stderr']);
});

describe('the environment', () => {
  it('is read as files for containers and secrets leave it', async () => {
    const env = {
      ETCDCTL_ENDPOINTS: '"http://127.0.0.1:1, http://127.0.0.1:2"\n',
      ETCDCTL_DIAL_TIMEOUT: '"50ms"',
      ETCDCTL_COMMAND_TIMEOUT: ' 50ms ',
      ETCDCTL_USER: "'root'\n",
      ETCDCTL_PASSWORD: '"secret"\n',
    };
    const { stderr } = await run('quoratectl', ['get', 'a', '--debug'], env);
    expect(stderr).toContain('ETCDCTL_USER=root\n');
    expect(stderr).toMatch(/No response from http:\/\/127.0.0.1:1: .*\n.*No response from http:\/\/127.0.0.1:2: /);
  });

  it('leaves the quotes in a password', () => {
    const { flags } = parseFlags(clusterFlags, []);
    const io = { stdin: Readable.from([]), stdout: noOutput, stderr: noOutput, interrupted: AbortSignal.abort() };
    setFlagsFromEnvironment(flags, clusterFlags, 'ETCDCTL', { ...io, env: { ETCDCTL_PASSWORD: '"secret"\n' } });
    expect(flags.string('password')).toBe('"secret"');
  });

  it.each([
    { ETCDCTL_PASSWD: 'hunter2' },
    { ETCDCTL_USER: 'root:hunter2' },
    { ETCDCTL_USER: 'root', ETCDCTL_PASSWORD: 'hunter2' },
    { ETCDCTL_AUTH_JWT_TOKEN: 'hunter2' },
    { ETCDCTL_ENDPOINTS: 'http://root:hunter2@127.0.0.1:1' },
  ])('shows no secret of %j', async (env) => {
    const { stderr } = await run('quoratectl', ['get', 'a', '--debug'], { ETCDCTL_ENDPOINTS: ',', ...env });
    expect(stderr).toContain(Object.keys(env)[0]);
    expect(stderr).not.toContain('hunter2');
  });

  it('must not contradict a flag, even with an empty variable', async () => {
    for (const value of ['http://127.0.0.1:1', '']) {
      const { code, stderr } = await run('etcdctl', ['--endpoints', 'x:1', 'get', 'a'], { ETCDCTL_ENDPOINTS: value });
      expect(code).toBe(1);
      expect(stderr).toContain(
        'conflicting environment variable "ETCDCTL_ENDPOINTS" is shadowed by corresponding command-line flag',
      );
    }
  });

  it('is read once by commands that connect more than once, and so is the password', async () => {
    const env = { ETCDCTL_ENDPOINTS: '127.0.0.1:1', ETCDCTL_DIAL_TIMEOUT: '50ms', ETCDCTL_COMMAND_TIMEOUT: '50ms' };
    for (const check of ['perf', 'datascale']) {
      expect((await run('etcdctl', ['check', check], env)).stderr).toBe('Error: context deadline exceeded\n');
      const { stdout, stderr } = await run('etcdctl', ['check', check, '--user', 'root'], env);
      expect(`${stdout}${stderr}`.match(/Password: /g)).toHaveLength(1);
    }
  });

  it('rejects an invalid value for its flag', async () => {
    const { code, stderr } = await run('etcdctl', ['get', 'a'], { ETCDCTL_COMMAND_TIMEOUT: 'soon' });
    expect([code, stderr]).toEqual([
      128,
      'Error: invalid value "soon" for ETCDCTL_COMMAND_TIMEOUT: time: invalid duration "soon"\n',
    ]);
  });

  it('supports only API version 3', async () => {
    expect(await run('etcdctl', ['version'], { ETCDCTL_API: '2' })).toEqual({
      code: 1,
      stdout: '',
      stderr: 'unsupported API version: 2\n',
    });
    expect((await run('etcdctl', ['version'], { ETCDCTL_API: '3' })).code).toBe(0);
    expect((await run('etcdutl', ['version'], { ETCDCTL_API: '2' })).code).toBe(0);
  });

  it('is shown with --debug, with the flags applied', async () => {
    const { stderr } = await run('etcdctl', ['--debug', '--endpoints', ',', '--keepalive-time', '90s', 'get', 'a'], {
      ETCDCTL_USER: 'a:b',
    });
    const lines = stderr.split('\n');
    expect(lines).toEqual(expect.arrayContaining(['ETCDCTL_KEEPALIVE_TIME=1m30s', 'ETCDCTL_USER=a:…']));
    expect(lines).toEqual(expect.arrayContaining(['ETCDCTL_ENDPOINTS=[,]', 'ETCDCTL_INSECURE_TRANSPORT=true']));
    const shown = lines.filter((line) => line.startsWith('ETCDCTL_'));
    expect(shown).toEqual([...shown].sort());
    expect(stderr).not.toContain('DECODE');
  });
});
