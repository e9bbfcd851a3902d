import { expect, it } from 'vitest';
import { spaceAdvice } from './space-advice.ts';

function adviceFor(liveBytes: number, historyBytes: number, freeBytes: number, name = 'jobs/') {
  const prefix = { name: Buffer.from(name), liveBytes, historyBytes };
  const total = { ...prefix, name: Buffer.of(), prefixes: [prefix] };
  const dbSizeInUse = liveBytes + historyBytes;
  const usage = { total, rewrittenKeys: [], dbSizeInUse, dbSize: dbSizeInUse + freeBytes };
  return spaceAdvice(usage, { key: (key) => Buffer.from(key).toString(), bytes: (bytes) => `${bytes} B` });
}

it.each([
  ['history', 10, 90, 0, ['compact', 'defragment']],
  ['free pages after a compaction', 10, 1, 89, ['defragment']],
  ['live keys', 95, 3, 2, ['delete']],
  ['live keys and some history', 70, 30, 0, ['compact', 'defragment', 'delete']],
  ['nothing', 0, 0, 0, ['delete']],
])('advises only what helps against %s', (_, liveBytes, historyBytes, freeBytes, steps) => {
  expect(adviceFor(liveBytes, historyBytes, freeBytes).steps).toEqual(steps);
});

it('names the prefix, and cuts a long one', () => {
  expect(adviceFor(1, 9, 0).cause).toBe('Most space is taken by jobs/ (1 B live and 9 B of history).');
  expect(adviceFor(1, 0, 0, 'x'.repeat(9_999)).cause).toBe(`Most space is taken by ${'x'.repeat(200)}… (1 B live).`);
});
