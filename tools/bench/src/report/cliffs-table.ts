import type { CliffStep } from '../scenarios/measure-cliffs.ts';
import type { SideName } from '../servers/server-program.ts';
import { median } from '../statistics/median.ts';
import type { Measurement } from './measurement.ts';
import { rateText, ratioText } from './number-text.ts';
import { layOut } from './table.ts';

/** One step of one round. */
type Sample = CliffStep & { readonly side: SideName; readonly scale: number };

/** The steps at the largest scale, as medians of the rounds, with the highest ratio to etcd first. */
export function cliffsTable(measurements: readonly Measurement[]): string {
  const all = samplesOf(measurements);
  if (all.length === 0) return '';
  const scales = [...new Set(all.map(({ scale }) => scale))];
  const [smallest, largest] = [Math.min(...scales), Math.max(...scales)];
  const rows = [...Map.groupBy(all, nameOf)].map(([name, samples]) => {
    const middle = (side: SideName, scale: number, figure: (step: CliffStep) => number) => {
      const own = samples.filter((sample) => sample.side === side && sample.scale === scale);
      return own.length === 0 || own.some(({ error }) => error) ? undefined : median(own.map(figure));
    };
    const ratioAt = (scale: number) => divide(middle('quorate', scale, costOf), middle('etcd', scale, costOf));
    const both = (figure: (step: CliffStep) => number) =>
      [middle('quorate', largest, figure), middle('etcd', largest, figure)].map((it) => (it ? rateText(it) : ''));
    const ratio = ratioAt(largest);
    const growth = smallest === largest ? undefined : divide(ratio, ratioAt(smallest));
    return { ratio, cells: [name, ...both(costOf), ratioText(ratio), ratioText(growth), ...both((it) => it.memoryMB)] };
  });
  rows.sort((left, right) => (right.ratio ?? 0) - (left.ratio ?? 0));
  const head = [`µs of CPU or round trips, scale ${largest}`, 'quorate', 'etcd', 'ratio', 'growth', 'MiB', 'etcd’s'];
  return [layOut([head, ...rows.map(({ cells }) => cells)], 1), ...cliffFailures(measurements)].join('\n');
}

/** A line for each step that has failed on Quorate, unless it has failed on etcd too. */
export function cliffFailures(measurements: readonly Measurement[]): string[] {
  const failed = samplesOf(measurements).filter(({ error }) => error);
  const stepOf = (sample: Sample) => `${nameOf(sample)} at scale ${sample.scale}`;
  const excused = new Set(failed.filter(({ side }) => side === 'etcd').map(stepOf));
  return failed.filter((sample) => !excused.has(stepOf(sample))).map((it) => `FAILED: ${stepOf(it)}: ${it.error}`);
}

function samplesOf(measurements: readonly Measurement[]): Sample[] {
  return measurements
    .filter((measurement) => measurement.kind === 'cliffs')
    .flatMap(({ side, scale, steps }) => steps.map((step) => ({ ...step, side, scale })));
}

function nameOf(step: CliffStep): string {
  return `${step.case}/${step.step}`;
}

/** Less than one round trip counts as one, because such times are mostly noise. */
function costOf({ roundTrips, cpuMicros }: CliffStep): number {
  return roundTrips ? Math.max(roundTrips, 1) : cpuMicros;
}

function divide(dividend: number | undefined, divisor: number | undefined): number | undefined {
  return dividend !== undefined && divisor ? dividend / divisor : undefined;
}
