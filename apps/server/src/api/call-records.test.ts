import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startMember } from '../embed/start-member.ts';

const base64 = (text: string) => Buffer.from(text).toString('base64');

/** Starts a member, sends it requests through the gateway and returns the lines of its audit log. */
async function auditOf(
  requests: (
    send: (path: string, body: object, headers?: Record<string, string>) => Promise<{ token: string }>,
    path: string,
  ) => Promise<void>,
): Promise<Record<string, unknown>[]> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-audit-'));
  const path = join(folder, 'audit.jsonl');
  try {
    {
      await using member = await startMember({ inMemory: true, flags: { 'audit-log': path, 'bcrypt-cost': '4' } });
      await requests(async (path, body, headers = {}) => {
        const url = `${member.clientUrl}/v3/${path}`;
        const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
        return (await response.json()) as { token: string };
      }, path);
    }
    const lines = readFileSync(path, 'utf8').trim().split('\n');
    return lines.map((line) => JSON.parse(line));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

it('the audit log distinguishes rejected writes from executed ones', async () => {
  const lines = await auditOf(async (send) => {
    for (const lease of ['0', '404']) await send('kv/put', { key: base64('k'), lease });
  });
  expect(lines.map(({ outcome }) => outcome)).toEqual(['OK', 'NotFound']);
});

it('the audit log has a nested transaction that is too large to check at once, valid or not', async () => {
  const puts = (prefix: string) => ({
    requestTxn: { success: Array.from({ length: 100 }, (_, i) => ({ requestPut: { key: base64(prefix + i) } })) },
  });
  const lines = await auditOf(async (send) => {
    for (const last of ['c', 'a']) await send('kv/txn', { success: ['a', 'b', last].map(puts) });
  });
  expect(lines.map(({ outcome }) => outcome)).toEqual(['OK', 'InvalidArgument']);
});

it('the audit log names the caller, not the user whom a request concerns', async () => {
  const lines = await auditOf(async (send) => {
    for (const name of ['root', 'ann']) await send('auth/user/add', { name, password: name });
    await send('auth/user/grant', { user: 'root', role: 'root' });
    await send('auth/enable', {});
    const { token } = await send('auth/authenticate', { name: 'ann', password: 'ann' });
    await send('auth/user/grant', { user: 'root', role: 'root' }, { authorization: token });
  });
  expect(lines.at(-1)).toMatchObject({ user: 'ann', outcome: 'PermissionDenied', name: 'root', role: 'root' });
});

it('the audit log names callers whose request invalidates their own token', async () => {
  const lines = await auditOf(async (send) => {
    await send('auth/user/add', { name: 'root', password: 'root' });
    await send('auth/user/grant', { user: 'root', role: 'root' });
    await send('auth/enable', {});
    const { token } = await send('auth/authenticate', { name: 'root', password: 'root' });
    await send('auth/user/changepw', { name: 'root', password: 'other' }, { authorization: token });
  });
  expect(lines.at(-1)).toMatchObject({ user: 'root', request: 'Auth.UserChangePassword', outcome: 'OK' });
});

it('the audit log names the client behind a member that forwarded a request', async () => {
  const lines = await auditOf(async (send) => {
    await send('kv/range', { key: base64('k') }, { 'grpc-metadata-quorate-client': '10.0.0.7:50000' });
    await send('kv/range', { key: base64('k') });
  });
  expect(lines.map(({ forwardedFor }) => forwardedFor)).toEqual(['10.0.0.7:50000', undefined]);
});

it('long keys and names do not fill the audit log', async () => {
  const long = '\0'.repeat(500_000);
  const lines = await auditOf(async (send) => {
    await send('kv/range', { key: base64(long), rangeEnd: base64(long) });
    await send('auth/user/get', { name: long });
    await send('cluster/member/add', { peerURLs: Array(10_000).fill('http://127.0.0.1:1'), isLearner: true });
  });
  expect(lines).toHaveLength(3);
  for (const line of lines) expect(JSON.stringify(line).length).toBeLessThan(20_000);
  expect(lines[0]?.key).toMatch(/^\0{1024}… \(500000 bytes\)$/);
});

it('the audit log names the keys that a lock takes, and each lease that a stream renews', async () => {
  const lines = await auditOf(async (send) => {
    await send('lease/grant', { ID: 10, TTL: 60 });
    await send('lock/lock', { name: base64('job'), lease: 10 });
    await send('lease/keepalive', { ID: 10 });
  });
  expect(lines.map(({ request }) => request)).toEqual(['Lease.LeaseGrant', 'Lock.Lock', 'Lease.LeaseKeepAlive']);
  expect(lines[1]).toMatchObject({
    ranges: [
      { does: 'compare', key: 'job/a' },
      { does: 'put', key: 'job/a' },
      { does: 'range', key: 'job/' },
    ],
  });
  expect(lines[2]).toMatchObject({ outcome: 'OK', id: 'a' });
});

it('a line is in the file when its response arrives, also after the file was deleted', async () => {
  const lines = await auditOf(async (send, path) => {
    for (const key of ['first', 'second']) {
      rmSync(path);
      await send('kv/put', { key: base64(key) });
      expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({ request: 'KV.Put', outcome: 'OK', key });
    }
  });
  expect(lines).toHaveLength(1);
});

it('the audit log tells grants apart, and has invalid requests and locks that were not obtained', async () => {
  const lines = await auditOf(async (send, path) => {
    await send('auth/role/add', { name: 'r' });
    for (const permType of [0, 2]) await send('auth/role/grant', { name: 'r', perm: { key: base64('k'), permType } });
    await send('kv/put', {});
    for (const id of [1, 2]) await send('lease/grant', { ID: id, TTL: 60 });
    await send('lock/lock', { name: base64('job'), lease: 1 });
    await send('lock/lock', { name: base64('job'), lease: 2 }, { 'grpc-timeout': '300m' });
    await expect.poll(() => readFileSync(path, 'utf8').match(/Lock.Lock/g)).toHaveLength(2);
  });
  expect(lines.slice(1, 3).map(({ permission }) => permission)).toEqual(['read', 'readwrite']);
  expect(lines[3]).toMatchObject({ request: 'KV.Put', outcome: 'InvalidArgument' });
  expect(lines.slice(6)).toMatchObject([{ outcome: 'OK' }, { name: 'job', outcome: 'DeadlineExceeded' }]);
  expect(lines.at(-1)?.ranges).toContainEqual({ does: 'deleterange', key: 'job/2' });
});
