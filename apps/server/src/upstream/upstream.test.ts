import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type EndpointAddress, hostRuntime, readEndpoint } from '@quorate/client-core';
import { type Call, ClientListener, etcdError, GrpcServer, type StreamCall, unary } from '@quorate/grpc-server';
import { type Logger, silentLogger } from '@quorate/ports';
import { services } from '@quorate/protocol';
import { expect, it, onTestFinished } from 'vitest';
import { callerOf, thisProcess, Upstream } from './upstream.ts';
import { UpstreamMember } from './upstream-member.ts';

const { Status } = services['etcdserverpb.Maintenance'];

const asBytes = { decode: (bytes: Uint8Array) => bytes };
const streams: StreamCall[] = [];

/** A server that returns the content of each request. */
async function startServer(
  port = 0,
  role: { isLearner: boolean } = { isLearner: false },
  concurrentStreamsMax = 100,
): Promise<{ readonly port: number; readonly stop: () => Promise<void> }> {
  const grpc = new GrpcServer({
    receiveBytesMax: 10_000_000,
    concurrentStreamsMax,
    gates: [
      ({ method: { path } }) => {
        if (role.isLearner && path !== Status.path) throw etcdError('not-supported-for-learner');
      },
    ],
    methods: [
      unary(Status, () => Status.response.create(role)),
      {
        kind: 'unary',
        path: '/etcdserverpb.KV/Range',
        request: asBytes,
        handle: (_request, raw) => Uint8Array.from(raw),
      },
      {
        kind: 'unary',
        path: '/test.Test/Fail',
        request: asBytes,
        handle: () => {
          throw etcdError('compacted');
        },
      },
      {
        kind: 'bidi_stream',
        path: '/test.Test/Stream',
        request: asBytes,
        open: (call) => {
          streams.push(call);
          return { message() {}, halfClose() {} };
        },
      },
    ],
  });
  const listener = new ClientListener({ grpc });
  const bound = (await listener.listen({ host: '127.0.0.1', port })) as AddressInfo;
  const stop = async () => {
    const closed = listener.shutdown(0);
    grpc.close();
    await closed;
  };
  onTestFinished(stop);
  return { port: bound.port, stop };
}

function connect(
  ports: readonly number[],
  logger: Logger = silentLogger,
  keepaliveMs = 0,
  runtime = hostRuntime,
): Upstream {
  const addresses = ports.flatMap((port) => {
    const address = readEndpoint(`127.0.0.1:${port}`, false);
    return typeof address === 'string' ? [] : [address];
  });
  const settings = { tls: () => undefined, keepaliveMs, keepaliveTimeoutMs: 0, pingsIdle: false, logger, runtime };
  const upstream = new Upstream(addresses, settings, { sendBytesMax: 5_000_000, receiveBytesMax: 5_000_000 });
  onTestFinished(() => upstream.close());
  return upstream;
}

const echo = { path: '/etcdserverpb.KV/Range' };

it('forwards messages of any length, and errors unchanged', async () => {
  const { port } = await startServer();
  const upstream = connect([port]);
  for (const length of [0, 5, 4_000_000]) {
    const sent = new Uint8Array(length).fill(7);
    expect(Buffer.compare(await upstream.unary(echo, sent, thisProcess), sent)).toBe(0);
  }
  await expect(upstream.unary({ path: '/test.Test/Fail' }, new Uint8Array(0), thisProcess)).rejects.toMatchObject({
    code: 11,
    message: 'etcdserver: mvcc: required revision has been compacted',
  });
  await expect(upstream.unary(echo, new Uint8Array(5_000_001), thisProcess)).rejects.toThrow('request is too large');
  await expect(
    upstream.unary(echo, new Uint8Array(1), { ...thisProcess, signal: AbortSignal.abort() }),
  ).rejects.toThrow();
});

it('uses the members that are up, and those that come back', async () => {
  const [one, two] = [await startServer(), await startServer()];
  // This server accepts connections and closes them. It is not a member, but it does no harm.
  const stranger = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(stranger, 'listening');
  onTestFinished(() => void stranger.close());
  const upstream = connect([one.port, two.port, (stranger.address() as AddressInfo).port]);
  const ask = () => upstream.unary(echo, Uint8Array.of(1), thisProcess);
  await ask();
  await one.stop();
  for (let time = 0; time < 6; time++) await ask();
  await two.stop();
  const answered = ask();
  await startServer(one.port);
  expect(await answered).toEqual(Uint8Array.of(1));
});

it('keeps a stream open if the timeout for pings is 0', async () => {
  const { port } = await startServer();
  const ends: unknown[] = [];
  const listener = { message() {}, end: (error: unknown) => void ends.push(error) };
  await connect([port], silentLogger, 1).stream('/test.Test/Stream', thisProcess, listener);
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(ends).toEqual([]);
  streams.pop();
});

it('sends a call as soon as the member has room for it', async () => {
  const { port } = await startServer(0, undefined, 2);
  // Time stands still, so no timer wakes a call that waits.
  const clock = { monotonicMs: () => 0, wallMs: () => 0, setTimer: () => ({ cancel() {} }) };
  const upstream = connect([port], silentLogger, 0, { ...hostRuntime, clock });
  await upstream.unary(echo, new Uint8Array(1), thisProcess);
  const sent = Array.from({ length: 50 }, (_, at) => Uint8Array.of(at));
  expect(await Promise.all(sent.map((request) => upstream.unary(echo, request, thisProcess)))).toEqual(sent);
});

