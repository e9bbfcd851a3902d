import { once } from 'node:events';
import { request } from 'node:http';
import { connect, type IncomingHttpHeaders } from 'node:http2';
import { hostname } from 'node:os';
import { expect, it } from 'vitest';
import { TestServer } from '../testdata/test-server.ts';
import { hostName } from './access-control.ts';

const port = 22_020;
const address = { host: '127.0.0.1', port };

interface Reply {
  readonly status: number | undefined;
  readonly headers: NodeJS.Dict<string | string[]>;
  readonly body: string;
}

/** Uses `node:http` because `fetch` does not allow setting the `Host` header. */
function send(method: string, path: string, headers: Record<string, string>): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const sent = request({ ...address, method, path, headers, agent: false }, async (response) => {
      const body = (await response.toArray()).join('');
      resolve({ status: response.statusCode, headers: response.headers, body });
    });
    sent.on('error', reject).end();
  });
}

it('without TLS, a host that is not on the list is rejected with advice', async () => {
  await using _server = await TestServer.start({ address, accessControl: { hostWhitelist: ['etcd.example'] } });
  const refused = await send('GET', '/version', { host: 'evil.example:2379' });
  expect(refused.status).toBe(421);
  expect(refused.body).toContain('CVE-2018-5702');
  expect(refused.body).toContain('etcd --host-whitelist evil.example');
  expect((await send('GET', '/version', { host: 'etcd.example:2379' })).status).toBe(200);
  const upgrade = { connection: 'upgrade', upgrade: 'websocket', 'sec-websocket-key': 'x' };
  const refusedUpgrade = await send('GET', '/v3/watch', { ...upgrade, host: 'evil.example:2379' });
  expect(refusedUpgrade).toMatchObject({ status: 421, body: refused.body });
  for (const [host, status] of [
    ['evil.example:2379', 421],
    ['etcd.example:2379', 200],
  ] as const) {
    const session = connect(`http://127.0.0.1:${port}`);
    const request = session.request({ ':path': '/version', ':authority': host });
    const [headers] = (await once(request, 'response')) as [IncomingHttpHeaders];
    expect(headers[':status'], host).toBe(status);
    session.destroy();
  }
});

it('DNS rebinding is rejected unless hosts are configured', async () => {
  const page = (host: string) => ({ host, origin: `http://${host}` });
  const rebound = page(`evil.example:${port}`);
  {
    await using server = await TestServer.start({ address });
    const before = server.backend.store.revision;
    const refused = await send('POST', '/v3/kv/put', rebound);
    expect(refused.status).toBe(421);
    expect(refused.body).toContain('etcd --host-whitelist evil.example');
    expect(refused.headers['access-control-allow-origin']).toBeUndefined();
    expect((await send('POST', '/v3/kv/put', { ...rebound, 'sec-fetch-site': 'same-origin' })).status).toBe(421);
    const upgrade = { connection: 'upgrade', upgrade: 'websocket', 'sec-websocket-key': 'x' };
    expect((await send('GET', '/v3/watch', { ...rebound, ...upgrade })).status).toBe(421);
    expect((await send('GET', '/version', rebound)).status).toBe(200);
    expect(server.backend.store.revision).toBe(before);
    const own = [
      `localhost:${port}`,
      `db.localhost:${port}`,
      `127.0.0.1:${port}`,
      `[::1]:${port}`,
      `${hostname()}:${port}`,
    ];
    for (const host of [...own, '192.168.0.7:32379']) {
      expect((await send('OPTIONS', '/v3/kv/put', page(host))).status, host).toBe(200);
    }
    for (const headers of [
      page('evil.example:8080'),
      page('evil.example'),
      { ...page('evil.example'), host: 'localhost', 'x-forwarded-host': 'evil.example' },
      { ...page('evil.example'), 'x-forwarded-host': 'localhost' },
    ]) {
      expect((await send('OPTIONS', '/v3/kv/put', headers)).status, JSON.stringify(headers)).toBe(421);
    }
    const browser = { host: 'ops.example', 'user-agent': 'Mozilla/5.0' };
    expect((await send('GET', '/metrics', browser)).status).toBe(421);
    // Behind a proxy with TLS.
    expect((await send('GET', '/metrics', { ...browser, 'sec-fetch-site': 'none' })).status).not.toBe(421);
    const secure = { ...browser, origin: 'https://ops.example' };
    expect((await send('OPTIONS', '/v3/kv/put', { ...secure, 'sec-fetch-site': 'same-origin' })).status).toBe(200);
    expect((await send('OPTIONS', '/v3/watch', { ...secure, upgrade: 'websocket' })).status).toBe(200);
    expect((await send('POST', '/v3/kv/put', secure)).status, 'a form that is sent without TLS').toBe(421);
    expect((await send('OPTIONS', '/v3/kv/put', { host: rebound.host })).status, 'no browser').toBe(200);
  }
  for (const accessControl of [
    { hostWhitelist: ['*'] },
    { hostWhitelist: ['evil.example'] },
    { ownHosts: ['Evil.example'] },
    { corsOrigins: [rebound.origin] },
  ]) {
    await using _server = await TestServer.start({ address, accessControl });
    expect((await send('OPTIONS', '/v3/kv/put', rebound)).status).toBe(200);
  }
});

