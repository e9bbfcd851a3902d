import {
  type ClientHttp2Session,
  connect,
  constants,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
} from 'node:http2';
import { connect as connectTcp } from 'node:net';
import { gunzipSync, gzipSync } from 'node:zlib';
import { systemClock } from '@quorate/http2';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { frameMessage, readPrefixLength, writePrefix } from '../message/framing.ts';
import type { Responder } from '../rpc/call.ts';
import { respondToOneRequest } from '../rpc/define-method.ts';
import type { AnyMethod } from '../rpc/method.ts';
import { echoMethods, plainBytes } from '../testdata/echo-methods.ts';
import { callFrames, frame, framesOf, preface } from '../testdata/raw-frames.ts';
import { TestServer, type TestServerOptions } from '../testdata/test-server.ts';
import { streamWindowBytes } from './http2-call.ts';

const port = 22_050;
const address = { host: '127.0.0.1', port };
/** Several hundred frames, so the client's window opens many times before the response ends. */
const largeResponseBytes = 8_000_000;

const unfinishedRequests = 400;

const grpcHeaders = { ':method': 'POST', 'content-type': 'application/grpc', te: 'trailers' };

const start = (grpc: TestServerOptions['grpc'] = {}) =>
  TestServer.start({ address, grpc: { methods: echoMethods(), ...grpc } });

/** Node's own HTTP/2 client, which knows nothing about gRPC. */
class RawClient implements AsyncDisposable {
  readonly session: ClientHttp2Session = connect(`http://127.0.0.1:${port}`, { maxSessionMemory: 1000 }).on(
    'error',
    () => {},
  );

  send(headers: OutgoingHttpHeaders, body: Uint8Array = new Uint8Array(0)) {
    const request = this.session.request(headers);
    if (body.length > 0) request.end(body);
    else request.end();
    return new Promise<{ headers: IncomingHttpHeaders; trailers: IncomingHttpHeaders; body: Buffer }>((resolve) => {
      let received: IncomingHttpHeaders = {};
      let trailers: IncomingHttpHeaders = {};
      const chunks: Buffer[] = [];
      request.on('response', (headers) => {
        received = headers;
      });
      request.on('trailers', (headers) => {
        trailers = headers;
      });
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('error', () => {});
      request.on('close', () => resolve({ headers: received, trailers, body: Buffer.concat(chunks) }));
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.session.destroy();
  }
}

it('an answer is headers, a framed message and trailers', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const message = frameMessage(Buffer.from('hello'));
  const response = await client.send({ ...grpcHeaders, ':path': '/test.Echo/Unary' }, message);
  expect(response.headers).toMatchObject({ ':status': 200, 'content-type': 'application/grpc' });
  expect(response.body.equals(message)).toBe(true);
  expect(response.trailers['grpc-status']).toBe('0');
});

it('an error before any message is one header block, its text percent-encoded', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const response = await client.send(
    { ...grpcHeaders, ':path': '/test.Echo/Fail' },
    frameMessage(Buffer.from('ä %\n')),
  );
  expect(response.headers).toMatchObject({
    ':status': 200,
    'grpc-status': '10',
    'grpc-message': '%C3%A4 %25%0A',
    'reason-bin': 'AQI',
  });
  expect(response.body).toHaveLength(0);
});

it('a non-gRPC request for a gRPC method gets 415', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const path = '/etcdserverpb.KV/Put';
  const { headers } = await client.send({ ':method': 'POST', ':path': path, 'content-type': 'application/json' });
  expect(headers).toMatchObject({
    ':status': 415,
    'grpc-status': '3',
    'grpc-message': 'invalid gRPC request content-type "application/json"',
  });
  const wrong = await client.send({ ':method': 'POST', ':path': path, 'content-type': 'application/grpcweb' });
  expect(wrong.headers[':status']).toBe(415);
});

it('sub-formats of the content type are accepted', async () => {
  await using _server = await start();
  await using client = new RawClient();
  for (const type of ['application/grpc+proto', 'application/grpc; charset=utf-8']) {
    const headers = { ...grpcHeaders, 'content-type': type, ':path': '/test.Echo/Unary' };
    expect((await client.send(headers, frameMessage(Buffer.from('x')))).trailers['grpc-status'], type).toBe('0');
  }
});

