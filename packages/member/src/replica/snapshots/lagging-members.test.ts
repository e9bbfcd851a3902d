import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { LaggingMembers } from './lagging-members.ts';

it.each([
  [0, 30, { matchIndex: 0, state: 'snapshot' }],
  [20, 430, { matchIndex: 0, state: 'snapshot' }],
  [20, 430, { matchIndex: 100, state: 'replicate' }],
])('the log is kept while a member installs %i GB, for %i s, at %j', async (gigabytes, seconds, progress) => {
  const clock = new VirtualClock();
  const node = { id: 1n, status: () => ({ progress: [{ id: 2n, ...progress }] }) };
  const lagging = new LaggingMembers(clock, node as never, () => true);
  lagging.sending(2n, 100, 120);
  expect(lagging.compactableTo(90)).toBe(90);
  await clock.advance(3600_000);
  expect(lagging.compactableTo(500)).toBe(100);
  lagging.sent(2n, gigabytes * 1e9);
  await clock.advance((seconds - 1) * 1000);
  expect(lagging.compactableTo(500)).toBe(100);
  await clock.advance(2000);
  expect(lagging.compactableTo(500)).toBe(500);
});