it('every origin is allowed unless some are named', async () => {
  {
    await using _server = await TestServer.start({ address });
    const { headers } = await send('GET', '/version', {});
    expect(headers['access-control-allow-origin']).toBe('*');
    expect(headers['access-control-allow-methods']).toBe('POST, GET, OPTIONS, PUT, DELETE');
    expect(headers['access-control-allow-headers']).toBe('accept, content-type, authorization');
    expect(await send('OPTIONS', '/v3/kv/range', {})).toMatchObject({ status: 200, body: '' });
  }
  await using _server = await TestServer.start({ address, accessControl: { corsOrigins: ['https://a.example'] } });
  const allowed = await send('GET', '/version', { origin: 'https://a.example' });
  expect(allowed.headers['access-control-allow-origin']).toBe('https://a.example');
  const foreign = await send('GET', '/version', { origin: 'https://b.example' });
  expect(foreign.status).toBe(200);
  expect(foreign.headers['access-control-allow-origin']).toBeUndefined();
});

it('pages from other sites are rejected unless allowed', async () => {
  const foreign = { origin: 'https://evil.example' };
  {
    await using server = await TestServer.start({ address });
    const before = server.backend.store.revision;
    const refused = await send('POST', '/v3/kv/put', foreign);
    expect(refused.status).toBe(403);
    expect(refused.body).toContain('--cors https://evil.example');
    expect(refused.headers['access-control-allow-origin']).toBeUndefined();
    expect((await send('OPTIONS', '/v3/kv/put', foreign)).status).toBe(403);
    expect((await send('GET', '/metrics', { origin: 'null' })).status).toBe(403);
    for (const path of ['/version', '/health']) {
      const { status, headers } = await send('GET', path, foreign);
      expect([status, headers['access-control-allow-origin']], path).toEqual([200, '*']);
    }
    const upgrade = { ...foreign, connection: 'upgrade', upgrade: 'websocket', 'sec-websocket-key': 'x' };
    expect((await send('GET', '/v3/watch', upgrade)).status).toBe(403);
    expect(server.backend.store.revision).toBe(before);
    for (const own of [
      { origin: `http://127.0.0.1:${port}` },
      { origin: 'https://db.example', 'x-forwarded-host': 'db.example' },
      { origin: 'https://db.example', 'sec-fetch-site': 'same-origin' },
    ]) {
      expect((await send('GET', '/version', own)).status).toBe(200);
    }
  }
  await using _server = await TestServer.start({ address, accessControl: { corsOrigins: ['*'] } });
  expect((await send('GET', '/version', foreign)).status).toBe(200);
});

it('a host is found in every form of the header', () => {
  expect(hostName('example')).toBe('example');
  expect(hostName('example:2379')).toBe('example');
  expect(hostName('[::1]:2379')).toBe('::1');
  expect(hostName('[::1]')).toBe('::1');
});
