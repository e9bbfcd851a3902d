import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { damageColdValue, putColdValue } from './damage/cold-value.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { hasManyCases } from './programs/cases.ts';

type Three = readonly [MemberProcess, MemberProcess, MemberProcess];

const patience = { timeout: 120_000, interval: 100 };
const canMount = spawnSync('unshare', ['-rm', 'true']).status === 0;

async function withClient<T>({ endpoint }: MemberProcess, use: (client: KvClient) => Promise<T>): Promise<T> {
  const client = new KvClient(endpoint);
  return use(client).finally(() => client.close());
}

async function write(member: MemberProcess, count: number): Promise<void> {
  await withClient(member, async (client) => {
    for (let at = 0; at < count; at++) await vi.waitFor(() => client.put(`k/${at}`, 'v'.repeat(300)), patience);
  });
}

async function keysOf(member: MemberProcess): Promise<number> {
  await member.ready();
  return vi.waitFor(() => withClient(member, async (client) => (await client.range('k/')).size), patience);
}

/** Keeps a copy of a path in the data directory, and returns a function that puts it back. */
function keep({ dataDir, folder }: MemberProcess, path: string): () => void {
  cpSync(join(dataDir, path), join(folder, 'older'), { recursive: true });
  return () => {
    rmSync(join(dataDir, path), { recursive: true });
    cpSync(join(folder, 'older'), join(dataDir, path), { recursive: true });
  };
}

function zero(path: string, startOf: (bytes: Buffer) => number, length: number): void {
  const bytes = readFileSync(path);
  writeFileSync(path, bytes.fill(0, startOf(bytes), startOf(bytes) + length));
}

describe('a member that may have lost what it acknowledged', { timeout: 300_000 }, () => {
  it('does not vote if its log has a hole, and its database has no header', async () => {
    await using cluster = await Cluster.start([{}, {}, {}]);
    const [complete, victim, lagging] = cluster.members as Three;
    await lagging.stop();
    await write(complete, 100);
    await Promise.all([complete.stop('SIGKILL'), victim.stop('SIGKILL')]);
    const wal = join(victim.dataDir, 'member/wal');
    const segment = join(wal, readdirSync(wal).find((name) => name.endsWith('.wal')) ?? '');
    zero(segment, (bytes) => bytes.indexOf('k/30') & ~4095, 4096);
    zero(join(victim.dataDir, 'member/snap/db'), () => 0, 8192);
    lagging.restart();
    await vi.waitFor(() => fetch(`${lagging.peerUrl}/version`), patience);
    victim.restart();
    expect(await victim.ended()).toMatchObject({ code: 1 });
    expect(victim.log.tail()).toMatch(/the log is damaged.*quoratectl member replace/);
    complete.restart();
    for (const member of cluster.members.filter(({ isRunning }) => isRunning)) expect(await keysOf(member)).toBe(100);
  });

  it.each([
    ['the last write of its log', /the log is damaged.*was synced up to/],
    ['its disk', /has already been bootstrapped.*quoratectl member replace/],
  ])('stops if it has lost %s, and makes no majority with a member that lags', async (loss, message) => {
    await using cluster = await Cluster.start([{}, {}, {}]);
    const [complete, victim, lagging] = cluster.members as Three;
    await write(lagging, 1);
    await lagging.stop();
    await write(complete, 10);
    const wal = join(victim.dataDir, 'member/wal');
    const segment = join(wal, readdirSync(wal).find((name) => name.endsWith('.wal')) ?? '');
    // The record of how far the log is synced follows it with a delay.
    const recorded = () => Number(readFileSync(join(wal, 'synced.tmp')).readBigUInt64LE(8));
    await vi.waitFor(() => expect(readFileSync(segment).subarray(0, recorded()).includes('k/9')).toBe(true), patience);
    await Promise.all([complete.stop('SIGKILL'), victim.stop('SIGKILL')]);
    if (loss === 'its disk') await victim.wipe();
    else zero(segment, (bytes) => bytes.indexOf('k/9') & ~511, 4096);
    victim.restart();
    if (loss === 'its disk') await vi.waitFor(() => fetch(`${victim.peerUrl}/version`), patience);
    lagging.restart();
    expect(await victim.ended()).toMatchObject({ code: 1 });
    expect(victim.log.tail()).toMatch(message);
    complete.restart();
    expect(await keysOf(lagging)).toBe(10);
  });

  it.each(hasManyCases ? [49, 0] : [0])(
    'does not take a flipped bit beside a sector of zeros for a torn write, with %i writes after it',
    async (later) => {
      await using member = await MemberProcess.single();
      await withClient(member, (client) => client.put('zeros', `marker${'.'.repeat(1024)}${'\0'.repeat(1024)}.`));
      await write(member, later);
      await member.stop('SIGKILL');
      const wal = join(member.dataDir, 'member/wal');
      const segment = join(wal, readdirSync(wal).find((name) => name.endsWith('.wal')) ?? '');
      const bytes = readFileSync(segment);
      bytes.write('l', bytes.indexOf('marker'));
      writeFileSync(segment, bytes);
      // As in a log of etcd's, only the records themselves show the damage.
      rmSync(join(wal, 'synced.tmp'), { force: true });
      member.restart();
      expect(await member.ended()).toMatchObject({ code: 1 });
      expect(member.log.tail()).toMatch(/the log is damaged.*the checksum does not match the data/);
      expect(readFileSync(segment).equals(bytes)).toBe(true);
    },
  );
});

