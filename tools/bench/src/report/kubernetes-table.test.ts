import { expect, it } from 'vitest';
import type { KubernetesFigures } from '../scenarios/measure-kubernetes.ts';
import type { SideName } from '../servers/server-program.ts';
import { kubernetesTable } from './kubernetes-table.ts';
import type { Measurement } from './measurement.ts';

function round(side: SideName, figures: KubernetesFigures): Measurement {
  return { kind: 'kubernetes', scenario: 'kubernetes', round: 1, side, figures };
}

it('shows the median of each server and their ratio, for the phases that ran', () => {
  const table = kubernetesTable([
    ...[0.9, 0.5, 0.6].map((cores) =>
      round('quorate', { 'steady/cores': cores, 'steady/failed': 2, 'lists/failed': 3 }),
    ),
    round('etcd', { 'steady/cores': 1.2, 'steady/failed': 0 }),
  ]);
  expect(table.split('\n').map((line) => line.split(/ {2,}/).slice(1))).toEqual([
    ['quorate', 'etcd', 'ratio'],
    ['0.6', '1.2', '0.50×'],
    ['5', '0'],
  ]);
});

it('shows failed requests of the worst round, also those at full load', () => {
  const table = kubernetesTable([0, 500, 0].map((failed) => round('quorate', { 'most-pods/failed': failed })));
  expect(table).toMatch(/^failed requests while all members run +500/m);
});
