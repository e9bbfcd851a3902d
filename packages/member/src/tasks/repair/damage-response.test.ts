import { DatabaseError } from '@quorate/bbolt';
import { AlarmType } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { coldValue, damageColdValue, databasePath, RepairingCluster } from '../../testdata/repairing-cluster.ts';
import type { TestMember } from '../../testdata/test-cluster.ts';

function found(cluster: RepairingCluster, { member }: TestMember): Promise<unknown> {
  return cluster.clock.runUntil(() => member.state.damage.found !== undefined, 30_000);
}

it.each(['follower', 'leader'])('a %s finds damage that nobody reads, and repairs it', async (role) => {
  const cluster = await RepairingCluster.started(3);
  const victim = role === 'leader' ? cluster.leader : (cluster.followers[0] as TestMember);
  await cluster.leader.grant(7n, 600);
  damageColdValue(victim);
  await cluster.restartDamaged(victim);
  await cluster.leader.put('after', '1');
  expect(await cluster.hashes()).toHaveLength(1);
  expect(await victim.get('cold')).toBe(coldValue);
  expect(victim.member.state.lessor.count).toBe(1);
  expect(victim.member.recentRepairs).toBe(1);
  expect(victim.member.state.alarms.list(AlarmType.None)).toEqual([]);
  expect(victim.disk.paths()).toContain(`${databasePath}.damaged`);
});

it('with --update-peer-urls, stored URLs are asked only once its list has been applied', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = cluster.followers[0] as TestMember;
  cluster.repair = { ignoresStoredUrls: true, knownPeerUrls: [['http://listed']] };
  await victim.stop();
  await victim.start();
  victim.member.redirectPeers(({ peerUrls }) => peerUrls);
  damageColdValue(victim);
  await expect(cluster.restartDamaged(victim)).rejects.toThrow();
  victim.member.redirectPeers();
  await cluster.restartDamaged(victim);
  expect(await victim.get('cold')).toBe(coldValue);
});

it('a damaged leader that cannot be repaired hands over, passes its database to nobody, and keeps voting', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = cluster.leader;
  const [one, other] = cluster.followers as [TestMember, TestMember];
  cluster.silent.add(one.id).add(other.id);
  damageColdValue(victim);
  await found(cluster, victim);
  await cluster.clock.advance(1000);
  expect(cluster.leader).not.toBe(victim);
  await expect(cluster.finish(cluster.leader.member.moveLeader(victim.id))).rejects.toThrow();
  await expect(victim.member.state.copy()).rejects.toThrow(/the database is damaged: .*page \d+/);
  await expect(victim.member.databaseFor({ memberId: one.id, indexMin: 0 })).rejects.toThrow('damaged');
  cluster.leader.crash();
  await cluster.clock.advance(10_000);
  expect(cluster.leader).not.toBe(victim);
  await victim.put('still', 'writable');
  expect(victim.end).toBeUndefined();

  cluster.silent.clear();
  await cluster.restartDamaged(victim);
  expect(await cluster.hashes()).toHaveLength(1);
});

it('keeps its log while it waits for a database', async () => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5, catchUpEntries: 2 });
  const victim = cluster.followers[0] as TestMember;
  for (const { id } of cluster.members) cluster.silent.add(id);
  damageColdValue(victim);
  await found(cluster, victim);
  const snapFiles = () => victim.disk.paths().filter((path) => path.endsWith('.snap'));
  const before = snapFiles();
  for (let at = 0; at < 20; at++) await cluster.leader.put('hot', `${at}`);
  expect(snapFiles()).toEqual(before);
});

it('damage that stops an entry halfway is repaired at the start, and the entry is applied once', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = cluster.followers[0] as TestMember;
  const { store } = victim.member.state;
  const put = store.put.bind(store);
  store.put = (request) => {
    put(request);
    throw new DatabaseError('corrupt', 'db: page 7 is damaged');
  };
  const revision = await cluster.leader.put('a', '1');
  await cluster.restartDamaged(victim);
  expect(await cluster.hashes()).toHaveLength(1);
  expect(victim.member.state.store.revision).toBe(revision);
  expect(victim.member.recentRepairs).toBe(1);
});

