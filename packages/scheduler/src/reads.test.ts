import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Account } from './account.ts';
import type { HeldBytes } from './reads.ts';
import { Sharing } from './sharing.ts';

it('large reads take turns, but finish one by one before they fill the memory', async () => {
  const clock = new VirtualClock();
  const { reads } = new Sharing({ clock });
  let heldNow = 0;
  let heldMax = 0;
  function* reading(held: HeldBytes) {
    for (let slice = 0; slice < 10; slice++) {
      for (let wait = held.room(); wait; wait = held.room()) yield wait;
      held.add(50 * 1024 * 1024);
      heldNow += 50;
      heldMax = Math.max(heldMax, heldNow);
      yield;
    }
    heldNow -= 500;
  }
  const all = Promise.all(Array.from({ length: 20 }, () => reads.run(reading)));
  await clock.advance(0);
  await all;
  expect(heldNow).toBe(0);
  expect(heldMax).toBeGreaterThan(256);
  expect(heldMax).toBeLessThan(256 + 500);
});

const mebibyte = 1024 ** 2;

/** A member with 500 MiB for responses, of which one may take 450. */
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
  /** Another client, whose response is being sent. */
  const receive = (mebibytes: number) => {
    const account = new Account(() => dropped.push('the receiver'));
    const reader = { account, bytesQueued: mebibytes * mebibyte, stats: { bytesSent: 0 } };
    sharing.unread.add(reader);
    return reader;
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

it('a large read gets only what unread responses leave, and disconnects nobody', async () => {
  const { clock, dropped, read, receive } = member();
  const receiver = receive(400);
  const readAlone = async (mebibytes: number) => (await Promise.all([read(mebibytes), clock.advance(0)]))[0];
  expect([await readAlone(100), await readAlone(101)]).toEqual(['the member held 500', 'refused']);
  receiver.bytesQueued = 0;
  expect([await readAlone(450), dropped]).toEqual(['the member held 450', []]);
});

it('a small read succeeds even if unread responses fill the memory', async () => {
  const { clock, sharing, dropped, read, receive } = member();
  receive(499);
  sharing.unread.recount();
  const result = read(3);
  await clock.advance(0);
  expect([await result, dropped]).toEqual([expect.stringContaining('the member held'), ['the receiver']]);
});
