import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { silentLogger } from '@quorate/ports';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Backends } from './backends.ts';
import { TcpGateway } from './tcp-gateway.ts';

/** Reads until the other side has ended. Unlike a stream's iterator, this leaves the socket open for responses. */
async function textOf(socket: Socket): Promise<string> {
  let text = '';
  socket.setEncoding('utf8').on('data', (part) => {
    text += part;
  });
  await once(socket, 'end');
  return text;
}

/** A server that waits until the client has ended, and then returns what it received, preceded by the server's name. */
async function startServer(name: string, port = 0): Promise<{ server: Server; port: number }> {
  const server = createServer({ allowHalfOpen: true }, async (socket) => {
    socket.on('error', () => {});
    socket.end(`${name}: ${await textOf(socket)}`);
  });
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { server, port: (server.address() as AddressInfo).port };
}

async function startGateway(ports: readonly number[], retryDelayMs = 60_000, admit = () => true) {
  const warn = vi.fn();
  const addresses = ports.map((port) => ({ host: '127.0.0.1', port, priority: 0, weight: 0 }));
  const backends = new Backends(addresses, Math.random);
  const gateway = new TcpGateway({ backends, retryDelayMs, admit, logger: { ...silentLogger, warn } });
  onTestFinished(() => gateway.close());
  return { port: await gateway.listen({ host: '127.0.0.1', port: 0 }), backends, warn };
}

/** Resolves when the gateway has closed the connection without sending anything. */
async function closedAtOnce(port: number): Promise<void> {
  await once(
    connect(port, '127.0.0.1')
      .on('error', () => {})
      .resume(),
    'close',
  );
}

async function ask(port: number, question: string): Promise<string> {
  const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
  socket.end(question);
  return textOf(socket);
}

it('passes on a reset, which tells a client that its response is incomplete', async () => {
  const server = createServer((socket) => socket.on('data', () => socket.resetAndDestroy())).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = await startGateway([(server.address() as AddressInfo).port]);
  const socket = connect(port, '127.0.0.1');
  socket.write('question');
  await expect(textOf(socket)).rejects.toMatchObject({ code: 'ECONNRESET' });
});

it('forwards connections in rotation, including data sent after one side has ended', async () => {
  const [one, two] = [await startServer('one'), await startServer('two')];
  const { port } = await startGateway([one.port, two.port]);
  const long = 'x'.repeat(3_000_000);
  expect(await ask(port, 'a')).toBe('one: a');
  expect(await ask(port, long)).toBe(`two: ${long}`);
  expect(await ask(port, 'b')).toBe('one: b');
});

it('skips a failed endpoint, and returns to it once it is back', async () => {
  const [one, two] = [await startServer('one'), await startServer('two')];
  const { port, backends, warn } = await startGateway([one.port, two.port], 20);
  one.server.close();
  await once(one.server, 'close');
  expect(await ask(port, 'a')).toBe('two: a');
  expect(warn).toHaveBeenCalledWith(
    'deactivated endpoint',
    expect.objectContaining({ address: `127.0.0.1:${one.port}`, interval: '20ms' }),
  );
  await startServer('one again', one.port);
  await vi.waitUntil(() => backends.all.every(({ isActive }) => isActive), { timeout: 10_000 });
  expect([await ask(port, 'b'), await ask(port, 'c')].sort()).toEqual(['one again: b', 'two: c']);
});

it('closes clients if no endpoint or no descriptor is left', async () => {
  const one = await startServer('one');
  const full = await startGateway([one.port], 60_000, () => false);
  await closedAtOnce(full.port);
  const lonely = await startGateway([1]);
  await closedAtOnce(lonely.port);
  expect(lonely.backends.pick()).toBeUndefined();
});
