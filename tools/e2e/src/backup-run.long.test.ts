import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { mkdtemp, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { findRealEtcd } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findSeaweed, SeaweedServer } from './object-store/seaweed.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const etcd = findRealEtcd('etcd', '3.6');
const seaweed = findSeaweed();
const remark = ('missing' in etcd && etcd.missing) || (seaweed === undefined && 'no SeaweedFS and no micromamba');

/** Changes are stored after seconds, and a retry can come a minute later. */
const storedMsMax = 90_000;
/** Each test waits for that several times. */
const testMsMax = 6 * storedMsMax;

const title = `backups of etcd's own member${remark ? ` (SKIPPED: ${remark})` : ''}`;
describe.runIf(!remark)(title, { timeout: testMsMax }, () => {
  let store: SeaweedServer;
  let member: MemberProcess;
  let home: string;
  let environment: NodeJS.ProcessEnv;

  beforeAll(async () => {
    store = await SeaweedServer.start(seaweed as string);
    member = await MemberProcess.single({ kind: 'etcd', ...('path' in etcd ? { program: [etcd.path] } : {}) });
    home = await mkdtemp(join(tmpdir(), 'quorate-home-'));
    environment = {
      PATH: process.env.PATH,
      HOME: home,
      AWS_ACCESS_KEY_ID: SeaweedServer.accessKey,
      AWS_SECRET_ACCESS_KEY: SeaweedServer.secretKey,
    };
  });

  afterAll(async () => {
    await member?.[Symbol.asyncDispose]();
    await store?.[Symbol.asyncDispose]();
    if (home) await rm(home, { recursive: true });
  });

  const quoratectl = inRepository('bin/quoratectl');
  const put = (key: string) => {
    const body = JSON.stringify({ key: Buffer.from(key).toString('base64') });
    return fetch(`${member.endpoint}/v3/kv/put`, { method: 'POST', body });
  };
  const verify = async (place: string): Promise<string> => {
    const words = ['backup', 'verify', `--from=${place}`, `--endpoints=${member.endpoint}`];
    return (await promisify(execFile)(quoratectl, words, { env: environment })).stdout;
  };
  const remembered = () =>
    globSync(join(home, '.local/state/quorate/backup-places', '?'.repeat(32))).map((path) =>
      readFileSync(path, 'utf8'),
    );

  /** Runs `backup run` while `work` runs, which gets all that it has printed so far. */
  async function whileRunning(place: string, work: (printed: () => string) => Promise<void>): Promise<void> {
    const words = ['backup', 'run', `--to=${place}`, `--endpoints=${member.endpoint}`];
    const child: ChildProcess = spawn(quoratectl, words, { env: environment, stdio: ['ignore', 'pipe', 'pipe'] });
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        printed += text;
      });
    }
    const ended = once(child, 'exit');
    try {
      await expect.poll(() => printed, { timeout: storedMsMax }).toContain('Backing up cluster');
      await work(() => printed);
    } finally {
      child.kill('SIGINT');
      await ended;
    }
  }

  it('a bucket that was emptied meanwhile is reported, and gets new ones', async () => {
    const place = `s3://${SeaweedServer.bucket}/etcd?endpoint=http://127.0.0.1:${store.port}`;
    await put('a');
    await whileRunning(place, async (printed) => {
      await expect.poll(printed, { timeout: storedMsMax }).toContain('backed up the whole database');
      await put('b');
      expect(await verify(place)).toContain('The backup equals the cluster');
    });
    await put('c');
    await whileRunning(place, async (printed) => {
      expect(await verify(place)).toContain('The backup equals the cluster');
      expect(printed()).not.toMatch(/start over|new timeline/);
    });
    await store.empty('etcd');
    await whileRunning(place, async (printed) => {
      await expect.poll(printed, { timeout: storedMsMax }).toContain('backed up the whole database');
      expect(printed()).toContain('had backups of this cluster and has none any more');
      await put('d');
      expect(await verify(place)).toContain('The backup equals the cluster');
    });
  });

  it('a folder whose disk is not mounted gets none', async () => {
    const place = join(home, 'backups');
    await whileRunning(place, async (printed) => {
      await expect.poll(printed, { timeout: storedMsMax }).toContain('backed up the whole database');
      // The place is remembered a moment later.
      await expect.poll(remembered).toContainEqual(expect.stringContaining(place));
    });
    await rename(place, `${place}-elsewhere`);
    await whileRunning(place, async (printed) => {
      await expect.poll(printed, { timeout: storedMsMax }).toContain('mount its disk');
      await rename(`${place}-elsewhere`, place);
      await expect.poll(printed, { timeout: storedMsMax }).toContain('backups work again');
    });
  });
});
