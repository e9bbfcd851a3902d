import type { Mutant } from './mutant.ts';

const isImagined = ({ known }: Mutant) => known === 'not seen yet' || known === 'our own review';

/** Generates `MUTATIONS.md`: every bug that the simulator must detect, and where it is known from. */
export function mutationTable(mutants: readonly Mutant[]): string {
  const seen = mutants.filter((mutant) => !isImagined(mutant));
  return `# Bugs that the simulator has to find

Each of these ${mutants.length} bugs is injected into the source as it is loaded. Its scenario must then break a promise, and keep
them all without the bug. [\`src/mutants\`](src/mutants) describes each bug, its scenario and the promise.
\`npm run simulate:bugs\` runs every scenario, and \`vitest run -u src/mutants\` writes this file.

## Known from real systems

${seen.map(({ name, bug, known }) => `- \`${name}\`: ${bug} (${known})`).join('\n')}

## From reading the code

${mutants
  .filter(isImagined)
  .map(({ name }) => `\`${name}\``)
  .join(',\n')}
`;
}
