import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { MemberProcess } from './process/member-process.ts';

const value = 'v'.repeat(10_000);
const refusal = 'the answer needs more memory than the member has for it';

it('long lists wait for each other or are refused, and a small member goes on taking writes', async () => {
  await using member = await MemberProcess.single({ flags: ['--memory-limit=400MiB'] });
  const clients = Array.from({ length: 3 }, () => new KvClient(member.endpoint));
  const [writer, ...listers] = clients as [KvClient, ...KvClient[]];
  // 100 MB in each half.
  for (let batch = 0; batch < 200; batch++) {
    await Promise.all(Array.from({ length: 100 }, (_, key) => writer.put(`k${batch % 2}/${batch}/${key}`, value)));
  }
  const viaGateway = async (key: string, end: string) => {
    const body = JSON.stringify({ key: btoa(key), range_end: btoa(end) });
    return (await fetch(`${member.endpoint}/v3/kv/range`, { method: 'POST', body })).json();
  };
  let isOver = false;
  const lists = Promise.all(
    listers.map(async (lister) => {
      for (let round = 0; round < 2; round++) expect((await lister.range('k0')).size).toBe(10_000);
      await expect(lister.range('k')).rejects.toThrow(refusal);
      expect(await viaGateway('k1/1', 'k1/12')).toHaveProperty('kvs.length', 1200);
      expect(await viaGateway('k', 'l')).toMatchObject({ code: 8, message: expect.stringContaining(refusal) });
    }),
  ).finally(() => {
    isOver = true;
  });
  const writes = async () => {
    while (!isOver) await writer.put('small', 'value');
  };
  await Promise.all([lists, writes()]).finally(() => {
    for (const client of clients) client.close();
  });
}, 180_000);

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
    const peakKibibytes = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${member.pid}/status`, 'utf8'))?.[1];
    expect(Number(peakKibibytes) / 1024).toBeLessThan(512);
  },
  180_000,
);

it('the log names the user of a client that is disconnected because it reads nothing', async () => {
  await using member = await MemberProcess.single({ flags: ['--memory-limit=400MiB'] });
  const call = async (path: string, request: object) => {
    const response = await fetch(`${member.endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(request) });
    return (await response.json()) as { token: string };
  };
  for (let key = 0; key < 110; key++) await call('kv/put', { key: btoa(`k${key}`), value: btoa(value.repeat(100)) });
  await call('auth/user/add', { name: 'root', password: 'secret' });
  await call('auth/user/grant', { user: 'root', role: 'root' });
  await call('auth/enable', {});
  const { token } = await call('auth/authenticate', { name: 'root', password: 'secret' });
  const body = JSON.stringify({ key: btoa('k'), range_end: btoa('l') });
  const list = () =>
    fetch(`${member.endpoint}/v3/kv/range`, { method: 'POST', body, headers: { authorization: token } });
  const unread = await list();
  expect(await (await list()).json()).toHaveProperty('kvs.length', 110);
  await expect
    .poll(() => member.log.parsed().find(({ msg }) => String(msg).startsWith('disconnected a client')))
    .toMatchObject({ user: 'root', 'held-bytes': expect.any(Number) });
  await expect(unread.json()).rejects.toThrow();
});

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
