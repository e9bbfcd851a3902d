import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { BackupError, FolderTarget } from '@quorate/backup';
import { copyMirror, EtcdClient, op, prefix, text } from '@quorate/client';
import { loadTool, runCtl } from '@quorate/ctl';
import { NodeDisk } from '@quorate/node-ports';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { inRepository, MemberProcess } from './harness.ts';
import { runTool } from './run-tool.ts';
import { type Intercept, interceptedFetch, type Status, startWriteProxy } from './write-proxy.ts';

let member: MemberProcess;
let client: EtcdClient;
/** The revision at which the keys had their wanted values, as the backup does. */
let revision: number;

const keysBelow = (folder: string, count: number) => Array.from({ length: count }, (_, at) => `${folder}${100 + at}`);
/** A recovery writes each namespace in a step of its own. */
const wanted = JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a', uid: 'a' } });
const putAll = (keys: readonly string[]) =>
  client.kv
    .txn()
    .do(...keys.map((key) => op.put(key, wanted)))
    .commit();

beforeAll(async () => {
  member = await MemberProcess.prepare();
  member.startWith([`--initial-cluster=m1=${member.peerUrl}`, `--backup-to=file://${member.folder}/backups`]);
  await member.ready();
  client = new EtcdClient({ endpoints: member.endpoint });
  const [mine, theirs] = [await client.leases.grant(3600), await client.leases.grant(3600)];
  await client.kv.put('red/leased', 'r', { lease: mine });
  await client.kv.put('blue/leased', 'b', { lease: theirs });
  ({ revision } = await putAll(keysBelow('to/', 3)));
  await vi.waitUntil(async () => (await run(`backup diff ${recoveryPoint()}`)).code === 0, {
    timeout: 60_000,
    interval: 200,
  });
});

afterAll(async () => {
  await client?.close();
  await member?.[Symbol.asyncDispose]();
});

const recoveryPoint = () => `--from ${member.folder}/backups --revision ${revision}`;

async function run(line: string, endpoint = member.endpoint, interrupted = new AbortController().signal, input = '') {
  const said = { stdout: '', stderr: '' };
  const output = (name: keyof typeof said) => ({
    isTerminal: false,
    columns: 80,
    write(data: string | Uint8Array) {
      said[name] += Buffer.from(data);
    },
  });
  const io = {
    stdin: Readable.from([input]),
    stdout: output('stdout'),
    stderr: output('stderr'),
    env: {},
    interrupted,
  };
  const words = ['--endpoints', endpoint, ...line.split(' ')];
  return { code: await runCtl(await loadTool('quoratectl'), words, io), ...said };
}

/** What a writer says when it has ended. */
interface Account {
  /** Its exit code, or what that would be. */
  readonly code: number;
  readonly written: number;
  /** Whether it says that more may have been written. */
  readonly hasDoubt: boolean;
  /** The keys that it names as not known to be written, if it names any. */
  readonly named?: readonly string[];
}

interface Attempt {
  readonly keys: readonly string[];
  /** Of the proxy. */
  readonly endpoint: string;
  readonly intercept: Intercept;
  readonly signal: AbortSignal;
}

interface Writer {
  readonly name: string;
  readonly keyCount: number;
  readonly stepKeys: number;
  /** What it does about a key that somebody else writes meanwhile. */
  readonly onConflict: 'stops' | 'skips' | 'overwrites';
  write(attempt: Attempt): Promise<Account>;
}

function accountOf({ code, stdout, stderr }: Awaited<ReturnType<typeof run>>, count: RegExp): Account {
  const named = [...stderr.matchAll(/^(?:not written|changed by|may have been).*: (to\/\d+)$/gm)].map(
    ([, key]) => `${key}`,
  );
  const written = Number(count.exec(stdout + stderr)?.[1]);
  return { code, written, named, hasDoubt: /may have been written|At least/.test(stderr) };
}