it('malformed calls are refused with their reason', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const call = async (fields: OutgoingHttpHeaders, body: Uint8Array = frameMessage(Buffer.from('x'))) => {
    const { headers, trailers } = await client.send({ ...grpcHeaders, ':path': '/test.Echo/Unary', ...fields }, body);
    const { 'grpc-status': code, 'grpc-message': text } = { ...headers, ...trailers };
    return `${code} ${text}`;
  };
  expect(await call({ 'grpc-timeout': '1s' })).toBe('13 malformed grpc-timeout: "1s"');
  expect(await call({ 'grpc-encoding': 'snappy' })).toBe(
    '12 grpc: Decompressor is not installed for grpc-encoding "snappy"',
  );
  expect(await call({ ':method': 'PUT' })).toMatch(/^13 .*should be POST/);
  expect(await call({}, new Uint8Array(0))).toMatch(/^13 /);
  expect(await call({}, Uint8Array.of(0, 0, 0, 0, 9, 1))).toMatch(/^13 /);
  const two = Buffer.concat([frameMessage(Buffer.from('a')), frameMessage(Buffer.from('b'))]);
  expect(await call({}, two)).toMatch(/^13 /);
  expect(await call({}, Uint8Array.of(1, 0, 0, 0, 1, 0))).toMatch(/^13 grpc: compressed flag set/);
  expect(await call({ ':path': '/etcdserverpb.KV/Put' }, frameMessage(Uint8Array.of(0x0a, 99)))).toMatch(
    /^13 grpc: error unmarshalling request/,
  );
  expect(await call({ ':path': '/test.Echo/Chat' }, Uint8Array.of(0, 0, 0, 0, 9, 1))).toMatch(/^13 /);
  expect(await call({ ':path': '/nonsense' })).toMatch(/^12 malformed method name/);
});

it('a deadline counts while the request is still on its way', async () => {
  await using server = await start();
  await using client = new RawClient();
  const request = client.session.request({ ...grpcHeaders, ':path': '/test.Echo/Unary', 'grpc-timeout': '30m' });
  request.on('error', () => {});
  const headers = await new Promise<IncomingHttpHeaders>((resolve) => request.on('response', resolve));
  expect(headers).toMatchObject({ 'grpc-status': '4', 'grpc-message': 'context deadline exceeded' });
  const counted = server.grpc.metrics().methods.find(({ method }) => method === 'Unary');
  expect(counted).toMatchObject({ started: 1, messagesReceived: 0, handled: { DeadlineExceeded: 1 } });
});

it('plain HTTP over HTTP/2 reaches the same handlers', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const version = await client.send({ ':path': '/version' });
  expect(version.headers).toMatchObject({ ':status': 200, 'content-type': 'application/json' });
  expect(JSON.parse(version.body.toString())).toMatchObject({ etcdserver: '3.7.1' });
  const nowhere = await client.send({ ':path': '/' });
  expect(nowhere.headers[':status']).toBe(404);
  expect(nowhere.body.toString()).toBe('404 page not found\n');
  const head = await client.send({ ':method': 'HEAD', ':path': '/metrics' });
  expect(head.headers).toMatchObject({ ':status': 200, 'content-length': '25' });
  expect(head.body).toHaveLength(0);
  const put = await client.send(
    { ':method': 'POST', ':path': '/v3/kv/put', 'content-type': 'application/json' },
    Buffer.from('{"key":"Zm9v"}'),
  );
  expect(JSON.parse(put.body.toString())).toMatchObject({ header: { revision: '2' } });
  const snapshot = await client.send({ ':method': 'POST', ':path': '/v3/maintenance/snapshot' });
  expect(snapshot.body.toString().trim().split('\n')).toHaveLength(5);
});

it('unfinished requests of a client take little memory, and others are served beside them', async () => {
  await using server = await start();
  const { requests } = server.grpc.sharing;
  await using hoarder = new RawClient();
  const before = requests.bytes;
  const unfinished = Buffer.alloc(2_000_000);
  writePrefix(unfinished, 0, unfinished.length, false);
  for (let count = 0; count < unfinishedRequests; count++) {
    const request = hoarder.session.request({ ...grpcHeaders, ':path': '/test.Echo/Unary' });
    request.on('error', () => {}).write(unfinished);
  }
  // Each stream has sent its initial window, and some messages have had their turn.
  const firstWindows = unfinishedRequests * streamWindowBytes;
  await expect.poll(() => requests.bytes - before).toBeGreaterThan(firstWindows + 25_000_000);
  await using client = new RawClient();
  for (let count = 0; count < 20; count++) {
    const response = await client.send({ ...grpcHeaders, ':path': '/test.Echo/Unary' }, frameMessage(Buffer.from('x')));
    expect(response.trailers['grpc-status']).toBe('0');
  }
  expect(requests.bytes - before).toBeLessThan(firstWindows + 35_000_000);
  hoarder.session.destroy();
  await expect.poll(() => requests.bytes).toBe(before);
});

