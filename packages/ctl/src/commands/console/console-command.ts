import { boolFlag, stringFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

export const consoleCommand: CommandSpec = {
  name: 'console',
  short: 'Serves a web console for the cluster on this machine',
  long: 'Serves a web console for the cluster until it is interrupted. Works with every etcd from 3.4 on.',
  flags: [
    stringFlag('listen', '127.0.0.1:2378', 'address to serve it on'),
    boolFlag('read-only', 'reject everything that changes the cluster'),
  ],
  load: async () => (await import('./console.ts')).serveConsole,
};
