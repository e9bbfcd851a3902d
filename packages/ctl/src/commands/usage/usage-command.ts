import { boolFlag, intFlag, stringFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

/** For the commands that use `inSnapshotIfLarge`. */
export const allowStallFlag = boolFlag(
  'allow-stall',
  'Read a large etcd itself if no snapshot can be taken, although its writes may wait for seconds',
);

export const usageCommand: CommandSpec = {
  name: 'usage',
  parameters: '[prefix]',
  short: 'Shows which prefixes and keys take up the space in the database',
  long: [
    'Shows which prefixes and keys take up the space in the database, with their history, largest first.',
    'The prefixes with the most keys are shown too, however small they are.',
    'etcd does not count this itself, so all its keys and their history are read, beyond 64 MiB in a temporary snapshot.',
    '',
    '$ usage',
    '$ usage /registry/pods/',
    '$ usage --file snapshot.db',
  ].join('\n'),
  flags: [
    stringFlag('file', '', 'Count in this snapshot, or in a data directory that is not in use, instead of a cluster'),
    intFlag('limit', 10, 'Show this many prefixes and keys, at most 100'),
    stringFlag('separator', '/', 'The character that separates the levels in a key'),
    allowStallFlag,
  ],
  completes: ['keys'],
  formats: ['json', 'simple', 'yaml'],
  load: async () => (await import('./usage.ts')).usage,
};
