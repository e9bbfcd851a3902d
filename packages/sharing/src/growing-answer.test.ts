import { VirtualClock } from '@quorate/simulated-ports';
import { expect, it } from 'vitest';
import { Account } from './account.ts';
import type { HeldBytes } from './reads.ts';
import { Sharing } from './sharing.ts';

const mebibyte = 1024 ** 2;

/** A member with 500 MiB for answers, of which one may take 450. */
function member() {
  const clock = new VirtualClock();
  const sharing = new Sharing({ clock, processBytes: 1000 * mebibyte });
  const dropped: string[] = [];
  const read = (mebibytes: number) =>
    sharing.reads.run(
      function* (held: HeldBytes) {
        for (let done = 0; done < mebibytes; done++) {
          for (let wait = held.room(); wait; wait = held.room()) yield wait;
          if (!held.add(mebibyte)) return 'refused';
          yield;
        }
        return `the member held ${sharing.clients.bytes / mebibyte}`;
      },
      new Account(() => dropped.push('the reader')),
    );
  /** Another client, whose answer is being sent. */
  const receive = (mebibytes: number, mebibytesPerSecond: number) => {
    const sent = () => Math.min(mebibytes, Math.floor((clock.monotonicMs() / 1000) * mebibytesPerSecond)) * mebibyte;
    const reader = {
      account: new Account(() => {
        dropped.push('the receiver');
        sharing.unread.delete(reader);
      }),
      get bytesQueued() {
        return mebibytes * mebibyte - sent();
      },
      get stats() {
        return { bytesSent: sent() };
      },
    };
    sharing.unread.add(reader);
  };
  return { clock, sharing, dropped, read, receive };
}

it('what a read has found counts for the clients, and a read that would take too much is refused', async () => {
  const { clock, sharing, dropped, read } = member();
  const results = Promise.all([read(450), read(451)]);
  await clock.advance(0);
  expect(await results).toEqual([expect.stringMatching(/^the member held 4[5-9]\d$/), 'refused']);
  expect([sharing.clients.bytes, dropped]).toEqual([0, []]);
});

it('reads that are all too large are refused without waiting for each other', async () => {
  const { clock, dropped, read } = member();
  const results = Promise.all(Array.from({ length: 60 }, () => read(451)));
  await clock.advance(0);
  expect([new Set(await results), dropped]).toEqual([new Set(['refused']), []]);
});

it('a read waits while the answers of others are sent', async () => {
  const { clock, dropped, read, receive } = member();
  receive(400, 100);
  const result = read(400);
  await clock.advance(5000);
  expect(await result).toMatch(/^the member held 49\d$/);
  expect(dropped).toEqual([]);
});

it('but not for long: then the client that holds the most loses', async () => {
  const { clock, dropped, read, receive } = member();
  receive(400, 4);
  const result = read(400);
  await clock.advance(11_000);
  expect(await result).toBe('the member held 400');
  expect(dropped).toEqual(['the receiver']);
});
