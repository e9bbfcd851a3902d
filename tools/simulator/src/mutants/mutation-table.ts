import type { Mutant } from './mutant.ts';

const isFromEtcd = ({ known }: Mutant) => /etcd #|Jepsen/.test(known);

/** Generates `MUTATIONS.md`: every bug that the simulator must detect, and what those from etcd's history do. */
export function mutationTable(mutants: readonly Mutant[]): string {
  const fromEtcd = mutants.filter(isFromEtcd).map(({ name, bug, known }) => `- \`${name}\`: ${bug} (${known})`);
  const others = mutants.filter((mutant) => !isFromEtcd(mutant)).map(({ name }) => `\`${name}\``);
  return `# Bugs that the simulator has to find

Each of these ${mutants.length} bugs is injected into the source as it is loaded. Its scenario must then break a promise, and keep
them all without the bug. [\`src/mutants\`](src/mutants) describes each bug, its scenario and the promise.
\`npm run mutate -- simulator\` runs every scenario, and \`vitest run mutants.test -u\` writes this file.

## From etcd's history

${fromEtcd.join('\n')}

## From other systems, earlier releases and reading the code

${others.join(',\n')}
`;
}
