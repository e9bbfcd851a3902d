import { expect, it } from 'vitest';
import { readPosition } from '../../boot/repair/fetch-database.ts';
import { storageVersionKey } from '../../state/cluster/cluster-store.ts';
import { TestCluster } from '../../testdata/test-cluster.ts';

it('a lowered storage version is on disk by the time it is reported', async () => {
  const cluster = await TestCluster.started(1);
  const machine = cluster.leader;
  const { version, state } = machine.member;
  await cluster.finish(version.setDowngrade(true, '3.6.0'));
  await cluster.clock.runUntil(() => state.clusterStore.storageVersion === '3.6.0', 30_000);
  machine.crash('all');
  let stored = '';
  await readPosition(machine.disk, '/data/member/snap/db', false, (read) => {
    stored = new TextDecoder().decode(read.bucket('meta')?.get(storageVersionKey));
  });
  expect(stored).toBe('3.6.0');
});
