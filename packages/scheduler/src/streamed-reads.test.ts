import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { Account } from './account.ts';
import { Sharing } from './sharing.ts';

it('chunks wait for memory, and clients that take none delay the others only briefly', async () => {
  const clock = new VirtualClock();
  // Room for two chunks.
  const { streams } = new Sharing({ clock, processBytes: 50e6 });
  const read: string[] = [];
  const [a, , c] = ['a', 'b', 'c', 'd', 'e'].map((name) => {
    const reader = streams.open(new Account(), 1e6);
    void reader.read(
      (function* () {
        yield;
        read.push(name);
      })(),
    );
    return reader;
  });
  await clock.advance(0);
  expect(read).toEqual(['a', 'b']);
  a?.close();
  await clock.advance(0);
  expect(read).toEqual(['a', 'b', 'c']);
  c?.close();
  await clock.advance(500);
  expect(read).toEqual(['a', 'b', 'c', 'd', 'e']);
});
