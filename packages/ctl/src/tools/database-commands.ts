import { boolFlag, intFlag, stringFlag } from '../arguments/flag-spec.ts';
import type { CommandSpec } from '../command-spec.ts';

// The commands for a data directory that no member is using, or for a snapshot file.

export const defragCommand: CommandSpec = {
  name: 'defrag',
  short: 'Defragments the storage of the etcd',
  flags: [stringFlag('data-dir', '', 'Required. Defragments a data directory not in use by etcd.', { required: true })],
  load: async () => (await import('../commands/database/defrag.ts')).defrag,
};

export const hashKvCommand: CommandSpec = {
  name: 'hashkv',
  parameters: '<filename>',
  short: 'Prints the KV history hash of a given file',
  flags: [intFlag('rev', 0, 'maximum revision to hash (default: all revisions)')],
  formats: ['fields', 'json', 'simple', 'table', 'yaml'],
  load: async () => (await import('../commands/database/hash-kv.ts')).hashKv,
};

export const migrateCommand: CommandSpec = {
  name: 'migrate',
  short: 'Migrates schema of etcd data dir files to make them compatible with different etcd version',
  flags: [
    stringFlag('data-dir', '', 'Path to the etcd data dir', { required: true }),
    boolFlag('force', 'Ignore migration failure when forcefully override storage version. Not recommended.'),
    stringFlag(
      'target-version',
      '',
      'Target etcd version to migrate contents of data dir. Minimal value 3.5. Format "X.Y" for example 3.6.',
      { required: true },
    ),
  ],
  load: async () => (await import('../commands/database/migrate.ts')).migrate,
};
