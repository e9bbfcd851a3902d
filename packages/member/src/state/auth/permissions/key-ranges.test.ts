import { Permission } from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isPermissionRange, KeyRanges } from './key-ranges.ts';

const set = (...ranges: [string, string?][]) =>
  new KeyRanges(
    ranges.map(([key, end = '']) => Permission.create({ key: Buffer.from(key), rangeEnd: Buffer.from(end) })),
  );
const covers = (ranges: KeyRanges, key: string, end = '') => ranges.covers(Buffer.from(key), Buffer.from(end));

it('grants single keys, ranges without their end, and everything from a key on', () => {
  const ranges = set(['a'], ['c', 'e'], ['x', '\0']);
  for (const key of ['a', 'c', 'd', 'dzz', 'x', 'zzz']) expect(covers(ranges, key), key).toBe(true);
  for (const key of ['\0', 'a\0', 'aa', 'b', 'e', 'w']) expect(covers(ranges, key), key).toBe(false);
  expect(covers(ranges, 'x', '\0')).toBe(true);
  expect(covers(ranges, 'c', '\0')).toBe(false);
});

it('grants a range that several permissions cover without a gap', () => {
  expect(covers(set(['a', 'b'], ['b', 'c']), 'a', 'c')).toBe(true);
  expect(covers(set(['a', 'b'], ['b\0', 'c']), 'a', 'c')).toBe(false);
  expect(covers(set(['a'], ['a\0', 'c']), 'a', 'c')).toBe(true);
  expect(covers(set(['a', 'm'], ['c', 'd']), 'e', 'l')).toBe(true);
});

it('decides on reversed ranges as etcd does, depending on the position of the permission in its tree', () => {
  expect(covers(set(['m']), 'm', 'a')).toBe(true);
  expect(covers(set(['a']), 'm', 'a')).toBe(false);
  // Observed on etcd 3.7.1: the range [b\0, c) is the root of the tree and starts after the end of the requested range.
  expect(covers(set(['b\0', 'c'], ['f']), 'f', 'b')).toBe(false);
  expect(covers(set(['b\0', 'c'], ['f']), 'f', 'c')).toBe(true);
  expect(covers(set(['f'], ['b\0', 'c']), 'f', 'b')).toBe(true);
});

it('agrees with checking every key individually', async () => {
  const alphabet = ['\0', 'a', 'b', 'c'];
  const keys = alphabet.flatMap((a) =>
    ['', ...alphabet].flatMap((b) => ['', ...(b ? alphabet : [])].map((c) => a + b + c)),
  );
  const key = fc.constantFrom(...keys.filter((text) => text.length < 3));
  const range = fc.tuple(key, fc.oneof(fc.constantFrom('', '\0'), key)).filter(([start, end]) => {
    return isPermissionRange(Buffer.from(start), Buffer.from(end));
  });
  const contains = ([start, end]: [string, string], at: string) =>
    end === '' ? at === start : at >= start && (end === '\0' || at < end);
  await fc.assert(
    fc.property(fc.array(range, { maxLength: 5 }), range, (granted, asked) => {
      const expected =
        keys.filter((at) => contains(asked, at)).every((at) => granted.some((one) => contains(one, at))) &&
        // A finite list of keys cannot show that a range has no upper bound.
        (asked[1] !== '\0' || granted.some(([, end]) => end === '\0'));
      expect(covers(set(...granted), ...asked)).toBe(expected);
    }),
    { numRuns: 3000 },
  );
});
