import { durationFlag } from '../arguments/flag-spec.ts';
import type { Tool } from '../command-spec.ts';
import {
  snapshotCommand,
  snapshotRestoreCommand,
  snapshotStatusCommand,
} from '../commands/snapshot/snapshot-commands.ts';
import { completionCommands, helpCommand, versionCommand } from './common-commands.ts';
import { defragCommand, hashKvCommand, migrateCommand } from './database-commands.ts';
import { writeOutFlag } from './global-flags.ts';

const name = 'etcdutl';

/** How long to wait for a file that another process has locked, in milliseconds. */
const timeoutMsDefault = 10_000;

/** A drop-in replacement for etcd's `etcdutl`. */
export const etcdutl: Tool = {
  name,
  root: {
    name,
    short: 'An administrative command line tool for etcd3.',
    persistentFlags: [
      durationFlag(
        'timeout',
        timeoutMsDefault,
        'time to wait to obtain a file lock on db file, 0 to block indefinitely',
      ),
      writeOutFlag,
    ],
    subcommands: [
      defragCommand,
      hashKvCommand,
      migrateCommand,
      snapshotCommand([snapshotStatusCommand, snapshotRestoreCommand]),
      versionCommand(name),
      helpCommand,
      ...completionCommands(name),
    ],
  },
  environmentPrefix: undefined,
  helpStyle: 'cobra',
  showsHints: false,
};
