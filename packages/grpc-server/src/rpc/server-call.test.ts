// An error that escapes a request reaches the process, where vitest reports it as unhandled and fails the run.

import { once } from 'node:events';
import { request } from 'node:http';
import { connect } from 'node:http2';
import { compressionAlgorithms, status } from '@grpc/grpc-js';
import { InvariantError } from '@quorate/ports';
import { describe, expect, it, vi } from 'vitest';
import type { HttpHandler } from '../http/http-message.ts';
import { ClientListener } from '../listener/client-listener.ts';
import type { EncodedMessage } from '../message/framing.ts';
import { Metadata } from '../metadata/metadata.ts';
import { echoMethods, plainBytes } from '../testdata/echo-methods.ts';
import { GrpcJsClient } from '../testdata/grpc-js-client.ts';
import { TestServer } from '../testdata/test-server.ts';
import { GrpcServer } from '../transport/grpc-server.ts';
import type { AnyMethod, StreamOpener, UnaryHandler } from './method.ts';
import type { GrpcServerOptions } from './server-options.ts';

const address = { host: '127.0.0.1', port: 22_560 };
const target = `${address.host}:${address.port}`;
const bug = new TypeError('a bug');
const broken = (): never => {
  throw bug;
};

class BrokenMetadata extends Metadata {
  override toHeaders = broken;
}

const unary = (name: string, handle: UnaryHandler<Uint8Array>): AnyMethod => ({
  kind: 'unary',
  path: `/test.Faulty/${name}`,
  request: plainBytes,
  handle,
});
const stream = (name: string, open: StreamOpener<Uint8Array>): AnyMethod => ({
  kind: 'server_stream',
  path: `/test.Faulty/${name}`,
  request: plainBytes,
  open,
});

/** Each fails from a callback, where nothing else would catch the error. */
const faulty = [
  unary('NoMessage', async () => undefined as unknown as EncodedMessage),
  unary('Trailers', async (bytes, _raw, call) => {
    call.setTrailers(new BrokenMetadata());
    return bytes;
  }),
  unary('TrailersOfError', async (_bytes, _raw, call) => {
    call.setTrailers(new BrokenMetadata());
    throw new Error('refused');
  }),
  stream('Write', (call) => ({
    message: () => void setImmediate(() => call.write(undefined as unknown as EncodedMessage)),
    halfClose() {},
  })),
  stream('Headers', (call) => ({
    message(bytes) {
      call.sendHeaders(new BrokenMetadata());
      setImmediate(() => call.write(bytes));
    },
    halfClose() {},
  })),
];

describe.each([
  ['plain', {}],
  ['compressed', { 'grpc.default_compression_algorithm': compressionAlgorithms.gzip }],
])('a %s call', (_, channel) => {
  /** Large enough to be compressed in another thread. */
  const message = Buffer.alloc(100_000, 'x');

  it.each(faulty.map(({ path }) => path))('whose response cannot be sent fails alone: %s', async (path) => {
    const onError = vi.fn();
    await using _server = await TestServer.start({
      address,
      grpc: { methods: [...echoMethods(), ...faulty], onError },
    });
    using client = new GrpcJsClient(target, undefined, channel);
    expect((await client.unary(path, message)).error?.code).toBe(status.INTERNAL);
    expect(onError.mock.calls[0]).toMatchObject([expect.any(TypeError), { method: { path } }]);
    expect((await client.call('/test.Echo/Later', message)).equals(message)).toBe(true);
  });

  it.each<Partial<GrpcServerOptions>>([
    { slowCalls: { limitMs: -1, report: broken } },
    { observer: { count: broken } },
  ])('gets its response although it cannot be recorded: %o', async (options) => {
    const onError = vi.fn();
    await using _server = await TestServer.start({ address, grpc: { methods: echoMethods(), onError, ...options } });
    using client = new GrpcJsClient(target, undefined, channel);
    expect((await client.call('/test.Echo/Later', message)).equals(message)).toBe(true);
    expect((await client.unary('/test.Echo/Throw', message)).error?.details).toBe('not what was meant');
    const body = '{"key":"aw=="}';
    expect((await fetch(`http://${target}/v3/kv/put`, { method: 'POST', body })).status).toBe(200);
    expect(onError.mock.calls.map(([error]) => error)).toEqual([bug, bug, bug]);
  });
});

describe('the end of a call', () => {
  const open = (onError: () => void) => {
    const peer = { address: 'test', commonName: undefined, viaGateway: false };
    const call = new GrpcServer({ methods: echoMethods(), onError }).call('/test.Echo/Listen', peer, new Map());
    call.openStream();
    return call;
  };

  it('releases everything, although one listener fails', () => {
    const [onError, release] = [vi.fn(), vi.fn()];
    const call = open(onError);
    call.onEnd(broken);
    call.onEnd(release);
    call.expire();
    expect(release).toHaveBeenCalledOnce();
    expect(onError).toHaveBeenCalledExactlyOnceWith(bug, call);
  });

  it('does not hide a violated invariant', () => {
    const call = open(() => {});
    call.onEnd(() => {
      throw new InvariantError('impossible');
    });
    expect(() => call.expire()).toThrow(InvariantError);
  });
});

describe('an HTTP request fails alone', () => {
  const handlers: Record<string, HttpHandler> = {
    '/throws': broken,
    '/rejects': async () => broken(),
    '/header': () => ({ status: 200, headers: { 'x-text': undefined as unknown as string } }),
    '/body': () => ({ status: 200, body: { [Symbol.asyncIterator]: () => ({ next: async () => broken() }) } }),
  };

  async function listen(): Promise<AsyncDisposable> {
    const http: HttpHandler = (asked) => handlers[asked.path]?.(asked) ?? { status: 204 };
    const listener = new ClientListener({ grpc: new GrpcServer({ methods: [] }), http, onUpgrade: broken });
    await listener.listen(address);
    return { [Symbol.asyncDispose]: () => listener.shutdown(0) };
  }

  /** Whether the whole response arrives, with a status that means success. */
  const succeeds = {
    'HTTP/1.1': (path: string, headers = {}) =>
      new Promise((resolve) => {
        const sent = request({ ...address, path, headers, agent: false }, (response) => {
          response.resume().on('close', () => resolve(response.complete && response.statusCode !== 500));
        });
        sent.on('error', () => resolve(false)).end();
      }),
    'HTTP/2': async (path: string) => {
      const session = connect(`http://${target}`);
      const sent = session.request({ ':path': path }).resume();
      const whole = Promise.all([once(sent, 'response'), once(sent, 'close')]);
      return whole
        .then(
          ([[headers]]) => headers[':status'] !== 500,
          () => false,
        )
        .finally(() => session.destroy());
    },
  };

  it.each(['HTTP/1.1', 'HTTP/2'] as const)('in %s', async (version) => {
    await using _listener = await listen();
    for (const path of Object.keys(handlers)) expect(await succeeds[version](path), path).toBe(false);
    expect(await succeeds[version]('/')).toBe(true);
  });

  it('in an upgrade to WebSocket', async () => {
    await using _listener = await listen();
    expect(await succeeds['HTTP/1.1']('/', { connection: 'upgrade', upgrade: 'websocket' })).toBe(false);
    expect(await succeeds['HTTP/1.1']('/')).toBe(true);
  });
});
