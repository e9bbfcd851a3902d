import { measureCeiling } from './load/measure-ceiling.ts';
import type { BenchOptions } from './options/bench-options.ts';
import type { LoadMeasurement, Measurement } from './report/measurement.ts';
import { millisText, rateText } from './report/number-text.ts';
import { measureBulk } from './scenarios/measure-bulk.ts';
import { measureCliffs } from './scenarios/measure-cliffs.ts';
import { measureElection } from './scenarios/measure-election.ts';
import { type KubernetesFigures, measureKubernetes } from './scenarios/measure-kubernetes.ts';
import { prepare, runShape } from './scenarios/run-scenario.ts';
import type { Scenario } from './scenarios/scenario.ts';
import { shapeName } from './scenarios/shape.ts';
import { Cluster } from './servers/cluster.ts';
import type { ServerProgram, SideName } from './servers/server-program.ts';

/** The servers use different ports, so that neither runs into the other's connections in TIME_WAIT. */
const firstPorts: Readonly<Record<SideName, number>> = { quorate: 29_000, etcd: 29_020 };

const ceilingPort = 29_040;

/**
 * Runs every load of every round. The servers take turns after each load, and the one that goes first alternates, so a
 * machine that gets slower or faster affects both alike. Each turn starts new servers on empty directories.
 */
export async function runBench(
  options: BenchOptions,
  programs: readonly ServerProgram[],
  say: (line: string) => void,
): Promise<Measurement[]> {
  const measurements: Measurement[] = [];
  for (let round = 1; round <= options.rounds; round++) {
    for (const [index, scenario] of options.scenarios.entries()) {
      const inTurn = (round + index) % 2 === 0 ? programs.toReversed() : programs;
      for (const program of inTurn) {
        for await (const measurement of runTurn(scenario, program, round, options)) {
          say(lineOf(measurement, options));
          measurements.push(measurement);
        }
      }
    }
  }
  return measurements;
}

/** Measures the limits of the load generators. */
export function runCeiling(options: BenchOptions): Promise<string> {
  return measureCeiling(options, ceilingPort);
}

async function* runTurn(
  scenario: Scenario,
  program: ServerProgram,
  round: number,
  options: BenchOptions,
): AsyncGenerator<Measurement> {
  const about = { side: program.side, round, scenario: scenario.name };
  if (scenario.kind === 'cliffs') {
    for (const scale of options.scales)
      yield { kind: 'cliffs', ...about, scale, steps: await measureCliffs(program.program, scale, options) };
    return;
  }
  if (scenario.kind === 'kubernetes') {
    const figures = await measureKubernetes(program.program, firstPorts[program.side], options, scenario.quiet);
    yield { kind: 'kubernetes', ...about, figures };
    return;
  }
  const cluster = await Cluster.start(program, {
    members: options.members,
    tls: options.tls,
    cpus: options.serverCpus,
    directory: options.directory,
    firstPort: firstPorts[program.side],
  });
  try {
    if (scenario.kind === 'bulk') {
      yield { kind: 'bulk', ...about, ...(await measureBulk(cluster, options)) };
      return;
    }
    if (scenario.kind === 'election') {
      yield { kind: 'election', ...about, ...(await measureElection(cluster)) };
      return;
    }
    await prepare(scenario, cluster, options);
    for (const shape of scenario.shape ? [scenario.shape] : options.shapes) {
      // The seed depends on the round but not on the server, so both servers get the same requests.
      yield {
        kind: 'load',
        ...about,
        shape: shapeName(shape),
        ...(await runShape(scenario, cluster, shape, options, round)),
      };
    }
  } finally {
    await cluster.stop();
  }
}

function lineOf(measurement: Measurement, { rounds }: BenchOptions): string {
  const head = `${measurement.round}/${rounds}  ${measurement.side.padEnd(7)}  ${measurement.scenario}`;
  switch (measurement.kind) {
    case 'load':
      return `${head}  ${loadLine(measurement)}`;
    case 'kubernetes':
      return `${head}  ${kubernetesLine(measurement.figures)}`;
    case 'bulk':
      return `${head}  ${rateText(measurement.putsPerSecond)} puts/s, restart ${measurement.restartSeconds.toFixed(1)} s`;
    case 'cliffs':
      return `${head}  ${measurement.steps.length} steps at scale ${measurement.scale}`;
    case 'election':
      return `${head}  leader after ${Math.round(measurement.leaderMs)} ms, write after ${Math.round(measurement.writeMs)} ms`;
  }
}

function kubernetesLine(figures: KubernetesFigures): string {
  const p99 = figures['started/leader put/p99'];
  if (p99 !== undefined) return `p99 ${p99.toFixed(1)} ms`;
  return `pods created in ${figures['load/seconds']?.toFixed(1)} s`;
}

function loadLine({ shape, requestsPerSecond, p99Micros }: LoadMeasurement): string {
  return `${shape}  ${rateText(requestsPerSecond)}/s  p99 ${millisText(p99Micros)}`;
}
