import { silentLogger } from '@quorate/ports';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LoggedCluster } from './testdata/logged-cluster.ts';

async function leaderAndFollower() {
  const cluster = await LoggedCluster.create();
  const leader = cluster.start();
  cluster.restart();
  const release = vi.spyOn(cluster.source, 'release');
  const role = { isElected: false };
  const warn = vi.fn();
  const follower = cluster.start({ isResponsible: () => role.isElected, logger: { ...silentLogger, warn } });
  onTestFinished(() => {
    for (const writer of [leader, follower]) writer.stop();
  });
  await cluster.write(60);
  return { cluster, leader, role, warn, released: () => release.mock.lastCall?.[0] };
}

it('a follower keeps only the changes that the leader has not stored, and can take over with them', async () => {
  const { cluster, leader, role, released } = await leaderAndFollower();
  expect(released()).toBeGreaterThan(cluster.store.revision - 30);
  leader.stop();
  const stored = cluster.store.revision;
  await cluster.write(60);
  cluster.setRole('late');
  await cluster.write(60);
  const { content, store } = cluster;
  const { revision } = store;
  expect(released()).toBeLessThan(stored);
  cluster.forgetPast();
  role.isElected = true;
  await cluster.write(20);
  expect((await cluster.restore({ revision })).content).toEqual(content);
});

it.each([true, false])('it keeps those under a stale stamp, which may be of a clone; marked: %s', async (isMarked) => {
  const { stringify } = JSON;
  const marked = (value: unknown) =>
    stringify(value, (key, part) => (key === 'isStale' && !isMarked ? undefined : part));
  using _ = vi.spyOn(JSON, 'stringify').mockImplementation(marked);
  const { cluster, released } = await leaderAndFollower();
  const { requestAt, appliedIndex } = cluster;
  cluster.requestAt = (index) => (index <= appliedIndex ? requestAt(index) : undefined);
  // A stamp is looked for among the last few entries.
  await cluster.write(30);
  const { revision } = cluster.store;
  await cluster.write(60);
  expect(released()).toBeLessThan(revision);
});

it('it drops nothing of a revision that it is still applying', async () => {
  const { cluster, released } = await leaderAndFollower();
  const { revision } = cluster.store;
  vi.spyOn(cluster.source, 'revision', 'get').mockReturnValue(revision);
  await cluster.write(60);
  expect(released()).toBeLessThan(revision);
});

it.each([
  ['a clone', ['the leader has not backed up the last few minutes']],
  ['its leader', []],
])('after a stale stamp of %s, it warns: %j', async (author, warnings) => {
  const { cluster, leader, warn } = await leaderAndFollower();
  await cluster.clock.advance(30_000);
  const { requestAt, appliedIndex } = cluster;
  const writing = author === 'a clone' ? (await cluster.restore()).cluster : cluster;
  writing.requestAt = (index) => (index <= appliedIndex ? requestAt(index) : undefined);
  if (writing !== cluster) {
    leader.stop();
    Object.assign(writing, { appliedIndex, origin: undefined });
    const writer = writing.start();
    onTestFinished(() => writer.stop());
  }
  await writing.write(60);
  if (writing !== cluster) await cluster.write(5);
  await cluster.clock.advance(300_000);
  expect(warn.mock.calls.map(([message]) => message)).toEqual(warnings);
});

it('it does not warn after a stale stamp in a cluster that never had a key', async () => {
  const cluster = await LoggedCluster.create();
  const leader = cluster.start();
  cluster.restart();
  const warn = vi.fn();
  const follower = cluster.start({ isResponsible: () => false, logger: { ...silentLogger, warn } });
  onTestFinished(() => {
    for (const writer of [leader, follower]) writer.stop();
  });
  cluster.setRole('a');
  await cluster.clock.advance(40_000);
  const { requestAt, appliedIndex } = cluster;
  cluster.requestAt = (index) => (index <= appliedIndex ? requestAt(index) : undefined);
  cluster.appliedIndex += 40;
  cluster.setRole('b');
  await cluster.clock.advance(300_000);
  expect(warn.mock.calls).toEqual([]);
});
