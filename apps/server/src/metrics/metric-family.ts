import type { Histogram } from '@quorate/ports';
import { formatGoFloat } from './go-float.ts';

const needsEscape = /[\\"\n]/;

export type MetricType = 'counter' | 'gauge' | 'histogram' | 'summary';

/**
 * A metric with all its series. A family stores no values: it reads them from their source at each scrape, so no metric
 * can exist that is never updated.
 */
export interface MetricFamily {
  readonly name: string;
  readonly type: MetricType;
  readonly help: string;
  /** Appends the lines of all series; none if there are no series. With `isBrief`, it may omit those that are zero. */
  write(lines: string[], isBrief?: boolean): void;
}

export type Labels = Readonly<Record<string, string>>;

/** One series of a family: its labels and its value. */
export type Series<Value> = readonly [labels: Labels, value: Value];

/** A value that only increases. */
export function counter(name: string, help: string, read: () => number): MetricFamily {
  return { name, type: 'counter', help, write: (lines) => lines.push(sample(name, '', read())) };
}

/** A value that can go up and down. */
export function gauge(name: string, help: string, read: () => number): MetricFamily {
  return { name, type: 'gauge', help, write: (lines) => lines.push(sample(name, '', read())) };
}

export function histogram(name: string, help: string, source: Histogram): MetricFamily {
  return { name, type: 'histogram', help, write: (lines) => writeHistogram(lines, name, '', source) };
}

export function counters(name: string, help: string, read: () => Iterable<Series<number>>): MetricFamily {
  return {
    name,
    type: 'counter',
    help,
    write(lines, isBrief) {
      writeSeries(lines, name, isBrief ? [...read()].filter(([, count]) => count > 0) : read());
    },
  };
}

export function gauges(name: string, help: string, read: () => Iterable<Series<number>>): MetricFamily {
  return { name, type: 'gauge', help, write: (lines) => writeSeries(lines, name, read()) };
}

export function histograms(name: string, help: string, read: () => Iterable<Series<Histogram>>): MetricFamily {
  return {
    name,
    type: 'histogram',
    help,
    write(lines) {
      for (const [labels, source] of sorted(read())) writeHistogram(lines, name, labels, source);
    },
  };
}

function writeSeries(lines: string[], name: string, series: Iterable<Series<number>>): void {
  for (const [labels, value] of sorted(series)) lines.push(sample(name, labels, value));
}

function sorted<Value>(series: Iterable<Series<Value>>): (readonly [string, Value])[] {
  const rows = Array.from(series, ([labels, value]) => [labelText(labels), value] as const);
  return rows.sort(([a], [b]) => (a < b ? -1 : 1));
}

function writeHistogram(lines: string[], name: string, labels: string, { bounds, counts, sum }: Histogram): void {
  const prefix = labels === '' ? '' : `${labels},`;
  let total = 0;
  for (const [bucket, count] of counts.entries()) {
    total += count;
    const bound = bounds[bucket] ?? Number.POSITIVE_INFINITY;
    lines.push(`${name}_bucket{${prefix}le="${formatGoFloat(bound)}"} ${formatGoFloat(total)}`);
  }
  lines.push(sample(`${name}_sum`, labels, sum), sample(`${name}_count`, labels, total));
}

/** Formats a line of the text format. `labels` is the text between the braces; empty if there are no labels. */
export function sample(name: string, labels: string, value: number): string {
  return labels === '' ? `${name} ${formatGoFloat(value)}` : `${name}{${labels}} ${formatGoFloat(value)}`;
}

/** Formats the text between the braces. Names are in alphabetical order, as in Prometheus' Go client. */
function labelText(labels: Labels): string {
  return Object.keys(labels)
    .sort()
    .map((name) => `${name}="${escapeLabel(labels[name] ?? '')}"`)
    .join(',');
}

function escapeLabel(value: string): string {
  if (!needsEscape.test(value)) return value;
  return value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}
