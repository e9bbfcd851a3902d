import { shellWord } from '@quorate/go-text';
import { type ClusterView, endpointOf } from './cluster-view.ts';

/** What suggested commands need to connect as the user has. */
export type CommandWords = Required<Pick<ClusterView, 'commandFlags' | 'commandPrefix'>>;

/** A command of `quoratectl` for the cluster, or for the member with this endpoint. */
export function quoratectl(view: ClusterView, command: string, endpoint = endpointOf(view)): string {
  return commandWith(view, command, endpoint);
}

/** The same for a caller that has no view of the cluster. */
export function commandWith(words: Partial<CommandWords>, command: string, endpoint: string | undefined): string {
  const flags = [...(endpoint === undefined ? [] : ['--endpoints', endpoint]), ...(words.commandFlags ?? [])];
  // Without an endpoint, only the variables lead to the right cluster.
  const prefix = endpoint === undefined ? [] : (words.commandPrefix ?? []);
  return [...prefix, 'quoratectl', ...flags.map(shellWord), command].join(' ');
}

/** Replaces the login among the flags of a suggested command. */
export function withUser(flags: readonly string[], user: string): string[] {
  return [...flags.filter((flag, at) => flag !== '--user' && flags[at - 1] !== '--user'), '--user', user];
}
