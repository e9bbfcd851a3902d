import { boolFlag } from '../arguments/flag-spec.ts';
import type { CommandSpec } from '../command-spec.ts';

/** `cluster`: names for clusters, with what it takes to reach them. etcd's tools have nothing like it. */
export const clusterCommand: CommandSpec = {
  name: 'cluster',
  short: 'Saves how clusters are reached, and chooses one of them',
  needsSubcommand: true,
  subcommands: [
    {
      name: 'list',
      short: 'Lists the saved clusters',
      formats: ['json', 'simple', 'table', 'yaml'],
      load: async () => (await import('./change-clusters.ts')).listClusters,
    },
    {
      name: 'save',
      parameters: '<name>',
      short: 'Saves the flags for connecting, such as --endpoints, --cacert and --user, under a name',
      load: async () => (await import('./change-clusters.ts')).saveCluster,
    },
    {
      name: 'use',
      parameters: '[name]',
      short: 'Lets commands talk to a saved cluster unless they are told otherwise',
      flags: [boolFlag('none', 'talk to none of them')],
      completes: ['clusters'],
      load: async () => (await import('./change-clusters.ts')).useCluster,
    },
    {
      name: 'remove',
      parameters: '<name>',
      short: 'Forgets a saved cluster',
      completes: ['clusters'],
      load: async () => (await import('./change-clusters.ts')).removeCluster,
    },
  ],
};
