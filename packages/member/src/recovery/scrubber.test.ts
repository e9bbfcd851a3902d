import { expect, it } from 'vitest';
import { coldValue, databasePath, RepairingCluster } from '../testdata/repairing-cluster.ts';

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
