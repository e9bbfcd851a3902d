import { boolFlag, durationFlag, stringFlag, uintFlag } from '../arguments/flag-spec.ts';
import type { CommandSpec } from '../command-spec.ts';
import { snapshotRestoreCommand } from '../commands/snapshot/snapshot-commands.ts';

const pointFlags = [
  stringFlag('at', '', 'The time, such as 2027-01-05T14:02 or "5 minutes ago"; the newest state by default'),
  uintFlag('revision', 0, 'The revision, instead of a time'),
  stringFlag('point', '', 'The id of a recovery point, as restore and list print it'),
  boolFlag('allow-suspect', 'Also read what a member has stored whose data turned out to be wrong'),
];
const keyFlags = [
  stringFlag('prefix', '', 'Only keys that begin with this; all keys if it is empty'),
  stringFlag('namespace', '', 'Only the objects of this Kubernetes namespace, and the namespace itself'),
];

/** Flags of `snapshot restore` that describe the new member. */
const memberFlags = new Set([
  ...['bump-revision', 'data-dir', 'initial-advertise-peer-urls', 'initial-cluster', 'initial-cluster-token'],
  ...['member', 'name', 'wal-dir'],
]);

/** `backup`: everything around the backups that members write with `--backup-to`. */
export const backupCommand: CommandSpec = {
  name: 'backup',
  parameters: '<subcommand>',
  short: 'Point-in-time recovery from the continuous backups of a cluster',
  persistentFlags: [
    stringFlag('from', '', 'Where the backups are: /folder or s3://bucket/prefix; by default, a member is asked'),
    stringFlag('cluster', '', 'Id of the cluster, if the target has the backups of several'),
    stringFlag('key-file', '', 'File with the key, if the backups are encrypted'),
    boolFlag('allow-unencrypted', 'With --key-file, also read objects that were stored before the key was set'),
  ],
  subcommands: [
    {
      name: 'list',
      short: 'Shows which times can be restored',
      formats: ['json', 'simple', 'table', 'yaml'],
      load: async () => (await import('../commands/backup/list.ts')).listBackups,
    },
    {
      name: 'restore',
      short: 'Creates a data directory from a recovery point',
      flags: [...pointFlags, ...(snapshotRestoreCommand.flags ?? []).filter(({ name }) => memberFlags.has(name))],
      load: async () => (await import('../commands/backup/restore.ts')).restoreFromBackup,
    },
    {
      name: 'diff',
      short: 'Shows which keys have changed since a recovery point',
      flags: [
        ...pointFlags,
        ...keyFlags,
        stringFlag('to', '', 'The end of the comparison; now by default'),
        boolFlag('values', 'Also show how the values differ'),
      ],
      formats: ['json', 'simple', 'table', 'yaml'],
      load: async () => (await import('../commands/backup/diff.ts')).diffSince,
    },
    {
      name: 'recover',
      short: 'Puts keys back into the running cluster, as they were at a recovery point',
      flags: [
        ...pointFlags,
        ...keyFlags,
        boolFlag('overwrite', 'Also replace keys that exist with another value'),
        boolFlag('without-leases', 'Also recover keys whose lease has ended, as keys without a lease'),
        boolFlag('yes', 'Do not ask'),
      ],
      load: async () => (await import('../commands/backup/recover.ts')).recoverKeys,
    },
    {
      name: 'verify',
      short: 'Restores the newest state and compares it with the running cluster',
      load: async () => (await import('../commands/backup/verify.ts')).verifyBackup,
    },

    {
      name: 'base',
      short: 'Requests a base backup now, and waits for it',
      flags: [stringFlag('make-default', '', 'Id of the timeline whose cluster a restore is to take without --point')],
      load: async () => (await import('../commands/backup/base.ts')).takeBaseBackup,
    },

    {
      name: 'remove',
      short: 'Deletes a timeline that has ended, or with --cluster all backups of a cluster',
      flags: [stringFlag('timeline', '', 'Id of the timeline, as list prints it'), boolFlag('yes', 'Do not ask')],
      load: async () => (await import('../commands/backup/remove.ts')).removeBackups,
    },
    {
      name: 'run',
      short: 'Backs up a cluster of etcd members, until it is interrupted',
      long: 'Members of Quorate do this by themselves with --backup-to.',
      flags: [
        stringFlag('to', '', 'Where the backups go: /folder or s3://bucket/prefix', { required: true }),
        durationFlag('keep', 720 * 3_600_000, 'How far back the cluster can be restored'),
        stringFlag('size-limit', '', 'Size of the backups, such as 500GiB, above which the oldest are removed early'),
      ],
      load: async () => (await import('../commands/backup/run.ts')).runBackups,
    },
  ],
  needsSubcommand: true,
};
