import { it, vi } from 'vitest';
import { hasManyCases } from './programs/cases.ts';
import { scenarios } from './scenarios/scenarios.ts';
import { judge } from './scenarios/suite/judge.ts';
import { canRun, missingForScenarios, runScenario } from './scenarios/suite/run-scenario.ts';

// A scenario waits most of the time.
vi.setConfig({ maxConcurrency: 5 });
const missing = missingForScenarios();
if (missing !== undefined) console.warn(`No scenario runs: ${missing}`);

const chosen = scenarios.filter(({ isVariation }) => hasManyCases || !isVariation).filter(canRun);

it.runIf(missing === undefined).concurrent.for(chosen.map((each) => [each.name, each] as const))(
  '%s',
  async ([, scenario], { expect }) => {
    expect(judge(scenario, await runScenario(scenario, 'quorate'))).toBeUndefined();
  },
);
