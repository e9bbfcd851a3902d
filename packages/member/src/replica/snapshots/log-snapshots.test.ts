import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { ConfState, Entry } from '@quorate/protocol';
import { MemoryStorage } from '@quorate/raft';
import { limits } from '@quorate/scheduler';
import { defaultSegmentBytes } from '@quorate/wal';
import { expect, it } from 'vitest';
import { LogSnapshots, type LogSnapshotsOptions } from './log-snapshots.ts';

/** A log of 20 entries and a database at entry 10. Each step on the disk takes a millisecond. */
function setUp(
  memberCount: number,
  failingStep?: string,
  progress: { matchIndex: number }[] = [],
  retainedBytes = 1e9,
  isOneAbsent = false,
  sizeBytes = 0,
  freeBytes = Number.POSITIVE_INFINITY,
  walDirectory?: string,
) {
  const bytesMax = (limit: unknown) => (limit === limits.retainedLog ? retainedBytes : 1e9);
  const clock = new VirtualClock();
  const storage = new MemoryStorage();
  storage.append(
    Array.from({ length: 20 }, (_, at) => Entry.create({ term: 1, index: at + 1, data: new Uint8Array(10) })),
  );
  const steps: string[] = [];
  const keptSegments: number[] = [];
  const step = async (name: string) => {
    steps.push(`${name} at ${clock.monotonicMs()}`);
    await new Promise<void>((resolve) => clock.setTimer(1, resolve));
    if (name === failingStep) throw new Error(name);
    return { index: 10, term: 1 };
  };
  const snapshots = new LogSnapshots({
    storage,
    logger: silentLogger,
    snapshotEntries: 5,
    catchUpEntries: retainedBytes > 0 ? 3 : 5000,
    walSegmentsMax: 1,
    freeLogBytes: async () => freeBytes,
    walDirectory,
    snapshotIndex: 0,
    node: { status: () => ({ confState: ConfState.create({ voters: [1n] }), progress }) },
    state: {
      sizeBytes,
      flush: () => step('database'),
      membership: { list: () => new Array(memberCount).fill({ id: 1n }) },
      store: { sharing: { bytesMax } },
    },
    exchange: { writeSnapFile: () => step('file'), purgeSnapFiles: async () => {} },
    wal: {
      saveSnapshot: () => step('record'),
      releaseTo: (index: number) => steps.push(`release to ${index}`),
      purge: (count: number) => keptSegments.push(count) && step('purge'),
    },
    lagging: { isEmpty: true, includeAbsent: () => isOneAbsent, compactableTo: (index: number) => index },
    onFailure: (error: Error) => steps.push(`${error.message} failed`),
  } as unknown as LogSnapshotsOptions);
  return { clock, storage, steps, keptSegments, snapshots };
}

it('is not idle while a forced snapshot waits for another', async () => {
  const { clock, snapshots } = setUp(1);
  const ends = [snapshots.force(), snapshots.force(), snapshots.idle()].map((it) => it.then(() => clock.monotonicMs()));
  await clock.advance(10);
  expect(await Promise.all(ends)).toEqual([4, 5, 5]);
});

it.each([
  [1, 11],
  [3, 8],
])(
  'with %i members, entries before %i are dropped once database, file and record are durable',
  async (count, first) => {
    const { clock, storage, steps, snapshots } = setUp(count);
    const forced = snapshots.force();
    await clock.advance(10);
    expect(steps).toEqual(['database at 0', 'file at 1', 'record at 2', 'release to 10', 'purge at 3']);
    expect([await forced, snapshots.snapshotIndex, storage.firstIndex()]).toEqual([true, 10, first]);
  },
);

it.each(['database', 'file', 'record'])('nothing is dropped if the %s cannot be written', async (name) => {
  const { clock, storage, steps, snapshots } = setUp(3, name);
  const forced = snapshots.force();
  await clock.advance(10);
  expect([await forced, steps.at(-1), storage.firstIndex()]).toEqual([false, `${name} failed`, 1]);
});

it.each([
  [0, 'database at 0'],
  [1, 'record at 2'],
])('a leader’s snapshot that is installed after %i ms ends an older one with the %s', async (ms, last) => {
  const { clock, steps, snapshots } = setUp(3);
  void snapshots.force();
  await clock.advance(ms + 0.5);
  snapshots.installed(15);
  await clock.advance(10);
  expect([steps.at(-1), snapshots.snapshotIndex]).toEqual([last, 15]);
});

it.each([
  [[], 11],
  [[20, 4], 5],
])('beyond its few bytes, the log keeps only what followers at %j lack', async (matches, firstIndex) => {
  const progress = matches.map((matchIndex) => ({ matchIndex }));
  const { clock, storage, snapshots } = setUp(3, undefined, progress, 0);
  void snapshots.force();
  await clock.advance(10);
  expect(storage.firstIndex()).toBe(firstIndex);
});

it('a follower keeps more of the log while a member is absent', async () => {
  const { clock, storage, snapshots } = setUp(3, undefined, [], 0, true);
  void snapshots.force();
  await clock.advance(10);
  expect(storage.firstIndex()).toBe(1);
});

it.each([
  ['is absent', true, 20, 12, 12],
  ['has returned and is behind the log in memory', false, 2, 12, 12],
  ['is absent from a small database', true, 20, 0.1, 1],
  ['is level', false, 20, 12, 1],
])('the log on disk follows the size if a member %s', async (_, isAbsent, matchIndex, gibibytes, segments) => {
  const { clock, storage, keptSegments, snapshots } = setUp(3, '', [{ matchIndex }], 0, isAbsent, gibibytes * 2 ** 30);
  storage.compact(5);
  void snapshots.force();
  await clock.advance(10);
  expect(keptSegments).toEqual([segments]);
});

it.each([
  [99, 1],
  [100.25, 1],
  [101.25, Math.floor(2 ** 30 / defaultSegmentBytes)],
])('with %d GiB free, the log for an absent member leaves room to copy 100 GiB', async (freeGibibytes, segments) => {
  const { clock, keptSegments, snapshots } = setUp(3, '', [], 0, true, 100 * 2 ** 30, freeGibibytes * 2 ** 30);
  void snapshots.force();
  await clock.advance(10);
  expect(keptSegments).toEqual([segments]);
});

it('the log on a disk of its own leaves no room for the database', async () => {
  const { clock, keptSegments, snapshots } = setUp(3, '', [], 0, true, 100 * 2 ** 30, 2 ** 30, '/wal');
  void snapshots.force();
  await clock.advance(10);
  expect(keptSegments).toEqual([Math.floor(2 ** 30 / defaultSegmentBytes)]);
});
