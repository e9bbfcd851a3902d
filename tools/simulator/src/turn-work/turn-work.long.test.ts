import { turnKnobs } from '@quorate/ports';
import { methodRows } from '@quorate/protocol/conventions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Case, type Cases, methodCases } from './method-cases.ts';
import { loadingCases, taskCases } from './task-cases.ts';
import type { Work } from './turn-meter.ts';
import { Workbench } from './workbench.ts';

/** Work that is not sliced is four times as much at the larger size. */
const sizes = [500, 2_000];

/** Slices of different work may meet in one turn, and a larger tree has another level. */
const mayGrowTo = (count: number) => 1.5 * count + 50;

/** At 5 ms each, they take as long as the interval between heartbeats. */
const slowReadsMax = 20;

/** With these, the smaller size fills every slice. */
const smallSlices: Readonly<Record<string, number>> = {
  attachedPerSlice: 20,
  baseBatchRecords: 1,
  batchKeys: 25,
  checksPerSlice: 10,
  holdersPerSlice: 10,
  eventPartBytes: 4_096,
  unplacedPages: 4,
  usageSliceKeys: 50,
  copyChunkBytes: 16_384,
  defragmentCommitBytes: 16_384,
  defragmentPages: 4,
  deliveriesPerTurn: 10,
  encodedSliceBytes: 1_024,
  fanOutSets: 10,
  fetchedKeys: 25,
  fetchedPages: 4,
  indexSliceEntries: 50,
  indexSortEntries: 50,
  keptPreviousVersions: 10,
  leaseSliceItems: 20,
  leavesAhead: 10,
  leavesPerSlice: 4,
  rangeSliceBytes: 8_192,
  rangeSliceKeys: 10,
  replayedChanges: 10,
  scrubbedLeaves: 4,
  sliceRecords: 40,
  sortedPerSlice: 50,
  sweepStepBytes: 8_192,
  valueCache: 4_096,
  watchStepRecords: 100,
};

const casesOfMethods = Object.entries(methodCases).flatMap(([service, methods]) =>
  Object.entries<Cases>(methods).map(([method, cases]) => [`/${service}/${method}`, cases] as const),
);

const all = [...casesOfMethods, ...Object.entries({ ...taskCases, loading: loadingCases })].flatMap(
  ([subject, cases]) =>
    Object.entries<Case | string>(cases).flatMap(([name, run]) =>
      typeof run === 'string' ? [] : [[`${subject}: ${name}`, run] as const],
    ),
);

it('every row of the method table has cases, or a reason to have none', () => {
  expect(casesOfMethods.map(([path]) => path).sort()).toEqual([...methodRows.keys()].sort());
  for (const [path, cases] of casesOfMethods) expect(Object.keys(cases), path).not.toEqual([]);
});

describe.each([
  ['fast', false, /^\/(etcdserverpb|grpc|v3lockpb)|^loading/],
  ['slow', true, /Txn: compares, writes|DeleteRange: under a watcher|verification/],
])('the largest turn does not grow with the data, on a %s disk', (_, isSlow, usualCases) => {
  const benches = sizes.map((size) => new Workbench(size));

  beforeAll(async () => {
    turnKnobs((name) => smallSlices[name]);
    for (const bench of benches) await bench.setUp();
  });

  afterAll(async () => {
    for (const bench of benches) await bench.stop();
    turnKnobs();
  });

  async function measure(bench: Workbench, run: Case): Promise<Work> {
    let work: Work | undefined;
    await bench.ensureData();
    bench.measured = async (action) => {
      bench.disk.hasSlowReads = isSlow;
      work = await bench.meter.measure(async () => {
        await action();
        // The commit of a large write is part of its work.
        await bench.settle(bench.member.state.flush());
      });
    };
    await run(bench).finally(() => {
      bench.disk.hasSlowReads = false;
      bench.endWatches();
    });
    if (work === undefined) throw new Error('the case has measured nothing');
    return work;
  }

  const chosen = all.filter(([name]) => process.env.QUORATE_CASES === 'many' || usualCases.test(name));

  it.each(chosen)('%s', async (_name, run) => {
    const [small = {}, large = {}] = [
      await measure(benches[0] as Workbench, run),
      await measure(benches[1] as Workbench, run),
    ];
    const grown = Object.entries(large).flatMap(([counter, count]) => {
      const before = small[counter as keyof Work] ?? 0;
      return count > mayGrowTo(before) ? `${counter}: ${before}, then ${count}` : [];
    });
    expect(grown).toEqual([]);
    if (isSlow) expect(large['synchronous reads'] ?? 0).toBeLessThanOrEqual(slowReadsMax);
  });
});
