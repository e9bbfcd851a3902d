import { boolFlag, intFlag } from '../../arguments/flag-spec.ts';
import type { CommandSpec } from '../../command-spec.ts';

/** `endpoint version`, which etcd's tool does not have. */
export const endpointVersionCommand: CommandSpec = {
  name: 'version',
  short: 'Prints the version and commit of the program that each endpoint runs',
  long: 'The columns are endpoint, ID, etcd version, Quorate version and commit. The last two are empty for etcd.\n',
  formats: ['json', 'simple', 'table', 'yaml'],
  load: async () => (await import('./endpoint-version.ts')).endpointVersion,
};

/** Commands that query each endpoint. */
export const endpointCommand: CommandSpec = {
  name: 'endpoint',
  parameters: '<subcommand>',
  short: 'Endpoint related commands',
  persistentFlags: [boolFlag('cluster', 'use all endpoints from the cluster member list')],
  subcommands: [
    {
      name: 'health',
      short: 'Checks the healthiness of endpoints specified in `--endpoints` flag',
      formats: ['fields', 'json', 'simple', 'table', 'yaml'],
      load: async () => (await import('./endpoint-health.ts')).endpointHealth,
    },
    {
      name: 'status',
      short: 'Prints out the status of endpoints specified in `--endpoints` flag',
      long: [
        'When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.',
        'The items in the lists are endpoint, ID, version, db size, is leader, is learner, raft term, raft index, raft applied index, errors.',
        '',
      ].join('\n'),
      formats: ['fields', 'json', 'simple', 'table', 'yaml'],
      load: async () => (await import('./endpoint-status.ts')).endpointStatus,
    },
    {
      name: 'hashkv',
      short: 'Prints the KV history hash for each endpoint in --endpoints',
      flags: [intFlag('rev', 0, 'maximum revision to hash (default: all revisions)')],
      formats: ['fields', 'json', 'simple', 'table', 'yaml'],
      load: async () => (await import('./endpoint-hashkv.ts')).endpointHashKv,
    },
  ],
};