const writers: readonly Writer[] = [
  {
    name: 'import',
    keyCount: 130,
    stepKeys: 64,
    onConflict: 'stops',
    async write({ keys, endpoint, signal }) {
      const result = await run(
        'import -',
        endpoint,
        signal,
        JSON.stringify(keys.map((key) => ({ key, value: wanted }))),
      );
      const account = accountOf(result, /(\d+) keys? written/);
      const listed = keys.filter((key) => !account.named?.includes(key));
      expect(result.stdout).toBe(listed.map((key) => `created ${key}\n`).join(''));
      return account;
    },
  },
  {
    name: 'backup recover',
    keyCount: 3,
    stepKeys: 1,
    onConflict: 'skips',
    async write({ endpoint, signal }) {
      const result = await run(`backup recover ${recoveryPoint()} --prefix to/ --overwrite --yes`, endpoint, signal);
      return accountOf(result, /(\d+)(?: of 3 keys are recovered| keys; the cluster)/);
    },
  },
  {
    name: 'history --restore',
    keyCount: 1,
    stepKeys: 1,
    onConflict: 'stops',
    async write({ keys, endpoint, signal }) {
      const { code, stdout, stderr } = await run(`history ${keys[0]} --restore ${revision}`, endpoint, signal);
      return { code, written: Number(stdout === 'OK\n'), hasDoubt: stderr.includes('may have been written') };
    },
  },
  {
    name: 'make-mirror',
    keyCount: 6,
    stepKeys: 2,
    onConflict: 'overwrites',
    async write({ keys, endpoint, signal }) {
      const line = `make-mirror ${endpoint} --prefix from/ --dest-prefix to/ --max-txn-ops 2`;
      const { code, stderr } = await run(line, member.endpoint, signal);
      const written = code === 0 ? keys.length : Number(/(\d+) keys? written/.exec(stderr)?.[1]);
      return { code, written, hasDoubt: stderr.includes('At least') };
    },
  },
  {
    name: 'copyMirror',
    keyCount: 6,
    stepKeys: 2,
    onConflict: 'overwrites',
    async write({ endpoint, signal }) {
      await using far = new EtcdClient({ endpoints: endpoint });
      const account = { code: 5, written: 0, hasDoubt: false };
      await copyMirror(client, far.kv, {
        prefix: 'from/',
        destinationPrefix: 'to/',
        operationsMax: 2,
        signal,
        callOptions: { signal: AbortSignal.timeout(60_000) },
        onProgress: (count) => Object.assign(account, { written: account.written + count }),
        onCopied: () => Object.assign(account, { code: 0 }),
      }).catch((error) => Object.assign(account, { code: 1, hasDoubt: error.mayHaveExecuted }));
      return account;
    },
  },
  {
    name: 'the console',
    keyCount: 250,
    stepKeys: 100,
    onConflict: 'stops',
    async write({ keys, intercept, signal }) {
      vi.stubGlobal('sessionStorage', { getItem: () => null });
      vi.stubGlobal('fetch', interceptedFetch(member.endpoint, intercept));
      onTestFinished(() => void vi.unstubAllGlobals());
      const { writeEntries } = await import(inRepository('packages/console/src/page/keys/many/write-entries.ts'));
      const entries = Readable.from([keys.map((key) => ({ key: Buffer.from(key), value: Buffer.from(wanted) }))]);
      let written = 0;
      const preview = keys.map(() => ({ modRevision: 0 }));
      const error = await writeEntries(entries, preview, signal, (done: number) => {
        written = done;
      }).catch(String);
      const code = error ? 1 : written < keys.length ? 5 : 0;
      return { code, written, hasDoubt: `${error}`.includes('may have been written') };
    },
  },
];

interface Scene {
  readonly key: string;
  send(): Promise<void>;
  interrupt(): void;
}

const timedOut = { code: 14, message: 'etcdserver: request timed out' };

/** What happens to the first transaction that writes the chosen key. Returns the status that the writer gets. */
const faults = {
  async 'an interruption'({ send, interrupt }) {
    interrupt();
    await send();
    return undefined;
  },
  'a refusal': async () => ({ code: 7, message: 'etcdserver: permission denied' }),
  async 'a full quota'({ send }) {
    await send();
    return { code: 8, message: 'etcdserver: mvcc: database space exceeded' };
  },
  async "somebody else's late write"({ key, send }) {
    await client.kv.put(key, 'theirs');
    await send();
    return undefined;
  },
  async 'a lost response'({ send }) {
    await send();
    return timedOut;
  },
  'its own late write': async () => timedOut,
  'its own late write without a leader': async () => ({ code: 4, message: 'context deadline exceeded' }),
} satisfies Record<string, (scene: Scene) => Promise<Status | undefined>>;

async function storedKeys(): Promise<readonly string[]> {
  const { kvs } = await client.kv.range(prefix('to/'));
  return kvs.filter(({ value }) => text(value) === wanted).map(({ key }) => text(key));
}

