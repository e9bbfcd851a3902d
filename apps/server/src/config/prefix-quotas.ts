import { parseSize } from '@quorate/go-text';
import type { MemberOptions } from '@quorate/member';
import { ConfigError } from './config-error.ts';

/** Reads the items of `--quota-prefix`. If a prefix is repeated, the last one counts. Throws a `ConfigError`. */
export function parsePrefixQuotas(items: readonly string[]): NonNullable<MemberOptions['prefixQuotas']> {
  const limits = new Map(items.map(parseItem));
  return [...limits].map(([prefix, limitBytes]) => ({ prefix: new TextEncoder().encode(prefix), limitBytes }));
}

function parseItem(item: string): [prefix: string, limitBytes: number] {
  const refusal = (rule: string) => new ConfigError('invalid', `invalid value "${item}" for --quota-prefix: ${rule}`);
  const at = item.lastIndexOf('=');
  if (at < 0) throw refusal('write PREFIX=SIZE, like /registry/events/=500MiB');
  const prefix = item.slice(0, at).trim();
  if (prefix === '') throw refusal('the prefix is empty; --quota-backend-bytes limits all keys');
  if (prefix.endsWith('*')) throw refusal('a prefix has no wildcard; leave out the *');
  const limitBytes = parseSize(item.slice(at + 1).trim());
  if (limitBytes === undefined || limitBytes <= 0) throw refusal('the size must be above 0, like 500MiB or 4GiB');
  return [prefix, limitBytes];
}
