import { expect, it, vi } from 'vitest';
import { unusedMemoryWatch } from './return-memory.ts';

it.each([
  ['stays unused', [50, 90, 90, 90, 60, 60, 60, 60], 1],
  ['is used again and again', [50, 90, 90, 55, 90, 90, 55], 0],
  ['is little', [50, 60, 60, 60, 60, 60], 0],
  ['can be spared', [50, ...Array(29).fill(70)], 0],
  ['can be spared, but stays unused', [50, ...Array(30).fill(70)], 1],
  ['is left by two bursts', [50, 90, 90, 90, 60, 90, 90, 90], 2],
])('memory that %s: looks at %j MiB return it %i times', (_, looks, expected) => {
  let trims = 0;
  const note = unusedMemoryWatch(
    () => {
      trims++;
      return 60 * 1024 ** 2;
    },
    () => 25 * 1024 ** 2,
  );
  for (const mebibytes of looks) note(mebibytes * 1024 ** 2);
  expect(trims).toBe(expected);
});

it('what a burst has left is returned at the first look, unless it is little', () => {
  const trim = vi.fn(() => 50 * 1024 ** 2);
  const note = unusedMemoryWatch(trim);
  note(50 * 1024 ** 2);
  note(60 * 1024 ** 2, true);
  expect(trim).toHaveBeenCalledTimes(0);
  note(90 * 1024 ** 2, true);
  expect(trim).toHaveBeenCalledTimes(1);
});
