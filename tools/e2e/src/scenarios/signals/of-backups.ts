import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import type { MemberProcess } from '../../process/member-process.ts';
import { call, eventually, put, writes } from '../suite/gateway.ts';
import type { World } from '../suite/world.ts';
import { type Fault, metricAt, restart } from './fault.ts';
import type { Signals } from './signals.ts';

/** Starts and watches a member that has made a base backup in the folder `backups`, which is a file system. */
async function backedUp(world: World, signals: Signals, ...flags: string[]): Promise<MemberProcess> {
  world.shell('mkdir backups; mount -t tmpfs -o size=1g target backups');
  const member = await world.single({ flags: [`--backup-to=${world.folder}/backups`, ...flags] });
  await eventually('base backup', async () => (await metricAt(member, 'quorate_backup_copied_timestamp_seconds')) > 0);
  await signals.watch([member]);
  return member;
}

const setTarget = (world: World, mode: 'ro' | 'rw') =>
  eventually('remount', () => void world.shell(`mount -o remount,${mode} backups`));

async function putAndCompact(member: MemberProcess, bytes: number): Promise<void> {
  const request = { key: 'YQ==', value: randomBytes(bytes).toString('base64') };
  const { header } = await call<{ header: { revision: string } }>(member, 'kv/put', request);
  await call(member, 'kv/compaction', { revision: header.revision, physical: true });
}

export const ofBackups: readonly Fault[] = [
  {
    condition: 'backup-failing',
    name: 'the target becomes read-only',
    alerts: ['QuorateBackupBehind', 'QuorateBackupFailing'],
    async run(world, signals) {
      const member = await backedUp(world, signals);
      await setTarget(world, 'ro');
      await put(member, 'unsaved');
      await signals.raised(/Backups fail at m1.* are not backed up/);
      await setTarget(world, 'rw');
    },
  },
  {
    condition: 'backup-unverified',
    name: 'the stored objects rot',
    alerts: ['QuorateBackupNotRestorable', 'QuorateBackupUnverified'],
    async run(world, signals) {
      const member = await backedUp(world, signals, '--backup-verify=3s');
      await eventually('check', async () => (await metricAt(member, 'quorate_backup_verified_timestamp_seconds')) > 0);
      // The member cannot replace what it finds damaged meanwhile.
      world.shell(
        `find backups -type f -size +100c -exec sh -c 'printf XXXX | dd of="$0" bs=1 seek=90 conv=notrunc' {} ';'`,
      );
      await setTarget(world, 'ro');
      await signals.raised(/m1 could not restore the newest backup/);
      await setTarget(world, 'rw');
      await signals.ctl('backup', 'verify');
      const { status, stderr } = await signals.ctl('backup', 'base');
      assert.equal(status, 0, stderr);
      await eventually('check', async () => (await metricAt(member, 'quorate_backup_verification_failing')) === 0);
      // The damage leaves a gap, which has its own condition and advice.
      await restart([member]);
    },
  },
  {
    condition: 'backup-rivals',
    name: 'the only member starts again on an empty disk, and gets its backup target later',
    alerts: ['QuorateBackupRivals'],
    async run(world, signals) {
      const member = await backedUp(world, signals);
      await member.stop();
      await member.wipe();
      // With its target in view, it would refuse to begin empty.
      member.restart(member.kind, ['--backup-to=']);
      await writes([member], 'new');
      await restart([member]);
      await signals.raised(/has another timeline that may hold the right data/);
      const [, timeline = ''] = /backup base --make-default (\S+?)[`"\\ ]/.exec(member.log.raw.join('\n')) ?? [];
      const { status, stderr } = await signals.ctl('backup', 'base', '--make-default', timeline);
      assert.equal(status, 0, stderr);
      await restart([member]);
    },
  },
  {
    condition: 'backup-gap',
    name: 'changes are compacted before they are stored',
    alerts: ['QuorateBackupBeganAnew'],
    async run(world, signals) {
      const member = await backedUp(world, signals);
      await setTarget(world, 'ro');
      // More than a member keeps in memory for its backups.
      for (let puts = 0; puts < 100; puts++) await put(member, 'a', 'x'.repeat(1_000_000));
      await putAndCompact(member, 1);
      await setTarget(world, 'rw');
      await signals.follow(await signals.raised(/The backups could not be continued/));
      await restart([member]);
    },
  },
  {
    condition: 'backup-shortened',
    name: 'the backups outgrow their size limit',
    alerts: ['QuorateBackupWindowShortened'],
    async run(world, signals) {
      const member = await backedUp(world, signals, '--backup-size-limit=4MiB');
      for (let puts = 0; puts < 100; puts++) await putAndCompact(member, 250_000);
      await signals.follow(await signals.raised(/Backups were removed for --backup-size-limit/));
      await restart([member], '--backup-size-limit=500MiB');
    },
  },
];
