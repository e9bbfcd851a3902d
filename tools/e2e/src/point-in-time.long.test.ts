import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { EtcdClient } from '@quorate/client';
import { findRealEtcd } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const etcd = findRealEtcd('etcd', '3.5');
const program = inRepository('bin/quoratectl');
let root: string;

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorate-point-in-time-'));
});
afterAll(() => rm(root, { recursive: true }));

const environment = () => ({ PATH: process.env.PATH, HOME: root });
const backup = (...words: string[]) => promisify(execFile)(program, ['backup', ...words], { env: environment() });
const clientOf = ({ endpoint }: MemberProcess) => new EtcdClient({ endpoints: endpoint, callTimeoutMs: 60_000 });

/** Restores the data directories of a new cluster and starts it. The first restore prints `flag` for the others. */
async function restored(
  members: readonly MemberProcess[],
  target: string,
  chosen: string[] = [],
  flag: 'point' | 'revision' = 'point',
): Promise<string> {
  const patterns = { point: /^Use --point (\S+) for the other members\.$/m, revision: /^Restored revision (\d+) /m };
  let printed: string | undefined;
  for (const member of members) {
    const [, value] = patterns[flag].exec(printed ?? '') ?? [];
    if (printed !== undefined && value === undefined) throw new Error(`no --${flag} in ${printed}`);
    const words = [`--from=${target}`, ...member.restoreFlags(members), ...(value ? [`--${flag}=${value}`] : chosen)];
    const { stdout } = await backup('restore', ...words);
    printed ??= stdout;
  }
  for (const member of members) member.start(members);
  await Promise.all(members.map((member) => member.ready()));
  return printed ?? '';
}

