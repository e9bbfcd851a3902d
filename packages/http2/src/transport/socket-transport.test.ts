import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import tls from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { Http2ClientConnection } from '../connection/client-connection.ts';
import type { CloseReason } from '../connection/connection-options.ts';
import { Http2ServerConnection, type ServerHandler } from '../connection/server-connection.ts';
import { clientPreface } from '../frame/frame.ts';
import { headersFrame, parseFrames, requestFields, settingsFrame, windowUpdate } from '../scripted/raw-frames.ts';
import { listen, serve } from '../testdata/serve.ts';
import { SocketTransport } from './socket-transport.ts';

/** Sends the body of every request back in one piece once it is complete. */
const echo: ServerHandler = {
  onStream(stream, _headers, endStream) {
    const parts: Uint8Array[] = [];
    const respond = () => {
      stream.respond([[':status', '200']], false);
      stream.sendData(parts, true);
    };
    if (endStream) respond();
    return {
      onData(_stream, bytes, end) {
        parts.push(bytes);
        stream.consumed(bytes.length);
        if (end) respond();
      },
      onTrailers: respond,
      onReset: () => {},
      onWritable: () => {},
    };
  },
};

/** Sends a body and resolves to the body of the response. */
function exchange(client: Http2ClientConnection, body: Buffer): Promise<Buffer> {
  const { promise, resolve, reject } = Promise.withResolvers<Buffer>();
  const parts: Uint8Array[] = [];
  const stream = client.request(requestFields, false, {
    onHeaders: () => {},
    onData(of, bytes, end) {
      parts.push(bytes);
      of.consumed(bytes.length);
      if (end) resolve(Buffer.concat(parts));
    },
    onTrailers: () => {},
    onReset: (_stream, code) => reject(new Error(`reset with ${code}`)),
    onWritable: () => {},
  });
  stream.sendData(body, true);
  return promise;
}

it('carries large bodies over TLS, with ALPN', async () => {
  // With pre-shared keys, the test needs no certificate.
  const psk = randomBytes(32);
  const secure = { ALPNProtocols: ['h2'], ciphers: 'PSK', minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' } as const;
  const server = tls.createServer({ ...secure, pskCallback: () => psk, pskIdentityHint: 'test' }, (socket) => {
    new Http2ServerConnection(new SocketTransport(socket), echo);
  });
  await listen(server, 21_200);
  const socket = tls.connect({
    ...secure,
    port: 21_200,
    host: '127.0.0.1',
    checkServerIdentity: () => undefined,
    pskCallback: () => ({ psk, identity: 'test' }),
  });
  await once(socket, 'secureConnect');
  expect(socket.alpnProtocol).toBe('h2');
  const client = new Http2ClientConnection(new SocketTransport(socket));
  onTestFinished(() => client.destroy());
  const bodies = [randomBytes(10), randomBytes(3_000_000), randomBytes(200_000)];
  const responses = await Promise.all(bodies.map((body) => exchange(client, body)));
  expect(responses.map((response, index) => response.equals(bodies[index] as Buffer))).toEqual([true, true, true]);
  await client.shutdown();
  expect(socket.destroyed).toBe(true);
});

it('accepts bytes that a listener has already read', async () => {
  const server = createServer((socket: Socket) => {
    socket.once('data', (first: Buffer) => {
      socket.pause();
      const connection = new Http2ServerConnection(new SocketTransport(socket), echo);
      connection.receive(first);
      socket.resume();
    });
  });
  await listen(server, 21_201);
  const socket = connect(21_201, '127.0.0.1');
  const client = new Http2ClientConnection(new SocketTransport(socket));
  onTestFinished(() => client.destroy());
  expect((await exchange(client, Buffer.from('hello'))).toString()).toBe('hello');
});

it('answers a client that closes its sending half, then closes', async () => {
  await serve(echo, 21_202);
  const socket = connect({ port: 21_202, host: '127.0.0.1', allowHalfOpen: true });
  const parts: Buffer[] = [];
  socket.on('data', (part: Buffer) => parts.push(part));
  socket.end(Buffer.concat([clientPreface, settingsFrame(), headersFrame(1, requestFields, true)]));
  await once(socket, 'end');
  const frames = parseFrames(Buffer.concat(parts));
  expect(frames.some(({ streamId, type }) => streamId === 1 && type === 1)).toBe(true);
});

it('notices within moments that a client with a complete request has gone', async () => {
  const { promise: arrived, resolve: arrive } = Promise.withResolvers<void>();
  const { promise: reset, resolve: tell } = Promise.withResolvers<void>();
  const handler: ServerHandler = {
    onStream() {
      arrive();
      return { onData: () => {}, onTrailers: () => {}, onReset: () => tell(), onWritable: () => {} };
    },
  };
  await serve(handler, 21_205, { halfClosedTimeoutMs: 600_000 });
  const socket = connect(21_205, '127.0.0.1');
  socket.resume();
  socket.write(Buffer.concat([clientPreface, settingsFrame(), headersFrame(1, requestFields, true)]));
  await arrived;
  socket.destroy();
  await reset;
});

it('notifies the connection when the peer disconnects', async () => {
  const { promise, resolve } = Promise.withResolvers<CloseReason>();
  await serve({ ...echo, onClose: (_connection, reason) => resolve(reason) }, 21_203);
  const socket = connect(21_203, '127.0.0.1');
  socket.on('error', () => {});
  await once(socket, 'connect');
  socket.resetAndDestroy();
  expect((await promise).error).toMatchObject({ code: 'ECONNRESET' });
});

it('stops reading from a client that does not read its answers, and keeps what it holds bounded', async () => {
  const handler: ServerHandler = {
    onStream(stream) {
      stream.answer([[':status', '200']], Buffer.alloc(1000), [['x', 'y'.repeat(1000)]]);
      return { onData: () => {}, onTrailers: () => {}, onReset: () => {}, onWritable: () => {} };
    },
  };
  const connections = await serve(handler, 21_204, { concurrentStreamsMax: 2 ** 32 - 1 });
  const socket = connect(21_204, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  socket.pause();
  // The windows are large, so only the transport holds back the responses.
  socket.write(Buffer.concat([clientPreface, settingsFrame([4, 2 ** 31 - 1]), windowUpdate(0, 2 ** 31 - 65_536)]));
  let id = 1;
  let stuck = false;
  for (let round = 0; round < 2000 && !stuck; round++) {
    const requests = Array.from({ length: 200 }, () => {
      id += 2;
      return headersFrame(id, requestFields, true);
    });
    if (socket.write(Buffer.concat(requests))) continue;
    stuck = await Promise.race([
      once(socket, 'drain').then(() => false),
      new Promise<boolean>((resolve) => setTimeout(() => resolve(true), 500)),
    ]);
  }
  expect(stuck).toBe(true);
  // The server stopped reading long before it had received all 400,000 requests.
  expect(connections[0]?.stats.streamsTotal).toBeLessThan(100_000);
});
