import type { Logger } from '@quorate/ports';
import { expect, it, vi } from 'vitest';

// A process has one watch for stalls, and a member of an earlier test may still use it.
vi.resetModules();
const { EventLoopMetrics } = await import('./event-loop-metrics.ts');

it('a log that blocks does not keep the thread stalled with lines about its own stalls', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setImmediate'] });
  let nowMs = 0;
  using _now = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const info = vi.fn(() => (nowMs += 300));
  const metrics = new EventLoopMetrics({ info, warn: info } as unknown as Logger, () => 0);
  try {
    for (const lines of [1, 2]) {
      nowMs += 300;
      for (let tick = 0; tick < 10; tick++) vi.advanceTimersByTime(100);
      expect(info).toHaveBeenCalledTimes(lines);
    }
  } finally {
    metrics.stop();
    vi.useRealTimers();
  }
});
