import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { DeleteRangeRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { MemberProcess } from './process/member-process.ts';

const value = 'v'.repeat(10_000);

function peakMebibytes({ pid }: MemberProcess): number {
  return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;
}

it.runIf(process.platform === 'linux')(
  'the smallest member lists 110 MB, refuses only to sort it by value, and goes on taking writes',
  async () => {
    await using member = await MemberProcess.single({ flags: ['--memory-limit=200MiB'] });
    const clients = Array.from({ length: 2 }, () => new KvClient(member.endpoint));
    const [writer, lister] = clients as [KvClient, KvClient];
    for (let key = 0; key < 110; key++) await writer.put(`k${key % 2}/${key}`, value.repeat(100));
    const viaGateway = async (key: string, end: string, options = {}) => {
      const body = JSON.stringify({ key: btoa(key), range_end: btoa(end), ...options });
      return (await fetch(`${member.endpoint}/v3/kv/range`, { method: 'POST', body })).json();
    };
    let isOver = false;
    const lists = async () => {
      expect((await lister.range('k')).size).toBe(110);
      expect(await viaGateway('k1', 'k2')).toHaveProperty('kvs.length', 55);
      expect(await viaGateway('k', 'l', { sort_target: 'MOD', limit: 100 })).toHaveProperty('kvs.length', 100);
      for (let round = 0; round < 5; round++) {
        const message = expect.stringContaining('needs more memory than the member has for it');
        expect(await viaGateway('k', 'l', { sort_target: 'VALUE' })).toMatchObject({ code: 8, message });
      }
    };
    const writes = async () => {
      while (!isOver) await writer.put('small', 'value');
    };
    await Promise.all([lists().finally(() => (isOver = true)), writes()]).finally(() => {
      for (const client of clients) client.close();
    });
    expect(peakMebibytes(member)).toBeLessThan(230);
    await member.bounce();
    expect(peakMebibytes(member)).toBeLessThan(200);
  },
  180_000,
);

it.runIf(process.platform === 'linux')(
  'large answers of every kind keep a member within its limit',
  async () => {
    await using member = await MemberProcess.single({ flags: ['--memory-limit=512MiB'] });
    const call = async (path: string, request: object) => {
      const response = await fetch(`${member.endpoint}/v3/kv/${path}`, {
        method: 'POST',
        body: JSON.stringify(request),
      });
      let bytes = 0;
      if (!response.ok) return response.text();
      for await (const chunk of response.body ?? []) bytes += chunk.length;
      return bytes > 100e6;
    };
    for (let batch = 0; batch < 900; batch++) {
      const keys = Array.from({ length: 100 }, (_, key) => btoa(`k${batch}/${key}`));
      await call('txn', { success: keys.map((key) => ({ request_put: { key, value: btoa(value.slice(0, 1000)) } })) });
    }
    const all = { key: btoa('k'), range_end: btoa('l') };
    const reads = [
      call('range', all),
      call('range', { ...all, sort_target: 'MOD', sort_order: 'DESCEND' }),
      call('txn', { success: [{ request_range: all }] }),
    ];
    expect(await Promise.all(reads)).toEqual([true, true, true]);
    const write = () => call('txn', { success: [{ request_put: { key: btoa('a') } }, { request_range: all }] });
    expect(await Promise.all([write(), write(), write()])).toContain(true);
    expect(await call('deleterange', { ...all, prev_kv: true })).toBe(true);
    expect(peakMebibytes(member)).toBeLessThan(512);
  },
  180_000,
);

it('the log names the user of a client that is disconnected because it reads nothing', async () => {
  await using member = await MemberProcess.single({ flags: ['--memory-limit=400MiB'] });
  const call = async (path: string, request: object) => {
    const response = await fetch(`${member.endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(request) });
    return (await response.json()) as { token: string };
  };
  for (let key = 0; key < 60; key++) await call('kv/put', { key: btoa(`k${key}`), value: btoa(value.repeat(100)) });
  await call('auth/user/add', { name: 'root', password: 'secret' });
  await call('auth/user/grant', { user: 'root', role: 'root' });
  await call('auth/enable', {});
  const { token } = await call('auth/authenticate', { name: 'root', password: 'secret' });
  // The response to a write is held in memory.
  const deletion = { key: Buffer.from('k'), rangeEnd: Buffer.from('l'), prevKv: true };
  const request = DeleteRangeRequest.encode(DeleteRangeRequest.create(deletion));
  const session = connect(member.endpoint).on('error', () => {});
  session
    .request({ ':method': 'POST', ':path': '/etcdserverpb.KV/DeleteRange', 'content-type': 'application/grpc', token })
    .on('error', () => {})
    .end(Uint8Array.of(0, 0, 0, 0, request.length, ...request));
  await expect
    .poll(() => member.log.parsed().find(({ msg }) => String(msg).startsWith('disconnected a client')), {
      timeout: 60_000,
    })
    .toMatchObject({ user: 'root', 'held-bytes': expect.any(Number) });
  session.destroy();
}, 120_000);

it('a member that is full of keys takes writes again once they are deleted and compacted', async () => {
  await using member = await MemberProcess.single({ flags: ['--memory-limit=220MiB'] });
  const call = async (path: string, request: object) => {
    const response = await fetch(`${member.endpoint}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(request) });
    return (await response.json()) as { message?: string; header: { revision: string } };
  };
  const putMany = (batch: number) => {
    const keys = Array.from({ length: 100 }, (_, key) => btoa(`${batch % 10}/${batch}/${key}`.padEnd(1000)));
    return call('txn', { success: keys.map((key) => ({ request_put: { key } })) });
  };
  let refused: string | undefined;
  for (let batch = 0; refused === undefined && batch < 3000; batch++) refused = (await putMany(batch)).message;
  expect(refused).toContain('database space exceeded');
  const remove = (key: string, end: string) => call('deleterange', { key: btoa(key), range_end: btoa(end) });
  expect((await remove('0', ':')).message).toContain('delete fewer keys at a time');
  let revision = '';
  for (let part = 0; part < 10; part++) revision = (await remove(`${part}/`, `${part}0`)).header.revision;
  await call('compaction', { revision, physical: true });
  await expect.poll(async () => (await putMany(0)).message).toBeUndefined();
}, 240_000);
