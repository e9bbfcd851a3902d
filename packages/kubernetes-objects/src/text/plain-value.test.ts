import { expect, it } from 'vitest';
import { plainValue } from './plain-value.ts';

it.each([
  [true, 'y Yes ON true'],
  [false, 'N no Off FALSE'],
  [null, '~ null'],
  [256, '0400 0o400 0x100 0X1_00 +256 2.56e2 0b100000000'],
  [-8, '-010 -08 -8.'],
  [0.5, '.5 5e-1'],
  [2n ** 64n - 1n, '18446744073709551615'],
])('kubectl reads %s in each of `%s`', (value, texts) => {
  for (const text of texts.split(' ')) expect(plainValue(text), text).toBe(value);
});

it.each('oFF 1:30 2027-02-30 1e999 0x 1.2.3 500m ._5 - ='.split(' '))('kubectl reads %s as text', (text) => {
  expect(plainValue(text)).toBe(text);
});
