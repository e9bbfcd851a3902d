import { expect, it } from 'vitest';
import { prefixEnd, utf8 } from '../gateway/bytes.ts';
import { describeRange, type PermissionKind } from './permissions.ts';
import { rangeFor, rangesOf, searchFor } from './readable-ranges.ts';

type Granted = readonly [kind: PermissionKind, key: string, end?: Uint8Array<ArrayBuffer>];

const below = (prefix: string) => prefixEnd(utf8(prefix));
const openEnd = Uint8Array.of(0);

function readable(...granted: readonly Granted[]): readonly string[] | undefined {
  const permissions = granted.map(([kind, key, end = utf8('')]) => ({ kind, key: utf8(key), end }));
  return rangesOf([{ name: 'role', permissions }], 'READ')?.map(describeRange);
}

it('what a user may read is joined across permissions', () => {
  expect(readable()).toEqual([]);
  expect(readable(['WRITE', '/a/', below('/a/')])).toEqual([]);
  expect(
    readable(
      ['READ', '/motd'],
      ['READWRITE', '/app/', below('/app/')],
      ['READ', '/app/one'],
      ['READ', '/app/one/', below('/app/one/')],
    ),
  ).toEqual(['everything below /app/', '/motd']);
  expect(readable(['READ', 'a', utf8('d')], ['READ', 'c', utf8('f')], ['READ', 'f', utf8('g')])).toEqual([
    'from a to before g',
  ]);
  expect(readable(['READ', 'm', openEnd], ['READ', 'x', utf8('z')])).toEqual(['m and all behind it']);
});

it('a user who may read every key has no limit', () => {
  expect(readable(['READ', '\0', openEnd])).toBeUndefined();
  expect(readable(['READ', '', openEnd], ['READ', 'x'])).toBeUndefined();
  expect(readable(['READ', '\0', utf8('m')], ['READ', 'k', openEnd])).toBeUndefined();
  expect(readable(['READ', '\0', utf8('m')], ['READ', '\0', openEnd])).toBeUndefined();
});

it.each([
  ['/app/', { key: utf8('/app/'), end: below('/app/') }],
  ['/motd .. /motd\\x00', { key: utf8('/motd'), end: utf8('/motd\0') }],
  ['m .. \\x00', { key: utf8('m'), end: openEnd }],
])('a range can be typed into a search: %s', (search, range) => {
  expect(searchFor(range)).toBe(search);
  expect(rangeFor(search)).toEqual(range);
});
