import { expect, it } from 'vitest';
import { parseCommandLine } from './command-line.ts';
import { parsePrefixQuotas } from './prefix-quotas.ts';

it('repeated flags add up, and the last quota of a prefix counts', () => {
  const { given } = parseCommandLine(['--quota-prefix', 'a/=1MiB', '--quota-prefix=x=y/=2Gi,a/=3k']);
  expect(parsePrefixQuotas(given.get('quota-prefix')?.split(',') ?? [])).toEqual([
    { prefix: new TextEncoder().encode('a/'), limitBytes: 3 * 2 ** 10 },
    { prefix: new TextEncoder().encode('x=y/'), limitBytes: 2 * 2 ** 30 },
  ]);
});

it.each([
  ['/a/', 'write PREFIX=SIZE'],
  ['=1MiB', 'the prefix is empty'],
  ['/a/*=1MiB', 'no wildcard'],
  ['/a/=0', 'must be above 0'],
  ['/a/=lots', 'like 500MiB'],
])('refuses %s', (item, reason) => {
  expect(() => parsePrefixQuotas([item])).toThrow(reason);
});
