import { ConfChange, ConfChangeType, Entry, EntryType, MessageType, RaftMessage } from '@quorate/protocol';
import { decodeMember } from '@quorate/snapshot/cluster';
import { expect, it } from 'vitest';
import { membershipChangeOf } from '../../state/cluster/membership.ts';
import { memberOf, TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import { additionOf, promotionOf, updateOf } from './membership-requests.ts';

const withoutRole = updateOf(4n, ['http://moved:2380'], false);

/** Three voters and the learner 4, at the version 3.5 if that is held. */
async function withLearner(holdsClusterVersion = true) {
  const cluster = await TestCluster.started(3, { holdsClusterVersion });
  await cluster.finish(cluster.leader.member.membershipRequests.add({ ...memberOf(4n), isLearner: true }));
  const learner = cluster.addJoining(4n);
  await learner.start();
  await cluster.clock.runUntil(() => learner.isPublished, 30_000);
  const changes = new Map<number, ConfChange>();
  cluster.network.intercept = ({ type, entries }) => {
    for (const entry of type === MessageType.MsgApp ? entries : []) {
      if (entry.type === EntryType.EntryConfChange) changes.set(entry.index, ConfChange.decode(entry.data));
    }
    return false;
  };
  /** Sends changes through the log as an etcd member would, past the checks of these members. */
  const asEtcd = async (...proposed: Omit<ConfChange, 'id'>[]) => {
    for (const change of proposed) {
      const entries = [
        Entry.create({ type: EntryType.EntryConfChange, data: ConfChange.encode({ ...change, id: 0n }) }),
      ];
      const ends = { from: cluster.followers[0]?.id ?? 0n, to: cluster.leader.id };
      cluster.network.release(RaftMessage.create({ type: MessageType.MsgProp, ...ends, entries }));
      await cluster.clock.advance(150);
    }
  };
  /** What etcd 3.5.30 makes of member 4 with these entries: its role in the list, and in raft. */
  const atOldEtcd = () => {
    let [isListedLearner, isRaftLearner] = [true, true];
    for (const change of changes.values()) {
      if (change.type === ConfChangeType.ConfChangeUpdateNode) {
        isListedLearner = decodeMember(new TextDecoder().decode(change.context)).isLearner;
      } else if (membershipChangeOf(change).kind === 'promote' && isListedLearner) {
        [isListedLearner, isRaftLearner] = [false, false];
      }
    }
    return [isListedLearner, isRaftLearner].map((isLearner) => (isLearner ? 'learner' : 'voter'));
  };
  return { cluster, learner, changes, asEtcd, atOldEtcd };
}

it('a learner that etcd takes for a voter after an update gets its role back, and keeps its URL', async () => {
  const { cluster, changes, asEtcd, atOldEtcd } = await withLearner();
  await asEtcd(withoutRole);
  expect(atOldEtcd()).toEqual(['voter', 'learner']);
  await cluster.clock.advance(20_000);
  expect(atOldEtcd()).toEqual(['learner', 'learner']);
  expect(cluster.leader.member.state.membership.get(4n)?.peerUrls).toEqual(['http://moved:2380']);
  const { size } = changes;
  await cluster.clock.advance(20_000);
  expect(changes.size).toBe(size);
});

it.each([false, true])('a promotion that etcd has refused is repeated (all restart first: %s)', async (restarts) => {
  const { cluster, asEtcd, atOldEtcd } = await withLearner();
  await asEtcd(withoutRole, promotionOf(4n));
  expect(cluster.leader.member.raftStatus().confState.voters).toContain(4n);
  for (const each of restarts ? cluster.members : []) await each.stop();
  expect(atOldEtcd()).toEqual(['voter', 'learner']);
  for (const each of restarts ? cluster.members : []) await each.start();
  await cluster.clock.advance(30_000);
  expect(atOldEtcd()).toEqual(['voter', 'voter']);
});

it('a promotion is repeated although the role was corrected first, by a member that has not counted it', async () => {
  const { cluster, asEtcd, atOldEtcd } = await withLearner();
  await asEtcd(withoutRole, promotionOf(4n), updateOf(4n, ['http://moved:2380'], true));
  expect(atOldEtcd()).toEqual(['learner', 'learner']);
  await cluster.clock.advance(20_000);
  expect(atOldEtcd()).toEqual(['voter', 'voter']);
});

it('a correction that is delayed does not undo a later update', async () => {
  const { cluster, asEtcd } = await withLearner();
  await asEtcd(withoutRole);
  const { intercept } = cluster.network;
  const held: RaftMessage[] = [];
  cluster.network.intercept = (message) => message.type === MessageType.MsgProp && held.push(message) > 0;
  await cluster.clock.runUntil(() => held.length > 0, 5_000);
  await cluster.clock.advance(100);
  await asEtcd(updateOf(4n, ['http://newer:2380'], true));
  cluster.network.intercept = intercept;
  cluster.network.release(held[0] as RaftMessage);
  await cluster.clock.advance(20_000);
  expect(cluster.leader.member.state.membership.get(4n)?.peerUrls).toEqual(['http://newer:2380']);
});

it('a learner at version 3.6 stays one at a start, although its database lists it as a voter', async () => {
  const { cluster } = await withLearner();
  const [follower] = cluster.followers as [TestMember];
  const { clusterStore } = follower.member.state;
  clusterStore.setClusterVersion('3.6.0');
  clusterStore.setStorageVersion('3.6.0');
  clusterStore.saveMember(memberOf(4n));
  await follower.stop();
  await follower.start();
  expect(follower.member.raftStatus().confState.learners).toEqual([4n]);
});

it('a member that joins accepts the learners of its cluster, whatever its own limit', async () => {
  const options = { learnersMax: 3, strictReconfigCheck: false };
  const cluster = await TestCluster.started(3, options);
  for (const id of [4n, 5n]) {
    const data = ConfChange.encode({ ...additionOf({ ...memberOf(id), isLearner: true }), id: 0n });
    const entries = [Entry.create({ type: EntryType.EntryConfChange, data })];
    cluster.network.release(
      RaftMessage.create({ type: MessageType.MsgProp, from: 2n, to: cluster.leader.id, entries }),
    );
    await cluster.clock.advance(500);
  }
  const members = cluster.leader.member.state.membership.list();
  Object.assign(options, {
    learnersMax: 1,
    bootstrap: { state: 'existing', memberId: 5n, clusterId: 0xc1a5n, members },
  });
  const joining = cluster.addJoining(5n);
  await joining.start();
  await cluster.clock.advance(5_000);
  expect(joining.member.raftStatus().confState.learners).toEqual([4n, 5n]);
});

it('at version 3.7, whose releases keep the role, nothing is corrected', async () => {
  const { cluster, changes, asEtcd } = await withLearner(false);
  await asEtcd(withoutRole, promotionOf(4n));
  await cluster.clock.advance(20_000);
  expect(changes.size).toBe(2);
});
