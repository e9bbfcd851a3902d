import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { readSocket } from './read-socket.ts';

async function connected() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const writer = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [reader] = await once(server, 'connection');
  server.close();
  onTestFinished(() => {
    writer.destroy();
    reader.destroy();
  });
  return { writer, reader };
}

it('passes on all bytes in order and then the end, but nothing while the socket is paused', async () => {
  const { writer, reader } = await connected();
  const sent = Buffer.from(Uint32Array.from({ length: 1_000_000 }, (_, at) => at).buffer);
  const chunks: Buffer[] = [];
  let whilePaused = 0;
  reader.unshift(sent.subarray(0, 10));
  readSocket(reader, (chunk) => {
    if (reader.isPaused()) whilePaused++;
    if (chunks.push(chunk) % 5 !== 0) return;
    reader.pause();
    setTimeout(() => reader.resume(), 1);
  });
  writer.end(sent.subarray(10));
  await once(reader, 'end');
  expect(Buffer.concat(chunks).equals(sent)).toBe(true);
  expect(whilePaused).toBe(0);
});

it('a paused socket stops reading', async () => {
  const { writer, reader } = await connected();
  const { promise, resolve } = Promise.withResolvers();
  readSocket(reader, () => resolve(reader.pause()));
  writer.write(Buffer.alloc(4_000_000));
  await promise;
  await sleep(30);
  expect(reader.bytesRead).toBeLessThan(500_000);
});
