import { pause, silentLogger } from '@quorate/ports';
import { AuthRoleAddRequest, LeaseGrantRequest, LeaseRevokeRequest } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import { comparisonOptions } from '../../testdata/comparison-options.ts';
import { memberOf, TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import { Comparison } from './comparison.ts';
import { StateComparison, type StateComparisonOptions } from './state-comparison.ts';
import type { StateView } from './state-trail.ts';

async function setUp(isEtcd = false) {
  const cluster = await TestCluster.started(3);
  await cluster.leader.grant(1n, 600);
  await cluster.clock.advance(500);
  const [asker, other] = cluster.followers as [TestMember, TestMember];
  const at = ([url]: readonly string[]) =>
    (cluster.running.find(({ id }) => memberOf(id).peerUrls[0] === url) as TestMember).member;
  const logged: string[] = [];
  const hooks = { around: async (view: () => StateView) => view() };
  const reachable = new Set([asker.id, other.id]);
  const states: StateComparisonOptions = {
    logger: { ...silentLogger, error: (message) => logged.push(message) },
    isReachable: (id) => reachable.has(id),
    catchUp: (urls) => at(urls).linearizableBarrier(),
    viewOf: (urls) =>
      hooks.around(() => ({
        members: at(urls).state.membership.list(),
        digests: isEtcd ? undefined : at(urls).agreement.digests,
      })),
  };
  const compare = ({ member }: TestMember) => {
    const hashOf = () => expect.unreachable();
    const comparison = new Comparison(member, { ...comparisonOptions(cluster), hashOf });
    const check = new StateComparison(
      member,
      comparison,
      states,
      async (peer) => at(peer.peerUrls).agreement.provenance,
    );
    return { comparison, round: () => cluster.finish(check.round()) };
  };
  const own = compare(asker);
  const round = async () => {
    await own.round();
    return Object.entries(asker.member.agreement.differingIn).flatMap(([part, ids]) => (ids.has(other.id) ? part : []));
  };
  return { cluster, asker, other, logged, round, hooks, reachable, compare, states };
}

const changes: Record<string, (state: TestMember['member']['state']) => unknown> = {
  members: ({ membership }) =>
    membership.restore(
      membership.list().map((it) => ({ ...it, isLearner: true })),
      [],
    ),
  users: ({ auth }) => auth.apply({ kind: 'authRoleAdd', request: AuthRoleAddRequest.create({ name: 'r' }) }, 1),
  leases: ({ lessor }) => {
    lessor.revoke(1n);
    lessor.grant(1n, 601);
  },
};

it.each(Object.keys(changes))('other %s are reported once, and disputed unless they are members', async (part) => {
  const { cluster, asker, other, logged, round } = await setUp();
  expect(await round()).toEqual([]);
  changes[part]?.(other.member.state);
  expect([await round(), await round()]).toEqual([[part], [part]]);
  expect(logged).toEqual([expect.stringContaining(`members have different ${part}`)]);
  expect(asker.member.agreement.dispute !== undefined).toBe(part !== 'members');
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

it.each(['users', 'leases'])(
  'a dispute about %s outlasts a restart, and ends when a majority outvotes',
  async (part) => {
    const { cluster, asker, other, round, reachable, compare } = await setUp();
    changes[part]?.(other.member.state);
    await round();
    await asker.stop();
    await asker.start();
    expect(asker.member.agreement.dispute).toContain('no majority has decided');
    reachable.add(cluster.leader.id);
    await cluster.clock.advance(500);
    for (const member of [asker, other]) await compare(member).round();
    expect(cluster.members.filter(({ member }) => member.agreement.dispute)).toEqual([]);
    expect(cluster.members.filter(({ member }) => member.state.damage.isOutvoted)).toEqual([other]);
    expect(other.member.state.damage.found?.problem).toContain(`its ${part}`);
    // The verdict stands without the majority, also for a member that has forgotten it.
    reachable.delete(cluster.leader.id);
    await compare(asker).round();
    expect(asker.member.agreement.dispute).toBeUndefined();
  },
);

it('another count of changes to the same users is only reported', async () => {
  const { asker, other, round } = await setUp();
  const { auth } = other.member.state;
  changes.users?.(other.member.state);
  auth.apply({ kind: 'authRoleDelete', request: { role: 'r' } }, 1);
  expect([await round(), asker.member.agreement.dispute]).toEqual([['users'], undefined]);
});

it.each([false, true])('while leases come and go, a member is outvoted only if it differs (%s)', async (differs) => {
  const { cluster, asker, round, hooks, reachable } = await setUp();
  const { member } = cluster.leader;
  reachable.add(member.id);
  if (differs) changes.leases?.(asker.member.state);
  let id = 1n;
  const grant = async () => {
    const request = LeaseGrantRequest.create({ id: ++id, ttl: 600 });
    await member.propose('leaseGrant', request, LeaseGrantRequest.encode(request));
    await pause(cluster.clock, 100);
  };
  let last: Promise<unknown> = Promise.resolve();
  // One after the other, so that no two responses show the same leases.
  hooks.around = (view) => {
    const seen = last.then(grant).then(view);
    last = seen.then(grant);
    return last.then(() => seen);
  };
  await round();
  expect([asker.member.state.damage.isOutvoted, asker.member.agreement.dispute]).toEqual([differs, undefined]);
});

it('a member that has restarted since it caught up does not differ', async () => {
  const { cluster, asker, other, round, hooks } = await setUp();
  const earlier = other.member.agreement.digests;
  await cluster.leader.grant(2n, 600);
  await cluster.clock.advance(500);
  hooks.around = async (view) => ({ ...view(), digests: earlier });
  expect([await round(), asker.member.agreement.dispute]).toEqual([[], undefined]);
});

it('a member is outvoted by others that are always a moment behind it', async () => {
  const { cluster, asker, round, hooks, reachable, states } = await setUp();
  reachable.add(cluster.leader.id);
  const earlier = cluster.leader.member.agreement.digests;
  await cluster.leader.grant(2n, 600);
  await cluster.clock.advance(500);
  changes.users?.(asker.member.state);
  const catchUp = vi.spyOn(states, 'catchUp');
  hooks.around = async (view) => (catchUp.mock.calls.length > 0 ? view() : { ...view(), digests: earlier });
  await round();
  expect(asker.member.state.damage.isOutvoted).toBe(true);
});

it.each([false, true])('a copy with confirmed keys stays a copy only if it has wrong users (%s)', async (differs) => {
  const { cluster, asker, other, reachable, compare } = await setUp();
  const { databaseNotes } = asker.member;
  reachable.add(cluster.leader.id);
  for (const { member } of differs ? [asker, other] : []) changes.users?.(member.state);
  await cluster.finish(databaseNotes.noteCopy());
  const { comparison, round } = compare(asker);
  await cluster.finish(comparison.confirm('keys', databaseNotes.copy));
  await round();
  await compare(cluster.leader).round();
  expect(databaseNotes.copy !== undefined).toBe(differs);
  expect(cluster.leader.member.state.damage.found).toBeUndefined();
});
