import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { createServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { loadTool, runCtl } from '@quorate/ctl';
import { losslessText } from '@quorate/go-text';
import { realEtcdProgram } from '@quorate/real-etcd';
import { MemberProcess } from '../harness.ts';
import type { Whose } from '../run-tool.ts';
import { ourProgram } from '../tool-names.ts';
import { type Bytes, type Case, leaseIds, type Outcome, storedKeys, storedValues } from './case.ts';

/** How long a tool may take, even on a slow machine. */
const runMsMax = 60_000;

const bufferOf = (bytes: Bytes) => Buffer.from(bytes, 'latin1');
const base64 = (bytes: Bytes) => bufferOf(bytes).toString('base64');
const inBash = (bytes: Bytes) => `$'${bufferOf(bytes).toString('hex').replace(/../g, '\\x$&')}'`;
const allKeys = { key: base64('\0'), range_end: base64('\0') };

interface Response {
  readonly header?: { readonly revision: string };
  readonly kvs?: readonly unknown[];
  readonly leases?: readonly { readonly ID: string }[];
  readonly token?: string;
}

type Printed = Omit<Outcome, 'stored'>;

/** One of two etcd servers with the same ids and the same history, and the tool that works on it. */
export class Twin {
  readonly member: MemberProcess;
  /** The revision after the last case. */
  revision = 1;
  /** Whether the last case has changed nothing, so that the next one needs no `reset`. */
  isUntouched = false;
  readonly #whose: Whose;
  readonly #etcdctl = realEtcdProgram('etcdctl', '3.7');
  #missingLeases = leaseIds;
  #isSilentCalled = false;
  readonly #silent = createServer()
    .on('stream', (stream) => {
      stream.on('error', () => {});
      this.#isSilentCalled = true;
    })
    .listen(0, '127.0.0.1')
    .unref();

  private constructor(whose: Whose, member: MemberProcess) {
    this.#whose = whose;
    this.member = member;
  }

  /** @param peerPort what it advertises, and what its ids are derived from */
  static async start(whose: Whose, peerPort: number): Promise<Twin> {
    const flags = ['--unsafe-no-fsync', '--bcrypt-cost=4'];
    const member = await MemberProcess.prepare({ kind: 'etcd', name: 'default', flags });
    member.advertisePeerPort(peerPort);
    member.start([member]);
    await member.ready();
    const twin = new Twin(whose, member);
    for (const name of ['root', 'u']) await twin.#call('auth/user/add', { name, password: name });
    await twin.#call('auth/role/add', { name: 'root' });
    await twin.#call('auth/user/grant', { user: 'root', role: 'root' });
    return twin;
  }

  /** Stores what each case finds, at a revision at least three after the current one. */
  async reset(revision: number): Promise<void> {
    for (const id of this.#missingLeases) await this.#call('lease/grant', { ID: String(id), TTL: 100_000 });
    this.#missingLeases = [];
    // Deleting makes a revision only if there is a key.
    for (; this.revision < revision - 2; this.revision++) await this.#call('kv/put', { key: base64('k') });
    await this.#call('kv/deleterange', allKeys);
    const success = storedKeys.map((key, index) => {
      const value = base64(storedValues[index % storedValues.length] ?? '');
      return { request_put: { key: base64(key), value, lease: String(leaseIds[index] ?? 0) } };
    });
    await this.#call('kv/txn', { success });
  }

  async run(given: Case, revision: number): Promise<Outcome> {
    const fill = (text: Bytes) =>
      text
        .replace('$REVISION', String(revision))
        .replace('$SILENT', `127.0.0.1:${(this.#silent.address() as AddressInfo).port}`);
    const args = [`--endpoints=${this.member.endpoint}`, '--command-timeout=60s', ...given.args].map(fill);
    this.#isSilentCalled = false;
    const isInside = this.#whose === 'ours' && given.shell === undefined;
    const printed = await (isInside ? this.#runInside(args, given) : this.#runProcess(args, given, fill));
    const [{ header, kvs }, { leases = [] }] = await Promise.all([
      this.#call('kv/range', allKeys),
      this.#call('lease/leases'),
    ]);
    this.revision = Number(header?.revision);
    this.#missingLeases = leaseIds.filter((id) => !leases.some(({ ID }) => ID === String(id)));
    // etcdctl leaves the leases of its locks to expire.
    for (const lease of leases.filter(({ ID }) => !leaseIds.includes(BigInt(ID)))) {
      this.revision = Number((await this.#call('lease/revoke', lease)).header?.revision);
    }
    this.isUntouched = this.revision === revision && this.#missingLeases.length === 0;
    const hasPassword = given.password !== undefined && (await this.#accepts(given.password));
    return { ...printed, stored: { kvs, missingLeases: this.#missingLeases, hasPassword } };
  }

  async #runInside(args: readonly Bytes[], { input = [] }: Case): Promise<Printed> {
    const printed = { stdout: '', stderr: '' };
    const output = (name: 'stdout' | 'stderr') => ({
      isTerminal: false,
      columns: 80,
      write(data: string | Uint8Array) {
        printed[name] += Buffer.from(data).toString('latin1');
      },
    });
    const stdin = Readable.from(input.map(bufferOf), { objectMode: false });
    const io = {
      stdin,
      stdout: output('stdout'),
      stderr: output('stderr'),
      env: {},
      interrupted: new AbortController().signal,
    };
    const status = await runCtl(await loadTool('etcdctl'), args.map(bufferOf).map(losslessText), io);
    return { status, ...printed };
  }

  async #runProcess(args: readonly Bytes[], given: Case, fill: (text: Bytes) => Bytes): Promise<Printed> {
    const { input = [], env = {}, shell = 'exec "$@"', meanwhile } = given;
    const program = this.#whose === 'ours' ? ourProgram('etcdctl') : this.#etcdctl;
    const exports = Object.entries(env).map(([name, value]) => `export ${name}=${inBash(value)}; `);
    const line = `${exports.join('')}set -- "$TOOL" ${args.map(inBash).join(' ')}; ${shell}`;
    const cwd = mkdtempSync(join(tmpdir(), 'quorate-case-'));
    const { PATH, NODE_COMPILE_CACHE = join(this.member.dataDir, 'compiled') } = process.env;
    const [starter = '', ...words] = given.isAtTerminal
      ? ['script', '-qec', line, '/dev/null']
      : ['bash', '--norc', '-c', line];
    const variables = {
      PATH,
      NODE_COMPILE_CACHE,
      SHELL: '/bin/bash',
      TOOL: program,
      CTL: this.#etcdctl,
      ENDPOINT: this.member.endpoint,
    };
    const child = spawn(starter, words, { cwd, env: variables, detached: true });
    const printed = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const) {
      child[name].setEncoding('latin1').on('data', (text: string) => {
        printed[name] += text;
      });
    }
    const signal = (name: NodeJS.Signals, whom = 'tool') => {
      if (whom === 'tool') child.kill(name);
      else if (child.pid !== undefined) process.kill(-child.pid, name);
    };
    const type = (text: Bytes) => void child.stdin.write(bufferOf(fill(text)));
    const limit = { signal: AbortSignal.timeout(runMsMax) };
    const [exited, closed] = [once(child, 'exit', limit), once(child, 'close', limit)];
    child.stdin.on('error', () => {});
    // In a transaction, etcdctl takes for a missing value whatever it has not buffered yet, so its input comes at once.
    for (const part of this.#whose === 'ours' ? input : [input.join('')]) type(part);
    if (meanwhile === undefined) child.stdin.end();
    const until = async (holds: () => boolean | Promise<boolean>) => {
      while (!(await holds())) await setTimeout(10, undefined, limit);
    };
    const acting = meanwhile?.({
      type,
      signal,
      exited: () => exited,
      go: () => writeFileSync(join(cwd, 'go'), ''),
      printed: (text) => until(() => (printed.stdout + printed.stderr).includes(text)),
      calledSilent: () => until(() => this.#isSilentCalled),
      isQueued: async (prefix, count) => {
        const range = { key: base64(prefix), range_end: base64(`${prefix}\xff`) };
        await until(async () => (await this.#call('kv/range', range)).kvs?.length === count);
        // etcdctl leaves its key behind if the signal comes before it has read the response to its put.
        const metrics = async () => (await fetch(`${this.member.endpoint}/metrics`)).text();
        await until(async () => /^etcd_debugging_mvcc_watcher_total [1-9]/m.test(await metrics()));
      },
    });
    try {
      const [[code, bySignal]] = await Promise.all([closed, exited, acting]);
      return { status: code ?? bySignal, ...printed };
    } catch (cause) {
      if (!child.stdout.closed) signal('SIGKILL', 'group');
      throw new Error(`${this.#whose} is stuck in ${JSON.stringify({ args, ...printed })}`, { cause });
    } finally {
      rmSync(cwd, { recursive: true });
    }
  }

  /** Whether this is the password of `u`, which then gets its first one again. */
  async #accepts(password: string): Promise<boolean> {
    await this.#call('auth/enable');
    const { token } = await this.#call('auth/authenticate', { name: 'u', password }).catch((): Response => ({}));
    await this.#call(
      'auth/disable',
      {},
      (await this.#call('auth/authenticate', { name: 'root', password: 'root' })).token,
    );
    await this.#call('auth/user/changepw', { name: 'u', password: 'u' });
    return token !== undefined;
  }

  /** Calls etcd's JSON gateway, so that no code of ours stands between the test and the stored bytes. */
  async #call(method: string, body: object = {}, token?: string): Promise<Response> {
    const options = { method: 'POST', headers: token ? { authorization: token } : {} };
    const call = request(`${this.member.endpoint}/v3/${method}`, options).end(JSON.stringify(body));
    const [response] = await once(call, 'response');
    const reply = await text(response);
    if (response.statusCode !== 200) throw new Error(`${method}: ${reply}`);
    return JSON.parse(reply);
  }
}
