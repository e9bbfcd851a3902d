import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PutRequest, services } from '@quorate/protocol';
import { findRealEtcd, realEtcdProgram } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { Dice } from './bad-input/dice.ts';
import { callUnary, openChannel } from './client/unary-call.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const withEtcd = it.runIf('path' in findRealEtcd('etcd', '3.7'));
const run = promisify(execFile);
const { Txn } = services['etcdserverpb.KV'];
const { Status, Defragment, HashKV } = services['etcdserverpb.Maintenance'];
let turn = 0;
/** Multiples of the golden ratio are spread evenly, in no order. */
const random = new Dice(() => (++turn * 0.618_033_988_75) % 1);

const same = (bytes: number, count: number): [string, number[]] => [
  `${count} of ${bytes} bytes`,
  Array(count).fill(bytes),
];
const drawn = (count: number, draw: (at: number) => number) => Array.from({ length: count }, (_, at) => draw(at));
const shapes: [string, number[]][] = [
  same(1_000_000, 51),
  ['all sizes', drawn(200, () => Math.floor(1_500_000 ** (random.below(1001) / 1000)))],
];
if (process.env.QUORATE_CASES === 'many') {
  shapes.push(
    same(420_000, 100),
    ...[1, 300, 1150, 1290, 1985, 2100, 4000].map((bytes) => same(bytes, 4000)),
    ...[9000, 40_000, 130_000, 1_500_000].map((bytes) => same(bytes, Math.floor(2e7 / bytes))),
    ['tiny and large in turn', drawn(60, (at) => (at % 2 === 0 ? 10 : 700_000))],
    ["sizes like Kubernetes'", drawn(4000, () => 300 + random.below(1 + random.below(12_000)))],
  );
}

async function ask(member: MemberProcess, sizes: readonly number[] = [], defragments = false) {
  const channel = openChannel(member.endpoint);
  try {
    const step = Math.min(128, Math.floor(1_500_000 / Math.max(...sizes)));
    for (let at = 0; at < sizes.length; at += step) {
      const puts = sizes.slice(at, at + step).map((bytes, index) => {
        const value = PutRequest.create({ key: Buffer.from(`k${at + index}`), value: Buffer.alloc(bytes, index) });
        return { request: { case: 'requestPut', value } } as const;
      });
      await callUnary(channel, Txn, Txn.request.create({ success: puts }));
    }
    if (defragments) await callUnary(channel, Defragment, {});
    const { hash } = await callUnary(channel, HashKV, HashKV.request.create());
    return { hash, ...(await callUnary(channel, Status, {})) };
  } finally {
    channel.close();
  }
}

/** etcd's tool first runs bbolt's check on the file. */
async function statusOf({ dataDir }: MemberProcess): Promise<{ readonly totalSize: number }> {
  const words = ['snapshot', 'status', join(dataDir, 'member/snap/db'), '-w', 'json'];
  return JSON.parse((await run(realEtcdProgram('etcdutl', '3.7'), words)).stdout);
}

withEtcd.each(shapes)("%s: a defragmentation frees what was free, and does as well as etcd's", async (name, sizes) => {
  const flags = ['--unsafe-no-fsync', '--heartbeat-interval=10', '--election-timeout=100'];
  await using member = await MemberProcess.single({ kind: 'quorate', flags });
  await ask(member, sizes);
  await member.bounce();
  const before = await ask(member);
  const after = await ask(member, [], true);
  await member.stop();
  expect(after.dbSize).toBeLessThanOrEqual(Math.min(before.dbSize, 1.005 * before.dbSizeInUse + 32_768));

  await statusOf(member);
  member.runAs('etcd', [realEtcdProgram('etcd', '3.7')]);
  member.restart('etcd');
  await member.ready();
  const byEtcd = await ask(member, [], true);
  console.log(`${name}: ${before.dbSize} bytes become ${after.dbSize}, and ${byEtcd.dbSize} with etcd`);
  expect(byEtcd.hash).toBe(before.hash);
  expect(after.dbSize).toBeLessThan(1.05 * byEtcd.dbSize);

  // Nothing is free in etcd's result, and its pages have no room for checksums.
  await member.stop();
  const fromEtcd = await statusOf(member);
  await run(inRepository('bin/quoratectl'), ['defrag', '--data-dir', member.dataDir]);
  expect((await statusOf(member)).totalSize).toBeLessThanOrEqual(fromEtcd.totalSize);
});

withEtcd('large values take no more room after a restore from a snapshot or from backups', async () => {
  await using member = await MemberProcess.prepare({ kind: 'quorate' });
  const [target, snapshot] = [join(member.folder, 'backups'), join(member.folder, 'snapshot.db')];
  const ctl = (...words: string[]) =>
    run(inRepository('bin/quoratectl'), words, { env: { PATH: process.env.PATH, HOME: member.folder } });
  member.startWith([`--initial-cluster=m1=${member.peerUrl}`, `--backup-to=${target}`]);
  await member.ready();
  await expect
    .poll(() => ctl('backup', 'list', `--from=${target}`).catch(() => ({})))
    .toMatchObject({ stdout: expect.stringContaining('MB') });
  await ask(member, Array(20).fill(1_000_000));
  await ctl(`--endpoints=${member.endpoint}`, 'snapshot', 'save', snapshot);
  await member.stop();
  for (const source of [
    ['snapshot', 'restore', snapshot],
    ['backup', 'restore', `--from=${target}`],
  ]) {
    await member.wipe();
    await ctl(...source, ...member.restoreFlags());
    const { totalSize } = await statusOf(member);
    expect(totalSize, source[0]).toBeGreaterThan(20_000_000);
    expect(totalSize, source[0]).toBeLessThan(20_400_000);
  }
});
