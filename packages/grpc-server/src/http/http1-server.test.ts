import { once } from 'node:events';
import { Agent, type ClientRequest, type IncomingMessage, request } from 'node:http';
import { connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { describe, expect, it, vi } from 'vitest';
import { ClientListener } from '../listener/client-listener.ts';
import { Certificates } from '../testdata/certificates.ts';
import { TestServer } from '../testdata/test-server.ts';
import type { HttpRequest, HttpResponse } from './http-message.ts';
import { createHttp1Server } from './http1-server.ts';

const host = '127.0.0.1';
const port = 22_195;

/**
 * Sends requests one after the other on one connection, with headers and body in separate packets, as Python's
 * `http.client` does.
 */
class OneConnection implements Disposable {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 1 });
  connections = 0;

  open(path: string): ClientRequest {
    const sent = request({ host, port, path, method: 'POST', agent: this.#agent });
    sent.on('socket', (socket) => {
      if (!sent.reusedSocket) this.connections++;
      socket.setNoDelay(true);
    });
    sent.on('error', () => {});
    return sent;
  }

  async ask(path: string, body: string): Promise<string> {
    const response = await this.post(path, body);
    const { code = 'ok' } = JSON.parse(await text(response));
    return `${response.statusCode} ${response.headers.connection} ${code}`;
  }

  async post(path: string, body: string): Promise<IncomingMessage> {
    const sent = this.open(path).setHeader('content-length', body.length);
    const answered = once(sent, 'response');
    sent.flushHeaders();
    await new Promise((resolve) => setTimeout(resolve, 10));
    sent.end(body);
    const [response] = (await answered) as [IncomingMessage];
    return response;
  }

  [Symbol.dispose](): void {
    this.#agent.destroy();
  }
}

it('a connection is kept after any request, whether or not its body was read', async () => {
  await using _server = await TestServer.start({ address: { host, port } });
  using client = new OneConnection();
  expect(await client.ask('/v3/kv/range', '{"key":"Zm9v"}')).toBe('200 keep-alive ok');
  expect(await client.ask('/v3/lease/grant', '{"ID":"7","TTL":"60"}')).toBe('200 keep-alive ok');
  expect(await client.ask('/v3/lease/keepalive', '{"ID":"7"}')).toBe('200 keep-alive ok');
  expect(await client.ask('/v3/nowhere', '{"key":"Zm9v"}')).toBe('404 keep-alive 5');
  const watch = await client.post('/v3/watch', '{"create_request":{"key":"Zm9v"}}');
  expect(watch.headers.connection).toBe('keep-alive');
  watch.destroy();
  expect(client.connections).toBe(1);
});

it('a rejected large body is still received, so that the sender can read the reason', async () => {
  await using _server = await TestServer.start({ address: { host, port } });
  using client = new OneConnection();
  expect(await client.ask('/v3/kv/put', ' '.repeat(10_000_000))).toBe('429 keep-alive 8');
  const { error } = JSON.parse(
    await text(await client.post('/v3/lease/keepalive', `no JSON${' '.repeat(10_000_000)}`)),
  );
  expect(error).toMatchObject({ code: 3 });
});

it('a stream may be answered while its requests are still being sent', async () => {
  await using _server = await TestServer.start({ address: { host, port } });
  using client = new OneConnection();
  await text(await client.post('/v3/lease/grant', '{"ID":"7","TTL":"60"}'));
  const sent = client.open('/v3/lease/keepalive');
  sent.write('{"ID":"7"}');
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const lines = response.iterator({ destroyOnReturn: false });
  expect(String((await lines.next()).value)).toContain('"TTL":"60"');
  sent.write('{"ID":"7"}');
  expect(String((await lines.next()).value)).toContain('"TTL":"60"');
  sent.end();
  expect(await lines.next()).toMatchObject({ done: true });
  expect((await client.post('/v3/kv/range', '{"key":"Zm9v"}')).statusCode).toBe(200);
  expect(client.connections).toBe(1);
});

it('answers that nobody reads are bounded, and who reads gets all', async () => {
  // Half as much again as the limit for unread responses, over all connections.
  const body = new Uint8Array(64 * 1024 * 1024);
  const listener = new ClientListener({ http: () => ({ status: 200, body }) });
  await listener.listen({ host, port });
  let dropped = 0;
  const idle = Array.from({ length: 24 }, () => {
    const socket = connect(port, host).on('error', () => {});
    // A paused socket does not report the end of its stream, only an error on write after the server has closed it.
    socket.on('close', () => dropped++).pause();
    socket.write('GET / HTTP/1.1\r\nhost: a\r\n\r\n');
    return socket;
  });
  const probe = setInterval(() => {
    // A server ignores an empty line before a request.
    for (const socket of idle) socket.write('\r\n');
  }, 100);
  try {
    await expect.poll(() => dropped, { timeout: 30_000 }).toBeGreaterThan(0);
    const response = await fetch(`http://${host}:${port}/`);
    expect((await response.bytes()).length).toBe(body.length);
  } finally {
    clearInterval(probe);
    for (const socket of idle) socket.destroy();
    await listener.shutdown(0);
  }
});

it('pipelined requests are answered one after the other, and none after the client has left', async () => {
  const started: string[] = [];
  const responses: (() => void)[] = [];
  let isAbandoned = false;
  const handler = ({ path, signal }: HttpRequest) => {
    started.push(path);
    signal.addEventListener('abort', () => {
      isAbandoned = path === '/2';
    });
    return new Promise<HttpResponse>((resolve) => responses.push(() => resolve({ status: 200, body: path })));
  };
  const http = createHttp1Server({
    handler,
    clientOf: () => ({ peer: { address: '', commonName: undefined, viaGateway: false }, secure: false }),
  });
  const listener = createServer((socket) => http.emit('connection', socket)).listen(port, host);
  await once(listener, 'listening');
  const client = connect(port, host);
  client.write(['/1', '/2', '/3'].map((path) => `GET ${path} HTTP/1.1\r\nhost: x\r\n\r\n`).join(''));
  await vi.waitFor(() => expect(started).toEqual(['/1']));
  responses[0]?.();
  await vi.waitFor(() => expect(started).toEqual(['/1', '/2']));
  client.destroy();
  await vi.waitFor(() => expect(isAbandoned).toBe(true));
  responses[1]?.();
  listener.close();
  http.close();
  await once(listener, 'close');
  expect(started).toEqual(['/1', '/2']);
});

describe.each([false, true])('a response over HTTP/1.0, which ends with its connection (TLS: %s),', (isSecure) => {
  it.each(['is complete', 'fails', 'is dropped', 'is shut down'])('is reset unless complete: it %s', async (how) => {
    using files = isSecure ? new Certificates() : undefined;
    const received = Promise.withResolvers<void>();
    async function* body({ peer }: HttpRequest) {
      yield Buffer.from('part');
      await received.promise;
      if (how === 'is complete') return;
      if (how === 'fails') throw new Error('cut off');
      if (how === 'is dropped') peer.account?.drop('memory');
      else void listener.shutdown(0);
      await new Promise(() => {});
    }
    const listener = new ClientListener({
      http: (asked) => ({ status: 200, body: body(asked) }),
      ...(files && { tls: { cert: files.read('server.crt'), key: files.read('server.key') } }),
    });
    await listener.listen({ host, port });
    const client = files ? connectTls({ host, port, ca: files.read('ca.crt') }) : connect(port, host);
    client.on('data', (bytes) => String(bytes).endsWith('part') && received.resolve()).write('GET / HTTP/1.0\r\n\r\n');
    const end = await once(client, 'end').then(
      () => 'end',
      ({ code }) => code,
    );
    await listener.shutdown(0);
    expect(end).toBe(how === 'is complete' ? 'end' : 'ECONNRESET');
  });
});
