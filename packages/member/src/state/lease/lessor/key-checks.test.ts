import { expect, it } from 'vitest';
import { KeyChecks } from './key-checks.ts';
import { SortedKeys } from './sorted-keys.ts';

function attachedKeys(...names: string[]) {
  const keys = new SortedKeys();
  for (const name of names) keys.add(name);
  const checks = new KeyChecks(keys);
  return {
    keys,
    checks,
    attach(key: string) {
      keys.add(key);
      checks.attached(key);
    },
    /** Runs a check that fails at the given key. Returns the keys it saw. */
    check(name: string, failsAt?: string) {
      const seen: string[] = [];
      for (const key of checks.remaining(name)) {
        seen.push(key);
        if (key === failsAt) break;
      }
      return seen.sort();
    },
  };
}

it('a repeated check only sees the keys that were attached since', () => {
  const { attach, check } = attachedKeys('a', 'b');
  expect(check('u')).toEqual(['a', 'b']);
  expect(check('u')).toEqual([]);
  attach('c');
  expect(check('u')).toEqual(['c']);
  expect(check('v')).toEqual(['a', 'b', 'c']);
});

it('a failed check fails at once when it is repeated, until the key is detached', () => {
  const { keys, check } = attachedKeys('a', 'b', 'c');
  expect(check('u', 'b')).toContain('b');
  expect(check('u', 'b')).toEqual(['b']);
  keys.delete('b');
  expect(check('u', 'b')).toEqual(['a']);
  expect(check('u', 'b')).toEqual([]);
});

it('a key that is detached and attached again is checked again', () => {
  const { keys, attach, check } = attachedKeys('a', 'b');
  check('u');
  keys.delete('a');
  attach('a');
  expect(check('u')).toEqual(['a']);
});

it('no more is remembered than there are keys and a few checks, and nothing is skipped', () => {
  const { keys, attach, check } = attachedKeys('a');
  check('u');
  for (let round = 0; round < 1100; round++) {
    attach('b');
    keys.delete('b');
  }
  attach('c');
  expect(check('u').length).toBeLessThan(200);
  for (let user = 0; user < 100; user++) expect(check(`user ${user}`)).toEqual(['a', 'c']);
  expect(check('u')).toEqual(['a', 'c']);
});

it('a permission for a range passes its keys in a few steps, and no key outside it', () => {
  const names = Array.from({ length: 50_000 }, (_, at) => `${at}`.padStart(5, '0'));
  const { checks } = attachedKeys(...names);
  let asked = 0;
  const passesRange = (first: string, last: string) => ++asked > 0 && (last < '12345' || first > '12345');
  const seen = [...checks.remaining('u', passesRange)];
  expect(seen).toContain('12345');
  expect(seen.length).toBeLessThan(200);
  expect(asked).toBeLessThan(100);
});
