import { expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../testdata/test-cluster.ts';

async function setUp() {
  const cluster = await TestCluster.started(3);
  await cluster.clock.advance(500);
  const hang = ({ disk }: TestMember) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    disk.hangs = ({ kind }) => (kind === 'sync' ? promise : undefined);
    return resolve;
  };
  return { cluster, leader: cluster.leader, followers: cluster.followers as [TestMember, TestMember], hang };
}

it('a follower lags from the first entry that it does not store, and not while nothing is written', async () => {
  const { cluster, leader, followers, hang } = await setUp();
  const lags = () =>
    followers.map(({ member }) => Math.round(Number(leader.member.progress.followerLagsMs.get(member.id)) / 1000));
  const release = hang(followers[0]);
  await cluster.clock.advance(10_000);
  expect(lags()).toEqual([0, 0]);
  for (let second = 0; second < 200; second++) {
    void leader.put('a', '1');
    await cluster.clock.advance(second < 10 ? 1_000 : 100);
  }
  expect(lags()).toEqual([29, 0]);
  expect(leader.member.progress.isStalled).toBe(false);
  release();
  await cluster.clock.advance(1_000);
  expect(lags()).toEqual([0, 0]);
});

it('a leader is stalled while no quorum stores its entries', async () => {
  const { cluster, leader, followers, hang } = await setUp();
  const releases = followers.map(hang);
  await cluster.clock.advance(10_000);
  expect(leader.member.progress.isStalled).toBe(false);
  leader.put('a', '1').catch(() => {});
  await cluster.clock.advance(4_000);
  expect(leader.member.progress.isStalled).toBe(true);
  releases[0]?.();
  await cluster.clock.advance(500);
  expect(leader.member.progress.commitStalledMs).toBe(0);
});

it('a handover is no failover, and the loss of a leader is one', async () => {
  const { cluster, leader, followers } = await setUp();
  const failovers = (members: readonly TestMember[]) => members.map(({ member }) => member.leadership.failoversSeen);
  void leader.member.moveLeader(followers[0].member.id);
  await cluster.clock.advance(1_000);
  expect(cluster.leader).toBe(followers[0]);
  expect(failovers(cluster.members)).toEqual([0, 0, 0]);
  cluster.network.isolate(followers[0].id);
  await cluster.clock.advance(5_000);
  expect(failovers([leader, followers[1]])).toEqual([1, 1]);
});
