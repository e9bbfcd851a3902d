import { expect, it } from 'vitest';
import { runPlanted, sourcesWith } from './plant.ts';

const file = 'tools/simulator/src/mutants/mutation-table.ts';
const check = `const { mutationTable } = await import('./${file}'); process.exit(mutationTable([]).startsWith('# Bugs') ? 0 : 1)`;
const command = `'${process.execPath}' --input-type=module --eval "${check}"`;

it.for([
  ['a bug', file, '# Bugs', '# Ants', 'killed'],
  ['a harmless change', file, 'Generates', 'Writes', 'SURVIVED'],
  ['a bug in a file that the command does not load', 'vitest.shared.ts', "'pre'", "'post'", 'NOT LOADED'],
] as const)('tells the outcome of %s', async ([, file, find, replace, outcome]) => {
  const sources = sourcesWith([{ file, find, replace }]);
  expect(await runPlanted(command, sources, 100_000)).toEqual({ outcome, output: '' });
});

it('ends a command that hangs', async () => {
  expect((await runPlanted('sleep 1000', {}, 20)).outcome).toBe('timed out');
});

it('refuses an edit whose text is missing or ambiguous', () => {
  expect(() => sourcesWith([{ file, find: 'no such text', replace: '' }])).toThrow('0 times');
  expect(() => sourcesWith([{ file, find: 'mutants', replace: '' }])).toThrow('times, not once');
});
