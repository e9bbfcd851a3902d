import { expect, it } from 'vitest';
import { KeptRevisions } from './kept-revisions.ts';
import { TreeIndex } from './tree-index.ts';

it('a compaction frees keys that were deleted at its own revision, and keeps their records', () => {
  const index = new TreeIndex();
  const [gone, back] = ['gone', 'back'].map((key, sub) => index.add(Buffer.from(key), 2, sub, 2, 1)) as [
    number,
    number,
  ];
  index.delete(gone, 3, 0);
  index.delete(back, 3, 1);
  index.write(back, 4, 0, 4, 1);
  const kept = new KeptRevisions(2);
  Array.from(index.compact(3, kept));
  expect([index.size, index.live, index.find(Buffer.from('gone'))]).toEqual([1, 1, 0]);
  expect([kept.size, kept.has(3, 0), kept.has(3, 1)]).toEqual([2, true, true]);
});
