import { Socket } from 'node:net';
import { Server } from 'node:tls';
import { expect, it } from 'vitest';
import { ClientTurns, PacedHandshake } from './index.ts';

it('a handshake begins with takeTurn, and counts the time that it has used', () => {
  const [server, socket] = [new Server(), new Socket()];
  const begun: unknown[] = [];
  server.removeAllListeners('connection').on('connection', (given) => begun.push(given));
  const handshake = new PacedHandshake(server, socket);
  expect([handshake.takeTurn(), begun]).toEqual([false, [socket]]);
  expect([handshake.used(0, 50_000), handshake.isHeavy]).toEqual([2, false]);
  expect([handshake.used(30, 50_000), handshake.usedMs, handshake.isHeavy]).toEqual([30, 32, true]);
});

it("ClientTurns calls the takeTurn of subclasses and of a program's own objects, until they are withdrawn", () => {
  const later: (() => void)[] = [];
  const turns = new ClientTurns(
    () => 0,
    (callback) => later.push(callback),
  );
  const taken: string[] = [];
  class Own extends PacedHandshake {
    override takeTurn = () => taken.push('subclass') < 0;
  }
  const endless = { takeTurn: () => taken.push('object') < 100 };
  turns.offer(new Own(new Server(), new Socket()));
  turns.offer(endless);
  turns.withdraw(endless);
  for (const callback of later.splice(0)) callback();
  expect(taken).toEqual(['subclass', 'object']);
});
