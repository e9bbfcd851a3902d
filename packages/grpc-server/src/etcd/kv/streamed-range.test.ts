import { connect } from 'node:http2';
import { Client, credentials, status } from '@grpc/grpc-js';
import { KeyValue, RangeRequest, RangeResponse, services } from '@quorate/protocol';
import { expect, it, onTestFinished, vi } from 'vitest';
import { JsonConversion } from '../../gateway/json-conversion.ts';
import { toJson } from '../../gateway/json-writer.ts';
import { frameMessage, type StreamedMessage } from '../../message/framing.ts';
import { FakeBackend } from '../../testdata/fake-backend/fake-backend.ts';
import { LocalClient } from '../../testdata/local-client.ts';
import { TestServer } from '../../testdata/test-server.ts';
import { GrpcServer } from '../../transport/grpc-server.ts';
import type { KvBackend } from '../backend.ts';
import { etcdError } from '../etcd-errors.ts';
import { etcdServices } from '../etcd-services.ts';

const { Range, RangeStream, Put } = services['etcdserverpb.KV'];
const port = 22_055;
const peer = { address: 'test', commonName: undefined, viaGateway: true };
const request = RangeRequest.encode(RangeRequest.create({ key: Buffer.from('k') }));
const kvs = Array.from({ length: 40 }, (_, index) => KeyValue.create({ value: Buffer.alloc(index * 3000, index) }));
const whole = RangeResponse.encode(RangeResponse.create({ kvs, count: kvs.length }));

/** A message in chunks that end anywhere, also within a field. */
class Chunks implements StreamedMessage {
  readonly summary = new Uint8Array(0);
  readonly length: number;
  readBytes = 0;
  isClosed = false;
  failsAt = Number.POSITIVE_INFINITY;
  readonly closed = Promise.withResolvers<void>();
  readonly #bytes: Uint8Array;

  constructor(bytes = whole) {
    this.#bytes = bytes;
    this.length = bytes.length;
  }

  async read() {
    if (this.readBytes >= this.failsAt) throw etcdError('compacted');
    const chunk = this.#bytes.subarray(this.readBytes, this.readBytes + 50_001);
    this.readBytes += chunk.length;
    return chunk.length === 0 ? undefined : [chunk.subarray(0, 1), chunk.subarray(1)];
  }

  close(): void {
    this.isClosed = true;
    this.closed.resolve();
  }
}

function backendWith(message: StreamedMessage, backend = new FakeBackend()): FakeBackend {
  const streamedRange: KvBackend['streamedRange'] = (_request, _raw, _call, responder) => responder.stream?.(message);
  Object.assign(backend.kv, { streamedRange });
  return backend;
}

/** Starts a range over HTTP/2, and reads nothing until `finish`. */
async function startRange(message: StreamedMessage, headers = {}) {
  const server = await TestServer.start({ address: { host: '127.0.0.1', port } });
  backendWith(message, server.backend);
  const session = connect(`http://127.0.0.1:${port}`).on('error', () => {});
  const stream = session.request({
    ':method': 'POST',
    ':path': Range.path,
    'content-type': 'application/grpc',
    ...headers,
  });
  const status = new Promise((resolve) => stream.on('trailers', (trailers) => resolve(trailers['grpc-status'])));
  stream.end(frameMessage(request));
  await new Promise((resolve) => stream.on('readable', resolve));
  return {
    session,
    stream: stream.on('error', () => {}),
    finish: async () => ({ body: Buffer.concat(await stream.toArray()), status: await status }),
    async [Symbol.asyncDispose]() {
      session.destroy();
      await server[Symbol.asyncDispose]();
    },
  };
}

it.each([{}, { 'grpc-encoding': 'gzip' }])(
  'a streamed response is read as the client takes it: %o',
  async (headers) => {
    const message = new Chunks();
    await using range = await startRange(message, headers);
    expect(message.readBytes).toBeLessThan(whole.length / 4);
    const { body, status } = await range.finish();
    expect([body.equals(frameMessage(whole)), status]).toEqual([true, '0']);
    await message.closed.promise;
  },
);

