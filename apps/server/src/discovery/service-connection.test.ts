import type { AddressInfo } from 'node:net';
import {
  type AnyMethod,
  ClientListener,
  etcdError,
  GrpcServer,
  type StreamCall,
  streaming,
  unary,
} from '@quorate/grpc-server';
import { silentLogger } from '@quorate/ports';
import { AuthenticateResponse, Event, KeyValue, RangeResponse, services, WatchResponse } from '@quorate/protocol';
import { expect, it, onTestFinished } from 'vitest';
import type { DiscoveryService } from '../config/discovery-settings.ts';
import { Registry } from './registry.ts';
import { ServiceConnection } from './service-connection.ts';

const { Authenticate } = services['etcdserverpb.Auth'];
const { Range } = services['etcdserverpb.KV'];
const { Watch } = services['etcdserverpb.Watch'];

/** Starts a service with these methods and returns its endpoint. */
async function serve(methods: readonly AnyMethod[]): Promise<string> {
  const grpc = new GrpcServer({ receiveBytesMax: 1_000_000, methods });
  const listener = new ClientListener({ grpc });
  const { port } = (await listener.listen({ host: '127.0.0.1', port: 0 })) as AddressInfo;
  onTestFinished(async () => {
    const closed = listener.shutdown(0);
    grpc.close();
    await closed;
  });
  return `http://127.0.0.1:${port}`;
}

function connect(endpoint: string, settings: Partial<DiscoveryService> = {}): Registry {
  const service: DiscoveryService = {
    token: 'token',
    endpoints: [endpoint],
    dialTimeoutMs: 2_000,
    requestTimeoutMs: 5_000,
    keepaliveTimeMs: 2_000,
    keepaliveTimeoutMs: 6_000,
    insecureTransport: true,
    insecureSkipTlsVerify: false,
    certFile: '',
    keyFile: '',
    trustedCaFile: '',
    username: '',
    password: '',
    ...settings,
  };
  const connection = new ServiceConnection(service, silentLogger);
  onTestFinished(() => connection[Symbol.dispose]());
  return new Registry(connection, 'token', 1n);
}

const size = RangeResponse.create({ kvs: [KeyValue.create({ value: Buffer.from('3') })] });

it('gets a token, and a new one once the service rejects it', async () => {
  let issued = 0;
  const endpoint = await serve([
    unary(Authenticate, () => AuthenticateResponse.create({ token: `token ${++issued}` })),
    unary(Range, (_request, _raw, call) => {
      if (call.metadata.get('token') !== 'token 2') throw etcdError('invalid-auth-token');
      return size;
    }),
  ]);
  const registry = connect(endpoint, { username: 'root', password: 'secret' });
  expect(await registry.size()).toBe(3);
  expect(await registry.size()).toBe(3);
  expect(issued).toBe(2);
  await expect(connect(endpoint).size()).rejects.toMatchObject({
    code: 'token-refused',
    message: `/etcdserverpb.KV/Range at ${endpoint}: etcdserver: invalid auth token`,
  });
});

it('goes on while changes of users outdate several tokens in a row', async () => {
  let issued = 0;
  const endpoint = await serve([
    unary(Authenticate, () => AuthenticateResponse.create({ token: `token ${++issued}` })),
    unary(Range, () => {
      if (issued < 5) throw etcdError('auth-revision-old');
      return size;
    }),
  ]);
  expect(await connect(endpoint, { username: 'root', password: 'secret' }).size()).toBe(3);
});

it('says why no endpoint can be reached, and when one does not answer', async () => {
  const endpoint = await serve([unary(Range, () => new Promise<RangeResponse>(() => {}))]);
  await expect(connect(endpoint, { requestTimeoutMs: 300 }).size()).rejects.toMatchObject({
    code: 'unavailable',
    message: '/etcdserverpb.KV/Range took longer than 300 ms',
  });
  await expect(connect('http://127.0.0.1:1', { dialTimeoutMs: 300 }).size()).rejects.toMatchObject({
    code: 'unavailable',
    message:
      '/etcdserverpb.KV/Range: no endpoint could be reached within 300 ms\nhttp://127.0.0.1:1: connect ECONNREFUSED 127.0.0.1:1',
  });
  expect(() => connect('nonsense')).toThrow('"nonsense" is not a valid endpoint: write http://host:port');
});

it('waits for a change even if the watch is lost, and gives up if it is rejected', async () => {
  const revisions: number[] = [];
  const responses: ((call: StreamCall) => void)[] = [
    (call) => call.fail(etcdError('no-leader')),
    (call) => call.write(WatchResponse.encode(WatchResponse.create({ created: true }))),
    (call) => {
      const cancelReason = etcdError('permission-denied').describe();
      call.write(WatchResponse.encode(WatchResponse.create({ created: true, canceled: true, cancelReason })));
    },
  ];
  let watching: StreamCall | undefined;
  const endpoint = await serve([
    streaming(Watch, (call) => ({
      message({ requestUnion }) {
        if (requestUnion?.case === 'createRequest') revisions.push(requestUnion.value.startRevision);
        watching = call;
        responses.shift()?.(call);
      },
      halfClose() {},
    })),
  ]);
  const registry = connect(endpoint);
  const interruptions: string[] = [];
  const changed = registry.changeAfter(6, ({ message }) => interruptions.push(message));
  await expect.poll(() => revisions, { timeout: 10_000 }).toEqual([7, 7]);
  watching?.write(WatchResponse.encode(WatchResponse.create({ events: [Event.create()] })));
  await changed;
  expect(interruptions).toEqual([`/etcdserverpb.Watch/Watch at ${endpoint}: etcdserver: no leader`]);
  await expect(registry.changeAfter(7, () => {})).rejects.toMatchObject({ code: 'refused' });
});
