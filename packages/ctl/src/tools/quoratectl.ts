import { stringFlag } from '../arguments/flag-spec.ts';
import { clusterCommand } from '../clusters/cluster-command.ts';
import type { CommandSpec, Tool } from '../command-spec.ts';
import { consoleCommand } from '../commands/console/console-command.ts';
import { diffCommand } from '../commands/diff/diff-command.ts';
import { doctorCommand } from '../commands/doctor/doctor-command.ts';
import { endpointVersionCommand } from '../commands/endpoint/endpoint-commands.ts';
import { delWithDryRun, keysCommands } from '../commands/keys/keys-commands.ts';
import { leasePruneCommand } from '../commands/lease/lease-commands.ts';
import { memberWithReplace, withNameOrId } from '../commands/member/member-commands.ts';
import { shadowCommand } from '../commands/shadow/shadow-command.ts';
import {
  snapshotCommand,
  snapshotRestoreCommand,
  snapshotSalvageCommand,
  snapshotSaveCommand,
  snapshotStatusCommand,
} from '../commands/snapshot/snapshot-commands.ts';
import { topCommand } from '../commands/top/top-command.ts';
import { usageCommand } from '../commands/usage/usage-command.ts';
import { backupCommand } from './backup-commands.ts';
import { clusterCommands, grouped, keyValueGroup, maintenanceGroup } from './cluster-commands.ts';
import { completionCommands, helpCommand, optionsCommand, versionCommand } from './common-commands.ts';
import { defragCommand, hashKvCommand, migrateCommand } from './database-commands.ts';
import { clusterFlags, savedClusterFlag, writeOutFlag, writeOutOwn } from './global-flags.ts';

const name = 'quoratectl';

/** The global flags that people need every day. `options` lists all of them. */
const commonFlags = new Set(['cluster-name', 'endpoints', 'user', 'write-out']);

/** The commands of both etcd tools. Commands and flags that those hide are shown here. */
export function quoratectl(programVersion?: string): Tool {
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
          if (command.name === 'defrag') return defragBoth(command);
          if (command.name === 'member') return memberWithReplace(command);
          if (command.name === 'move-leader') return withNameOrId(command);
          if (command.name === 'lease')
            return { ...command, subcommands: [...(command.subcommands ?? []), leasePruneCommand] };
          if (command.name === 'endpoint')
            return { ...command, subcommands: [...(command.subcommands ?? []), endpointVersionCommand] };
          return command.name === 'del' ? delWithDryRun(command) : command;
        }),
        ...grouped(keyValueGroup, ...keysCommands, diffCommand),
        ...grouped(
          maintenanceGroup,
          snapshotCommand([snapshotSaveCommand, snapshotStatusCommand, snapshotRestoreCommand, snapshotSalvageCommand]),
          topCommand,
          usageCommand,
          doctorCommand,
          shadowCommand,
          hashKvCommand,
          migrateCommand,
          backupCommand,
        ),
        clusterCommand,
        consoleCommand,
        versionCommand(name, 'etcdctl', programVersion && `${name} version: ${programVersion}\n`),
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
function defragBoth(defragMembers: CommandSpec): CommandSpec {
  const dataDirectory = stringFlag(
    'data-dir',
    '',
    'Optional. If present, defragments a data directory not in use by etcd.',
  );
  return {
    ...defragMembers,
    flags: [...(defragMembers.flags ?? []), dataDirectory],
    load: async () => {
      const [members, directory] = await Promise.all([defragMembers.load?.(), defragCommand.load?.()]);
      return async (context) => {
        const work = context.flags.string('data-dir') === '' ? members : directory;
        return (await work?.(context)) ?? undefined;
      };
    },
  };
}
