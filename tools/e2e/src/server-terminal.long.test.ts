import { execFile, spawn } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify, stripVTControlCharacters } from 'node:util';
import { Database } from '@quorate/bbolt';
import { NodeDisk } from '@quorate/node-ports';
import { freePort } from '@quorate/real-etcd';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const esc = '\u001b';
const ctrlC = '\u0003';
const quorate = inRepository('bin/quorate');

let folder: string;
let urls: readonly string[];
let clientUrl: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-terminal-'));
  clientUrl = `http://127.0.0.1:${await freePort()}`;
  const peerUrl = `http://127.0.0.1:${await freePort()}`;
  urls = [
    ...['--name=first', `--listen-client-urls=${clientUrl}`, `--advertise-client-urls=${clientUrl}`],
    ...[`--listen-peer-urls=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`],
  ];
});

afterAll(() => {
  // Closing a terminal hangs up whatever is still running in it.
  for (const terminal of Terminal.open) terminal.close();
  rmSync(folder, { recursive: true, force: true });
});

/** A terminal with a server in it, created with util-linux's `script`. */
class Terminal {
  static readonly open = new Set<Terminal>();
  text = '';
  readonly #child;
  readonly status: Promise<number | null>;

  constructor(words: readonly string[], environment: Readonly<Record<string, string>> = {}) {
    const command = words.map((word) => `'${word}'`).join(' ');
    this.#child = spawn('script', ['--quiet', '--return', '--command', `exec ${command}`, '/dev/null'], {
      cwd: folder,
      env: { PATH: `${inRepository('bin')}:${process.env.PATH}`, TERM: 'xterm', ...environment },
    });
    this.#child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      this.text += chunk.replaceAll('\r', '');
    });
    this.status = new Promise((resolve, reject) => {
      this.#child.once('error', reject);
      this.#child.once('close', (code) => {
        Terminal.open.delete(this);
        resolve(code);
      });
    });
    Terminal.open.add(this);
  }

  close(): void {
    this.#child.kill();
  }

  type(keys: string): void {
    this.#child.stdin.write(keys);
  }

  /** Waits until the terminal shows a text. Throws if the program ends first. */
  async shows(text: string): Promise<void> {
    while (!this.text.includes(text)) {
      if (this.#child.exitCode !== null) throw new Error(`ended without ${JSON.stringify(text)}:\n${this.text}`);
      await sleep(20);
    }
  }
}

/** The output and exit status of a server that cannot start. */
async function refusal(words: readonly string[], environment = {}): Promise<{ text: string; status: number | null }> {
  const terminal = new Terminal(words, environment);
  const status = await terminal.status;
  return { text: terminal.text, status };
}

it('prints where the member runs and a working command to try next', async () => {
  const terminal = new Terminal([quorate, ...urls, '--data-dir=d']);
  await terminal.shows('Ctrl-C');
  // After five seconds, which a busy machine may need, the server prints that it is still starting.
  const report = stripVTControlCharacters(terminal.text).replace(/^\S+ still starting .*\n/, '');
  const command = `quoratectl --endpoints=${clientUrl} put greeting hello`;
  expect(report.split('\n')).toEqual([
    expect.stringMatching(/^\d\d:\d\d:\d\d quorate \d+\.\d+\.\d+ is ready to serve client requests$/),
    `  clients  ${clientUrl}`,
    `  data     ${join(folder, 'd')} (new, empty)`,
    `  console  ${clientUrl}/console`,
    `  try      ${command}`,
    '  stop     Ctrl-C',
    '',
  ]);
  expect(terminal.text).toContain(`${esc}[32mready to serve client requests${esc}[39m`);
  const env = { PATH: `${inRepository('bin')}:${process.env.PATH}` };
  expect((await promisify(execFile)('sh', ['-c', command], { env })).stdout).toBe('OK\n');

  const second = await refusal([quorate, ...urls, '--data-dir=other'], { NO_COLOR: '1' });
  expect(second.text).toMatch(
    /error: Port \d+ is in use by another program, perhaps by another quorate or etcd\.\n {2}Stop it, or choose another address with --listen-client-urls and --advertise-client-urls\.\n$/,
  );
  expect(second.status).toBe(1);

  terminal.type(ctrlC);
  expect(await terminal.status).toBe(130);
  expect(terminal.text).toContain('stopping; press Ctrl-C again to exit immediately');
});

it.each([
  ['the launcher', [], quorate],
  ['the program that npm installs', [process.execPath], inRepository('apps/server/dist/program/main.js')],
])('under the name etcd, %s logs as etcd does', async (_what, through, program) => {
  const etcd = join(mkdtempSync(join(folder, 'bin-')), 'etcd');
  symlinkSync(program, etcd);
  const terminal = new Terminal([...through, etcd, ...urls, `--data-dir=${etcd}.data`]);
  await terminal.shows('"msg":"ready to serve client requests"');
  const refused = await refusal([...through, etcd, '--initial-cluster-state=existing', 'stray']);
  expect(refused).toEqual({ status: 1, text: expect.stringMatching(/"msg":"failed to verify flags".*stray/) });
  terminal.type(ctrlC);
  await terminal.status;
  const lines = terminal.text.replace('^C', '').trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line).msg)).toContain('received signal; shutting down');
});

it('rejects data of a newer release with advice', async () => {
  const database = await Database.open({ disk: new NodeDisk(), path: join(folder, 'd/member/snap/db') });
  const write = database.beginWrite();
  write.createBucketIfMissing('cluster').put(Buffer.from('clusterVersion'), Buffer.from('3.9.0'));
  await write.commit();
  await database.close();
  const { text, status } = await refusal([quorate, ...urls, '--data-dir=d']);
  expect(text).toContain(`The data in ${join(folder, 'd')} was written by a newer release: the cluster is at 3.9.0`);
  expect(text).toContain('Run this member with a newer release');
  expect(status).toBe(1);
});

it('names the user and the directory without write permission', async () => {
  const locked = join(folder, 'locked');
  mkdirSync(locked);
  chmodSync(locked, 0o500);
  // Root may write anywhere unless it gives up that capability.
  const asAnybody = process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override,-dac_read_search'] : [];
  const { text, status } = await refusal([...asAnybody, quorate, ...urls, `--data-dir=${locked}`]);
  expect(text).toMatch(/error:\S* \S+ may not write to \S+locked\.\n {2}Choose another folder with --data-dir/);
  expect(text).toContain(`sudo chown -R`);
  expect(status).toBe(1);
});

it('reports a member of another cluster, and a wrong flag', async () => {
  const stranger = await MemberProcess.single();
  try {
    const flags = ['--data-dir=mixed', `--initial-cluster=first=${urls.at(-1)?.split('=')[1]},m1=${stranger.peerUrl}`];
    const { text, status } = await refusal([quorate, ...urls, ...flags]);
    expect(text).toContain('another cluster has this place');
    expect(status).toBe(1);
  } finally {
    await stranger[Symbol.asyncDispose]();
  }
  const wrong = await refusal([quorate, '--heartbeat-interval=5000']);
  expect(wrong.text).toMatch(/^\S+ \S*error:\S* --election-timeout.*\n {2}quorate --help/);
  expect(wrong.status).toBe(1);
});

it('prints the log if its format was requested', async () => {
  const { text, status } = await refusal([quorate, '--log-format=json', '--heartbeat-interval=5000']);
  expect(
    text
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line).msg),
  ).toContain('failed to verify flags');
  expect(status).toBe(1);
});
