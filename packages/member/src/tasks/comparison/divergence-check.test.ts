import { AlarmAction, AlarmRequest, AlarmType, CompactionRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { comparisonOptions } from '../../testdata/comparison-options.ts';
import { changeRecord, damageColdValue, databasePath, RepairingCluster } from '../../testdata/repairing-cluster.ts';
import type { TestMember } from '../../testdata/test-cluster.ts';
import { CorruptionChecks } from './corruption-checks.ts';

function startChecks(cluster: RepairingCluster, { member }: TestMember): CorruptionChecks {
  const checks = new CorruptionChecks(member, {
    ...comparisonOptions(cluster),
    repairsDivergence: true,
  });
  checks.start();
  return checks;
}

function raiseAlarm(cluster: RepairingCluster, memberId: bigint): Promise<unknown> {
  const request = AlarmRequest.create({ action: AlarmAction.Activate, memberId, alarm: AlarmType.Corrupt });
  return cluster.finish(cluster.leader.member.propose('alarm', request, AlarmRequest.encode(request)));
}

const damagedOf = (cluster: RepairingCluster) => cluster.running.filter(({ member }) => member.state.damage.found);
const hasAlarm = (cluster: RepairingCluster) => cluster.leader.member.state.alarms.isActive(AlarmType.Corrupt);

it('a leader with wrong keys that has blamed a follower repairs itself, and disarms the alarm', async () => {
  const cluster = await RepairingCluster.started(3);
  const odd = cluster.leader;
  for (const follower of cluster.followers) startChecks(cluster, follower);
  const checks = startChecks(cluster, odd);
  changeRecord(odd);
  await raiseAlarm(cluster, (cluster.followers[0] as TestMember).id);
  await cluster.clock.runUntil(() => odd.end !== undefined, 30_000);
  expect(damagedOf(cluster)).toEqual([odd]);
  checks.stop();
  await cluster.restartDamaged(odd);
  startChecks(cluster, odd);
  expect(await cluster.hashes()).toHaveLength(1);
  await cluster.clock.advance(5000);
  expect(hasAlarm(cluster)).toBe(false);
});

it('a difference shows in the hash of a compaction, without an alarm', async () => {
  const cluster = await RepairingCluster.started(3);
  const odd = cluster.followers[0] as TestMember;
  for (const member of cluster.members) startChecks(cluster, member);
  changeRecord(odd);
  const request = CompactionRequest.create({ revision: await cluster.leader.put('a', '1') });
  await cluster.finish(cluster.leader.member.propose('compaction', request, CompactionRequest.encode(request)));
  await cluster.clock.runUntil(() => odd.end !== undefined, 90_000);
  expect(damagedOf(cluster)).toEqual([odd]);
  expect(hasAlarm(cluster)).toBe(false);
});

it.each([
  ['no two members agree', (cluster: RepairingCluster) => changeRecord(cluster.followers[1] as TestMember, 2)],
  ['one of the majority is down', (cluster: RepairingCluster) => cluster.followers[1]?.crash()],
  ['all agree', (cluster: RepairingCluster) => changeRecord(cluster.followers[0] as TestMember)],
])('nobody repairs itself, and the alarm stays, if %s', async (_name, arrange) => {
  const cluster = await RepairingCluster.started(3);
  const odd = cluster.followers[0] as TestMember;
  changeRecord(odd);
  arrange(cluster);
  for (const member of cluster.running) startChecks(cluster, member);
  await raiseAlarm(cluster, odd.id);
  await cluster.clock.advance(15_000);
  expect(damagedOf(cluster)).toEqual([]);
  expect(hasAlarm(cluster)).toBe(true);
});

it.each(['runs', 'starts'])('a damaged member that %s takes no database while the others differ', async (when) => {
  const cluster = await RepairingCluster.started(3);
  const [victim, odd] = cluster.members as [TestMember, TestMember];
  changeRecord(odd);
  if (when === 'starts') await victim.stop();
  damageColdValue(victim);
  if (when === 'starts') await expect(victim.start()).rejects.toThrow(/keys differ at revision \d+, and no majority/);
  else await cluster.clock.advance(25_000);
  expect(victim.end).toBeUndefined();
  expect(victim.disk.paths().filter((path) => path.startsWith(`${databasePath}.`))).toEqual([]);
});

it('a damaged member takes the database of a majority, although the members are at different revisions', async () => {
  const cluster = await RepairingCluster.started(5);
  const [odd, victim, lagging] = cluster.followers as [TestMember, TestMember, TestMember];
  changeRecord(odd);
  cluster.network.isolate(lagging.id);
  await cluster.leader.put('later', '1');
  await victim.stop();
  damageColdValue(victim);
  await victim.start();
  await odd.stop();
  cluster.network.heal();
  expect(await cluster.hashes()).toHaveLength(1);
});

it('a copy of a wrong database does not outvote the member that is right, even after a restart', async () => {
  const cluster = await RepairingCluster.started(3);
  const [victim, odd, right] = cluster.members as [TestMember, TestMember, TestMember];
  changeRecord(odd);
  cluster.silent.add(right.id);
  damageColdValue(victim);
  await cluster.restartDamaged(victim);
  cluster.silent.clear();
  await victim.stop();
  await victim.start();
  await cluster.clock.advance(3000);
  for (const member of cluster.members) startChecks(cluster, member);
  await raiseAlarm(cluster, odd.id);
  await cluster.clock.advance(15_000);
  expect(damagedOf(cluster)).toEqual([]);
  expect(hasAlarm(cluster)).toBe(true);
});

it("a leader's snapshot is a copy too, until all voters have the same keys", async () => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5, catchUpEntries: 2 });
  const [late, other] = cluster.followers as [TestMember, TestMember];
  await late.stop();
  for (let at = 0; at < 60; at++) await cluster.leader.put('hot', 'x'.repeat(3000));
  await late.start();
  await cluster.clock.advance(5000);
  await other.stop();
  startChecks(cluster, late);
  await cluster.clock.advance(5000);
  expect(late.member.databaseNotes.copy).toBeDefined();
  await other.start();
  await cluster.clock.runUntil(
    () => !Buffer.from(late.disk.contents('/data/member/recovery') ?? []).includes('"copy"'),
    60_000,
  );
  expect(await cluster.finish(late.member.hashForPeer(0))).toMatchObject({ isCopy: false });
});

