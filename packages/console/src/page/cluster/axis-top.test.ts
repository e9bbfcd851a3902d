import { expect, it } from 'vitest';
import { axisTop } from './axis-top.ts';

it('an axis ends at a round number above the values', () => {
  expect([0, 0.3, 1.1, 47, 100, 801, 12_345].map((value) => axisTop(value))).toEqual([1, 1, 2, 60, 100, 1000, 20_000]);
  expect([5.2, 1010].map((mebibytes) => axisTop(mebibytes * 2 ** 20, 1024) / 2 ** 20)).toEqual([6, 1024]);
});
