import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { put } from './browser/gateway.ts';
import { gaugeOf } from './metrics/scrape.ts';
import { FaultyStore, type StoreFault } from './object-store/faulty-store.ts';
import { findSeaweed, SeaweedServer } from './object-store/seaweed.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const program = findSeaweed();
const run = promisify(execFile);

/** A fault lasts this long, and its backlog must be gone after the second time. In milliseconds. */
const faultMs = 12_000;
const caughtUpMsMax = 90_000;

describe.runIf(program)(`backups in S3${program ? '' : ' (SKIPPED: no SeaweedFS and no micromamba)'}`, () => {
  let server: SeaweedServer;
  let store: FaultyStore;
  let member: MemberProcess;
  const environment = {
    AWS_ACCESS_KEY_ID: SeaweedServer.accessKey,
    AWS_SECRET_ACCESS_KEY: SeaweedServer.secretKey,
  };

  beforeAll(async () => {
    server = await SeaweedServer.start(program as string);
    store = await FaultyStore.start(server.port);
    const place = `s3://${SeaweedServer.bucket}/some/cluster?endpoint=${store.url}`;
    member = await MemberProcess.single({ flags: [`--backup-to=${place}`], environment });
  });

  afterAll(async () => {
    await member?.[Symbol.asyncDispose]();
    await store?.[Symbol.asyncDispose]();
    await server?.[Symbol.asyncDispose]();
  });

  const quoratectl = async (...words: string[]): Promise<string> => {
    const args = ['backup', ...words, `--endpoints=${member.endpoint}`];
    return (await run(inRepository('bin/quoratectl'), args, { env: { ...process.env, ...environment } })).stdout;
  };

  /** Writes until `endMs`, and at least a hundred times. */
  async function write(endMs: number): Promise<void> {
    for (let n = 0; n < 100 || performance.now() < endMs; n++) {
      await put(member.endpoint, `key-${n % 50}`, 'x'.repeat(10_000));
      await sleep(20);
    }
  }

  const missingSeconds = () => gaugeOf(member, 'quorate_backup_missing_seconds');

  it('can be restored and verified', async () => {
    await write(performance.now() + 3_000);
    expect(await quoratectl('verify')).toContain('The backup equals the cluster');
    expect(await quoratectl('list')).toContain('MB');
  });

  const ctl = async (...words: string[]): Promise<string> =>
    (await run(inRepository('bin/quoratectl'), [...words, `--endpoints=${member.endpoint}`])).stdout;

  it('equal the cluster after a deletion and a compaction up to it', async () => {
    const { header } = JSON.parse(await ctl('del', '--prefix', 'key-1', '-w', 'json'));
    await ctl('compact', '--physical', `${header.revision}`);
    expect(await quoratectl('verify')).toContain(`The backup equals the cluster at revision ${header.revision}`);
  });

  it('show each key in one line, whatever bytes it has', async () => {
    const key = 'odd\ndeleted \x1b[2J';
    const { header } = JSON.parse(await ctl('put', key, 'value', '-w', 'json'));
    await ctl('del', key);
    await quoratectl('verify');
    const chosen = [`--revision=${header.revision}`, '--prefix=odd'];
    expect(await quoratectl('diff', ...chosen)).toBe('deleted odd\\ndeleted \\x1b[2J\n');
    expect(await quoratectl('recover', '--yes', ...chosen)).toContain('put back odd\\ndeleted \\x1b[2J\n');
  });

  it.each<StoreFault>(['silent', 'throttled', 'expired', 'interrupted'])(
    'catch up after the store was %s, and no write waits for it',
    async (fault) => {
      store.hits = 0;
      store.fault = fault;
      // The fault ends only after the last write, so writes that waited for the store would never finish.
      await write(performance.now() + faultMs);
      expect(store.hits).toBeGreaterThan(0);
      expect(await missingSeconds()).toBeGreaterThan(1);
      store.fault = undefined;
      await expect.poll(missingSeconds, { timeout: caughtUpMsMax, interval: 500 }).toBe(0);
      expect(await quoratectl('verify')).toContain('The backup equals the cluster');
    },
  );
});
