import { expect, it } from 'vitest';
import { gapAround, sharesOf, toTimeField } from './times-in-spans.ts';

const spans = [
  { fromMs: 100, toMs: 200 },
  { fromMs: 300, toMs: 500 },
];

it('a time without a backup leads to the nearest ones', () => {
  expect(gapAround(spans, 200)).toBeUndefined();
  expect(gapAround(spans, 250)).toEqual([200, 300]);
  expect(gapAround(spans, 50)).toEqual([100]);
  expect(gapAround(spans, 501)).toEqual([500]);
  expect(gapAround([], 1)).toEqual([]);
});

it('spans are drawn where they are in the window', () => {
  expect(sharesOf(spans, 100, 500)).toEqual([
    { start: 0, width: 0.25 },
    { start: 0.5, width: 0.5 },
  ]);
  expect(sharesOf(spans, 400, 500)).toEqual([{ start: 0, width: 1 }]);
});

it('a time survives the field for times', () => {
  const timeMs = Date.UTC(2027, 0, 5, 14, 2, 30);
  expect(Date.parse(toTimeField(timeMs))).toBe(timeMs);
});
