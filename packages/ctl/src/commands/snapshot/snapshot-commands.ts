import { boolFlag, stringFlag, uintFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

const defaultPeerUrl = 'http://localhost:2380';

/** `snapshot save`: downloads a member's database. */
export const snapshotSaveCommand: CommandSpec = {
  name: 'save',
  parameters: '<filename>',
  short: 'Stores an etcd node backend snapshot to a given file',
  long: '{time} in the file name is replaced by the current time.\n',
  flags: [
    boolFlag('allow-stale', 'Save without a quorum, although the member may lack acknowledged writes'),
    uintFlag('keep', 0, 'Number of snapshots to keep; older ones are deleted. Requires {time} in the file name'),
    boolFlag(
      'make-room',
      'If the disk is too full, first delete the oldest snapshots, but never the newest. Requires {time} in the file name',
    ),
  ],
  load: async () => (await import('./snapshot-save.ts')).snapshotSave,
};

/** `snapshot status`: summarizes a snapshot file. */
export const snapshotStatusCommand: CommandSpec = {
  name: 'status',
  parameters: '<filename>',
  short: 'Gets backend snapshot status of a given file',
  long: [
    'When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.',
    'The items in the lists are hash, revision, total keys, total size.',
    '',
  ].join('\n'),
  formats: ['fields', 'json', 'simple', 'table', 'yaml'],
  load: async () => (await import('./snapshot-status.ts')).snapshotStatus,
};

/** `snapshot restore`: creates a data directory from a snapshot file. */
export const snapshotRestoreCommand: CommandSpec = {
  name: 'restore',
  parameters: '<filename> --data-dir {output dir} [options]',
  short: 'Restores an etcd member snapshot to an etcd directory',
  long: [
    'To restore a cluster, stop all members, and run it on each machine with --member NAME --data-dir DIR.',
    'Without --member, --name and --initial-cluster, it makes a cluster of one.',
    '',
  ].join('\n'),
  flags: [
    uintFlag(
      'bump-revision',
      0,
      'How much to increase the latest revision; 0 keeps it and the history. Without this flag, it moves past all that the old cluster gave out',
    ),
    stringFlag('data-dir', '', 'Path to the output data directory'),
    stringFlag(
      'initial-advertise-peer-urls',
      defaultPeerUrl,
      "List of this member's peer URLs to advertise to the rest of the cluster",
    ),
    stringFlag('initial-cluster', `default=${defaultPeerUrl}`, 'Initial cluster configuration for restore bootstrap'),
    stringFlag(
      'initial-cluster-token',
      'etcd-cluster',
      'Initial cluster token for the etcd cluster during restore bootstrap',
    ),
    boolFlag('if-missing', 'Do nothing if the data directory already contains a member'),
    uintFlag(
      'initial-memory-map-size',
      10 * 1024 ** 3,
      'Initial memory map size of the database in bytes. It uses the default value if not defined or defined to 0',
    ),
    boolFlag('mark-compacted', 'Mark the history as compacted even with --bump-revision 0'),
    stringFlag(
      'member',
      '',
      'Name of the member to restore. Takes the other members from the snapshot, and sets aside the old files in --data-dir',
    ),
    stringFlag('name', 'default', 'Human-readable name for this member'),
    boolFlag('skip-hash-check', 'Ignore snapshot integrity hash value (required if copied from data directory)'),
    stringFlag('wal-dir', '', 'Path to the WAL directory (use --data-dir if none given)'),
  ],
  load: async () => (await import('./snapshot-restore.ts')).snapshotRestore,
};

/** `snapshot salvage`: makes a snapshot from damaged databases. */
export const snapshotSalvageCommand: CommandSpec = {
  name: 'salvage',
  parameters: '<filename>...',
  short: 'Makes a snapshot from damaged databases of one cluster, and lists what is lost',
  long: [
    'Give it member/snap/db of each stopped member, and any older snapshots. It changes none of them.',
    'The exit status is 0 if nothing is lost, and 3 if the snapshot was written but lacks data.',
    '',
  ].join('\n'),
  flags: [stringFlag('output', 'salvaged.db', 'Path of the snapshot to write, which must not exist')],
  formats: ['json', 'simple', 'yaml'],
  load: async () => (await import('./snapshot-salvage.ts')).snapshotSalvage,
};

/** `snapshot` with the given subcommands. */
export function snapshotCommand(subcommands: readonly CommandSpec[]): CommandSpec {
  return { name: 'snapshot', parameters: '<subcommand>', short: 'Manages etcd node snapshots', subcommands };
}