it('a connection with large unread responses still accepts requests', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const large = [1, 2].map(() => {
    const request = client.session.request({ ...grpcHeaders, ':path': '/test.Echo/Repeat' });
    request.on('error', () => {}).end(frameMessage(Buffer.from('1 100000000')));
    return new Promise((resolve) => request.on('response', resolve));
  });
  await Promise.all(large);
  const response = await client.send({ ...grpcHeaders, ':path': '/test.Echo/Unary' }, frameMessage(Buffer.from('x')));
  expect(response.trailers['grpc-status']).toBe('0');
});

it('a client that reads none of too much is disconnected, one that has read everything is not', async () => {
  const sharing = new Sharing({ clock: systemClock, processBytes: 100 * 1024 * 1024 });
  await using _server = await start({ sharing });
  await using reader = new RawClient();
  await reader.send({ ...grpcHeaders, ':path': '/test.Echo/Repeat' }, frameMessage(Buffer.from('1 30000000')));
  await using client = new RawClient();
  const goAway = new Promise((resolve) => client.session.on('goaway', resolve));
  const request = client.session.request({ ...grpcHeaders, ':path': '/test.Echo/Repeat' });
  request.on('error', () => {}).end(frameMessage(Buffer.from('1 30000000')));
  expect(await goAway).toBe(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  expect(reader.session.closed).toBe(false);
});

it('streams that stay open are refused at their limits, and take no room from requests', async () => {
  const sharing = new Sharing({ clock: systemClock, processBytes: 4 * 1024 * 1024 });
  await using _server = await start({ sharing });
  await using stack = new AsyncDisposableStack();
  const clients = Array.from({ length: 5 }, () => stack.use(new RawClient()));
  const open = async ({ session }: RawClient) => {
    const stream = session.request({ ...grpcHeaders, ':path': '/test.Echo/Chat' }).on('error', () => {});
    stream.resume().write(frameMessage(Buffer.from('x')));
    return await new Promise((resolve) => stream.on('response', (headers) => resolve(headers['grpc-status'])));
  };
  const accepted: number[] = [];
  for (const client of clients) {
    const statuses = await Promise.all(Array.from({ length: 100 }, () => open(client)));
    expect(new Set(statuses).difference(new Set([undefined]))).toEqual(new Set(['8']));
    accepted.push(statuses.filter((status) => status === undefined).length);
  }
  // 4 % for each connection, and 12 % for all.
  expect(accepted).toEqual([81, 81, 81, 2, 0]);
  await using writer = new RawClient();
  const large = frameMessage(Buffer.alloc(150_000));
  expect((await writer.send({ ...grpcHeaders, ':path': '/test.Echo/Unary' }, large)).trailers['grpc-status']).toBe('0');
  expect(sharing.clients.drops).toBe(0);
  await stack.disposeAsync();
  await expect.poll(() => sharing.openStreams.bytes).toBe(0);
});

it('a stream is refused if the memory of all clients is full, and nobody is disconnected for it', async () => {
  const sharing = new Sharing({ clock: systemClock, processBytes: 4 * 1024 * 1024 });
  await using _server = await start({ sharing });
  await using client = new RawClient();
  sharing.responses.bytesMax = 1024;
  const response = await client.send({ ...grpcHeaders, ':path': '/test.Echo/Chat' }, frameMessage(Buffer.from('x')));
  expect(response.headers['grpc-status']).toBe('8');
  expect(sharing.clients.drops).toBe(0);
});

it('many large requests at once on one connection are all served', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const message = frameMessage(Buffer.alloc(1_500_000, 'x'));
  const responses = Array.from({ length: 60 }, () =>
    client.send({ ...grpcHeaders, ':path': '/test.Echo/Unary' }, message),
  );
  for (const response of responses) {
    const { body, trailers } = await response;
    expect([body.length, trailers['grpc-status']]).toEqual([message.length, '0']);
  }
});

