import { expect, it } from 'vitest';
import { isRaise } from '../state/entry/request-envelope.ts';
import { memberOf, TestCluster } from '../testdata/test-cluster.ts';

it('the last member of a lost cluster keeps writes that the others acknowledged before it knew that they were committed', async () => {
  const options = { forceNewCluster: false };
  const cluster = await TestCluster.started(3, options);
  const { leader, followers } = cluster;
  const [left] = followers;
  if (!left) throw new Error('no follower');
  for (let at = 0; at < 20; at++) await leader.put(`k${at}`, 'v');
  expect(left.peek('k19')).toBeUndefined();
  for (const member of cluster.members) member.crash();
  options.forceNewCluster = true;
  await left.start();
  await cluster.clock.runUntil(() => left.member.leadership.isLeader, 5_000);
  expect(await left.get('k19')).toBe('v');
  expect(left.member.state.membership.list()).toHaveLength(1);
  await left.put('after', 'v');
  options.forceNewCluster = false;
  left.crash();
  await left.start();
  expect(await left.get('after')).toBe('v');
});

it('a survivor that was behind gives out no revision again, and no other member ever gets the entry for that', async () => {
  const options = { forceNewCluster: false, strictReconfigCheck: false };
  const cluster = await TestCluster.started(3, options);
  const { leader } = cluster;
  const [left] = cluster.followers;
  if (!left) throw new Error('no follower');
  await leader.put('kept', 'v');
  await cluster.clock.advance(1000);
  left.crash();
  const lost = await leader.put('lost', 'v');
  for (const member of cluster.running) member.crash();
  options.forceNewCluster = true;
  await left.start();
  options.forceNewCluster = false;
  await cluster.clock.runUntil(() => left.isPublished, 5_000);
  const { revision, compactRevision } = left.member.state.store;
  expect(compactRevision).toBeGreaterThan(lost);
  left.crash();
  await left.start();
  // etcd and earlier releases would stop at it, as this member or as one that is added.
  const { lastIndex } = left.member.raftStatus();
  const entries = Array.from({ length: lastIndex }, (_, at) => left.member.requestAt(at + 1));
  expect(entries.filter((data) => data && isRaise(data))).toEqual([]);
  await cluster.clock.runUntil(() => left.isPublished, 5_000);
  expect([await left.get('kept'), await left.put('after', 'v')]).toEqual(['v', revision + 1]);
  await cluster.finish(left.member.membershipRequests.add({ ...memberOf(9n), isLearner: true }));
  const added = cluster.addJoining(9n);
  await added.start();
  await cluster.clock.runUntil(() => added.isPublished, 10_000);
  expect(added.member.state.store.revision).toBe(revision + 1);
});

it.each([false, true])('the only member that has run keeps its history (another was added: %s)', async (hasAdded) => {
  const options = { forceNewCluster: false };
  const cluster = await TestCluster.started(1, options);
  const { leader } = cluster;
  const revision = await leader.put('k', 'v');
  if (hasAdded) await cluster.finish(leader.member.membershipRequests.add({ ...memberOf(9n), name: '' }));
  leader.crash();
  options.forceNewCluster = true;
  await leader.start();
  await cluster.clock.runUntil(() => leader.isPublished, 5_000);
  expect(await leader.put('k', 'v')).toBe(revision + 1);
  expect(leader.member.state.store.compactRevision).toBeLessThan(1);
});

it('a member whose keys differed serves them again only when an operator makes it the cluster', async () => {
  const options = { forceNewCluster: false };
  const cluster = await TestCluster.started(3, options);
  const { leader } = cluster;
  await leader.put('k', 'v');
  leader.member.state.damage.report({ kind: 'content', problem: 'its keys differ' });
  await cluster.clock.advance(1000);
  for (const member of cluster.members) member.crash();
  await leader.start();
  expect(leader.member.state.damage.found?.kind).toBe('content');
  leader.crash();
  options.forceNewCluster = true;
  await leader.start();
  await cluster.clock.runUntil(() => leader.member.leadership.isLeader, 5_000);
  expect(leader.member.state.damage.found).toBeUndefined();
  expect(await leader.get('k')).toBe('v');
});

/** A cluster with a key and a learner, whose id is 9. */
async function withLearner(voters: number) {
  const options = { forceNewCluster: false, strictReconfigCheck: false };
  const cluster = await TestCluster.started(voters, options);
  await cluster.leader.put('k', 'v');
  await cluster.finish(cluster.leader.member.membershipRequests.add({ ...memberOf(9n), isLearner: true }));
  const learner = cluster.addJoining(9n);
  await learner.start();
  await cluster.clock.runUntil(() => learner.member.state.membership.get(9n) !== undefined, 10_000);
  return { options, cluster, learner };
}

it.each([
  { voters: 1, waitMs: 0 },
  { voters: 3, waitMs: 1000 },
])('a learner becomes the only voter ($voters voters)', async ({ voters, waitMs }) => {
  const { options, cluster, learner } = await withLearner(voters);
  await cluster.clock.advance(waitMs);
  for (const member of cluster.members) member.crash();
  for (const forceNewCluster of [true, true, false]) {
    options.forceNewCluster = forceNewCluster;
    await learner.start();
    await cluster.clock.runUntil(() => learner.member.leadership.isLeader, 5_000);
    expect(await learner.get('k')).toBe('v');
    expect(learner.member.state.membership.list()).toMatchObject([{ id: 9n, isLearner: false }]);
    await learner.put('after', 'v');
    learner.crash();
  }
});

it('a member that was removed is refused, and its log stays as it is', async () => {
  const options = { forceNewCluster: false, strictReconfigCheck: false };
  const cluster = await TestCluster.started(2, options);
  const [removed] = cluster.followers;
  if (!removed) throw new Error('no follower');
  await cluster.finish(cluster.leader.member.membershipRequests.remove(removed.id));
  await cluster.clock.advance(500);
  await removed.stop();
  const segments = () => removed.disk.paths().filter((path) => path.endsWith('.wal'));
  const log = () => segments().map((path) => Buffer.from(removed.disk.contents(path) ?? []).toString('latin1'));
  const before = log();
  options.forceNewCluster = true;
  await expect(removed.start()).rejects.toThrow(`member ${removed.id} was removed from its cluster`);
  expect(log()).toEqual(before);
});

it('so is one that never heard from its cluster', async () => {
  const added = new TestCluster(0, { forceNewCluster: true }).addJoining(9n);
  await added.start();
  await added.stop();
  await expect(added.start()).rejects.toThrow('member 9 has not caught up with its cluster');
});

it('the last voter cannot be removed, even without the strict check', async () => {
  const { cluster } = await withLearner(1);
  const { leader } = cluster;
  const removal = cluster.finish(leader.member.membershipRequests.remove(leader.id));
  await expect(removal).rejects.toMatchObject({ code: 'not-enough-started-members' });
  await leader.put('after', 'v');
  expect(leader.end).toBeUndefined();
});
