import type { ClientOptions } from '@quorate/client/raw';
import type { CommandWords } from '@quorate/diagnosis';
import { variableOf } from '../arguments/flags-from-environment.ts';
import type { CommandContext } from '../command-spec.ts';

/** What suggested commands need to connect as this one did. They ask for the password. */
export function commandWords(context: CommandContext, settings: ClientOptions): CommandWords {
  const commandFlags = flagsOf(context, settings);
  return { commandPrefix: prefixOf(context, commandFlags), commandFlags };
}

function flagsOf(context: CommandContext, settings: ClientOptions): string[] {
  const { flags } = context;
  const { credentials } = settings;
  return [
    ...['cacert', 'cert', 'key'].flatMap((name) =>
      flags.string(name) === '' ? [] : [`--${name}`, flags.string(name)],
    ),
    ...(flags.bool('insecure-skip-tls-verify') ? ['--insecure-skip-tls-verify'] : []),
    ...(credentials !== undefined && 'username' in credentials ? ['--user', credentials.username] : []),
  ];
}

/**
 * What a suggested command with `--endpoints`, these flags and perhaps `-w` begins with. A flag beside its variable is
 * refused, and discovery would replace the endpoints.
 */
function prefixOf({ io, tool }: CommandContext, flags: readonly string[]): string[] {
  const names = flags.filter((word) => word.startsWith('--')).map((word) => word.slice(2));
  const variables = ['endpoints', 'discovery-srv', 'discovery-srv-name', 'write-out', ...names]
    .map((name) => variableOf(tool.environmentPrefix ?? '', name))
    .filter((variable) => io.env[variable] !== undefined);
  return variables.length === 0 ? [] : ['env', ...variables.flatMap((variable) => ['-u', variable])];
}