it('streams that fill a connection do not block other calls', async () => {
  const { port } = await startServer(0, undefined, 2);
  const upstream = connect([port]);
  const open = () => upstream.stream('/test.Test/Stream', thisProcess, { message() {}, end() {} });
  await Promise.all(Array.from({ length: 10 }, open));
  expect(await upstream.unary(echo, Uint8Array.of(1), thisProcess)).toEqual(Uint8Array.of(1));
  await expect.poll(() => streams.length).toBe(10);
  streams.splice(0);
});

it('leaves calls to the voters, and tries learners only if there are no others', async () => {
  const role = { isLearner: true };
  const learner = await startServer(0, role);
  const voter = await startServer();
  const upstream = connect([learner.port, voter.port]);
  const ask = (path: string) => upstream.unary({ path }, Uint8Array.of(1), thisProcess);
  for (let time = 0; time < 4; time++) {
    expect(await ask(echo.path)).toEqual(Uint8Array.of(1));
    await expect(ask('/test.Test/Fail')).rejects.toThrow('compacted');
    (await upstream.stream('/test.Test/Stream', thisProcess, { message() {}, end() {} })).cancel();
  }
  const alone = connect([learner.port]);
  await expect(alone.unary(echo, Uint8Array.of(1), thisProcess)).rejects.toThrow('rpc not supported for learner');
  role.isLearner = false;
  expect(await alone.unary(echo, Uint8Array.of(1), thisProcess)).toEqual(Uint8Array.of(1));
  await voter.stop();
  await expect.poll(() => ask(echo.path), { timeout: 5_000 }).toEqual(Uint8Array.of(1));
  streams.splice(0);
});

it('waits with the question about its role while the connection to a learner is full', async () => {
  const { port } = await startServer(0, { isLearner: true });
  const timers: (() => void)[] = [];
  const setTimer = (ms: number, callback: () => void, keepsAlive?: boolean) => {
    if (keepsAlive !== false) return hostRuntime.clock.setTimer(ms, callback);
    timers.push(callback);
    return { cancel() {} };
  };
  const runtime = { ...hostRuntime, clock: { ...hostRuntime.clock, setTimer } };
  const settings = { tls: () => undefined, keepaliveMs: 0, keepaliveTimeoutMs: 0, pingsIdle: false };
  const address = readEndpoint(`127.0.0.1:${port}`, false) as EndpointAddress;
  const member = new UpstreamMember(address, { ...settings, logger: silentLogger, runtime }, () => {});
  onTestFinished(() => member.close());
  await expect.poll(() => member.isReady).toBe(true);
  Object.defineProperty(member.connection, 'availableStreams', { value: 0 });
  timers.shift()?.();
  expect(timers).toHaveLength(1);
});

it('logs once that a member is unreachable, and once that it is reachable again', async () => {
  const { port, stop } = await startServer();
  await stop();
  const lines: unknown[] = [];
  const note = (message: string, fields: unknown) => lines.push([message, fields]);
  const upstream = connect([port], { ...silentLogger, warn: note, info: note });
  const address = `127.0.0.1:${port}`;
  const answered = upstream.unary(echo, Uint8Array.of(1), thisProcess);
  await expect.poll(() => lines.length).toBe(1);
  await startServer(port);
  await answered;
  expect(lines).toEqual([
    [
      'endpoint is unreachable; retrying until it responds',
      { address, error: `connect ECONNREFUSED 127.0.0.1:${port}` },
    ],
    ['endpoint is reachable again', { address }],
  ]);
});

it('a paused stream makes the member pause, and loses nothing', async () => {
  const { port } = await startServer();
  const upstream = connect([port]);
  const received: number[] = [];
  const ended = Promise.withResolvers<void>();
  const stream = await upstream.stream('/test.Test/Stream', thisProcess, {
    message: (bytes) => received.push(bytes[0] ?? 0),
    end: () => ended.resolve(),
  });
  await expect.poll(() => streams.length).toBe(1);
  const [call] = streams.splice(0);
  stream.pause();
  for (let number = 0; number < 30; number++) call?.write(new Uint8Array(100_000).fill(number));
  call?.end();
  await upstream.unary(echo, new Uint8Array(1_000_000), thisProcess);
  expect(received).toEqual([]);
  expect(call?.queuedBytes).toBeGreaterThan(0);
  stream.resume();
  await ended.promise;
  expect(received).toEqual(Array.from({ length: 30 }, (_, number) => number));
});

it('forwards only the metadata that members read', () => {
  const sent = new Map([
    ['token', 'a'],
    ['hasleader', 'true'],
    ['x-bin', ','.repeat(60_000)],
    ['content-length', '5'],
  ]);
  const call = { header: (name: string) => sent.get(name), remainingMs: () => 7 } as unknown as Call;
  expect(callerOf(call)).toMatchObject({
    headers: [
      ['token', 'a'],
      ['hasleader', 'true'],
    ],
    timeoutMs: 7,
  });
});
