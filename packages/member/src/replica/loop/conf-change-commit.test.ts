import { expect, it } from 'vitest';
import { TestCluster } from '../../testdata/test-cluster.ts';

it('a member that has acknowledged the removal of the other one knows of it after a power failure', async () => {
  const cluster = await TestCluster.started(2, { strictReconfigCheck: false });
  const { leader } = cluster;
  const [removed] = cluster.followers;
  if (!removed) throw new Error('no follower');
  await cluster.finish(leader.member.membershipRequests.remove(removed.id).then(() => leader.crash()));
  cluster.network.isolate(removed.id);
  await leader.start();
  await cluster.clock.runUntil(() => leader.member.leadership.isLeader, 10_000);
  await leader.put('key', 'value');
  expect(await leader.get('key')).toBe('value');
});
