import { shellWord } from '@quorate/go-text';
import { type ClusterView, endpointOf } from './cluster-view.ts';

/** A command of `quoratectl` for the cluster, or for the member with this endpoint. */
export function quoratectl(view: ClusterView, command: string, endpoint = endpointOf(view)): string {
  const flags = [...(endpoint === undefined ? [] : ['--endpoints', endpoint]), ...(view.commandFlags ?? [])];
  return [...(view.commandPrefix ?? []), 'quoratectl', ...flags.map(shellWord), command].join(' ');
}

/** Replaces the login among the flags of a suggested command. */
export function withUser(flags: readonly string[], user: string): string[] {
  return [...flags.filter((flag, at) => flag !== '--user' && flags[at - 1] !== '--user'), '--user', user];
}
