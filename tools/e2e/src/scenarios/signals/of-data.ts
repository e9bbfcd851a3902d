import { realEtcdProgram } from '@quorate/real-etcd';
import { damageColdValue, putColdValue } from '../../damage/cold-value.ts';
import { stopAndChange } from '../../damage/stop-and-change.ts';
import type { MemberProcess } from '../../process/member-process.ts';
import { inRepository } from '../../programs/repository.ts';
import { call, eventually, put, writes } from '../suite/gateway.ts';
import type { World } from '../suite/world.ts';
import { type Fault, restart } from './fault.ts';
import type { Signals } from './signals.ts';

const idOf = async (member: MemberProcess) =>
  (await call<{ header: { member_id: string } }>(member, 'maintenance/status')).header.member_id;

/** Stops a member, removes it, and adds it again with an empty data directory. */
async function replace(member: MemberProcess, members: readonly MemberProcess[], afterRemoval?: () => unknown) {
  const [through = member] = members.filter((each) => each !== member);
  const id = await idOf(member);
  await member.stop();
  await eventually('removal', () => call(through, 'cluster/member/remove', { ID: id }));
  await afterRemoval?.();
  await member.wipe();
  await eventually('addition', () => call(through, 'cluster/member/add', { peerURLs: [member.peerUrl] }));
  member.start(members, 'existing');
}

/** Starts and watches three members of an older etcd. */
async function olderEtcd(world: World, signals: Signals, release: '3.5.16' | '3.6') {
  const members = await world.cluster({ kind: 'etcd', program: [realEtcdProgram('etcd', release)] });
  for (const member of members) member.runAs('quorate', [inRepository('bin/quorate')]);
  return signals.watch(members);
}

async function switchOver(member: MemberProcess, ...flags: string[]): Promise<void> {
  await member.stop();
  member.restart('quorate', flags);
  await writes([member]);
}

export const ofData: readonly Fault[] = [
  {
    condition: 'database-damaged',
    name: 'a page of the only member is overwritten',
    alerts: ['QuorateDatabaseDamaged'],
    async run(world, signals) {
      const [member] = await signals.watch([await world.single()]);
      await putColdValue((key, value) => put(member, key, value));
      await world.tool('etcdctl', `--endpoints=${member.endpoint}`, 'snapshot', 'save', 'backup.db');
      await damageColdValue(member);
      await signals.raised(/The database of m1 is damaged.*Restore it from a backup/);
      await member.stop();
      await member.wipe();
      await world.tool('etcdutl', 'snapshot', 'restore', 'backup.db', ...member.restoreFlags());
      member.restart();
    },
  },
  {
    condition: 'database-repaired',
    name: 'a page of one of three members is overwritten',
    alerts: ['QuorateDatabaseRepaired'],
    async run(world, signals) {
      const [member] = await signals.watch(await world.cluster());
      await putColdValue((key, value) => put(member, key, value));
      await damageColdValue(member);
      await signals.raised(/m1 has repaired its damaged database/);
      world.shell(`rm ${member.dataDir}/member/snap/db.damaged ${member.dataDir}/member/repairs`);
      await restart([member]);
    },
  },
  {
    condition: 'members-differ',
    name: 'two members have different values while the third is down',
    alerts: ['QuorateMembersDiffer'],
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      await writes([a, b, c], 'k');
      await c.stop();
      await stopAndChange(b);
      b.restart();
      await signals.raised(/The members have different keys.*Start the members that are missing/);
      c.restart();
      await b.log.waitFor('its keys differ from those of', 120_000);
      await replace(b, [a, b, c]);
    },
  },
  {
    condition: 'corrupt-alarm',
    name: 'the alarm is raised for a member',
    alerts: ['QuorateAlarm'],
    isOnEtcd: true,
    async run(world, signals) {
      const [a, b, c] = await signals.watch(await world.cluster());
      await call(a, 'maintenance/alarm', { action: 'ACTIVATE', memberID: await idOf(c), alarm: 'CORRUPT' });
      await signals.raised(/The data of m3 differs.*disarm/);
      await signals.canStopOnly(c);
      // Under the alarm, no write can show that it has returned from its restart.
      await eventually('return of m3', () => idOf(c));
      const isDisarmed = async () => (await signals.ctl('alarm', 'disarm')).status === 0;
      await replace(c, [a, b, c], () => eventually('disarming', isDisarmed));
    },
  },
  {
    condition: 'etcd-outdated',
    name: 'one of three members of etcd 3.5.16 is switched',
    alerts: ['QuorateEtcdOutdated'],
    async run(world, signals) {
      const [a, b, c] = await olderEtcd(world, signals, '3.5.16');
      await switchOver(a);
      await signals.raised(/upgrade m2 and m3 from etcd 3\.5\.16/);
      for (const member of [b, c]) await switchOver(member);
    },
  },
  {
    condition: 'way-back-closing',
    name: 'a member of etcd 3.6 is switched without holding the version',
    alerts: ['QuorateWayBackClosing'],
    async run(world, signals) {
      const [a] = await olderEtcd(world, signals, '3.6');
      await switchOver(a, '--hold-cluster-version=false');
      await signals.raised(/No member holds the cluster version/);
      await restart([a]);
    },
  },
];
