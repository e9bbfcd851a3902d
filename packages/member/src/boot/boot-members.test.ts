import { ConfChange, ConfState, EntryType } from '@quorate/protocol';
import { type ClusterMember, decodeMember } from '@quorate/snapshot/cluster';
import { readWal } from '@quorate/wal';
import { describe, expect, it } from 'vitest';
import type { MemberOptions } from '../replica/member-options.ts';
import { memberOf, TestCluster, type TestMember } from '../testdata/test-cluster.ts';

const snapshots = { snapshotEntries: 20, catchUpEntries: 1 };
const sources = [
  { source: 'the log', options: {} },
  { source: 'the .snap file', options: snapshots },
];

/** One founder, and two learners that were promoted, as kubeadm does it. */
async function grownCluster(options: Partial<MemberOptions> = {}) {
  const cluster = await TestCluster.started(1, { strictReconfigCheck: false, ...options });
  const founder = cluster.leader;
  for (const id of [2n, 3n]) {
    await cluster.finish(founder.member.membershipRequests.add({ ...memberOf(id), isLearner: true }));
    const learner = cluster.addJoining(id);
    await learner.start();
    await cluster.clock.runUntil(() => learner.isPublished, 30_000);
    await cluster.clock.advance(500);
    await cluster.finish(founder.member.membershipRequests.promote(id));
  }
  await cluster.clock.advance(500);
  const [, second, third] = cluster.members as [TestMember, TestMember, TestMember];
  return { cluster, founder, second, third };
}

async function write(cluster: TestCluster, count = 50) {
  for (let i = 0; i < count; i++) await cluster.leader.put('key', `${i}`);
  await cluster.clock.advance(500);
}

/** Changes only the `members` bucket. */
function misfile({ member }: TestMember, id: bigint, fields: Partial<ClusterMember>): void {
  member.state.clusterStore.saveMember({ ...(member.state.membership.get(id) ?? memberOf(id)), ...fields });
}

function forgetPromotions(machine: TestMember): void {
  for (const id of [2n, 3n]) misfile(machine, id, { isLearner: true });
}

async function restart(machine: TestMember): Promise<void> {
  await machine.stop();
  await machine.start();
}

/** The voters according to raft, the member's list and its database. */
function votersAt({ member }: TestMember) {
  const stored: ClusterMember[] = [];
  member.state.backend.bucket('members').forEach((_, value) => {
    stored.push(decodeMember(new TextDecoder().decode(value)));
  });
  const lists = [member.state.membership.list(), stored];
  const ids = lists.map((list) => list.filter(({ isLearner }) => !isLearner).map(({ id }) => id));
  return [member.raftStatus().confState.voters, ...ids].map((each) => each.join());
}

const allThree = ['1,2,3', '1,2,3', '1,2,3'];

describe.each(sources)('a database that etcd 3.5 has left wrong is corrected from $source', ({ options }) => {
  it('the founder does not acknowledge a write alone', async () => {
    const { cluster, founder, second, third } = await grownCluster(options);
    await write(cluster);
    forgetPromotions(founder);
    for (const machine of [founder, second, third]) await machine.stop();
    await founder.start();
    expect(votersAt(founder)).toEqual(allThree);
    await expect(founder.put('alone', 'x')).rejects.toThrow();
  });

  it('a peer URL does not revert', async () => {
    const { cluster, founder, second } = await grownCluster(options);
    await cluster.finish(founder.member.membershipRequests.update(3n, ['http://moved:2380']));
    // Refused, because the URL is in use.
    await cluster.finish(founder.member.membershipRequests.update(1n, ['http://moved:2380'])).catch(() => {});
    await write(cluster);
    misfile(second, 3n, { peerUrls: memberOf(3n).peerUrls });
    await restart(second);
    expect(second.member.state.membership.list()).toEqual(founder.member.state.membership.list());
    expect(second.member.state.membership.get(3n)?.peerUrls).toEqual(['http://moved:2380']);
  });

  it('members of an earlier cluster do not count, and a missing one does', async () => {
    const { cluster, founder, second } = await grownCluster(options);
    await write(cluster);
    for (const id of [7n, 8n, 9n]) misfile(second, id, {});
    second.member.state.clusterStore.removeMember(3n);
    await restart(second);
    expect(votersAt(second)).toEqual(allThree);
    expect(second.member.state.membership.list()).toEqual(founder.member.state.membership.list());
    expect(second.member.state.membership.removedIds()).toEqual([]);
  });

  it('a learner that is listed as a voter stays a learner', async () => {
    const { cluster, founder, second } = await grownCluster({ ...options, holdsClusterVersion: true });
    await cluster.finish(founder.member.membershipRequests.add({ ...memberOf(4n), isLearner: true }));
    await write(cluster);
    misfile(second, 4n, { isLearner: false });
    await restart(second);
    expect(votersAt(second)).toEqual(allThree);
  });
});

