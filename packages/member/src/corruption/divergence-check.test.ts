import { silentLogger } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType, CompactionRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { RepairingCluster } from '../testdata/repairing-cluster.ts';
import { memberOf, type TestMember } from '../testdata/test-cluster.ts';
import { CorruptionChecks } from './corruption-checks.ts';

function startChecks(cluster: RepairingCluster, { member }: TestMember): CorruptionChecks {
  const checks = new CorruptionChecks(member, {
    clock: cluster.clock,
    logger: silentLogger,
    repairsDivergence: true,
    hashOf: async ([url], revision) => {
      const asked = cluster.running.find(({ id }) => memberOf(id).peerUrls[0] === url);
      if (!asked) throw new Error(`${url} does not respond`);
      return asked.member.state.store.hashKv(revision);
    },
  });
  checks.start();
  return checks;
}

/** Changes the last byte of the latest record, without the member noticing. */
function changeRecord({ member }: TestMember, bits = 1): void {
  const { backend } = member.state;
  const cursor = backend.bucket('key').cursor();
  cursor.last();
  const [key, value] = [cursor.key.slice(), cursor.value?.slice() as Uint8Array];
  value[value.length - 1] = (value.at(-1) as number) ^ bits;
  backend.put('key', key, value);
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