describe.concurrent('point-in-time recovery', { timeout: 300_000 }, () => {
  it('gives three members the role and the lease of a time, and the last write before a stop', async ({ expect }) => {
    const target = join(root, 'three');
    await using original = await MemberProcess.single({ flags: [`--backup-to=${target}`] });
    await using client = clientOf(original);
    await client.kv.put('a', '1');
    await expect.poll(async () => (await backup('list', `--from=${target}`)).stdout).toContain('MB');
    await client.auth.roles.add('reader');
    const { id } = await client.leases.grant(3600);
    await setTimeout(2500);
    const at = new Date().toISOString();
    await client.auth.roles.delete('reader');
    await client.leases.revoke(id);
    await setTimeout(1500);
    await client.kv.put('last', 'write');
    await original.stop();

    const latest = await backup('restore', `--from=${target}`, '--revision=2', `--data-dir=${join(root, 'latest')}`);
    expect(latest.stderr).toMatch(/different states at revision 2, and this is the latest. Choose an earlier one with/);
    await using first = await MemberProcess.prepare({ name: 'first' });
    await using second = await MemberProcess.prepare({ name: 'second' });
    await using third = await MemberProcess.prepare({ name: 'third' });
    const printed = await restored([first, second, third], target, [`--at=${at}`]);
    expect(printed).toMatch(
      /^Recovery point \S+ of \S+: 1 revision and \d+ s before the newest known write \(revision 3,/m,
    );
    for (const member of [first, second, third]) {
      await using each = clientOf(member);
      expect(await each.auth.roles.list()).toEqual(['reader']);
      expect(await each.leases.list()).toEqual([id]);
    }
  });

  it('restores the other members with the printed revision, although a lease began in it', async ({ expect }) => {
    const target = join(root, 'by-revision');
    await using original = await MemberProcess.single({ flags: [`--backup-to=${target}`] });
    await using client = clientOf(original);
    await expect.poll(async () => (await backup('list', `--from=${target}`)).stdout).toContain('MB');
    await client.kv.put('a', '1');
    const { id } = await client.leases.grant(3600);
    await original.stop();
    await using first = await MemberProcess.prepare({ name: 'first' });
    await using second = await MemberProcess.prepare({ name: 'second' });
    await restored([first, second], target, [], 'revision');
    for (const member of [first, second]) {
      await using each = clientOf(member);
      expect(await each.leases.list()).toEqual([id]);
    }
  });

  it('takes a base backup on request and after damage, and falls back to an older one', async ({ expect }) => {
    const target = join(root, 'damaged');
    await using member = await MemberProcess.single({ flags: [`--backup-to=${target}`] });
    await using client = clientOf(member);
    const endpoints = `--endpoints=${member.endpoint}`;
    await client.auth.users.add('someone', 'password');
    await client.kv.put('a', '1');
    const { header } = await client.maintenance.status();
    const clusterId = header?.clusterId.toString(16) ?? '';
    expect((await backup('verify', endpoints, `--cluster=${clusterId}`)).stdout).toContain('equals the cluster');
    await expect(backup('verify', endpoints, '--cluster=1234')).rejects.toThrow('not of 0000000000001234');
    expect((await backup('base', endpoints)).stdout).toContain('Stored a base backup of revision 2');

    const bases = async () => (await readdir(target, { recursive: true })).filter((name) => name.endsWith('.last'));
    const times = await Promise.all(
      (await bases()).map(async (name) => ({ name, ...(await stat(join(target, name))) })),
    );
    const newest = join(target, times.sort((a, b) => b.mtimeMs - a.mtimeMs)[0]?.name ?? '');
    await writeFile(newest, (await readFile(newest)).fill(7, 100, 104));
    const { stderr } = await backup('restore', `--from=${target}`, `--data-dir=${join(root, 'older')}`);
    expect(stderr).toMatch(/is damaged between bytes .*trying without it/);
    await expect(backup('verify', endpoints)).rejects.toThrow('is damaged');
    await expect.poll(bases, { timeout: 90_000 }).toHaveLength(3);
    expect((await backup('verify', endpoints)).stdout).toContain('equals the cluster');
  });

  it('gives a cluster that takes writes within its quota, however much was written', async ({ expect }) => {
    const [target, quota] = [join(root, 'churn'), `--quota-backend-bytes=${16 * 1024 ** 2}`];
    await using original = await MemberProcess.single({ flags: [`--backup-to=${target}`, quota] });
    await using client = clientOf(original);
    for (let round = 0; round < 30; round++) {
      const value = Buffer.alloc(10_000, round);
      await Promise.all(Array.from({ length: 150 }, (_, key) => client.kv.put(`key-${key}`, value)));
      await client.kv.compact((await client.kv.range('none')).revision, { physical: true });
    }
    await original.stop();
    await using member = await MemberProcess.prepare({ flags: [quota] });
    await restored([member], target, ['--bump-revision=0']);
    await using next = clientOf(member);
    await next.kv.put('first', 'write');
    expect((await next.kv.get('key-149'))?.value[0]).toBe(29);
    expect((await next.maintenance.status()).dbSize).toBeLessThan(4_000_000);
  });

  it.runIf('path' in etcd)(
    "of etcd's own member has its first revision, its users and its last write",
    async ({ expect }) => {
      const target = join(root, 'etcd');
      await using original = await MemberProcess.single({ kind: 'etcd', program: 'path' in etcd ? [etcd.path] : [] });
      await using client = clientOf(original);
      const endpoints = `--endpoints=${original.endpoint}`;
      const child = spawn(program, ['backup', 'run', `--to=${target}`, endpoints], {
        env: environment(),
        stdio: 'ignore',
      });
      const ended = once(child, 'exit');
      try {
        await expect.poll(async () => (await backup('list', `--from=${target}`)).stdout).toMatch(/, 1, 1, /);
        await client.auth.users.add('someone', 'password');
        await client.kv.put('leased', '', { lease: (await client.leases.grant(3600)).id });
        expect((await backup('verify', `--from=${target}`, endpoints)).stdout).toContain('equals the cluster');
        await client.auth.roles.add('reader');
        await client.kv.put('last', 'write');
      } finally {
        child.kill('SIGTERM');
        await ended;
      }
      await using member = await MemberProcess.prepare();
      await restored([member], target);
      await using next = clientOf(member);
      expect(await next.kv.getText('last')).toBe('write');
      expect([await next.auth.users.list(), await next.auth.roles.list()]).toEqual([['someone'], ['reader']]);
      expect(await next.leases.list()).toEqual(await client.leases.list());
    },
  );
});
