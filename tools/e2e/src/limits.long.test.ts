import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PutRequest, services, TxnRequest } from '@quorate/protocol';
import { expect, it, onTestFinished } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { callUnary, openChannel } from './client/unary-call.ts';
import { gaugeOf } from './metrics/scrape.ts';
import { MemberProcess } from './process/member-process.ts';
import { startProxy } from './process/start-proxy.ts';
import { inRepository } from './programs/repository.ts';

const mebibyte = 1024 ** 2;
const post = (endpoint: string, path: string, body: string) =>
  fetch(`${endpoint}/v3/${path}`, { method: 'POST', body });

/** The member reads its limit from files of the test, which are mounted for it alone. Nothing enforces that limit. */
function inContainer(member: MemberProcess): (mebibytes: number) => void {
  const group = join(member.folder, 'cgroup');
  mkdirSync(join(group, 'memory'), { recursive: true });
  const mount = 'mount --bind "$0" /sys/fs/cgroup && mount --bind "$0/own" /proc/$$/cgroup && exec "$@"';
  writeFileSync(join(group, 'own'), '0::/\n');
  member.startThrough(['unshare', '--map-root-user', '--mount', 'sh', '-c', mount, group]);
  writeFileSync(join(group, 'memory.high'), 'max\n');
  return (mebibytes) => writeFileSync(join(group, 'memory.max'), `${mebibytes * mebibyte}\n`, { flag: 'w' });
}

if (spawnSync('unshare', ['--map-root-user', '--mount', 'true']).status === 0) {
  it('a member follows the limit of its container, down and up', async () => {
    await using member = await MemberProcess.prepare();
    const resize = inContainer(member);
    resize(400);
    member.start([member]);
    await member.ready();
    using client = new KvClient(member.endpoint);
    // Keys are kept in memory.
    for (let key = 0; key < 110; key++) await client.put(`${key}`.padEnd(1_000_000), '');
    resize(200);
    await member.log.waitFor('refusing writes that add to it', 30_000);
    await expect(client.put('a', '')).rejects.toThrow('database space exceeded');
    resize(2048);
    await member.log.waitFor('this member has memory again', 30_000);
    expect(await gaugeOf(member, 'quorate_memory_limit_bytes')).toBe(2048 * mebibyte);
    await client.put('a', '');
  });
}

if (process.platform === 'linux') {
  it.each([
    ['-d', 1],
    ['-v', 2],
    ['-v', 4],
    ['-v', 16],
    ['-v', 17.25],
  ])('a member serves under ulimit %s of %d GiB', async (flag, gibibytes) => {
    await using member = await MemberProcess.prepare();
    member.startThrough(['sh', '-c', `ulimit ${flag} ${gibibytes * mebibyte} && exec "$@"`, 'sh']);
    member.startWith([`--initial-cluster=m1=${member.peerUrl}`, `--log-outputs=stderr,${member.folder}/log`]);
    await member.ready();
    using client = new KvClient(member.endpoint);
    await client.put('a', 'v'.repeat(1_000_000));
    expect((await post(member.endpoint, 'maintenance/defragment', '{}')).status).toBe(200);
    expect(await gaugeOf(member, 'quorate_memory_limit_bytes')).toBeLessThan((gibibytes - 0.5) * 1024 * mebibyte);
    expect(member.log.raw.join('\n')).not.toContain('no thread of its own');
    member.assertCleanLog();
  });

  it('under ulimit -v, a member without the launcher and with many threads has room for its limit', async () => {
    const program = [process.execPath, inRepository('apps/server/dist/program/main.js')];
    await using member = await MemberProcess.prepare({ program, environment: { UV_THREADPOOL_SIZE: '64' } });
    member.startThrough(['sh', '-c', `ulimit -v ${3 * mebibyte} && exec "$@"`, 'sh']);
    member.start([member]);
    await member.ready();
    const addressBytes = await gaugeOf(member, 'process_virtual_memory_bytes');
    const limitBytes = await gaugeOf(member, 'quorate_memory_limit_bytes');
    expect(limitBytes).toBeGreaterThan(400 * mebibyte);
    // Both figures include what it uses already.
    expect(Number(addressBytes) + Number(limitBytes)).toBeLessThan((3072 + 100) * mebibyte);
  });

  const tooLow = ['-v 1572864', '-v 1200000', '-d 716800', '-d 500000'];
  it.each(tooLow)('a member refuses to start under ulimit %s', async (limit) => {
    await using member = await MemberProcess.prepare();
    member.startThrough(['sh', '-c', `ulimit ${limit} && exec "$@"`, 'sh']);
    member.start([member]);
    expect(await member.ended()).toEqual({ code: 1, signal: null });
    expect(member.log.tail()).toContain('raise or remove them');
  });
}

it('transactions have 100 levels, and deeper requests are refused as invalid', async () => {
  await using member = await MemberProcess.single();
  await using proxy = await startProxy('grpc-proxy', [`--endpoints=${member.endpoint}`, '--namespace=n/']);
  const tooDeep = 'the request is nested too deeply: transactions may have 100 levels';
  const channels = [member, proxy].map(({ endpoint }) => openChannel(endpoint));
  onTestFinished(() => channels.forEach((channel) => void channel.close()));
  for (const levels of [51, 100, 101, 128, 300]) {
    const put = PutRequest.create({ key: Buffer.from('a') });
    let txn = TxnRequest.create({ success: [{ request: { case: 'requestPut', value: put } }] });
    let json: object = { success: [{ request_put: { key: 'YQ==' } }] };
    for (let level = 1; level < levels; level++) {
      txn = TxnRequest.create({ success: [{ request: { case: 'requestTxn', value: txn } }] });
      json = { success: [{ request_txn: json }] };
    }
    const isTaken = levels <= 100;
    for (const channel of channels) {
      const outcome = await callUnary(channel, services['etcdserverpb.KV'].Txn, txn).catch((error: unknown) => error);
      expect(outcome, `${levels} levels`).toMatchObject(isTaken ? { succeeded: true } : { code: 3, details: tooDeep });
    }
    const response = await post(member.endpoint, 'kv/txn', JSON.stringify(json));
    expect(await response.json()).toMatchObject(isTaken ? { succeeded: true } : { code: 3, message: tooDeep });
  }
  const array = '['.repeat(20_000) + ']'.repeat(20_000);
  for (const body of [array, `{"key":${array}}`])
    expect((await post(member.endpoint, 'kv/range', body)).status).toBe(400);
  expect(await (await post(member.endpoint, 'watch', `{"create_request":${array}}`)).text()).toContain('1000 levels');
  member.assertCleanLog();
});
