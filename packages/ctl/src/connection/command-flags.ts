import type { ClientOptions } from '@quorate/client/raw';
import type { CommandContext } from '../command-spec.ts';

/** What suggested commands need to connect as this one did. They ask for the password. */
export function commandFlags(context: CommandContext, settings: ClientOptions): string[] {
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
