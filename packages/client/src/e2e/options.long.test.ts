import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RangeResponse, ResponseHeader, services } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { EtcdClient } from '../client.ts';
import { type CallEvent, type ClientNotice, callChannelName, noticeChannelName } from '../connection/call-events.ts';
import { FakeServer } from './fake-server.ts';
import { ServerProcess } from './server-process.ts';
import { serversUnderTest } from './server-program.ts';

const kv = services['etcdserverpb.KV'];
const response = { messages: [RangeResponse.create({ header: ResponseHeader.create({ revision: 7 }) })] };
const unavailable = { status: 14, text: 'transport is closing' };

describe('an option of the client', () => {
  it('endpoints: a Unix socket', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-client-unix-'));
    {
      await using server = await FakeServer.start(join(folder, 'socket'));
      server.on(kv.Range, () => response);
      expect(server.endpoint).toMatch(/^unix:\/\/\//);
      await using client = new EtcdClient({ endpoints: server.endpoint });
      expect((await client.kv.range('k')).revision).toBe(7);
    }
    rmSync(folder, { recursive: true });
  });

  it('sendBytesMax: larger requests are not sent', async () => {
    await using server = await FakeServer.start();
    server.on(kv.Put, () => ({ messages: [{ header: ResponseHeader.create(), prevKv: undefined }] }));
    await using client = new EtcdClient({ endpoints: server.endpoint, sendBytesMax: 1_000 });
    await client.kv.put('k', new Uint8Array(900));
    await expect(client.kv.put('k', new Uint8Array(1_100))).rejects.toMatchObject({
      code: 'message-too-large',
      mayHaveExecuted: false,
    });
    expect(server.calls.get(kv.Put.path)).toBe(1);
  });

  it('receiveBytesMax: a larger response is an error, and the write may have been executed', async () => {
    await using server = await FakeServer.start();
    const prevKv = {
      key: new Uint8Array(2_000),
      value: new Uint8Array(),
      createRevision: 1,
      modRevision: 1,
      version: 1,
      lease: 0n,
    };
    server.on(kv.Put, () => ({ messages: [{ header: ResponseHeader.create(), prevKv }] }));
    await using client = new EtcdClient({ endpoints: server.endpoint, receiveBytesMax: 1_000 });
    await expect(client.kv.put('k', 'v')).rejects.toMatchObject({ code: 'message-too-large', mayHaveExecuted: true });
  });

  it('attemptsMax: the last failure is the error, and each retry is reported', async () => {
    await using server = await FakeServer.start();
    server.on(kv.Range, () => unavailable);
    await using client = new EtcdClient({ endpoints: server.endpoint, attemptsMax: 3 });
    const notices: ClientNotice[] = [];
    const ends: CallEvent[] = [];
    const onNotice = (message: unknown) => notices.push(message as ClientNotice);
    const onCall = (message: unknown) => {
      const event = message as CallEvent;
      if (event.phase === 'end') ends.push({ ...event });
    };
    subscribe(noticeChannelName, onNotice);
    subscribe(callChannelName, onCall);
    await expect(client.kv.range('k')).rejects.toMatchObject({ code: 'unavailable' });
    unsubscribe(noticeChannelName, onNotice);
    unsubscribe(callChannelName, onCall);
    expect(server.calls.get(kv.Range.path)).toBe(3);
    expect(notices).toMatchObject([
      { type: 'retry', method: kv.Range.path, attempt: 1 },
      { type: 'retry', attempt: 2 },
    ]);
    expect(ends).toMatchObject([
      { method: kv.Range.path, attempts: 3, endpoint: server.endpoint, error: { code: 'unavailable' } },
    ]);
  });

  it('callTimeoutMs: the default timeout of calls', async () => {
    await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:1', callTimeoutMs: 20 });
    await expect(client.kv.get('k')).rejects.toMatchObject({
      code: 'unreachable',
      message: expect.stringContaining('within 20 ms'),
    });
  });

  it('connectTimeoutMs: an unreachable server is reported before the call times out', async () => {
    await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:1', connectTimeoutMs: 20 });
    const refused = { code: 'unreachable', message: expect.stringMatching(/within 20 ms\n.*ECONNREFUSED/) };
    await expect(client.kv.put('k', 'v')).rejects.toMatchObject({ ...refused, mayHaveExecuted: false });
    await expect(client.kv.scan('k').next()).rejects.toMatchObject(refused);
    await expect(client.leases.grant(5)).rejects.toMatchObject(refused);
    await expect(client.mutex('m').acquire()).rejects.toMatchObject(refused);
    const [error] = await once(client.watch('k'), 'interrupted');
    expect(error).toMatchObject(refused);
  });

  it('connectTimeoutMs: unless given, a call waits for a server as long as it may take', async () => {
    await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:1' });
    await expect(client.kv.get('k', { timeoutMs: 2_200 })).rejects.toThrow('within 2200 ms');
  });

  it('credentials: a token that never comes does not hold up a call beyond its time', async () => {
    await using server = await FakeServer.start();
    const credentials = { token: () => new Promise<string>(() => {}) };
    await using client = new EtcdClient({ endpoints: server.endpoint, credentials });
    await expect(client.kv.get('k', { timeoutMs: 50 })).rejects.toMatchObject({ code: 'timeout' });
    const signal = AbortSignal.timeout(50);
    await expect(client.kv.get('k', { signal })).rejects.toMatchObject({ code: 'aborted' });
  });

  it('connectTimeoutMs: Infinity waits for a server that starts later', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-client-late-'));
    {
      const socket = join(folder, 'socket');
      await using client = new EtcdClient({ endpoints: `unix://${socket}`, connectTimeoutMs: 20 });
      const waiting = client.kv.range('k', { connectTimeoutMs: Number.POSITIVE_INFINITY });
      await expect(client.kv.range('k')).rejects.toMatchObject({ code: 'unreachable' });
      await using server = await FakeServer.start(socket);
      server.on(kv.Range, () => response);
      expect((await waiting).revision).toBe(7);
    }
    rmSync(folder, { recursive: true });
  });
});

describe.each(serversUnderTest())('with %s', (kind) => {
  it('autoSyncIntervalMs: endpoints follow the members, which is reported', async () => {
    await using server = await ServerProcess.start(kind);
    const notices: ClientNotice[] = [];
    const onNotice = (message: unknown) => notices.push(message as ClientNotice);
    subscribe(noticeChannelName, onNotice);
    await using client = new EtcdClient({ endpoints: `127.0.0.1:${server.port}`, autoSyncIntervalMs: 100 });
    expect(client.endpoints).toEqual([`127.0.0.1:${server.port}`]);
    await expect.poll(() => client.endpoints, { timeout: 20_000 }).toEqual([server.endpoint]);
    unsubscribe(noticeChannelName, onNotice);
    expect(notices).toContainEqual({ type: 'endpoints', endpoints: [server.endpoint] });
    expect(await client.kv.get('k')).toBeUndefined();
  });
});
