import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { RepeatedAppends } from './repeated-appends.ts';
import { append } from './testdata/messages.ts';

it('a large append is repeated ever more rarely, and at once after a loss', async () => {
  const clock = new VirtualClock();
  const repeated = new RepeatedAppends(clock);
  const large = append(1n, 2n, 5, 1024 * 1024);
  const sentAt: number[] = [];
  for (let seconds = 0; seconds < 30; seconds++, await clock.advance(1000)) {
    if (!repeated.isUnderWay(large)) sentAt.push(seconds);
  }
  expect(sentAt).toEqual([0, 3, 12]);
  repeated.forget();
  const small = append(1n, 2n, 5);
  const others = [large, small, small, { ...large, term: 2 }, append(1n, 2n, 6, 1024 * 1024)];
  expect(others.filter((message) => repeated.isUnderWay(message))).toEqual([]);
});
