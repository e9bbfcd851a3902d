import { isIP } from 'node:net';

/** What a lookup reads. If it went on without them, it would ask the wrong servers. */
const nameFiles = process.platform === 'linux' ? ['/etc/hosts', '/etc/nsswitch.conf', '/etc/resolv.conf'] : [];

/** Whether Node's `--permission` denies a scope. With `--permission-audit`, Node says so too, and denies nothing. */
export function isDenied(scope: 'net' | 'addon' | 'fs.read', path?: string): boolean {
  if (process.permission?.has(scope, path) !== false) return false;
  return ![...process.execArgv, process.env.NODE_OPTIONS].join().includes('--permission-audit');
}

/**
 * The flags that Node's `--permission` lacks to listen, and to connect to these hosts. Without them, connections fail
 * as if the network were down, and are tried again.
 */
export function missingNetworkFlags(hosts: readonly string[] = []): string[] {
  const looksUp = hosts.some((host) => host !== '' && isIP(host) === 0 && !/^localhost\.?$/i.test(host));
  const files = looksUp ? nameFiles.filter((path) => isDenied('fs.read', path)) : [];
  return [...(isDenied('net') ? ['--allow-net'] : []), ...files.map((path) => `--allow-fs-read=${path}`)];
}

/** The message for flags that are missing. */
export function needsFlags(what: string, flags: readonly string[]): string {
  return `under Node's --permission, ${what} needs ${flags.join(' ')}`;
}
