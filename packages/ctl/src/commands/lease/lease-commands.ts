import { boolFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

/** Commands for leases. */
export const leaseCommand: CommandSpec = {
  name: 'lease',
  parameters: '<subcommand>',
  short: 'Lease related commands',
  subcommands: [
    {
      name: 'grant',
      parameters: '<ttl>',
      short: 'Creates leases',
      load: async () => (await import('./lease.ts')).grant,
    },
    {
      name: 'revoke',
      parameters: '<leaseID>',
      completes: ['leases'],
      short: 'Revokes leases',
      load: async () => (await import('./lease.ts')).revoke,
    },
    {
      name: 'timetolive',
      parameters: '<leaseID> [options]',
      completes: ['leases'],
      short: 'Get lease information',
      flags: [boolFlag('keys', 'Get keys attached to this lease')],
      load: async () => (await import('./lease.ts')).timeToLive,
    },
    {
      name: 'list',
      short: 'List all active leases',
      load: async () => (await import('./lease.ts')).list,
    },
    {
      name: 'keep-alive',
      parameters: '[options] <leaseID>',
      completes: ['leases'],
      short: 'Keeps leases alive (renew)',
      flags: [boolFlag('once', 'Resets the keep-alive time to its original value and cobrautl.Exits immediately')],
      load: async () => (await import('./keep-alive.ts')).keepAlive,
    },
  ],
};

/** `lease prune`, which etcd's tool does not have. */
export const leasePruneCommand: CommandSpec = {
  name: 'prune',
  parameters: '<client>',
  short: "Revokes a client's leases that have no keys",
  long: [
    'Revokes the leases without keys that were granted to a client, on all members. Name the client as `top` shows it: by',
    'its host and port, its host, its user or its certificate. Needs the role root.',
    '',
  ].join('\n'),
  flags: [boolFlag('dry-run', 'Count the leases, and revoke nothing')],
  formats: ['simple'],
  load: async () => (await import('./lease-prune.ts')).leasePrune,
};