/** Starts a writer, with a fault for one of its keys. */
async function begin(writer: Writer, fault: (scene: Scene) => Promise<Status | undefined>, index: number) {
  const keys = keysBelow('to/', writer.keyCount);
  const key = keys[index] ?? '';
  await client.kv.delete(prefix('to/'));
  await client.kv.delete(prefix('from/'));
  await putAll(keysBelow('from/', 6));
  const stop = new AbortController();
  const interrupt = () => stop.abort('SIGINT');
  let held: (() => Promise<void>) | undefined;
  const intercept: Intercept = async (written, send) => {
    if (held !== undefined || !written.includes(key)) return void (await send());
    held = send;
    return await fault({ key, send, interrupt });
  };
  const proxy = await startWriteProxy(member.endpoint, intercept);
  const account = writer.write({ keys, endpoint: proxy.endpoint, intercept, signal: stop.signal });
  onTestFinished(async () => {
    interrupt();
    await account.catch(() => {});
    proxy[Symbol.dispose]();
  });
  return { keys, key, account, interrupt, sendAgain: async () => await held?.() };
}

describe.each(writers)('$name', (writer) => {
  const { keyCount, stepKeys, onConflict } = writer;
  const indexes = [...new Set([0, Math.floor(keyCount / 2), keyCount - 1])];
  const cases = Object.entries(faults).flatMap(([name, fault]) =>
    indexes.map((index) => [name, index, fault] as const),
  );

  it.each(cases)('says what it has written after %s at key %i', async (name, index, fault) => {
    const { keys, key, account, interrupt, sendAgain } = await begin(writer, fault, index);
    const endOfStep = Math.min(keyCount, (Math.floor(index / stepKeys) + 1) * stepKeys);
    const isConflict = name === "somebody else's late write";
    const isLate = name.startsWith('its own late write');
    const goesOn = onConflict === 'overwrites' && (isConflict || name === 'a lost response' || isLate);
    if (goesOn) {
      await expect.poll(storedKeys, { interval: 10 }).toEqual(keys);
      await client.kv.put(key.replace('to/', 'from/'), 'newer');
      await expect.poll(() => client.kv.getText(key), { interval: 10 }).toBe('newer');
      await sendAgain();
      expect(await client.kv.getText(key)).toBe('newer');
      interrupt();
      expect(await account).toMatchObject({ code: 0 });
      return;
    }
    const { code, written, hasDoubt, named } = await account;
    const stored = await storedKeys();
    // Only a mirror does not look what an error has left.
    expect(hasDoubt).toBe(isLate || (name === 'a full quota' && onConflict === 'overwrites'));
    if (hasDoubt) expect(written).toBeLessThanOrEqual(stored.length);
    else expect(written).toBe(stored.length);
    if (named) expect(named.toSorted()).toEqual(keys.filter((each) => !stored.includes(each)));
    const isSkipped = isConflict && onConflict === 'skips';
    if (isSkipped) expect([code, stored.length]).toEqual([0, keyCount - 1]);
    else expect(stored.length).toBeLessThanOrEqual(endOfStep);
    if (name === 'an interruption') expect([code, written]).toEqual([endOfStep < keyCount ? 5 : 0, endOfStep]);
    else if (!isSkipped && stored.length < keyCount) expect(code).toBe(1);
    if (!isConflict) await client.kv.put(key, 'theirs');
    await sendAgain();
    expect(await client.kv.getText(key)).toBe('theirs');
  });
});

const [, recover, , , mirror] = writers as readonly [Writer, Writer, Writer, Writer, Writer];

it('a mirror deletes a key again that a late write has brought back, but not one of somebody else', async () => {
  const { keys, account, interrupt, sendAgain } = await begin(mirror, faults['its own late write'], 0);
  await expect.poll(storedKeys).toEqual(keys);
  await client.kv.delete(prefix('from/'));
  await expect.poll(storedKeys).toEqual([]);
  const { revision: before } = await client.kv.range('to/100');
  await sendAgain();
  await client.kv.put('to/100', 'theirs');
  expect(await client.kv.getText('to/101', { revision: before + 1 })).toBe(wanted);
  await expect.poll(storedKeys).toEqual([]);
  expect(await client.kv.getText('to/100')).toBe('theirs');
  interrupt();
  await account;
});

it('an interrupted command does not wait for ever for a response', async () => {
  const { account } = await begin(recover, ({ interrupt }) => new Promise(interrupt), 1);
  expect(await account).toEqual({ code: 5, written: 1, hasDoubt: true, named: ['to/102', 'to/101'] });
});

