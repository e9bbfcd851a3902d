import { join } from 'node:path';
import { EtcdClient, prefix } from '@quorate/client';
import { createConnection } from '@quorate/client/raw';
import { services } from '@quorate/protocol';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { MemberProcess, startProxy } from './harness.ts';
import { runTool } from './run-tool.ts';

const widget = JSON.stringify({
  apiVersion: 'a.io/v1',
  kind: 'Widget',
  metadata: { uid: '1', managedFields: [{ manager: 'operator\x1b[2J', time: '2026-01-01T00:00:00Z' }] },
});

async function run(member: Pick<MemberProcess, 'endpoint'>, ...words: string[]) {
  const { code, stdout, stderr } = await runTool('ours', 'quoratectl', ['--endpoints', member.endpoint, ...words]);
  return { code, stdout: stdout.toString(), stderr };
}

async function counts(member: Pick<MemberProcess, 'endpoint'>, ...words: string[]): Promise<unknown> {
  const { stdout, stderr } = await run(member, 'usage', '-w', 'json', ...words);
  expect(stdout, stderr).not.toBe('');
  const json = JSON.parse(stdout, (name, value) => (name === 'growthBytes' ? undefined : value));
  const { total, largestKeys, rewrittenKeys, revision, compactRevision, isPartial } = json;
  return { total, largestKeys, rewrittenKeys, revision, compactRevision, isPartial };
}

/** One culprit of each kind, on both sides of a compaction. etcd sends history in batches of 1,000 revisions. */
async function plant({ endpoint }: MemberProcess): Promise<void> {
  await using client = new EtcdClient({ endpoints: endpoint });
  await client.kv.put('blobs/large', 'x'.repeat(300_000));
  await client.kv.put('gone', 'x');
  await client.kv.put(Uint8Array.of(0x1b, 0xff, 0x0a, 0x2f, 0x78), 'x');
  await client.kv.compact((await client.kv.delete('gone')).revision, { physical: true });
  await client.kv.put('/registry/a.io/widgets/shop/one', widget);
  for (let i = 0; i < 10; i++) await client.kv.put('jobs/state', 'x'.repeat(50_000));
  await Promise.all(Array.from({ length: 1_500 }, () => client.kv.put('many/same', 'x')));
  await client.kv.delete('many/same');
  await client.kv.put('plain', 'x');
}

async function addReader({ endpoint }: MemberProcess): Promise<void> {
  const commands = [
    'user add root:secret',
    'user grant-role root root',
    'user add ann:secret',
    'role add reader',
    'role grant-permission reader read jobs/ --prefix',
    'role grant-permission reader read plain',
    'role grant-permission reader write blobs/ --prefix',
    'user grant-role ann reader',
    'auth enable',
  ];
  for (const command of commands) await runTool('ours', 'quoratectl', ['--endpoints', endpoint, ...command.split(' ')]);
}

it('a member, its snapshot and etcd give the same counts, and a user sees only readable keys', async () => {
  await using ours = await MemberProcess.single({
    kind: 'quorate',
    flags: ['--bcrypt-cost=4', '--quota-prefix=jobs/=600KiB', '--quota-prefix=blobs/=1MiB'],
  });
  await using etcd = await MemberProcess.single({ kind: 'etcd', flags: ['--bcrypt-cost=4'] });
  await Promise.all([plant(ours), plant(etcd)]);

  const { stdout } = await run(ours, 'usage');
  expect(stdout).toMatch(/PREFIX\n +1 +48\.9 KiB +440 KiB +\+489 KiB {2}jobs\/\n +1 +293 KiB .* blobs\/\n/);
  expect(stdout).toContain('Warning: jobs/ takes 489 KiB, 81 % of its quota of 600 KiB.');
  expect(stdout).toContain('  /registry/a.io/widgets/shop/  (Widget by operator\\x1b[2J)\n');
  expect(stdout).toContain('  \\x1b\\xff\\x0a/\n');

  const expected = await counts(ours);
  expect(await counts(etcd)).toEqual(expected);
  expect(await counts(etcd, 'jobs/')).toEqual(await counts(ours, 'jobs/'));
  for (const member of [ours, etcd]) {
    const file = join(member.folder, 'snapshot.db');
    await run(member, 'snapshot', 'save', file);
    expect(await counts(member, '--file', file)).toEqual(expected);
  }
  const { dbSize, dbSizeInUse } = JSON.parse(
    (await run(etcd, 'usage', '-w=json', '--file', join(etcd.folder, 'snapshot.db'))).stdout,
  );
  expect(dbSizeInUse).toBeLessThan(dbSize);

  await Promise.all([addReader(ours), addReader(etcd)]);
  const seen = await counts(ours, '--user=ann:secret');
  expect(seen).toMatchObject({ isPartial: true, total: { keys: 2 } });
  expect(await counts(etcd, '--user=ann:secret')).toEqual(seen);
  expect((await run(ours, 'usage', '--user=ann:secret')).stdout).not.toContain('blobs');
  expect(await run(ours, 'usage')).toMatchObject({ code: 1, stdout: '' });
}, 120_000);

