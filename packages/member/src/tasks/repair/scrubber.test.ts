import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { coldValue, databasePath, RepairingCluster } from '../../testdata/repairing-cluster.ts';
import { Scrubber } from './scrubber.ts';

it.each([1, 2, 3])('%i failed reads in a row are no damage', async (failures) => {
  const cluster = await RepairingCluster.started(1);
  const { disk, member } = cluster.leader;
  let left = failures;
  disk.faults = ({ kind, path }) =>
    kind === 'read' && path === databasePath && left-- > 0 ? { kind: 'fail', code: 'io' } : undefined;
  await cluster.clock.runUntil(() => left < -20, 60_000);
  expect(member.state.damage.reports).toBe(0);
});

it('completes the checksums of a database although nobody writes', async () => {
  const cluster = await RepairingCluster.started(1);
  const only = cluster.leader;
  await only.stop();
  // Like bbolt, which ends a meta page with zeros.
  const file = Buffer.from(only.disk.contents(databasePath) ?? []);
  only.disk.place(databasePath, file.fill(0, 80, 88).fill(0, 4096 + 80, 4096 + 88));
  await only.start();
  const { database } = only.member.state.backend;
  expect(database.isChecksummed).toBe(false);
  await cluster.clock.runUntil(() => database.isChecksummed, 30_000);
  expect(await only.get('cold')).toBe(coldValue);
});

it.each([
  [1, 17],
  [20, 60],
  [200, 60],
])('a pass over %i GB at 1 MB/s or more takes %i minutes', async (gigabytes, minutes) => {
  const clock = new VirtualClock();
  let endedMs = 0;
  const database = {
    isChecksummed: true,
    async *scrub() {
      for (let step = 0; step < 100; step++) yield gigabytes * 1e7;
      endedMs ||= clock.monotonicMs();
    },
  };
  const state = { sizeInUseBytes: gigabytes * 1e9, backend: { database }, damage: {} };
  const startedMs = clock.monotonicMs();
  const scrubber = new Scrubber(state as never, clock, silentLogger, 1e6);
  scrubber.start();
  await clock.advance(2 * 3600_000);
  scrubber.stop();
  expect(Math.round((endedMs - startedMs) / 60_000)).toBe(minutes);
});