it('an outvoted member remembers that, and whom it trusts, until it is repaired', async () => {
  const cluster = await RepairingCluster.started(3);
  const odd = cluster.followers[0] as TestMember;
  const trustedIds = cluster.members.filter((member) => member !== odd).map(({ id }) => id);
  for (const id of trustedIds) cluster.silent.add(id);
  changeRecord(odd);
  const checks = startChecks(cluster, odd);
  await raiseAlarm(cluster, odd.id);
  await cluster.clock.advance(8000);
  checks.stop();
  odd.crash();
  await odd.start();
  // The crashed member has reported its dead disk.
  odd.end = undefined;
  expect(odd.member.state.damage.found).toMatchObject({ kind: 'content', trustedIds });
  await expect(odd.member.hashForPeer(0)).rejects.toThrow('its keys differ');
  cluster.silent.clear();
  await cluster.restartDamaged(odd);
  expect(damagedOf(cluster)).toEqual([]);
  expect(await cluster.hashes()).toHaveLength(1);
});

it('a repair at the start asks only the trusted members', async () => {
  const cluster = await RepairingCluster.started(3);
  const [odd, , trusted] = cluster.members as [TestMember, TestMember, TestMember];
  cluster.silent.add(trusted.id);
  odd.member.state.damage.report({ kind: 'content', problem: 'differs', trustedIds: [trusted.id] });
  await odd.stop();
  damageColdValue(odd);
  await expect(odd.start()).rejects.toThrow('has sent its own (http://m3:2380: unreachable)');
});

it('a note about the database of another cluster is dropped, and a garbled one counts', async () => {
  const cluster = await RepairingCluster.started(3);
  const member = cluster.followers[0] as TestMember;
  for (const [note, damaged] of [
    ['1 2 restored\n3\ndiffers\n', []],
    ['\0\0', [member]],
  ] as const) {
    await member.stop();
    member.disk.place(`${databasePath}.diverged`, Buffer.from(note));
    await member.start();
    expect(damagedOf(cluster)).toEqual(damaged);
  }
});
