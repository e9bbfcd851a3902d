import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { systemClock } from '@quorate/http2';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { ClientListener } from '../listener/client-listener.ts';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import { type HttpHandler, readBody } from './http-message.ts';
import { type MemberDirectory, withMemberRouting } from './member-routing.ts';

const address = (port: number) => ({ host: '127.0.0.1', port });

/** Members a, b and c. c is stopped, and d advertises the address of a. */
const ports: Readonly<Record<string, number>> = { a: 22_221, b: 22_222, c: 22_223, d: 22_221 };

/** Answers with its own name and the request it received. */
function echo(name: string): HttpHandler {
  return async (request) => ({
    status: 201,
    headers: { 'content-type': 'text/x-echo' },
    body: [
      name,
      request.method,
      request.path,
      request.query,
      request.header('authorization'),
      request.header('cookie'),
      Buffer.from(await readBody(request, 1000)),
    ].join(' '),
  });
}

async function startMember(name: string, served = echo(name)): Promise<AsyncDisposable> {
  const members: MemberDirectory = {
    isHere: (memberId) => memberId === name,
    leaderId: () => 'b',
    originOf: (memberId) => {
      const port = ports[memberId];
      if (port === undefined) throw new RpcError(StatusCode.NotFound, `no member has the id ${memberId}`);
      return { url: `http://127.0.0.1:${port}` };
    },
  };
  const sharing = new Sharing({ clock: systemClock });
  const listener = new ClientListener({ http: withMemberRouting(served, members, sharing), sharing });
  await listener.listen(address(ports[name] as number));
  return { [Symbol.asyncDispose]: () => listener.shutdown(0) };
}

async function ask(member: string | undefined, path = '/v3/kv/range'): Promise<{ status: number; text: string }> {
  const response = await fetch(`http://127.0.0.1:${ports.a}${path}`, {
    method: 'POST',
    headers: {
      connection: 'close',
      authorization: 'token',
      cookie: 'secret',
      ...(member && { 'quorate-member': member }),
    },
    body: '{}',
  });
  return { status: response.status, text: await response.text() };
}

it('a request is answered by the member named in it', async () => {
  await using _a = await startMember('a');
  await using _b = await startMember('b');
  expect(await ask(undefined)).toEqual({ status: 201, text: 'a POST /v3/kv/range  token secret {}' });
  expect(await ask('a')).toMatchObject({ text: 'a POST /v3/kv/range  token secret {}' });
  expect(await ask('B', '/v3/kv/range?x=%20')).toEqual({ status: 201, text: 'b POST /v3/kv/range x=+ token  {}' });
  expect(await ask('leader')).toMatchObject({ text: 'b POST /v3/kv/range  token  {}' });
  expect(await ask('b', '/debug/vars')).toMatchObject({ text: 'a POST /debug/vars  token secret {}' });
});

it('the other member learns the address of the client, which the client cannot choose', async () => {
  await using _a = await startMember('a');
  await using _b = await startMember('b', ({ header }) => ({
    status: 200,
    body: header('grpc-metadata-quorate-client') ?? '',
  }));
  const headers = { connection: 'close', 'quorate-member': 'b', 'grpc-metadata-quorate-client': '10.0.0.1:1' };
  const response = await fetch(`http://127.0.0.1:${ports.a}/v3/kv/range`, { method: 'POST', headers });
  expect(await response.text()).toMatch(/^127\.0\.0\.1:\d+$/);
});

it('a long response arrives complete', async () => {
  await using _a = await startMember('a');
  await using _b = await startMember('b');
  const { text } = await ask('b', `/v3/${'x'.repeat(300_000)}`);
  expect(text).toHaveLength(300_022);
});

it('an unreachable member is reported as by the gateway', async () => {
  await using _a = await startMember('a');
  const unknown = await ask('x');
  expect(unknown.status).toBe(404);
  expect(JSON.parse(unknown.text)).toEqual({ code: 5, message: 'no member has the id x' });
  const stopped = await ask('c');
  expect(stopped.status).toBe(503);
  expect(stopped.text).toContain('member c cannot be reached from here: http://127.0.0.1:22223: connect ECONNREFUSED');
  const misled = await ask('d');
  expect(misled.status).toBe(503);
  expect(misled.text).toContain('the advertised client URL of member d leads to another member');
});

/** A body that is announced but not sent, or sent but not announced, would be taken for the next request there. */
it('a body where none belongs does not become a request', async () => {
  const requests: string[] = [];
  await using _a = await startMember('a');
  await using _b = await startMember('b', async ({ method, path }) => {
    requests.push(`${method} ${path}`);
    return { status: 200 };
  });
  const disable = 'POST /v3/auth/disable HTTP/1.1\r\nhost: b\r\ncontent-length: 0\r\n\r\n';
  for (const [method, framing] of [
    ['GET', { 'content-length': disable.length }],
    ['DELETE', { 'transfer-encoding': 'chunked' }],
    ['OPTIONS', { 'transfer-encoding': 'chunked' }],
  ] as const) {
    const headers = { ...framing, connection: 'close', 'quorate-member': 'b' };
    const sent = httpRequest({ port: ports.a, path: '/v3/health', method, headers });
    sent.end(disable);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    response.resume();
    await once(response, 'close');
    expect(await ask('b')).toMatchObject({ status: 200 });
  }
  const expected = ['GET', 'DELETE'].flatMap((method) => [`${method} /v3/health`, 'POST /v3/kv/range']);
  // OPTIONS is answered before it gets to a handler.
  expect(requests).toEqual([...expected, 'POST /v3/kv/range']);
});

/** One client can send any number of requests over a single connection, but each needs a connection between members. */
it('unfinished requests take only a few connections to another member', async () => {
  let connections = 0;
  const responses: unknown[] = [];
  await using _a = await startMember('a');
  await using _b = await startMember('b', async (request) => {
    connections++;
    await readBody(request, 1000);
    return { status: 200 };
  });
  const send = () => {
    const headers = { 'transfer-encoding': 'chunked', 'quorate-member': 'b' };
    const sent = httpRequest({ port: ports.a, path: '/v3/watch', method: 'POST', headers, agent: false });
    sent.on('response', ({ statusCode }) => responses.push(statusCode));
    sent.on('error', () => undefined).write('{');
    return sent;
  };
  const unfinished = Array.from({ length: 64 }, send);
  await expect.poll(() => connections).toBe(64);
  expect(await ask('b')).toMatchObject({ status: 503, text: expect.stringContaining('too many requests') });
  // A client at another address takes the place of the oldest one.
  const headers = { 'quorate-member': 'b' };
  const other = httpRequest({ port: ports.a, path: '/v3/health', headers, agent: false, localAddress: '127.0.0.2' });
  const [response] = (await once(other.end(), 'response')) as [IncomingMessage];
  expect(response.statusCode).toBe(200);
  await expect.poll(() => responses).toEqual([503]);
  for (const each of unfinished) each.destroy();
  await expect.poll(() => ask('b')).toMatchObject({ status: 200 });
});
