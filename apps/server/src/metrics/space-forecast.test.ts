import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { MetricRegistry } from './metric-registry.ts';
import { SpaceForecast } from './space-forecast.ts';

it.each<[string, number, (seconds: number) => number, number | undefined]>([
  ['steady growth', 600, (seconds) => 4200 - seconds, 3600],
  ['growth over weeks', 86_400, (seconds) => 2_086_400 - seconds, 2_000_000],
  ['growth after a quiet day', 86_400, (seconds) => 9000 - Math.max(0, seconds - 84_000), 6600],
  ['what compactions free every five minutes', 3590, (seconds) => 1000 - (seconds % 300), undefined],
  ['caches that fill once', 600, (seconds) => 1000 - Math.min(seconds, 100), undefined],
  ['no limit', 600, () => Number.POSITIVE_INFINITY, undefined],
])('forecasts %s', async (_, seconds, left, expected) => {
  const clock = new VirtualClock();
  const startMs = clock.monotonicMs();
  const forecast = new SpaceForecast(clock, { quota: () => left((clock.monotonicMs() - startMs) / 1000) });
  forecast.start();
  await clock.advance(seconds * 1000 + 1);
  const shown = /^quorate_space_remaining_seconds\{resource="quota"\} (.*)/m.exec(
    new MetricRegistry([forecast]).text(),
  );
  expect(shown ? Number(shown[1]) : undefined).toBe(expected);
});
