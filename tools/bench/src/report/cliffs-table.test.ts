import { expect, it } from 'vitest';
import type { CliffStep } from '../scenarios/measure-cliffs.ts';
import type { SideName } from '../servers/server-program.ts';
import { cliffFailures, cliffsTable } from './cliffs-table.ts';
import type { Measurement } from './measurement.ts';

function round(side: SideName, scale: number, steps: Record<string, Partial<CliffStep>>): Measurement {
  const all = Object.entries(steps).map(([step, more]) => ({ case: 'c', step, cpuMicros: 10, memoryMB: 50, ...more }));
  return { kind: 'cliffs', scenario: 'cliffs', round: 1, side, scale, steps: all };
}

it('puts the highest ratio first, and says how it grows with the size', () => {
  const table = cliffsTable([
    round('quorate', 1, { trips: { roundTrips: 0.2 }, list: { cpuMicros: 20 } }),
    round('etcd', 1, { trips: { roundTrips: 1 }, list: {} }),
    round('quorate', 10, { trips: { roundTrips: 2 }, list: { cpuMicros: 600 } }),
    round('etcd', 10, { trips: { roundTrips: 1 }, list: { cpuMicros: 100, memoryMB: 20 } }),
  ]);
  const [, ...rows] = table.split('\n').map((line) => line.split(/ +/));
  expect(rows).toEqual([
    ['c/list', '600', '100', '6.00×', '3.00×', '50', '20'],
    ['c/trips', '2.0', '1.0', '2.00×', '2.00×', '50', '50'],
  ]);
});

it('reports a failed step, unless etcd fails it too', () => {
  const measurements = [
    round('quorate', 1, { ours: { error: 'refused' }, both: { error: 'late' }, theirs: {} }),
    round('etcd', 1, { ours: {}, both: { error: 'late' }, theirs: { error: 'late' } }),
  ];
  expect(cliffFailures(measurements)).toEqual(['FAILED: c/ours at scale 1: refused']);
  expect(cliffsTable(measurements)).not.toContain('×');
});