it('a single member goes on, and is intact again once the damage is gone', async () => {
  const cluster = await RepairingCluster.started(1);
  const only = cluster.leader;
  damageColdValue(only);
  await found(cluster, only);
  await cluster.clock.advance(30_000);
  await only.put('still', 'writable');
  expect(only.member.state.damage.found?.problem).toMatch(/^\/data\/member\/snap\/db: page \d+ .*is damaged[^;]*$/);
  await only.delete('cold');
  const compaction = only.member.state.store.compact(only.member.state.store.revision);
  await cluster.finish(Promise.resolve(compaction));
  await cluster.clock.runUntil(() => only.member.state.damage.found === undefined, 30_000);
  expect(only.end).toBeUndefined();
});

it('a page that cannot be read counts as damage', async () => {
  const cluster = await RepairingCluster.started(1);
  const only = cluster.leader;
  only.disk.faults = ({ kind, path }) =>
    kind === 'read' && path === databasePath ? { kind: 'fail', code: 'io' } : undefined;
  await found(cluster, only);
  expect(only.member.state.damage.found?.problem).toContain(databasePath);
});

it('stops repairing after too many repairs, across restarts, until a day has passed', async () => {
  const cluster = await RepairingCluster.started(3);
  cluster.repair = { repairsMax: 1 };
  const victim = cluster.followers[0] as TestMember;
  damageColdValue(victim);
  await cluster.restartDamaged(victim);
  damageColdValue(victim);
  await found(cluster, victim);
  await cluster.clock.advance(5000);
  expect(victim.end).toBeUndefined();
  await victim.stop();
  await expect(victim.start()).rejects.toThrow(/repaired 1 times within 24 hours.*delete \/data\/member\/repairs/);
  victim.disk.place('/data/member/repairs', Buffer.from(`${Math.round(cluster.clock.wallMs()) - 86_401_000} 1\n\0\0`));
  await victim.start();
  expect(await victim.get('cold')).toBe(coldValue);
});

it('a member that was started with forceNewCluster does not repair itself', async () => {
  const cluster = await RepairingCluster.started(3, { forceNewCluster: true });
  const victim = cluster.followers[0] as TestMember;
  damageColdValue(victim);
  await found(cluster, victim);
  await cluster.clock.advance(3000);
  expect(victim.end).toBeUndefined();
});

it('fetches nothing without space, and gives up the database of an earlier repair for it', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = cluster.followers[0] as TestMember;
  let freeBytes = 2 ** 27;
  cluster.repair = { freeBytes: async () => freeBytes };
  await victim.stop();
  victim.disk.place(`${databasePath}.damaged`, new Uint8Array(10));
  await victim.start();
  damageColdValue(victim);
  await found(cluster, victim);
  await cluster.clock.advance(5000);
  expect(victim.disk.paths().filter((path) => path.startsWith(`${databasePath}.`))).toEqual([]);
  freeBytes *= 2;
  await cluster.restartDamaged(victim);
  expect(await victim.get('cold')).toBe(coldValue);
});

it.each(['returns', 'stays away'])('goes on voting for a while if a third member is down and %s', async (third) => {
  const cluster = await RepairingCluster.started(3);
  const [victim, other] = cluster.followers as [TestMember, TestMember];
  await other.stop();
  damageColdValue(victim);
  await found(cluster, victim);
  await cluster.clock.advance(20_000);
  expect(victim.disk.paths()).toContain(`${databasePath}.fetched`);
  expect(victim.end).toBeUndefined();
  if (third === 'returns') await other.start();
  await cluster.clock.advance(third === 'returns' ? 5000 : 45_000);
  expect(victim.end?.kind).toBe('damaged');
});

it('two damaged members end one after the other', async () => {
  const cluster = await RepairingCluster.started(3);
  const victims = cluster.followers;
  for (const { member } of victims) member.state.damage.report({ kind: 'pages', problem: 'page 7' });
  await cluster.clock.runUntil(() => victims.some(({ end }) => end), 30_000);
  await cluster.clock.advance(cluster.optionsOf(cluster.leader).electionMs / 4);
  expect(victims.filter(({ end }) => end)).toHaveLength(1);
});
