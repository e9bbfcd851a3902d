import { expect, it, vi } from 'vitest';
import { unusedMemoryWatch } from './return-memory.ts';

it.each([
  ['stays unused', [50, 90, 90, 90, 60, 60, 60, 60], 1],
  ['is used again and again', [50, 90, 90, 55, 90, 90, 55], 0],
  ['is very little', [50, ...Array(100).fill(53)], 0],
  ['is little', [50, ...Array(19).fill(60)], 0],
  ['is little, but stays unused', [50, ...Array(20).fill(60)], 1],
  ['is left by two bursts', [50, 90, 90, 90, 60, 100, 100, 100], 2],
])('memory that %s: looks at %j MiB return it %i times', (_, looks, expected) => {
  const trim = vi.fn(() => 60 * 1024 ** 2);
  const note = unusedMemoryWatch(trim);
  for (const mebibytes of looks) note(mebibytes * 1024 ** 2);
  expect(trim).toHaveBeenCalledTimes(expected);
});