it("a leader's snapshot with a wrong database is corrected, and stays so", async () => {
  const { cluster, founder, second } = await grownCluster(snapshots);
  await cluster.finish(founder.member.membershipRequests.update(3n, ['http://moved:2380']));
  await second.stop();
  forgetPromotions(founder);
  misfile(founder, 3n, { ...memberOf(3n), isLearner: true });
  await write(cluster);
  await second.start();
  await second.get('key');
  for (let start = 0; start < 2; start++) {
    expect(votersAt(second)).toEqual(allThree);
    expect(second.member.state.membership.get(3n)?.peerUrls).toEqual(['http://moved:2380']);
    await restart(second);
  }
});

it('a member that no file lists stops the start', async () => {
  const { cluster, second } = await grownCluster(snapshots);
  await write(cluster);
  second.member.state.backend.delete('members', Buffer.from('3'));
  await second.stop();
  for (const name of await second.disk.list('/data/member/snap')) {
    if (name.endsWith('.snap')) await second.disk.remove(`/data/member/snap/${name}`);
  }
  await expect(second.start()).rejects.toThrow(/configuration includes 3, but neither .* replace this member/);
});

describe.each(sources)('voters that an earlier release has run with as learners, found in $source', ({ options }) => {
  /** Makes the member work like such a release from now on. */
  function demote(machine: TestMember): void {
    const { membership, consistentIndex } = machine.member.state;
    forgetPromotions(machine);
    membership.restore(
      membership.list().map((member) => ({ ...member, isLearner: member.id !== 1n })),
      [],
    );
    consistentIndex.confState = ConfState.create({ voters: [1n], learners: [2n, 3n] });
  }

  it('are promoted again everywhere, and count as voters only then', async () => {
    const { cluster, founder, second, third } = await grownCluster(options);
    for (const machine of cluster.members) demote(machine);
    await write(cluster);
    for (const machine of cluster.members) await machine.stop();
    // The founder has handed over, so the others have the longer log.
    await second.start();
    await third.start();
    await cluster.clock.advance(10_000);
    expect(cluster.running.some(({ member }) => member.leadership.isLeader)).toBe(false);
    await founder.start();
    expect(votersAt(founder)).toEqual(allThree);
    await cluster.clock.advance(15_000);
    expect(cluster.members.map(votersAt)).toEqual([allThree, allThree, allThree]);
    await founder.stop();
    await cluster.clock.advance(5_000);
    await write(cluster, 1);
  });

  it('are promoted again at one member alone', async () => {
    const { cluster, second } = await grownCluster(options);
    demote(second);
    await write(cluster);
    await restart(second);
    await cluster.clock.advance(5_000);
    expect(cluster.members.map(votersAt)).toEqual([allThree, allThree, allThree]);
  });

  it('are promoted again by `member promote`, which the others refuse', async () => {
    const { cluster, founder, second } = await grownCluster(options);
    demote(second);
    for (const id of [2n, 3n]) {
      const promoted = cluster.finish(founder.member.membershipRequests.promote(id));
      await expect(promoted).rejects.toMatchObject({ code: 'member-not-learner' });
    }
    await cluster.clock.advance(500);
    expect(votersAt(second)).toEqual(allThree);
  });
});

it("the entry of a member's update has its role, which etcd 3.5 takes from there", async () => {
  const { cluster, founder } = await grownCluster();
  await cluster.finish(founder.member.membershipRequests.add({ ...memberOf(4n), isLearner: true }));
  for (const id of [3n, 4n])
    await cluster.finish(founder.member.membershipRequests.update(id, [`http://new${id}:2380`]));
  await founder.stop();
  const from = { index: 0, term: 0 };
  const { entries } = await readWal({ disk: founder.disk, directory: '/data/member/wal', from });
  const changes = entries
    .filter(({ type }) => type === EntryType.EntryConfChange)
    .map(({ data }) => ConfChange.decode(data));
  expect(changes.slice(-2).map(({ context }) => new TextDecoder().decode(context))).toEqual([
    '{"id":3,"peerURLs":["http://new3:2380"]}',
    '{"id":4,"peerURLs":["http://new4:2380"],"isLearner":true}',
  ]);
});
