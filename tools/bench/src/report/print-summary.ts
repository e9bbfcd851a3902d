import type { BulkFigures } from '../scenarios/measure-bulk.ts';
import { allScenarios } from '../scenarios/scenario.ts';
import type { SideName } from '../servers/server-program.ts';
import { median } from '../statistics/median.ts';
import { cliffsTable } from './cliffs-table.ts';
import { kubernetesTable } from './kubernetes-table.ts';
import type { Measurement } from './measurement.ts';
import { memoryText, millisText, rateText, ratioText } from './number-text.ts';
import { type SummaryRow, summarize } from './summary.ts';
import { layOut } from './table.ts';

const sideNames: readonly SideName[] = ['quorate', 'etcd'];

/** If the generator is busier than this, it may be the bottleneck. */
const generatorBusy = 0.9;

/** Formats all measurements for a terminal. */
export function summaryText(measurements: readonly Measurement[]): string {
  return [
    loadTable(summarize(measurements)),
    kubernetesTable(measurements),
    bulkTable(measurements),
    electionTable(measurements),
    cliffsTable(measurements),
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

function loadTable(rows: readonly SummaryRow[]): string {
  if (rows.length === 0) return '';
  const head = ['load', 'shape', 'server', 'requests/s', 'p50', 'p99', 'server CPUs', 'memory', 'load CPUs', 'ratio'];
  const lines = rows.flatMap(({ scenario, shape, sides, ratio }) =>
    sideNames.flatMap((side) => {
      const figures = sides[side];
      if (figures === undefined) return [];
      const busy = figures.loadProcessors > generatorBusy ? '*' : '';
      return [
        [
          titleOf(scenario),
          shape,
          side,
          rateText(figures.requestsPerSecond),
          millisText(figures.p50Micros),
          millisText(figures.p99Micros),
          figures.serverProcessors.toFixed(2),
          memoryText(figures.rssBytes),
          figures.loadProcessors.toFixed(2) + busy,
          side === 'quorate' ? ratioText(ratio) : '',
        ],
      ];
    }),
  );
  const note = lines.some((line) => line[8]?.endsWith('*'))
    ? '\n* the load generator was busy all the time: the server may be able to do more'
    : '';
  return layOut([head, ...lines], 3) + note;
}

function bulkTable(measurements: readonly Measurement[]): string {
  const bulk = measurements.filter((measurement) => measurement.kind === 'bulk');
  const [first] = bulk;
  if (first === undefined) return '';
  const lines = [...Map.groupBy(bulk, ({ side }) => side)].map(([side, rounds]) => {
    const middle = (figure: keyof BulkFigures) => median(rounds.map((round) => round[figure]));
    return [
      side,
      rateText(middle('putsPerSecond')),
      middle('loadCpuSeconds').toFixed(1),
      memoryText(middle('loadedBytes')),
      `${middle('restartSeconds').toFixed(1)} s`,
      middle('restartCpuSeconds').toFixed(1),
      memoryText(middle('restartedBytes')),
    ];
  });
  const head = [
    `${first.keys.toLocaleString('en')} keys by txns of 100 puts`,
    'puts/s',
    'CPU seconds',
    'peak memory',
    'restart',
    'CPU seconds',
    'peak memory',
  ];
  return layOut([head, ...lines], 1);
}

function electionTable(measurements: readonly Measurement[]): string {
  const elections = measurements.filter((measurement) => measurement.kind === 'election');
  if (elections.length === 0) return '';
  const lines = [...Map.groupBy(elections, ({ side }) => side)].map(([side, rounds]) => [
    side,
    millisText(1000 * median(rounds.map(({ leaderMs }) => leaderMs))),
    millisText(1000 * median(rounds.map(({ writeMs }) => writeMs))),
    millisText(1000 * Math.max(...rounds.map(({ writeMs }) => writeMs))),
  ]);
  return layOut([['after the leader’s kill', 'new leader', 'first write', 'longest'], ...lines], 1);
}

/** The readable title of a scenario. */
export function titleOf(name: string): string {
  return allScenarios.find((scenario) => scenario.name === name)?.title ?? name;
}
