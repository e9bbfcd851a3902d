import { expect, it } from 'vitest';
import { type Moment, thinned, withPast } from './moments.ts';

const minuteMs = 60_000;
const nowMs = 1000 * minuteMs;

it('a page that stays open for a day keeps six hours, most of them at longer intervals', () => {
  let moments: readonly Moment[] = [];
  for (let timeMs = 0; timeMs <= 24 * 60 * minuteMs; timeMs += 20_000) {
    for (const offsetMs of [0, 4_000, 8_000, 12_000, 16_000]) {
      moments = thinned([...moments, { timeMs: timeMs + offsetMs, points: new Map() }]);
    }
  }
  const newestMs = moments.at(-1)?.timeMs ?? 0;
  expect(newestMs - (moments[0]?.timeMs ?? 0)).toBeGreaterThan(5.9 * 60 * minuteMs);
  expect(moments.length).toBeLessThan(6 * 60 * 4 + 10 * 15 + 2);
  expect(moments.filter(({ timeMs }) => newestMs - timeMs < 10 * minuteMs)).toHaveLength(150);
});

it('what members have measured meanwhile is added, joined by its time', () => {
  const seen = { timeMs: nowMs - 10 * minuteMs, points: new Map() };
  const past = [12, 5, 4].flatMap((minutes) =>
    ['a', 'b'].map((id, i) => ({
      id,
      timeMs: nowMs - minutes * minuteMs + i * 7_000,
      measurement: { writes: minutes + i },
    })),
  );
  const [first, ...added] = withPast([seen], past);
  expect(first).toBe(seen);
  expect(added.map(({ timeMs, points }) => [(nowMs - timeMs) / minuteMs, Object.fromEntries(points)])).toEqual([
    [5, { a: { writes: 5 }, b: { writes: 6 } }],
    [4, { a: { writes: 4 }, b: { writes: 5 } }],
  ]);
});
