import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it, vi } from 'vitest';
import type { StreamCall } from '../../rpc/call.ts';
import { WatchOutput } from './watch-output.ts';

it.each([
  [1_000_000, 0, 1],
  [1_000_000, 2_000, 0],
  [1_000, 2_000, 1],
])('%i bytes of events that are taken after %i ms are released %i times', async (byteLength, waitMs, times) => {
  const clock = new VirtualClock();
  const waiting: (() => void)[] = [];
  const call = { write: () => true, whenTaken: (onTaken: () => void) => waiting.push(onTaken) > 0 };
  const release = vi.fn();
  const output = new WatchOutput(call as unknown as StreamCall, 2 ** 21, clock);
  output.writeEvents(new Uint8Array(1), { parts: [new Uint8Array(byteLength)], byteLength, count: 1, release });
  await clock.advance(waitMs);
  expect(release).toHaveBeenCalledTimes(0);
  for (const onTaken of waiting) onTaken();
  expect(release).toHaveBeenCalledTimes(times);
});
