import { boolFlag, durationFlag, stringFlag } from '../arguments/flag-spec.ts';
import { clusterCommand } from '../clusters/cluster-command.ts';
import type { CommandRun, CommandSpec, Tool } from '../command-spec.ts';
import { diffCommand } from '../commands/diff/diff-command.ts';
import { doctorCommand } from '../commands/doctor/doctor-command.ts';
import { endpointVersionCommand } from '../commands/endpoint/endpoint-commands.ts';
import { delWithDryRun, keysCommands } from '../commands/keys/keys-commands.ts';
import { leasePruneCommand } from '../commands/lease/lease-commands.ts';
import { memberWithReplace, withNameOrId } from '../commands/member/member-commands.ts';
import {
  snapshotCommand,
  snapshotRestoreCommand,
  snapshotSalvageCommand,
  snapshotSaveCommand,
  snapshotStatusCommand,
} from '../commands/snapshot/snapshot-commands.ts';
import { topCommand } from '../commands/top/top-command.ts';
import { usageCommand } from '../commands/usage/usage-command.ts';
import type { UsageCounters } from '../commands/usage/usage-counters.ts';
import { type BackupWorks, backupCommand } from './backup-commands.ts';
import { clusterCommands, grouped, keyValueGroup, maintenanceGroup } from './cluster-commands.ts';
import { completionCommands, helpCommand, optionsCommand, versionCommand } from './common-commands.ts';
import { type DatabaseWorks, databaseCommands } from './database-commands.ts';
import { clusterFlags, savedClusterFlag, writeOutFlag, writeOutOwn } from './global-flags.ts';

const name = 'quoratectl';

/** The global flags that people need every day. `options` lists all of them. */
const commonFlags = new Set(['cluster-name', 'endpoints', 'user', 'write-out']);

/** Commands that the program provides, because this package depends on neither the database nor the web page. */
export interface ProgramWorks extends DatabaseWorks {
  /** The program's own version. */
  readonly version?: string;
  /** Without it, there is no command `console`. */
  readonly console?: () => Promise<CommandRun>;
  /** The commands of `backup`. Without them, the tool has no such command. */
  readonly backup?: BackupWorks;
  /** Without it, there is no command `shadow`. */
  readonly shadow?: () => Promise<CommandRun>;
  /** Without it, there is no command `usage`. */
  readonly usage?: () => Promise<UsageCounters>;
}

/** The commands of both etcd tools. Commands and flags that those hide are shown here. */
export function quoratectl(works: ProgramWorks): Tool {
  const { hashKv, migrate } = databaseCommands(works);
  return {
    name,
    root: {
      name,
      short: 'The command line of Quorate, and of any etcd.',
      persistentFlags: [
        ...clusterFlags.map((flag) => (flag === writeOutFlag ? writeOutOwn : flag)),
        savedClusterFlag,
      ].map((flag) => ({ ...flag, hidden: false, isCommon: commonFlags.has(flag.name) })),
      subcommands: [
        ...clusterCommands.map((command) => {
          if (command.name === 'defrag') return defragBoth(command, works);
          if (command.name === 'member') return memberWithReplace(command);
          if (command.name === 'move-leader') return withNameOrId(command);
          if (command.name === 'lease')
            return { ...command, subcommands: [...(command.subcommands ?? []), leasePruneCommand] };
          if (command.name === 'endpoint')
            return { ...command, subcommands: [...(command.subcommands ?? []), endpointVersionCommand] };
          return command.name === 'del' ? delWithDryRun(command) : command;
        }),
        ...grouped(keyValueGroup, ...keysCommands(works.usage), diffCommand),
        ...grouped(
          maintenanceGroup,
          snapshotCommand([snapshotSaveCommand, snapshotStatusCommand, snapshotRestoreCommand, snapshotSalvageCommand]),
          topCommand,
          ...(works.usage ? [usageCommand(works.usage)] : []),
          doctorCommand,
          ...(works.shadow ? [shadowCommand(works.shadow)] : []),
          hashKv,
          migrate,
          ...(works.backup === undefined ? [] : [{ ...backupCommand(works.backup), needsSubcommand: true }]),
        ),
        clusterCommand,
        ...(works.console ? [consoleCommand(works.console)] : []),
        versionCommand(name, 'etcdctl', works.version && `${name} version: ${works.version}\n`),
        helpCommand,
        optionsCommand,
        ...completionCommands(name),
      ],
    },
    environmentPrefix: 'ETCDCTL',
    helpStyle: 'etcdctl',
    showsHints: true,
  };
}

/** `defrag` for members or, with `--data-dir`, for a directory that no member is using. */
function defragBoth(defragMembers: CommandSpec, works: DatabaseWorks): CommandSpec {
  const dataDirectory = stringFlag(
    'data-dir',
    '',
    'Optional. If present, defragments a data directory not in use by etcd.',
  );
  return {
    ...defragMembers,
    flags: [...(defragMembers.flags ?? []), dataDirectory],
    load: async () => {
      const [members, directory] = await Promise.all([defragMembers.load?.(), works.defrag()]);
      return async (context) => {
        const work = context.flags.string('data-dir') === '' ? members : directory;
        return (await work?.(context)) ?? undefined;
      };
    },
  };
}

function consoleCommand(load: () => Promise<CommandRun>): CommandSpec {
  return {
    name: 'console',
    short: 'Serves a web console for the cluster on this machine',
    long: 'Serves a web console for the cluster until it is interrupted. Works with every etcd from 3.4 on.',
    flags: [
      stringFlag('listen', '127.0.0.1:2378', 'address to serve it on'),
      boolFlag('read-only', 'reject everything that changes the cluster'),
    ],
    load,
  };
}

function shadowCommand(load: () => Promise<CommandRun>): CommandSpec {
  return {
    name: 'shadow',
    short: "Applies a running etcd's log as Quorate would, and compares the results",
    long: [
      'Runs on the machine of an etcd member, until it is interrupted or finds a difference. It takes a snapshot, follows',
      "the member's log, and only reads the member's files. With authentication, it needs the role root.",
      'The exit status is 1 after a difference or an unsafe write, otherwise 2 if it gave up or covered less than 99 %, otherwise 0.',
      'Wrong flags give 128. The last comparison waits for a leader and for a compaction: up to 20 minutes after',
      '--duration, and one minute after a signal.',
      '',
    ].join('\n'),
    flags: [
      stringFlag('data-dir', '', "the member's data directory", { required: true }),
      stringFlag('wal-dir', '', "the member's --wal-dir, if it has one"),
      stringFlag('scratch-dir', 'quorate-shadow', 'private folder for a copy of the database, best on another disk'),
      boolFlag('keep', 'do not remove that folder at the end; the next run then continues the counts'),
      durationFlag('interval', 3_600_000, 'time between two comparisons of the whole database file'),
      durationFlag('duration', 0, 'end after this time'),
      stringFlag('memory-limit', '1GiB', 'give up if this command needs more memory'),
      stringFlag('disk-limit', '16GiB', 'give up if the copy grows larger'),
      stringFlag('listen-metrics', '', 'serve Prometheus metrics at this host:port'),
    ],
    formats: ['json', 'simple', 'yaml'],
    load,
  };
}
