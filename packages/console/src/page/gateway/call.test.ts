import { afterEach, expect, it, vi } from 'vitest';
import { call } from './call.ts';
import { lostSinceMs } from './connection.ts';
import { logIn } from './login.ts';
import { endedLogin, endSession, needs, session } from './session.ts';

/** Answers requests to the gateway by their path, and records their tokens. */
function reply(respond: (path: string, token: string | undefined) => Response): void {
  vi.stubGlobal('fetch', async (url: string, { headers }: { headers: Record<string, string> }) =>
    respond(url.replace('../v3/', ''), headers.authorization),
  );
}

const json = (body: object, status = 200) =>
  new Response(JSON.stringify(body), { status, headers: { 'content-type': 'application/json' } });
const rejected = () => json({ code: 16, message: 'etcdserver: invalid auth token' }, 401);

afterEach(() => {
  endSession();
  vi.unstubAllGlobals();
});

it('a token that has expired is renewed once for all requests', async () => {
  let logins = 0;
  reply((path, token) => {
    if (path === 'auth/authenticate') return json({ token: `token ${++logins}` });
    return token === 'token 2' ? json({ count: '1' }) : rejected();
  });
  await logIn('ada', 'secret');
  expect(await Promise.all([call('kv/range'), call('kv/range')])).toEqual([{ count: '1' }, { count: '1' }]);
  expect(logins).toBe(2);
  expect(needs.value).toBeUndefined();
});

it('a login that cannot be renewed ends with its reason', async () => {
  reply((path) => (path === 'auth/authenticate' ? json({ token: 'first' }) : rejected()));
  await logIn('ada', 'secret');
  await expect(call('kv/range')).rejects.toThrow('invalid auth token');
  expect(needs.value).toBe('login');
  expect(session.value).toBeUndefined();
  expect(endedLogin.value).toEqual({ name: 'ada', reason: expect.stringContaining('expired') });
});

it('the error page of a proxy means that the server is gone, and an error of etcd that it is there', async () => {
  reply(() => new Response('<h1>502 Bad Gateway</h1>', { status: 502, headers: { 'content-type': 'text/html' } }));
  await expect(call('cluster/member/list')).rejects.toThrow('502');
  expect(lostSinceMs.value).toBeDefined();
  reply(() => json({ code: 14, message: 'etcdserver: no leader' }, 503));
  await expect(call('kv/range')).rejects.toThrow('no leader');
  expect(lostSinceMs.value).toBeUndefined();
});