it.each([
  ['at once with its error', 0, status.OUT_OF_RANGE],
  ['half-way as Unavailable, which clients retry', 1e6, status.UNAVAILABLE],
])('a response fails %s', async (_, failsAt, code) => {
  await using server = await TestServer.start({ address: { host: '127.0.0.1', port } });
  backendWith(Object.assign(new Chunks(), { failsAt }), server.backend);
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  const asIs = (bytes: Buffer) => bytes;
  const error = await new Promise((done) =>
    client.makeUnaryRequest(Range.path, asIs, asIs, Buffer.from(request), done),
  );
  client.close();
  expect(error).toMatchObject({ code });
});

it('a client that pauses for too long loses its connection, before HTTP/2 resets the stream', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const message = new Chunks();
  await using range = await startRange(message);
  const closed = new Promise((resolve) => range.session.on('close', resolve));
  await vi.waitFor(() => expect(message.readBytes).toBeGreaterThan(100_000));
  await vi.advanceTimersByTimeAsync(200_000);
  expect(message.isClosed).toBe(false);
  await vi.advanceTimersByTimeAsync(90_000);
  expect(message.isClosed).toBe(true);
  await closed;
  vi.useRealTimers();
});

it('a response is closed when its client goes away', async () => {
  const message = new Chunks();
  await using range = await startRange(message);
  range.stream.destroy();
  await message.closed.promise;
  expect(message.readBytes).toBeLessThan(whole.length);
});

it('the gateway converts it to JSON chunk by chunk, and passes on a failure', async () => {
  const convert = async (message: Chunks) => {
    const server = new GrpcServer(etcdServices(backendWith(message)));
    const call = server.call(Range.path, peer, new Map());
    call.request(request);
    let text = '';
    for await (const part of await new JsonConversion(server.sharing).toJson(
      RangeResponse,
      await call.streamedResponse(),
      call,
    )) {
      text += Buffer.from(part).toString();
      expect(message.readBytes).toBeLessThan(text.length + 200_000);
    }
    expect([call.ended, server.sharing.clients.bytes]).toEqual([true, 0]);
    return text;
  };
  expect(await convert(new Chunks())).toBe(JSON.stringify(toJson(RangeResponse, RangeResponse.decode(whole))));
  await expect(convert(Object.assign(new Chunks(), { failsAt: 1e6 }))).rejects.toThrow('compacted');
});

it('a piece of RangeStream that cannot be read ends the call with its error, and is closed', async () => {
  const message = Object.assign(new Chunks(), { failsAt: 60_000 });
  const stream = new LocalClient({}, backendWith(message)).stream(RangeStream, { key: Buffer.from('k') });
  await expect(stream.rest()).rejects.toMatchObject({ message: etcdError('compacted').message });
  expect(message.isClosed).toBe(true);
});

it('pieces of RangeStream are not huge after small values, nor overwritten before the client has them', async () => {
  await using server = await TestServer.start({ address: { host: '127.0.0.1', port } });
  const { backend } = server;
  const streamedRange: KvBackend['streamedRange'] = async (page, raw, call, responder) =>
    responder.stream?.(new Chunks(Buffer.concat([await backend.kv.range(page, raw, call)].flat())));
  const client = new LocalClient({ maxRequestBytes: 10_000 }, backend);
  const values = Array.from({ length: 1400 }, (_, index) => `${index}`.padEnd(index < 200 ? 1 : 5000, `${index}`));
  for (const [at, value] of values.entries()) {
    await client.call(Put, { key: Buffer.from(`k${1000 + at}`), value: Buffer.from(value) });
  }
  Object.assign(backend.kv, { streamedRange });
  const all = RangeRequest.create({ key: Buffer.from('k'), rangeEnd: Buffer.from('l') });
  const local = await client.stream(RangeStream, { ...all, rangeEnd: Buffer.from('k1300') }).rest();
  expect(Math.max(...local.map((piece) => RangeStream.response.size(piece)))).toBeLessThan(21_000);
  const remote = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  onTestFinished(() => remote.close());
  const encode = () => Buffer.from(RangeRequest.encode(all));
  const sent = await remote.makeServerStreamRequest(RangeStream.path, encode, RangeStream.response.decode, 0).toArray();
  for (const pieces of [local, sent as typeof local]) {
    const read = pieces.flatMap(({ rangeResponse }) => rangeResponse?.kvs ?? []);
    expect(read.map(({ value }) => Buffer.from(value).toString())).toEqual(
      pieces === local ? values.slice(0, 300) : values,
    );
  }
});
