import { SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { Entry, HardState, WalMetadata, WalSnapshot } from '@quorate/protocol';
import { Wal } from '@quorate/wal';
import { expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../testdata/test-cluster.ts';
import { createLog, openLog, startingFingerprint } from './boot-log.ts';
import { dataLayout } from './data-layout.ts';
import { RecoveryState } from './recovery-state.ts';

const metadata = WalMetadata.encode(WalMetadata.create({ nodeId: 1n, clusterId: 2n }));
const entry = (index: number) => Entry.create({ index, term: 1 });
const state = (commit: number) => HardState.create({ term: 1, vote: 1n, commit });

it('the record of an older snapshot after that of the leader’s snapshot is ignored', async () => {
  const clock = new VirtualClock();
  const place = { disk: new SimulatedDisk(), directory: '/log', clock };
  await place.disk.makeDirectory('/log');
  const wal = await Wal.create({ ...place, metadata });
  const written = Promise.all([
    wal.append(state(3), [1, 2, 3].map(entry)),
    // The leader's snapshot is recorded first, then one that this member had already started. After that the log
    // continues from the leader's snapshot.
    wal.saveSnapshot(WalSnapshot.create({ index: 9, term: 1 })),
    wal.append(state(9), []),
    wal.saveSnapshot(WalSnapshot.create({ index: 2, term: 1 })),
    wal.append(state(10), [entry(10)]),
  ]);
  await clock.advance(1000);
  await written;
  await wal.close();
  const cluster = new TestCluster(1, { disk: place.disk });
  const [options, layout] = [cluster.optionsOf(cluster.members[0] as TestMember), dataLayout('/data', '/log')];
  const { snapshot, entries } = await openLog(options, { layout, recovery: new RecoveryState(options, layout) });
  expect(snapshot.index).toBe(9);
  expect(entries.map(({ index }) => index)).toEqual([10]);
});

it('a joining member begins with nothing, and only a log with its first entry is known to begin with no data', async () => {
  const cluster = new TestCluster(0);
  const log = await createLog(cluster.optionsOf(cluster.addJoining(9n)), '/log');
  await log.wal.close();
  expect(log.hardState).toEqual({ term: 0, vote: 0n, commit: 0 });
  const after = (index: number) => ({ ...log, snapshot: { ...log.snapshot, index }, entries: [entry(index + 1)] });
  expect([log, after(0), after(5)].map(startingFingerprint)).toEqual([undefined, expect.any(String), undefined]);
});

it('a copy of the only member, taken while it ran, says what to type and starts with --force-new-cluster', async () => {
  const options = { forceNewCluster: false };
  const cluster = await TestCluster.started(1, options);
  const only = cluster.leader;
  await only.put('copied', 'v');
  const { disk } = only;
  const files = disk.paths().filter((path) => /(\.wal|\/db)$/.test(path));
  const copies = files.map((path) => [path, disk.contents(path)?.slice() as Uint8Array] as const);
  const lost = await only.put('later', 'v'.repeat(5000));
  await cluster.clock.advance(1000);
  await only.stop();
  for (const [path, bytes] of copies) disk.place(path, bytes);
  await expect(only.start()).rejects.toThrow(/may be a copy of a running member.*--force-new-cluster/);
  for (const forceNewCluster of [true, false]) {
    options.forceNewCluster = forceNewCluster;
    await only.start();
    await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5_000);
    expect([await only.get('copied'), await only.get('later')]).toEqual(['v', undefined]);
    expect(only.member.state.store.compactRevision).toBeGreaterThan(lost);
    await only.stop();
  }
});

it('with --unsafe-no-fsync, nothing says how far the log is synced', async () => {
  const options = { unsafeNoFsync: false, walSegmentBytes: 4096 };
  const cluster = await TestCluster.started(1, options);
  const only = cluster.leader;
  const hasRecord = async () => {
    for (const key of ['a', 'b']) await only.put(key, 'v'.repeat(5000));
    await cluster.clock.advance(1000);
    return only.disk.paths().some((path) => path.endsWith('/synced.tmp'));
  };
  expect(await hasRecord()).toBe(true);
  only.crash();
  options.unsafeNoFsync = true;
  await only.start();
  await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5_000);
  expect(await hasRecord()).toBe(false);
});
