import { isDenied, missingNetworkFlags, needsFlags } from '@quorate/go-net';
import { ConfigError } from '../config/config-error.ts';

/** Throws a ConfigError if Node's `--permission` keeps a member from running. */
export function requirePermissions(isInMemory: boolean): void {
  if (process.permission === undefined) return;
  if (!isInMemory) {
    throw new ConfigError(
      'invalid',
      "a member with a data directory cannot run under Node's --permission, which disables fsync whatever it allows: start Node without --permission and --permission-audit",
    );
  }
  const flags = [...missingNetworkFlags(), ...(isDenied('addon') ? ['--allow-addons'] : [])];
  if (flags.length > 0) throw new ConfigError('invalid', needsFlags('a member', flags));
}