it('large messages are packed and unpacked beside the calls of others, and a stream of them keeps its order', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const headers = { ...grpcHeaders, 'grpc-encoding': 'gzip' };
  const plain = [1_000_000, 10, 100_000, 0, 200_000].map((bytes, index) => Buffer.alloc(bytes, index + 1));
  const framed = plain.map((message) => {
    const compressed = gzipSync(message);
    const prefix = Buffer.alloc(5);
    writePrefix(prefix, 0, compressed.length, true);
    return Buffer.concat([prefix, compressed]);
  });
  const unpacked = (body: Buffer): Buffer[] => {
    const messages: Buffer[] = [];
    for (let at = 0; at < body.length;) {
      const length = readPrefixLength(body, at);
      messages.push(gunzipSync(body.subarray(at + 5, at + 5 + length)));
      at += 5 + length;
    }
    return messages;
  };
  const chat = await client.send({ ...headers, ':path': '/test.Echo/Chat' }, Buffer.concat(framed));
  expect(chat.trailers['grpc-status']).toBe('0');
  expect(unpacked(chat.body).map((message) => message.equals(plain.shift() as Buffer))).toEqual(Array(5).fill(true));
  const unary = await client.send({ ...headers, ':path': '/test.Echo/Unary' }, framed[0]);
  expect(unary.trailers['grpc-status']).toBe('0');
  expect(unpacked(unary.body)[0]).toHaveLength(1_000_000);
  const bomb = gzipSync(Buffer.alloc(3_000_000));
  const prefix = Buffer.alloc(5);
  writePrefix(prefix, 0, bomb.length, true);
  const refused = await client.send({ ...headers, ':path': '/test.Echo/Unary' }, Buffer.concat([prefix, bomb]));
  expect(refused.headers['grpc-status']).toBe('8');
});

it('a streamed message follows those that are still being compressed', async () => {
  const plain = [1, 2, 3, 4].map((value) => Buffer.alloc(100_000, value));
  const chunks = plain.slice(3);
  const open = respondToOneRequest<Uint8Array>(async (_request, _raw, call) => {
    for (const message of plain.slice(0, 3)) call.write(message);
    await call.drained();
    const read = async () => (chunks.length > 0 ? chunks.splice(0) : undefined);
    await call.writeStreamed({ length: 100_000, summary: new Uint8Array(0), read, close() {} });
  });
  await using _server = await start({ methods: [{ kind: 'server_stream', path: '/t/M', request: plainBytes, open }] });
  await using client = new RawClient();
  const headers = { ...grpcHeaders, 'grpc-encoding': 'gzip', ':path': '/t/M' };
  const { body } = await client.send(headers, frameMessage(new Uint8Array(0)));
  const values = [];
  for (let at = 0; at < body.length; at += 5 + readPrefixLength(body, at)) {
    const message = body.subarray(at + 5, at + 5 + readPrefixLength(body, at));
    values.push((body[at] === 1 ? gunzipSync(message) : message)[0]);
  }
  expect(values).toEqual([1, 2, 3, 4]);
});

it('a client that pings too often is disconnected', async () => {
  await using _server = await start();
  await using client = new RawClient();
  const goaway = new Promise<{ code: number; text: string }>((resolve) => {
    client.session.on('goaway', (code, _last, data) => resolve({ code, text: Buffer.from(data ?? []).toString() }));
  });
  await new Promise((resolve) => client.session.on('connect', resolve));
  for (let i = 0; i < 5; i++) client.session.ping(() => {});
  expect(await goaway).toEqual({ code: constants.NGHTTP2_ENHANCE_YOUR_CALM, text: 'too_many_pings' });
});

it('pings between responses are allowed', async () => {
  await using server = await start();
  await using client = new RawClient();
  for (let i = 0; i < 10; i++) {
    const answered = client.send({ ...grpcHeaders, ':path': '/test.Echo/Unary' }, frameMessage(Buffer.from('x')));
    await new Promise((resolve) => client.session.ping(resolve));
    expect((await answered).trailers['grpc-status']).toBe('0');
  }
  expect(server.grpc.metrics().openConnections).toBe(1);
});

