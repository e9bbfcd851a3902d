import { expect, it } from 'vitest';
import { TestCluster } from '../../testdata/test-cluster.ts';

it('an added member takes the origin of a leader that has connected before it knew any member', async () => {
  const cluster = new TestCluster(0);
  const added = cluster.addJoining(9n);
  await added.start();
  const { gate } = added.member;
  expect(gate.refusal(1n, { origin: 'kind=forced&id=ab&status=serving' })).toBeUndefined();
  await cluster.finish(gate.settle(1n));
  expect(gate.origin).toMatchObject({ kind: 'forced', id: 'ab' });
});
