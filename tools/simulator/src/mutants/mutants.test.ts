import { stripTypeScriptTypes } from 'node:module';
import { expect, it } from 'vitest';
import { mutants } from './mutants.ts';
import { mutationTable } from './mutation-table.ts';
import { sourcesWith } from './plant.ts';
import { raftMutants } from './raft-mutants.ts';

const all = [...mutants, ...raftMutants.map((mutant) => ({ name: mutant.bug, edits: [mutant] }))];

it.for(all)('$name fits the source', ({ edits }) => {
  for (const { find, replace } of edits) expect(replace).not.toBe(find);
  for (const source of Object.values(sourcesWith(edits))) expect(() => stripTypeScriptTypes(source)).not.toThrow();
});

it('the table of mutations is up to date', async () => {
  await expect(mutationTable(mutants)).toMatchFileSnapshot('../../MUTATIONS.md');
});

it('names are used once, and every line says where its bug is known from', () => {
  expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
  expect(mutants.filter(({ known }) => known === '')).toEqual([]);
});