it('a client may ping while it receives a large response', async () => {
  await using _server = await start();
  await using client = new RawClient();
  let goaways = 0;
  client.session.on('goaway', () => goaways++);
  const request = client.session.request({ ...grpcHeaders, ':path': '/test.Echo/Repeat' });
  request.on('error', () => {}).end(frameMessage(Buffer.from(`1 ${largeResponseBytes}`)));
  let pings = 0;
  // Measures bandwidth like gRPC clients in Go and Java: one ping at a time, and the next one with the next data.
  let measuring = false;
  let received = 0;
  for await (const chunk of request) {
    received += (chunk as Buffer).length;
    if (measuring) continue;
    measuring = client.session.ping(() => {
      measuring = false;
    });
    pings++;
  }
  expect({ received, goaways }).toEqual({ received: largeResponseBytes + 5, goaways: 0 });
  expect(pings).toBeGreaterThan(10);
});

it('the reason for disconnecting a client is reported', async () => {
  const disconnected: string[] = [];
  await using _server = await start({
    onDisconnect: (peer, reason) => disconnected.push(`${peer.address.split(':')[0]} ${reason}`),
  });
  await using client = new RawClient();
  await new Promise((resolve) => client.session.on('connect', resolve));
  for (let i = 0; i < 5; i++) client.session.ping(() => {});
  await new Promise((resolve) => client.session.on('close', resolve));
  await using orderly = new RawClient();
  await orderly.send({ ':path': '/version' });
  await new Promise<void>((resolve) => orderly.session.close(resolve));
  expect(disconnected).toEqual(['127.0.0.1 too_many_pings']);
});

it('a silent client is pinged, kept while it answers and dropped when it does not', async () => {
  await using server = await start({ keepalive: { intervalMs: 40, timeoutMs: 40 } });
  await using client = new RawClient();
  let pings = 0;
  client.session.on('ping', () => {
    pings++;
  });
  await expect.poll(() => pings).toBeGreaterThan(2);
  expect(server.grpc.metrics().openConnections).toBe(1);
  // Sends the preface and an empty SETTINGS frame, then stays silent.
  const dead = connectTcp(port, '127.0.0.1');
  dead.on('error', () => {}).resume();
  dead.write(preface);
  await new Promise((resolve) => dead.on('close', resolve));
  expect(server.grpc.metrics().openConnections).toBe(1);
});

it('a client is kept while the ping may still wait behind a large response', async () => {
  await using server = await start({ keepalive: { intervalMs: 10, timeoutMs: 10 } });
  const [slow, dead] = [connectTcp(port, '127.0.0.1'), connectTcp(port, '127.0.0.1')];
  const received: Buffer[] = [];
  slow.on('error', () => {}).on('data', (chunk: Buffer) => received.push(chunk));
  slow.write(Buffer.concat([preface, callFrames(1, '/test.Echo/Repeat', Buffer.from('1 60000'))]));
  await expect.poll(() => [...framesOf(Buffer.concat(received))].some(({ type }) => type === 6)).toBe(true);
  // A client that was sent nothing is dropped in the meantime.
  dead
    .on('error', () => {})
    .resume()
    .write(preface);
  await new Promise((resolve) => dead.on('close', resolve));
  expect([slow.destroyed, server.grpc.metrics().openConnections]).toEqual([false, 1]);
  slow.destroy();
});

it.each([
  { intervalMs: 0, timeoutMs: 20_000 },
  { intervalMs: 1, timeoutMs: 0 },
  { intervalMs: -1, timeoutMs: -1 },
])('with a keepalive of %o, a silent client is neither pinged nor dropped', async (keepalive) => {
  await using server = await start({ keepalive });
  const socket = connectTcp(port, '127.0.0.1').on('error', () => {});
  const chunks: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => chunks.push(chunk)).write(preface);
  await expect.poll(() => chunks.length).toBeGreaterThan(0);
  await new Promise((resolve) => setTimeout(resolve, 30));
  const pings = [...framesOf(Buffer.concat(chunks))].filter(({ type }) => type === 6);
  const { openConnections } = server.grpc.metrics();
  socket.destroy();
  expect({ pings, openConnections }).toEqual({ pings: [], openConnections: 1 });
});

