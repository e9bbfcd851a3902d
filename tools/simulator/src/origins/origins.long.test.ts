import { expect, it } from 'vitest';
import { checkOrigins, originCases } from './origin-cases.ts';

/** A step that shares no factor with the number of values of any dimension. */
const every = process.env.QUORATE_CASES === 'many' ? 1 : 23;

it('whatever was done to three members, and in whichever order they start, one group serves at most', async () => {
  const violations: string[] = [];
  for (const [number, each] of originCases.entries()) {
    if (number % every === 0) await checkOrigins(each, number).catch((error) => violations.push(String(error)));
  }
  expect(violations).toEqual([]);
}, 3_600_000);
