import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { MetricRegistry } from './metric-registry.ts';
import { RecentEvents } from './recent-events.ts';

it('an event counts for its window, however late the first scrape comes', async () => {
  const clock = new VirtualClock();
  let failovers = 0;
  const events = new RecentEvents(clock, {
    failover: () => failovers,
    'backup-restart': () => 0,
    'backup-eviction': () => 0,
    stall: () => 0,
    pause: () => 0,
  });
  const counted = () => /failover"\} (\d+)/.exec(new MetricRegistry([events]).text())?.[1];
  events.start();
  failovers += 2;
  await clock.advance(10 * 60_000);
  failovers++;
  expect(counted()).toBe('3');
  await clock.advance(6 * 60_000);
  expect(counted()).toBe('1');
  await clock.advance(10 * 60_000);
  expect(counted()).toBe('0');
});