it('streams beyond the limit are refused, and the others go on', async () => {
  await using server = await start({ concurrentStreamsMax: 2 });
  const socket = connectTcp(port, '127.0.0.1');
  const calls = [1, 3, 5].map((stream) => callFrames(stream, '/test.Echo/Never', new Uint8Array(0)));
  socket.write(Buffer.concat([preface, ...calls]));
  let received = Buffer.alloc(0);
  const refusals = () => [...framesOf(received)].filter(({ type }) => type === 3);
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
  });
  await expect.poll(refusals).toMatchObject([{ stream: 5, payload: Buffer.from([0, 0, 0, 7]) }]);
  const settings = [...framesOf(received)].find(({ type }) => type === 4)?.payload ?? Buffer.alloc(0);
  expect(settings.includes(Buffer.from([0, 3, 0, 0, 0, 2]))).toBe(true);
  expect(server.grpc.metrics()).toMatchObject({ openConnections: 1, http2: { concurrent_streams: 1 } });
  expect(server.grpc.metrics().methods.find(({ method }) => method === 'Never')?.started).toBe(2);
  socket.destroy();
});

it('a limit of 0 streams is none', async () => {
  await using server = await start({ concurrentStreamsMax: 0 });
  const socket = connectTcp(port, '127.0.0.1');
  socket.write(Buffer.concat([preface, callFrames(1, '/test.Echo/Never', new Uint8Array(0))]));
  const isCalled = () =>
    server.grpc.metrics().methods.some(({ method, started }) => method === 'Never' && started === 1);
  await expect.poll(isCalled).toBe(true);
  socket.destroy();
});

it('a client may cancel thousands of calls at once, whose memory counts until their handlers are done', async () => {
  const working: (() => void)[] = [];
  const handle = (_request: unknown, _raw: unknown, call: Responder) => {
    working.push(() => call.respond(new Uint8Array(0)));
  };
  const slow: AnyMethod = { kind: 'unary', path: '/test.Slow/Work', request: plainBytes, handle };
  await using server = await start({ methods: [slow] });
  const { requests } = server.grpc.sharing;
  const before = requests.bytes;
  const ids = Array.from({ length: 3000 }, (_, index) => 2 * index + 1);
  const socket = connectTcp(port, '127.0.0.1').resume();
  const cancelled = ids.map((id) => frame(3, 0, id, Buffer.of(0, 0, 0, 8)));
  socket.write(Buffer.concat([preface, ...ids.map((id) => callFrames(id, slow.path, Buffer.of(1))), ...cancelled]));
  await expect
    .poll(() => server.grpc.metrics().methods.find(({ method }) => method === 'Work')?.handled)
    .toEqual({ Canceled: ids.length });
  expect(server.grpc.metrics()).toMatchObject({ openConnections: 1, http2: { rapid_reset: 0 } });
  expect(requests.bytes - before).toBeGreaterThan(1024 * ids.length);
  for (const finish of working) finish();
  expect(requests.bytes).toBe(before);
  socket.destroy();
});

it('gates see each call first, and may reject it', async () => {
  const seen: string[] = [];
  await using _server = await start({
    gates: [
      (call) => {
        seen.push(call.method.method);
        if (call.header('x-refuse') !== undefined) throw new Error('refused');
      },
    ],
  });
  await using client = new RawClient();
  const headers = { ...grpcHeaders, ':path': '/test.Echo/Unary' };
  const response = await client.send(headers, frameMessage(Buffer.from('x')));
  expect(response.body.subarray(5).toString()).toBe('x');
  const refused = await client.send({ ...headers, 'x-refuse': '1' }, frameMessage(Buffer.from('x')));
  expect(refused.headers).toMatchObject({ 'grpc-status': '2', 'grpc-message': 'refused' });
  expect(seen).toEqual(['Unary', 'Unary']);
});

it('slow unary calls are reported with request and response', async () => {
  const slow: object[] = [];
  await using _server = await start({ slowCalls: { limitMs: 0, report: (call) => slow.push(call) } });
  await using client = new RawClient();
  await client.send({ ...grpcHeaders, ':path': '/test.Echo/Unary' }, frameMessage(Buffer.from('four')));
  await client.send({ ...grpcHeaders, ':path': '/test.Echo/Fail' }, frameMessage(Buffer.from('bad')));
  expect(slow).toMatchObject([
    { path: '/test.Echo/Unary', request: new TextEncoder().encode('four'), requestBytes: 4, responseBytes: 4 },
    {
      path: '/test.Echo/Fail',
      request: new TextEncoder().encode('bad'),
      requestBytes: 3,
      response: undefined,
      responseBytes: 0,
    },
  ]);
});