describe('a member with its log', { timeout: 300_000 }, () => {
  it('repairs an older database, and a deleted member/snap', async () => {
    const options = { flags: ['--snapshot-count=5'] };
    await using cluster = await Cluster.start([options, options, options]);
    const [victim] = cluster.members as Three;
    await victim.stop();
    const rollBack = keep(victim, 'member/snap/db');
    victim.restart();
    await victim.ready();
    await write(victim, 40);
    for (const fault of [rollBack, () => rmSync(join(victim.dataDir, 'member/snap'), { recursive: true })]) {
      await victim.stop();
      fault();
      victim.restart();
      expect(await keysOf(victim)).toBe(40);
    }
    expect(victim.log.raw.filter((line) => line.includes('replaced the damaged database'))).toHaveLength(2);
  });

  it('keeps every database that it has set aside while no comparison can confirm the copy', async () => {
    await using cluster = await Cluster.start([{}, {}, {}]);
    const [victim, , third] = cluster.members as Three;
    await withClient(victim, (client) => putColdValue((key, value) => client.put(key, value)));
    await third.stop();
    for (let repair = 0; repair < 2; repair++) {
      await victim.stop();
      await damageColdValue(victim);
      victim.restart();
      await victim.ready();
    }
    expect(readdirSync(join(victim.dataDir, 'member/snap'))).toEqual(
      expect.arrayContaining(['db.damaged', 'db.damaged-2']),
    );
  });
});

it.runIf(canMount)('a missing bind mount does not pass for a lost disk', { timeout: 300_000 }, async () => {
  const options = { flags: ['--auto-replace'] };
  await using cluster = await Cluster.start([options, options, options]);
  const [member] = cluster.members as Three;
  await member.stop();
  const source = join(member.folder, 'elsewhere');
  cpSync(member.dataDir, source, { recursive: true });
  await member.wipe();
  mkdirSync(member.dataDir, { recursive: true });
  member.startThrough([
    'unshare',
    '-rm',
    'sh',
    '-c',
    'mount --bind "$1" "$2" && shift 2 && exec "$@"',
    'sh',
    source,
    member.dataDir,
  ]);
  member.restart();
  await member.ready();
  await member.stop();
  member.startThrough([]);
  member.restart();
  expect(await member.ended()).toMatchObject({ code: 1 });
  expect(member.log.tail()).toContain(`nothing shows that the disk for ${member.dataDir} is mounted`);
});
