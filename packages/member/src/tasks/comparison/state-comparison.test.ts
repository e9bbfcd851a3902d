import { pause, silentLogger } from '@quorate/ports';
import { AuthRoleAddRequest, LeaseGrantRequest, LeaseRevokeRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { memberOf, TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import { StateComparison, type StateView } from './state-comparison.ts';

async function setUp(isEtcd = false) {
  const cluster = await TestCluster.started(3);
  await cluster.leader.grant(1n, 600);
  await cluster.clock.advance(500);
  const [asker, other] = cluster.followers as [TestMember, TestMember];
  const at = ([url]: readonly string[]) =>
    (cluster.running.find(({ id }) => memberOf(id).peerUrls[0] === url) as TestMember).member;
  const logged: string[] = [];
  const hooks = { around: async (view: () => StateView) => view() };
  const comparison = new StateComparison(asker.member, {
    logger: { ...silentLogger, error: (message) => logged.push(message) },
    isReachable: (id) => id === other.id,
    catchUp: (urls) => at(urls).linearizableBarrier(),
    viewOf: (urls) =>
      hooks.around(() => ({
        members: at(urls).state.membership.list(),
        digests: isEtcd ? undefined : at(urls).agreement.digests,
      })),
  });
  const round = async () => {
    await cluster.finish(comparison.round());
    return Object.entries(asker.member.agreement.differingIn).flatMap(([part, ids]) => (ids.has(other.id) ? part : []));
  };
  return { cluster, other, logged, round, hooks };
}

const changes: Record<string, (state: TestMember['member']['state']) => unknown> = {
  members: ({ membership }) =>
    membership.restore(
      membership.list().map((it) => ({ ...it, isLearner: true })),
      [],
    ),
  users: ({ auth }) => auth.apply({ kind: 'authRoleAdd', request: AuthRoleAddRequest.create({ name: 'r' }) }, 1),
  leases: ({ lessor }) => {
    lessor.revoke(1n, () => {});
    lessor.grant(1n, 601);
  },
};

it.each(Object.keys(changes))('other %s are reported once, and stop nobody', async (part) => {
  const { cluster, other, logged, round } = await setUp();
  expect(await round()).toEqual([]);
  changes[part]?.(other.member.state);
  expect([await round(), await round()]).toEqual([[part], [part]]);
  expect(logged).toEqual([expect.stringContaining(`members have different ${part}`)]);
  await other.put('key', 'value');
  expect(cluster.members.map(({ end }) => end)).toEqual([undefined, undefined, undefined]);
});

it('a member that runs etcd is compared by its list, until that is the same again', async () => {
  const { other, round } = await setUp(true);
  const { membership } = other.member.state;
  const members = membership.list();
  for (const change of Object.values(changes)) change(other.member.state);
  expect(await round()).toEqual(['members']);
  membership.restore(members, []);
  expect(await round()).toEqual([]);
});

it('a lease that exists only while the other member responds is no difference', async () => {
  const { cluster, logged, round, hooks } = await setUp();
  const { member } = cluster.leader;
  const [grant, revoke] = [LeaseGrantRequest.create({ id: 2n, ttl: 60 }), LeaseRevokeRequest.create({ id: 2n })];
  hooks.around = async (view) => {
    await member.propose('leaseGrant', grant, LeaseGrantRequest.encode(grant));
    await pause(cluster.clock, 300);
    const seen = view();
    await member.propose('leaseRevoke', revoke, LeaseRevokeRequest.encode(revoke));
    await pause(cluster.clock, 300);
    return seen;
  };
  expect([await round(), logged]).toEqual([[], []]);
});

it('a member that lags, or has restarted, does not differ', async () => {
  const { cluster, other, logged, round } = await setUp();
  const { member } = cluster.leader;
  const request = LeaseRevokeRequest.create({ id: 1n });
  cluster.network.isolate(other.id);
  await cluster.leader.grant(2n, 600);
  await cluster.finish(member.propose('leaseRevoke', request, LeaseRevokeRequest.encode(request)));
  await cluster.clock.advance(200);
  expect(await round()).toEqual([]);
  cluster.network.heal();
  await other.get('key');
  await other.stop();
  await other.start();
  expect([await round(), logged]).toEqual([[], []]);
});
