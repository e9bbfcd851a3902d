import { MessageType, PutRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { memberOf, TestCluster, type TestMember } from '../../testdata/test-cluster.ts';

const idsAt = ({ member }: TestMember) => member.state.membership.list().map(({ id }) => id);

/** Four members, of which a follower has applied the removal of one, and the leader has not: its disk is slow. */
async function afterRemoval() {
  const cluster = await TestCluster.started(4, { strictReconfigCheck: false });
  const { leader } = cluster;
  const [asked, lost, other] = cluster.followers as [TestMember, TestMember, TestMember];
  const slowDisk = Promise.withResolvers<void>();
  leader.disk.hangs = () => slowDisk.promise;
  await cluster.finish(asked.member.membershipRequests.remove(lost.id));
  expect(idsAt(leader)).toContain(lost.id);
  return { cluster, leader, asked, other, freeDisk: slowDisk.resolve };
}

it('a change follows at once on one that a follower has applied before the leader', async () => {
  const { cluster, leader, asked, freeDisk } = await afterRemoval();
  cluster.clock.setTimer(50, freeDisk);
  await cluster.finish(asked.member.membershipRequests.add({ ...memberOf(9n), isLearner: true }));
  await cluster.clock.runUntil(() => idsAt(leader).includes(9n), 1000);
});

it('a change that the leader has checked without knowing of the last one is not made', async () => {
  const { cluster, leader, other, freeDisk } = await afterRemoval();
  cluster.clock.setTimer(50, freeDisk);
  await expect(cluster.finish(leader.member.membershipRequests.remove(other.id))).rejects.toThrow('timed out');
  expect(idsAt(leader)).toContain(other.id);
});

it('a change that waits at a leader is not passed on to its successor', async () => {
  const { cluster, leader, asked, other } = await afterRemoval();
  const removing = asked.member.membershipRequests.remove(other.id);
  cluster.clock.setTimer(50, () => leader.member.moveLeader(asked.id).catch(() => {}));
  await expect(cluster.finish(removing)).rejects.toThrow('timed out');
  expect(cluster.leader).not.toBe(leader);
  expect(idsAt(asked)).toContain(other.id);
});

it.each([0, 1])('a new leader with an uncommitted tail makes a change that is asked of survivor %i', async (at) => {
  const cluster = await TestCluster.started(3, { strictReconfigCheck: false });
  const { leader, followers, network, clock } = cluster;
  // The followers get an entry, and never hear that it is committed.
  network.intercept = ({ type }) => type === MessageType.MsgAppResp;
  const put = PutRequest.create({ key: Uint8Array.of(1) });
  void leader.member.propose('put', put, PutRequest.encode(put)).catch(() => {});
  await clock.advance(300);
  leader.crash();
  const asked = followers[at] as TestMember;
  await clock.runUntil(() => asked.member.leadership.leaderId !== leader.id, 5000);
  await clock.runUntil(() => followers.some(({ member }) => member.leadership.isLeader), 10_000);
  await clock.runUntil(() => asked.member.leadership.hasLeader, 1000);
  clock.setTimer(50, () => (network.intercept = undefined));
  await cluster.finish(asked.member.membershipRequests.remove(leader.id));
  expect(idsAt(asked)).not.toContain(leader.id);
});
