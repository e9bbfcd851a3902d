import { etcdApiVersion, etcdVersion } from '@quorate/protocol/conventions';
import { boolFlag, type FlagSpec } from '../arguments/flag-spec.ts';
import type { CommandSpec } from '../command-spec.ts';
import type { Shell } from '../completion/completion-script.ts';
import { CtlError, exitCode } from '../ctl-error.ts';

const shells: readonly Shell[] = ['bash', 'fish', 'powershell', 'zsh'];

/** `version`: prints the version of the etcd tool that ours is compatible with, after `ownLines`. */
export function versionCommand(toolName: string, etcdToolName = toolName, ownLines = ''): CommandSpec {
  return {
    name: 'version',
    short: `Prints the version of ${toolName}`,
    load:
      async () =>
      async ({ io }) =>
        io.stdout.write(`${ownLines}${etcdToolName} version: ${etcdVersion}\nAPI version: ${etcdApiVersion}\n`),
  };
}

/** `help [command]` */
export const helpCommand: CommandSpec = {
  name: 'help',
  parameters: '[command]',
  short: 'Help about any command',
  load: async () => (await import('../commands/help.ts')).help,
};

/** `options`: lists the flags that every command accepts. */
export const optionsCommand: CommandSpec = {
  name: 'options',
  short: 'Show the global command-line flags',
  load: async () => (await import('../commands/help.ts')).options,
};

/** `completion <shell>`, and the hidden command that its scripts call. */
export function completionCommands(toolName: string): CommandSpec[] {
  return [
    {
      name: 'completion',
      short: 'Generate completion script',
      long: [
        `Generate the autocompletion script for ${toolName} for the specified shell.`,
        "See each sub-command's help for details on how to use the generated script.",
      ].join('\n'),
      needsSubcommand: true,
      subcommands: shells.map((shell) => completionCommand(shell, toolName)),
    },
    {
      name: '__complete',
      short: 'Prints completions for a partial command line',
      hidden: true,
      load: async () => (await import('../completion/complete.ts')).complete,
    },
  ];
}

const noDescriptions: FlagSpec = boolFlag('no-descriptions', 'disable completion descriptions');

function completionCommand(shell: Shell, toolName: string): CommandSpec {
  const load = {
    bash: `source <(${toolName} completion bash)`,
    fish: `${toolName} completion fish | source`,
    powershell: `${toolName} completion powershell | Out-String | Invoke-Expression`,
    zsh: `source <(${toolName} completion zsh)`,
  };
  return {
    name: shell,
    short: `Generate the autocompletion script for ${shell}`,
    long: [
      `Generate the autocompletion script for the ${shell} shell.`,
      '',
      'To load completions in your current shell session:',
      '',
      `\t${load[shell]}`,
      '',
    ].join('\n'),
    flags: [noDescriptions],
    hidesFlags: shell === 'bash',
    load: async () => {
      const { completionScript } = await import('../completion/completion-script.ts');
      return async ({ args, flags, io, tool }) => {
        if (args.length > 0) throw new CtlError(exitCode.error, `accepts 1 arg(s), received ${args.length + 1}`);
        io.stdout.write(completionScript(shell, tool.name, !flags.bool('no-descriptions')));
      };
    },
  };
}
