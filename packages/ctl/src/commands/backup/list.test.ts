import type { Catalog } from '@quorate/backup';
import { expect, it } from 'vitest';
import { growthOf } from './list.ts';

it.each([
  [5, 0],
  [120, 12_100],
])('the daily growth of a timeline that is %i minutes old is %i', (minutes, bytes) => {
  const position = { revision: 1, step: 0 };
  const copies = [{ position, runMs: 0, sizeBytes: 100 }];
  const changes = [{ end: position, runMs: minutes * 60_000, sizeBytes: 1000 }];
  expect(growthOf({ timeline: {}, copies, changes, damaged: [] } as unknown as Catalog)).toBe(bytes);
});
