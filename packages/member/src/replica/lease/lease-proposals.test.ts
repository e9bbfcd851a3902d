import { LeaseGrantRequest, LeaseRevokeRequest, MessageType, type RaftMessage } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import type { MemberOptions } from '../member-options.ts';

/** What etcd would renew the lease to, if it started on each member's files. */
const storedTtls = ({ followers }: TestCluster) =>
  followers.map(({ member }) => member.state.lessor.lookup(1n)?.remainingTtl);

async function withOldLease(options: Partial<MemberOptions>) {
  const cluster = await TestCluster.started(3, options);
  await cluster.leader.grant(1n, 320);
  await cluster.clock.advance(302_000);
  return cluster;
}

it('without the gate, no checkpoint is left that etcd would shorten a lease to', async () => {
  expect(storedTtls(await withOldLease({}))).toEqual([320, 320]);
});

it('a leader without the gate gives the full time, and cancels the checkpoints that it finds', async () => {
  const options: { leaseCheckpointSeconds?: number } = { leaseCheckpointSeconds: 300 };
  const cluster = await withOldLease(options);
  expect(storedTtls(cluster)).toEqual([20, 20]);
  for (const machine of cluster.members) await machine.stop();
  delete options.leaseCheckpointSeconds;
  await cluster.start();
  await cluster.clock.advance(1_000);
  expect(storedTtls(cluster)).toEqual([320, 320]);
  expect(cluster.leader.member.state.lessor.lookup(1n)?.remainingTtl).toBeGreaterThan(300);
});

it('with the gate, a lease keeps its remaining time through a restart while the version 3.5 is held', async () => {
  const cluster = await withOldLease({ leaseCheckpointSeconds: 300, holdsClusterVersion: true });
  for (const machine of cluster.members) await machine.stop();
  await cluster.start();
  const { state, suspendedFeatures } = cluster.leader.member;
  expect(state.clusterStore.clusterVersion).toBe('3.5.0');
  expect(state.lessor.lookup(1n)?.remainingTtl).toBeLessThanOrEqual(21);
  expect(suspendedFeatures['lease-checkpoints']).toBe(false);
});

it('with the gate, checkpoints are cancelled when a member turns out to run etcd', async () => {
  const cluster = new TestCluster(3, { leaseCheckpointSeconds: 10 });
  let kinds: 'etcd' | Set<string> = new Set();
  const transport = cluster.network.transport.bind(cluster.network);
  vi.spyOn(cluster.network, 'transport').mockImplementation((id) =>
    Object.assign(transport(id), { entryKindsOf: () => kinds }),
  );
  await cluster.start();
  await cluster.leader.grant(1n, 320);
  await cluster.clock.advance(11_000);
  expect(storedTtls(cluster)).toEqual([310, 310]);
  kinds = 'etcd';
  expect(cluster.leader.member.suspendedFeatures['lease-checkpoints']).toBe(true);
  for (const ms of [1_000, 30_000]) {
    await cluster.clock.advance(ms);
    expect(storedTtls(cluster)).toEqual([320, 320]);
  }
});

const revoke = ({ member }: TestMember) =>
  member.propose('leaseRevoke', { id: 1n }, LeaseRevokeRequest.encode({ id: 1n }));
const grant = ({ member }: TestMember) =>
  member.propose('leaseGrant', { id: 1n, ttl: 60 }, LeaseGrantRequest.encode({ id: 1n, ttl: 60 }));

/** Keeps requests uncommitted from just before the fourth second of a lease until just after it. */
async function aroundFourthSecond(ttl: number, ask: (cluster: TestCluster) => Promise<unknown>[]) {
  const cluster = await TestCluster.started(3, { leaseCheckpointSeconds: 4 });
  await cluster.leader.grant(1n, ttl);
  await cluster.clock.advance(3_800);
  const held: RaftMessage[] = [];
  cluster.network.intercept = (message) => message.type === MessageType.MsgAppResp && held.push(message) > 0;
  const asked = Promise.allSettled(ask(cluster));
  await cluster.clock.advance(400);
  cluster.network.intercept = () => false;
  for (const message of held) cluster.network.release(message);
  await cluster.finish(asked);
  await cluster.clock.advance(500);
  return cluster;
}

it.for([
  ['expiry', 4],
  ['checkpoint', 10],
] as const)('the %s of a lease spares the next one with the same id', async ([, ttl]) => {
  const cluster = await aroundFourthSecond(ttl, ({ followers }) =>
    followers.slice(0, 1).flatMap((follower) => [revoke(follower), grant(follower)]),
  );
  expect(storedTtls(cluster)).toEqual([60, 60]);
});

it('an expiry spares a lease whose grant is proposed in the same turn', async () => {
  const cluster = await TestCluster.started(3);
  const { leader } = cluster;
  await leader.grant(1n, 4);
  const { leases } = leader.member;
  const expired = leases.expired.bind(leases);
  vi.spyOn(leases, 'expired').mockImplementationOnce((ids) => {
    void Promise.all([revoke(leader), grant(leader)]);
    expired(ids);
  });
  await cluster.clock.advance(3_900);
  // After this confirmation of the leader, the expiry needs none.
  await cluster.finish(leases.renew(2n));
  await cluster.clock.advance(500);
  expect(storedTtls(cluster)).toEqual([60, 60]);
});

it('a grant that must fail does not delay an expiry', async () => {
  const cluster = await aroundFourthSecond(4, ({ leader }) => [grant(leader)]);
  expect(storedTtls(cluster)).toEqual([undefined, undefined]);
});

it('a change of members that Raft turns into an empty entry leaves the deadlines of leases alone', async () => {
  const cluster = await TestCluster.started(3);
  const { leader, followers } = cluster;
  await leader.grant(1n, 60);
  await cluster.clock.advance(30_500);
  const move = ({ id, member }: TestMember) => member.membershipRequests.update(id, [`http://moved-${id}:2380`]);
  await cluster.finish(Promise.allSettled(followers.map(move)));
  expect(leader.member.state.lessor.lookup(1n)?.remainingTtl).toBeLessThan(30);
});
