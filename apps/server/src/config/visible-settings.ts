import type { ServerConfig } from './server-config.ts';
import { withoutSecrets } from './without-secrets.ts';

/** The settings whose text is a secret. `authToken` is not: it is the kind of token, and the names of files. */
const secretSetting = /password|secret|^(token|initialClusterToken|username)$/i;

/** The settings in effect as JSON, without secrets. */
export function visibleSettings(config: ServerConfig): string {
  return JSON.stringify(config, visible, 2);
}

function visible(name: string, value: unknown): unknown {
  if (typeof value === 'string') return value !== '' && secretSetting.test(name) ? '…' : withoutSecrets(value);
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Map) return Object.fromEntries(value);
  if (value instanceof Set) return [...value];
  if (value instanceof Uint8Array) return Buffer.from(value).toString();
  return value;
}