// etcd 3.6 shows its status, with its size, only to administrators.
it.each(['3.6', '3.7'] as const)(
  'reads a large etcd %s in a snapshot, and refuses to stall it if it cannot',
  async (release) => {
    const flags = ['--bcrypt-cost=4', '--unsafe-no-fsync'];
    await using etcd = await MemberProcess.single({ kind: 'etcd', program: [realEtcdProgram('etcd', release)], flags });
    await using proxy = await startProxy('grpc-proxy', [`--endpoints=${etcd.endpoint}`, '--namespace=jobs/']);
    await using client = new EtcdClient({ endpoints: etcd.endpoint, callTimeoutMs: 60_000 });
    for (let count = 0; count < 70; count++) await client.kv.put(`blobs/${count % 2}`, Buffer.alloc(1_000_000));
    await client.kv.put('jobs/own/state', 'x');
    expect(await counts(etcd)).toMatchObject({ total: { keys: 3, versions: 71 } });
    expect(await counts(etcd, 'none/')).toMatchObject({ revision: 72 });
    await client.kv.put('own/state', 'a');
    await client.kv.delete('own/state');
    await client.kv.put('own/state', 'b');
    const history = 'revision 73: version 1\na\nrevision 74: deleted\nrevision 75: version 1\nb\n';
    expect(await run(etcd, 'history', 'own/state')).toMatchObject({ stdout: history });
    expect((await run(etcd, 'tree', '--depth=1')).stdout).toBe('.\n├── blobs/ (2)\n├── jobs/ (1)\n└── own/ (1)\n');
    await client.kv.put('/registry/pods/a', 'x');
    expect((await run(etcd, 'tree', '/registry')).stdout).toMatch(/^\/registry\/\n.*pods.*a\n$/s);
    expect(await (await fetch(`${etcd.endpoint}/metrics`)).text()).toMatch(/^etcd_debugging_mvcc_events_total 0$/m);
    const refusal = (reason: string) => ({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(new RegExp(`^Error: .*MiB.*${reason}.*--allow-stall`, 's')),
    });
    for (const name of ['usage', 'tree']) expect(await run(proxy, name)).toMatchObject(refusal('namespace'));
    await client.kv.put('jobs/again', 'a');
    await client.kv.delete('jobs/again');
    await client.kv.put('jobs/again', 'b');
    await client.kv.put('jobs/again', 'c');
    await addReader(etcd);
    const ann = '--user=ann:secret';
    expect(await run(etcd, 'tree', ann)).toMatchObject({ code: 0, stdout: expect.stringContaining('state') });
    expect(await run(etcd, 'usage', ann)).toMatchObject(refusal('role root'));
    expect(await run(etcd, 'history', 'jobs/again', ann)).toMatchObject(refusal('role root.*--limit 2 '));
    const latest = { code: 0, stdout: 'revision 79: version 1\nb\nrevision 80: version 2\nc\n' };
    expect(await run(etcd, 'history', 'jobs/again', '--limit=2', ann)).toMatchObject(latest);
    expect(await (await fetch(`${etcd.endpoint}/metrics`)).text()).toMatch(/^etcd_debugging_mvcc_events_total 0$/m);
    expect((await run(etcd, 'history', 'jobs/again', '--allow-stall', ann)).stdout).toContain('78: deleted');
    expect(await counts(etcd, ann, '--allow-stall')).toMatchObject({ isPartial: true, total: { keys: 2 } });
    expect(await counts(proxy, '--user=root:secret', '--allow-stall')).toMatchObject({ total: { keys: 2 } });
    await run(etcd, 'compaction', '79', '--user=root:secret');
    expect(await run(etcd, 'history', 'jobs/again', ann)).toMatchObject(latest);
  },
  120_000,
);

const oldEtcd = findRealEtcd('etcd', '3.4');

it.runIf('path' in oldEtcd)('gets all history from an etcd that reports progress too early', async () => {
  await using etcd = await MemberProcess.single({
    kind: 'etcd',
    program: [realEtcdProgram('etcd', '3.4')],
    flags: ['--logger=zap'],
  });
  await plant(etcd);
  expect(await counts(etcd, 'many/')).toMatchObject({ total: { versions: 1_501 } });
  expect((await run(etcd, 'history', 'many/same')).stdout).toMatch(/version 1500\nx\nrevision \d+: deleted\n$/);
});

it('through a proxy, counts only the keys in its namespace', async () => {
  await using member = await MemberProcess.single({ kind: 'quorate' });
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${member.endpoint}`, '--namespace=team/']);
  await Promise.all([run(member, 'put', 'team/own/key', 'x'), run(member, 'put', 'other/key', 'x')]);
  expect(await counts(proxy)).toMatchObject({ total: { keys: 1, prefixes: [{ name: 'own/' }] } });
  // The log and the settings in a report name keys outside of it.
  const { Report } = services['quoratepb.Support'];
  const { transport, close } = createConnection({ endpoints: proxy.endpoint });
  const report = transport.unary(Report, Report.request.create(), 'read').finally(close);
  await expect(report).rejects.toMatchObject({ code: 'unimplemented' });
});

it('a write beyond the quota of its prefix fails at once, and the error says so', async () => {
  await using member = await MemberProcess.single({ kind: 'quorate', flags: ['--quota-prefix=events/=1KiB'] });
  await using client = new EtcdClient({ endpoints: member.endpoint });
  await client.kv.put('events/1', 'x'.repeat(800));
  const refusal = { code: 'prefix-quota-exceeded', mayHaveExecuted: false };
  await expect(client.kv.put('events/2', 'x'.repeat(800))).rejects.toMatchObject(refusal);
  await member.log.waitFor('a prefix is near its quota', 30_000);
  const metrics = await (await fetch(`${member.endpoint}/metrics`)).text();
  expect(metrics).toContain('quorate_prefix_quota_refusals_total{prefix="#1"} 1\n');
  expect(metrics).not.toContain('events/');
  await client.kv.compact((await client.kv.delete(prefix('events/'))).revision, { physical: true });
  await client.kv.put('events/2', 'x'.repeat(800));
});
