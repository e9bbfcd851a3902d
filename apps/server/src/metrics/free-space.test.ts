import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { FreeSpace } from './free-space.ts';
import { MetricRegistry } from './metric-registry.ts';

it('a disk that hangs is asked once, holds up no scrape, and does not hide the other one', async () => {
  const clock = new VirtualClock();
  let [asked, free] = [0, 3];
  const space = new FreeSpace(clock, { database: () => new Promise(() => asked++), log: async () => --free });
  await Promise.all([space.measure(), clock.advance(200)]);
  await Promise.all([space.measure(), clock.advance(200)]);
  expect(asked).toBe(1);
  expect(new MetricRegistry([space]).text()).toMatch(/gauge\nquorate_disk_free_bytes\{file="log"\} 1\n$/);
});
