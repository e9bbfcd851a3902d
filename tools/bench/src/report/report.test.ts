import { describe, expect, it } from 'vitest';
import type { SideName } from '../servers/server-program.ts';
import type { LoadMeasurement, Measurement } from './measurement.ts';
import { summaryText } from './print-summary.ts';
import { summarize } from './summary.ts';

const mib = 1024 * 1024;

function load(side: SideName, round: number, requestsPerSecond: number): LoadMeasurement {
  return {
    kind: 'load',
    side,
    round,
    scenario: 'put-one',
    shape: '10×10',
    requests: requestsPerSecond * 5,
    requestsPerSecond,
    p50Micros: 1500,
    p99Micros: 12_000,
    maxMicros: 50_000,
    loadProcessors: side === 'quorate' ? 0.95 : 0.5,
    serverProcessors: 1.25,
    rssBytes: 100 * mib,
    peakRssBytes: 120 * mib,
  };
}

const rounds: Measurement[] = [
  load('quorate', 1, 50_000),
  load('etcd', 1, 20_000),
  load('etcd', 2, 26_000),
  load('quorate', 2, 60_000),
  load('quorate', 3, 10_000),
  load('etcd', 3, 25_000),
];

describe('the summary', () => {
  it('takes the median of the rounds and compares the sides', () => {
    const [row, ...others] = summarize(rounds);
    expect(others).toEqual([]);
    expect(row).toMatchObject({ scenario: 'put-one', shape: '10×10', ratio: 2 });
    expect(row?.sides.quorate?.requestsPerSecond).toBe(50_000);
    expect(row?.sides.etcd?.requestsPerSecond).toBe(25_000);
  });

  it('has no ratio when one side is alone', () => {
    expect(summarize([load('quorate', 1, 5)])[0]?.ratio).toBeUndefined();
  });

  it('is printed as a table that marks figures which the generator limits', () => {
    const lines = summaryText(rounds).split('\n');
    expect(lines[0]).toMatch(/^load +shape +server +requests\/s +p50 +p99/);
    expect(lines[1]).toMatch(
      /put, one key +10×10 +quorate +50,000 +1\.50 ms +12\.0 ms +1\.25 +100 MiB +0\.95\* +2\.00×$/,
    );
    expect(lines[2]).toMatch(/etcd +25,000 .* 0\.50$/);
    expect(lines[3]).toContain('* the load generator');
  });
});
