import { boolFlag, durationFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

/** `top`, which etcd's tool does not have. */
export const topCommand: CommandSpec = {
  name: 'top',
  short: 'Shows which clients and prefixes keep members busy',
  long: [
    'Shows the clients of each endpoint, lagging watches, who holds leases and watches, the busiest prefixes and recent',
    "slow requests. Rates cover the last 5 to 10 seconds. TIME is the share of the member's time, and LAG is in",
    'revisions. Needs the role root.',
    '',
    'On a terminal it refreshes until you press q or Ctrl-C. Otherwise it prints one sample.',
    '',
  ].join('\n'),
  flags: [
    durationFlag('ago', 0, 'print the busiest clients of the minute that was this long ago, up to 6h'),
    durationFlag('since', 0, 'print the busiest clients from this long ago until now, up to 6h'),
    boolFlag('cluster', 'use all endpoints from the cluster member list'),
    durationFlag('interval', 2000, 'time between two refreshes'),
    boolFlag('once', 'print one complete sample, even on a terminal'),
  ],
  formats: ['json', 'simple', 'yaml'],
  load: async () => (await import('./top.ts')).top,
};
