import { once } from 'node:events';
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { systemClock } from '@quorate/http2';
import { Turns } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { PacedSocket } from './paced-socket.ts';

it('passes on an announced body in large pieces, and what follows it in small ones', async () => {
  const socket = new PassThrough({ autoDestroy: false });
  const paced = new PacedSocket(socket as unknown as Socket, new Turns(systemClock));
  const pieces: Buffer[] = [];
  paced.on('data', (piece: Buffer) => {
    if (pieces.push(piece) === 1) paced.expectBody(30_000);
  });
  const input = Buffer.alloc(40_000, 'abcdefg');
  socket.end(input);
  await once(paced, 'end');
  expect(Buffer.concat(pieces).equals(input)).toBe(true);
  const large = pieces.map(({ length }) => length).filter((length) => length > 4096);
  expect(large).toHaveLength(1);
  expect(large[0]).toBeGreaterThan(15_000);
  expect(large[0]).toBeLessThanOrEqual(30_000 - 4096);
});
