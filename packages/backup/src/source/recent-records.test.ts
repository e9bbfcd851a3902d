import { revisionKey } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import { readEntries } from '../object/entry.ts';
import { RecentRecords } from './recent-records.ts';

const value = Buffer.alloc(100, 'x');
/** Room for about 80 records, in groups of 20. */
const bytesMax = 10_000;

function recordsOf(records: RecentRecords, after: number): readonly string[] | undefined {
  return records
    .following(after)
    ?.blocks.flatMap((block) => [...readEntries(block)])
    .map(({ key }) => `${key[7]}.${key[16]}`);
}

it('records are there from a revision on, a group at a time, until they are released', () => {
  const records = new RecentRecords(bytesMax);
  for (let revision = 2; revision < 30; revision++) records.add(revisionKey(revision, 0), value);
  const first = records.following(1);
  expect(records.fullTo).toBe(first?.to);
  expect(recordsOf(records, 1)).toHaveLength((first?.to ?? 0) - 1);
  expect(recordsOf(records, first?.to ?? 0)?.at(-1)).toBe('29.0');
  expect(records.following(29)).toBeUndefined();
  expect(records.contains(revisionKey(20, 0), value)).toBe(true);
  expect(records.contains(revisionKey(20, 0), Buffer.from('another'))).toBe(false);
  records.forget(first?.to ?? 0);
  expect(records.following(1)).toBeUndefined();
  expect(recordsOf(records, 28)?.at(-1)).toBe('29.0');
});

it('the oldest make room for others, and revisions are never divided', () => {
  const records = new RecentRecords(bytesMax);
  for (let revision = 2; revision < 200; revision++) {
    for (let sub = 0; sub < 3; sub++) records.add(revisionKey(revision, sub), value);
  }
  expect(records.following(1)).toBeUndefined();
  const newest = recordsOf(records, 198);
  expect(newest?.slice(-3)).toEqual(['199.0', '199.1', '199.2']);
  expect((newest?.length ?? 0) % 3).toBe(0);
});

it('a revision that is too large is not kept, and those after a gap are not taken for those before', () => {
  const records = new RecentRecords(bytesMax);
  records.add(revisionKey(2, 0), value);
  for (let sub = 0; sub < 200; sub++) records.add(revisionKey(3, sub), value);
  records.add(revisionKey(4, 0), value);
  records.add(revisionKey(6, 0), value);
  expect([1, 2, 3, 4, 5].map((after) => recordsOf(records, after))).toEqual([
    undefined,
    undefined,
    ['4.0'],
    undefined,
    ['6.0'],
  ]);
});
