// Introduces each bug in a copy of the package and checks whether the tests detect it:
//   node --conditions=@quorate/source packages/raft/src/mutations/main.ts [part of a bug's text]
// Without an argument it also rewrites MUTATIONS.md.
import { writeFileSync } from 'node:fs';
import { mutants } from './mutants.ts';
import { type Verdict, Workshop } from './workshop.ts';

/** Fewer than in CI. A bug that takes more runs to find needs its own test. */
const simulationRuns = 1_000;
const simulationFile = 'simulation/simulation.property.test.ts';

function describeVerdict(verdict: Verdict): string {
  if (verdict === 'hangs') return 'the tests do not end';
  const files = Array.from(verdict.keys())
    .filter((file) => file !== simulationFile)
    .map((file) => file.replace('.test.ts', ''));
  return files.join(', ');
}

function isSeenInSimulation(verdict: Verdict): boolean {
  return verdict !== 'hangs' && verdict.has(simulationFile);
}

const wanted = process.argv[2] ?? '';
const chosen = mutants.filter(({ bug }) => bug.includes(wanted));
const workshop = new Workshop();
const rows: string[] = [];
let survivors = 0;
try {
  const sound = workshop.test(undefined, simulationRuns);
  if (sound === 'hangs' || sound.size > 0) throw new Error(`without any bug: ${describeVerdict(sound)}`);
  for (const mutant of chosen) {
    const verdict = workshop.test(mutant, simulationRuns);
    const isCaught = verdict === 'hangs' || verdict.size > 0;
    if (!isCaught) survivors++;
    const simulation = isSeenInSimulation(verdict) ? 'yes' : '';
    console.log(
      `${isCaught ? 'CAUGHT' : 'SURVIVED'} ${mutant.bug}: ${simulation && 'simulation, '}${describeVerdict(verdict)}`,
    );
    rows.push(`- ${mutant.bug}${simulation && '†'}${isCaught ? '' : ' (**not detected**)'}`);
  }
} finally {
  workshop.remove();
}
if (wanted === '') {
  writeFileSync(
    new URL('../../MUTATIONS.md', import.meta.url),
    `# Deliberate bugs

Each of these bugs was introduced in a copy of the package, and all tests except the recorded traces were run on it
(\`node --conditions=@quorate/source packages/raft/src/mutations/main.ts\`, some minutes). The simulation had ${simulationRuns.toLocaleString('en')} runs.

It detects the bugs marked †, and that command prints which tests detect each one. The bug is a node that:

${rows.join('\n')}

${chosen.length - survivors} of ${chosen.length} are detected.
`,
  );
}
console.log(`${chosen.length - survivors} caught, ${survivors} survived`);
process.exit(survivors === 0 ? 0 : 1);