it("the API carries out a recovery's preview, and says which keys have changed since", async () => {
  await client.kv.delete(prefix('to/'));
  const request = { moment: { revision }, keys: [{ key: btoa('to/'), range_end: btoa('to0') }], overwrite: true };
  const ask = async (more: object) => {
    const body = JSON.stringify({ ...request, ...more });
    const response = await fetch(`${member.endpoint}/v3/backup/recover`, { method: 'POST', body });
    return (await response.json()) as { header: { revision: string }; keys?: readonly { action?: string }[] };
  };
  await client.kv.put('to/102', wanted);
  await expect.poll(async () => (await ask({ dry_run: true })).keys).toHaveLength(2);
  const { header } = await ask({ dry_run: true });
  await client.kv.put('to/100', 'theirs');
  await client.kv.put('to/102', 'theirs');
  const { keys = [] } = await ask({ preview_revision: header.revision });
  expect(keys.map(({ action = 'PUT_BACK' }) => action)).toEqual(['KEEP', 'PUT_BACK']);
  expect(await storedKeys()).toEqual(['to/101']);
});

it.each([
  ['quoratectl', 'input'],
  ['etcdctl', ''],
] as const)('the command of `%s lock` reads "%s"', async (tool, stdout) => {
  const args = ['--endpoints', member.endpoint, 'lock', 'L', 'cat'];
  expect(await runTool('ours', tool, args, { stdin: 'input' })).toMatchObject({ stdout: Buffer.from(stdout) });
});

it('a mirror that is started again does not keep a key that was deleted meanwhile', async () => {
  await putAll(['source/a', 'copy/a', 'copy/b']);
  const line = `make-mirror ${member.endpoint} --prefix source/ --dest-prefix copy/`;
  const stderr = expect.stringMatching(/^Error: .* such as copy\/b. Add --extra-keys=delete/);
  expect(await run(line)).toMatchObject({ code: 1, stderr });
  const stop = new AbortController();
  const mirroring = run(`${line} --extra-keys=delete`, member.endpoint, stop.signal);
  await expect
    .poll(async () => (await client.kv.range(prefix('copy/'))).kvs.map(({ key }) => text(key)))
    .toEqual(['copy/a']);
  stop.abort('SIGINT');
  await mirroring;
});

it('history --restore writes the lease that the key had, and refuses if that has ended', async () => {
  const [lease, other] = [await client.leases.grant(3600), await client.leases.grant(3600)];
  const permanent = await client.kv.put('leased', 'old');
  const leased = await client.kv.put('leased', 'old', { lease });
  await client.kv.put('leased', 'new', { lease: other });
  const restore = ({ revision }: typeof leased, flag = '') => run(`history leased --restore ${revision}${flag}`);
  expect(await restore(leased)).toMatchObject({ code: 0, stderr: '' });
  expect(await client.kv.get('leased')).toMatchObject({ lease: lease.id });
  await restore(permanent);
  expect(await client.kv.get('leased')).toMatchObject({ lease: 0n });
  await restore(leased);
  await lease.revoke();
  expect(await restore(leased)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/has ended.*--without-leases/s),
  });
  expect(await client.kv.get('leased')).toBeUndefined();
  await restore(leased, ' --without-leases');
  expect(await client.kv.get('leased')).toMatchObject({ lease: 0n });
});

it.each(['jsonl', 'yaml', 'json', 'json --decode', 'csv'])('import of %s holds no lock for ever', async (format) => {
  const [lease, other] = [await client.leases.grant(3600), await client.leases.grant(3600)];
  await client.kv.put('lock/a', 'old', { lease });
  await client.kv.put('lock/permanent', 'old');
  const exported = await run(`get --prefix lock/ -w ${format}`);
  expect(exported.stderr).toBe('');
  const imported = (flag = '') => run(`import -${flag}`, member.endpoint, undefined, exported.stdout);
  const leases = async () => (await client.kv.range(prefix('lock/'))).kvs.map(({ lease }) => lease);
  await client.kv.delete('lock/a');
  await client.kv.put('lock/permanent', 'old', { lease: other });
  expect(await imported()).toMatchObject({ code: 0, stdout: 'created lock/a\nchanged lock/permanent\n' });
  expect(await leases()).toEqual([lease.id, 0n]);
  await lease.revoke();
  expect(await imported()).toMatchObject({
    code: 0,
    stdout: 'left out lock/a\n',
    stderr: expect.stringMatching(/^0 keys written, 1 had .*\n1 key left out.*--without-leases/),
  });
  expect(await leases()).toEqual([0n]);
  await imported(' --without-leases');
  expect(await leases()).toEqual([0n, 0n]);
});

