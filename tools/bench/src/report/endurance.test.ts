import { expect, it } from 'vitest';
import type { Course, EnduranceSample } from '../scenarios/measure-endurance.ts';
import { drawEndurance } from './endurance-picture.ts';
import { enduranceVerdicts } from './endurance-verdicts.ts';

/** An hour in which memory rises and falls in each round. `change` gets the minute. */
function samples(change: (minute: number) => Partial<EnduranceSample> = () => ({})): EnduranceSample[] {
  return Array.from({ length: 120 }, (_, index) => ({
    seconds: 30 * (index + 1),
    round: Math.floor(index / 10),
    memoryMB: [150, 160, 170 + 8 * (index % 10)],
    descriptors: [40, 40, 40],
    diskMB: [900, 900, 900],
    p99Ms: 12,
    ...change(index / 2),
  }));
}

const lastP99Ms = { 'pod write': 12, 'lease write': 11, 'consistent read': 9 };
const events = [{ seconds: 825, name: 'restart' }];
const level: Course = { samples: samples(), events, compactionMB: [30, 100], failures: {}, lastP99Ms };

function unmet(change: Partial<Course>): string[] {
  return enduranceVerdicts({ ...level, ...change }, level).flatMap(({ isMet, must }) => (isMet ? [] : must));
}

it('a member may grow in the first half, and for a moment in the second', () => {
  const memoryAt = (minute: number) => (minute === 58 ? 400 : 100 + Math.min(30, minute));
  expect(unmet({ samples: samples((minute) => ({ memoryMB: [150, 160, memoryAt(minute)] })) })).toEqual([]);
});

it.each<[string, Partial<Course>]>([
  ['a compaction adds', { compactionMB: [30, 101, 30] }],
  ['a compaction adds', { compactionMB: [] }],
  ['growth of memory', { samples: samples((minute) => ({ memoryMB: [150, 120 + minute, 170] })) }],
  ['growth of memory', { samples: samples(() => ({ memoryMB: [0, 0, 0] })) }],
  ['growth of memory', { samples: samples((minute) => ({ memoryMB: [150, 160, minute < 45 ? 170 : 0] })) }],
  ['growth of descriptors', { samples: samples((minute) => ({ descriptors: [40, 40, 40 + minute / 5] })) }],
  ['growth of disk', { samples: samples((minute) => ({ diskMB: [900 + 10 * minute, 900, 900] })) }],
  ['no request fails', { failures: { 'list: context deadline exceeded': 1 } }],
  ['p99 of a lease write', { lastP99Ms: { ...lastP99Ms, 'lease write': 11.1 } }],
  ['p99 of a consistent read', { lastP99Ms: { 'pod write': 1, 'lease write': 1 } }],
])('only the verdict "%s" is not met, case %#', (must, change) => {
  expect(unmet(change)).toEqual([expect.stringContaining(must)]);
});

it('the picture has a line for each member and resource, and one for the latency, of both servers', () => {
  const silent = samples((minute) => (minute === 7 ? { p99Ms: 0 } : {}));
  const svg = drawEndurance('a', 'b', { quorate: level, etcd: { ...level, samples: silent } });
  expect(svg.match(/<polyline/g)).toHaveLength(2 * (3 * 3 + 1));
  expect(svg).not.toMatch(/NaN|Infinity|undefined/);
});
