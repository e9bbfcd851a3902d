import { expect, it } from 'vitest';
import { mutationsOf } from './mutations-of.ts';

it('changes operators, conditions, statements, awaits and small numbers, but no types or assertions', () => {
  const head = "/** ’ */ type One = 1;\nassert(a < 1, 'small');\n";
  const source = `${head}if (a < 1) await b(true);`;
  const mutants = mutationsOf('f.ts', source).map(
    ({ id, start, end, replacement }) => `${id} ${source.slice(head.length, start)}${replacement}${source.slice(end)}`,
  );
  expect(mutants).toEqual([
    'f.ts:3:5:negate if (!(a < 1)) await b(true);',
    'f.ts:3:5:never if (false) await b(true);',
    'f.ts:3:7:swap if (a <= 1) await b(true);',
    'f.ts:3:9:off-by-one if (a < 0) await b(true);',
    'f.ts:3:12:drop if (a < 1) {}',
    'f.ts:3:12:no-await if (a < 1) void b(true);',
    'f.ts:3:20:flip if (a < 1) await b(false);',
  ]);
});