/** What happens to a call of a backup target, and the exit code that follows. */
const targetFaults = [
  ['an interruption', 5, (interrupt: () => void) => new Promise<never>(interrupt)],
  ['a refusal', 1, () => Promise.reject(new BackupError('target', 'access denied'))],
] as const;

describe.each(targetFaults)('after %s', (name, exitCode, fault) => {
  /** Runs a command with the fault from a call on. */
  async function runFaulty(line: string, method: 'get' | 'remove', isFaulty: (names: string) => boolean) {
    const stop = new AbortController();
    const real = FolderTarget.prototype[method] as (names: unknown) => Promise<never>;
    using _ = vi.spyOn(FolderTarget.prototype, method).mockImplementation(function (
      this: FolderTarget,
      names: unknown,
    ) {
      return isFaulty(`${names}`) ? fault(() => stop.abort('SIGINT')) : real.call(this, names);
    });
    return await run(line, member.endpoint, stop.signal);
  }

  it('at any read, backup restore leaves nothing, unless it has all that it needs', async () => {
    const codes: number[] = [];
    for (let good = 0; codes.at(-1) !== 0; good++) {
      const folder = `${member.folder}/restored-${exitCode}`;
      let calls = 0;
      const line = `backup restore ${recoveryPoint()} --data-dir ${folder}`;
      const { code, stderr } = await runFaulty(line, 'get', () => calls++ >= good);
      expect(existsSync(folder) && (await readdir(folder)).length > 0).toBe(code === 0);
      expect(stderr.includes('Nothing was restored')).toBe(code !== 0 && name === 'an interruption');
      codes.push(code);
    }
    expect(new Set(codes)).toEqual(new Set([exitCode, 0]));
  });

  it.each([0, 1, 2])('at timeline %i, backup remove says which are left', async (index) => {
    const from = `${member.folder}/ended-${exitCode}-${index}`;
    const target = new FolderTarget(new NodeDisk(), from);
    const [clusterId, ids] = ['c'.repeat(16), ['33333333', '22222222', '11111111']];
    for (const id of ids) {
      const base = 'bases/2-2-1000-1700000001000-1000-0-aaaaaaaa/000000-0-0.last';
      await target.put(`${clusterId}/00000${id[0]}-1700000000000-${id}/${base}`, new Uint8Array(0));
    }
    const line = `backup remove --from ${from} --cluster ${clusterId} --yes`;
    const { code, stderr } = await runFaulty(line, 'remove', (names) => names.includes(`${ids[index]}`));
    const states = ids.map((id) => new RegExp(`^(.*): timeline ${id}`, 'm').exec(stderr)?.[1]);
    const expected = ids.map((_, at) =>
      at < index ? 'removed' : at === index ? 'may be partly removed' : 'not removed',
    );
    expect([code, states, (await target.list('')).length]).toEqual([exitCode, expected, 3 - index]);
  });
});

describe('with rights on a prefix', () => {
  beforeAll(async () => {
    await client.kv.delete('red/leased');
    await client.kv.delete(prefix('to/'));
    await putAll(keysBelow('from/', 6));
    const grants = ['readwrite --prefix red/', 'read --prefix from/', 'write --prefix to/'];
    const lines = ['role add red', ...grants.map((grant) => `role grant-permission red ${grant}`), 'user add red:a'];
    for (const line of [...lines, 'user grant-role red red', 'user add root:a', 'auth enable']) await run(line);
  });

  it('a user recovers keys with their leases, although other keys have leases too', async () => {
    const { code, stdout, stderr } = await run(`backup recover ${recoveryPoint()} --prefix red/ --yes --user red:a`);
    expect([code, stderr, stdout]).toEqual([0, '', expect.stringContaining('Recovered 1 keys')]);
    expect((await run('get red/leased -w json --user red:a')).stdout).toContain('"lease"');
  });

  it('a mirror that keeps extra keys needs no right to read its destination', async () => {
    const stop = new AbortController();
    const line = `make-mirror ${member.endpoint} --prefix from/ --dest-prefix to/ --user red:a --dest-user red:a`;
    expect(await run(line)).toMatchObject({ code: 1, stderr: expect.stringMatching(/be read.*--extra-keys=keep/) });
    const mirroring = run(`${line} --extra-keys keep`, member.endpoint, stop.signal);
    await expect.poll(async () => (await run('get --prefix to/ --user root:a')).stdout).toContain('to/105');
    stop.abort('SIGINT');
    expect((await mirroring).code).toBe(0);
  });
});
