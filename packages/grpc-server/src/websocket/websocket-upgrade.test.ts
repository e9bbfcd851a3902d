import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { PutRequest } from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { etcdError } from '../etcd/etcd-errors.ts';
import type { HttpRequest } from '../http/http-message.ts';
import { ReceiveBuffer } from '../message/receive-buffer.ts';
import { TestServer } from '../testdata/test-server.ts';
import { encodeFrame, Opcode, WebSocketError, WebSocketFrameReader } from './websocket-frame.ts';
import { websocketUpgrade } from './websocket-upgrade.ts';

const port = 22_035;
const start = () => TestServer.start({ address: { host: '127.0.0.1', port } });

/** Encodes a frame as a client sends it, masked. */
function clientFrame(opcode: number, payload: Uint8Array, final = true): Buffer {
  const plain = encodeFrame(opcode, payload);
  const headBytes = plain.length - payload.length;
  const mask = Buffer.from([1, 2, 3, 4]);
  const head = Buffer.from(plain.subarray(0, headBytes));
  head[0] = (final ? 0x80 : 0) | opcode;
  head[1] = (head[1] as number) | 0x80;
  return Buffer.concat([head, mask, payload.map((byte, i) => byte ^ (mask[i & 3] as number))]);
}

it('requests and responses are messages', async () => {
  await using server = await start();
  const socket = new WebSocket(`ws://127.0.0.1:${port}/v3/watch`);
  const messages: unknown[] = [];
  socket.onmessage = ({ data }) => messages.push(JSON.parse(String(data)));
  await new Promise((resolve, reject) => {
    socket.onopen = resolve;
    socket.onerror = reject;
  });
  socket.send(JSON.stringify({ create_request: { key: 'YQ==' } }));
  await expect.poll(() => messages).toMatchObject([{ result: { created: true } }]);
  server.backend.store.put(PutRequest.create({ key: Buffer.from('a'), value: Buffer.alloc(700_000, 'x') }));
  await expect.poll(() => messages).toMatchObject([{}, { result: { events: [{ kv: { version: '1' } }] } }]);
  const closed = new Promise<number>((resolve) => {
    socket.onclose = ({ code }) => resolve(code);
  });
  socket.close(1000);
  expect(await closed).toBe(1000);
  await expect.poll(() => server.backend.watch.openStreams).toBe(0);
});

it('a browser sends its token as a subprotocol, and is told why it may not watch', async () => {
  await using server = await start();
  const tokens: (string | undefined)[] = [];
  server.backend.watch.permit = async (_range, call) => {
    tokens.push(call.header('authorization'));
    throw etcdError('permission-denied');
  };
  const socket = new WebSocket(`ws://127.0.0.1:${port}/v3/watch`, ['Bearer', 'some.token']);
  const messages: unknown[] = [];
  socket.onmessage = ({ data }) => messages.push(JSON.parse(String(data)));
  socket.onopen = () => socket.send(JSON.stringify({ create_request: { key: 'YQ==' } }));
  const reason = 'rpc error: code = PermissionDenied desc = etcdserver: permission denied';
  await expect
    .poll(() => messages)
    .toMatchObject([{ result: { created: true, canceled: true, cancel_reason: reason } }]);
  expect(tokens).toEqual(['some.token']);
  expect(socket.protocol).toBe('Bearer');
  socket.close();
});

it('pings are answered, and invalid frames close the connection', async () => {
  await using _server = await start();
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  socket.write(
    'GET /v3/watch HTTP/1.1\r\nhost: a\r\nconnection: Upgrade\r\nupgrade: websocket\r\n' +
      'sec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n',
  );
  socket.write(clientFrame(Opcode.Ping, Buffer.from('hi')));
  socket.write(encodeFrame(Opcode.Text, Buffer.from('not masked')));
  const received = Buffer.concat(await socket.toArray());
  expect(received.toString('latin1')).toContain('sec-websocket-accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=');
  expect(received.includes(encodeFrame(Opcode.Pong, Buffer.from('hi')))).toBe(true);
  expect(received.includes(encodeFrame(Opcode.Close, Uint8Array.of(1002 >>> 8, 1002 & 0xff)))).toBe(true);
});

it('a client that reads no answers to its pings has to wait', async () => {
  // Accepts no output.
  const socket = new Duplex({ read: () => {}, write: () => {} });
  const headers: Record<string, string> = { upgrade: 'websocket', 'sec-websocket-key': 'a' };
  const request = { method: 'GET', header: (name: string) => headers[name] } as HttpRequest;
  const readAll = websocketUpgrade(async ({ body }) => {
    for await (const _ of body);
    return { status: 200 };
  });
  expect(readAll(request, socket, Buffer.alloc(0))).toBe(true);
  const pings = Buffer.concat(new Array(500).fill(clientFrame(Opcode.Ping, Buffer.alloc(125))));
  for (let i = 0; i < 50; i++) {
    socket.push(pings);
    await setImmediate();
  }
  expect(socket.writableLength).toBeLessThan(2 * socket.writableHighWaterMark);
  socket.destroy();
});

it('frames are read correctly however they are split', async () => {
  const payloads = fc.array(fc.uint8Array({ maxLength: 300 }), { maxLength: 5 });
  await fc.assert(
    fc.property(payloads, fc.integer({ min: 1, max: 50 }), (sent, size) => {
      const wire = Buffer.concat(sent.map((payload) => clientFrame(Opcode.Binary, payload)));
      const reader = new WebSocketFrameReader(new ReceiveBuffer(), 300);
      const received: number[][] = [];
      for (let at = 0; at < wire.length; at += size) {
        reader.push(wire.subarray(at, at + size));
        for (let frame = reader.next(); frame !== undefined; frame = reader.next()) received.push([...frame.payload]);
      }
      expect(received).toEqual(sent.map((payload) => [...payload]));
    }),
  );
});

it('frames that are too long, or use an unknown extension, are rejected', () => {
  const refused = (bytes: Uint8Array, closeCode: number) => {
    const reader = new WebSocketFrameReader(new ReceiveBuffer(), 100);
    reader.push(bytes);
    expect(() => reader.next()).toThrow(WebSocketError);
    expect(() => reader.next()).toThrow(expect.objectContaining({ closeCode }));
  };
  refused(clientFrame(Opcode.Text, Buffer.alloc(101)), 1009);
  refused(clientFrame(Opcode.Text, Buffer.alloc(70_000)).subarray(0, 20), 1009);
  refused(clientFrame(Opcode.Ping, Buffer.alloc(2), false), 1002);
  refused(Uint8Array.of(0xc1, 0x80, 0, 0, 0, 0), 1002);
  refused(encodeFrame(Opcode.Text, Buffer.from('x')), 1002);
});
