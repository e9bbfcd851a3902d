import { ClusterVersionSetRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster } from '../../testdata/test-cluster.ts';

it.each([
  [true, { clusterVersion: '3.5.0', storageVersion: undefined }],
  [undefined, { clusterVersion: '3.7.0', storageVersion: '3.7.0' }],
  [false, { clusterVersion: '3.7.0', storageVersion: '3.7.0' }],
])('with the hold %s, a new cluster stays at %j through restarts', async (holdsClusterVersion, expected) => {
  const cluster = await TestCluster.started(3, { holdsClusterVersion });
  const { leader } = cluster;
  await leader.stop();
  await cluster.clock.advance(10_000);
  await leader.start();
  await cluster.clock.advance(10_000);
  for (const { member } of cluster.members) expect(member.state.clusterStore).toMatchObject(expected);
});

const versionsOf = ({ running }: TestCluster) => running.map(({ member }) => member.state.clusterStore.clusterVersion);

async function restartAll(cluster: TestCluster): Promise<void> {
  for (const member of cluster.members) await member.stop();
  await cluster.start();
  await cluster.clock.advance(10_000);
}

it.each([
  ['3.0.0', '3.7.0'],
  ['3.4.0', '3.5.0'],
  ['3.5.0', '3.5.0'],
  ['3.6.0', '3.6.0'],
])('without a setting, a cluster that was left at %s ends at %s, until the hold is turned off', async (ver, held) => {
  const settings: { holdsClusterVersion?: boolean | undefined } = { holdsClusterVersion: true };
  const cluster = await TestCluster.started(3, settings);
  const request = ClusterVersionSetRequest.create({ ver });
  await cluster.finish(
    cluster.leader.member.propose('clusterVersionSet', request, ClusterVersionSetRequest.encode(request)),
  );
  settings.holdsClusterVersion = undefined;
  await restartAll(cluster);
  expect(versionsOf(cluster)).toEqual([held, held, held]);
  for (const holdsClusterVersion of [false, undefined]) {
    settings.holdsClusterVersion = holdsClusterVersion;
    await restartAll(cluster);
    expect(versionsOf(cluster)).toEqual(['3.7.0', '3.7.0', '3.7.0']);
  }
});

it('a downgrade lasts through restarts, and the version rises again when it is called off', async () => {
  const cluster = await TestCluster.started(1);
  await cluster.finish(cluster.leader.member.version.setDowngrade(true, '3.6.0'));
  await cluster.clock.advance(10_000);
  await restartAll(cluster);
  expect(cluster.leader.member.state.clusterStore).toMatchObject({
    clusterVersion: '3.6.0',
    downgrade: { enabled: true },
  });
  await cluster.finish(cluster.leader.member.version.setDowngrade(false, ''));
  await cluster.clock.advance(10_000);
  expect(versionsOf(cluster)).toEqual(['3.7.0']);
});
