import { shellWord } from '@quorate/ports/internal';
import { type ClusterView, endpointOf, type MemberView } from './cluster-view.ts';

/** A command of `quoratectl` for the cluster, or for the member with this endpoint. */
export function quoratectl(view: ClusterView, command: string, endpoint = endpointOf(view)): string {
  const flags = [...(endpoint === undefined ? [] : ['--endpoints', endpoint]), ...(view.commandFlags ?? [])];
  return ['quoratectl', ...flags.map(shellWord), command].join(' ');
}

/** The flags with which an added member joins. The cluster does not know its name yet, so NAME stands for it. */
export function joinFlags(peerUrls: readonly string[], members: readonly MemberView[]): string {
  const all = [...members.filter(({ name }) => name !== ''), { name: 'NAME', peerUrls }];
  const cluster = all.flatMap((each) => each.peerUrls.map((url) => `${each.name}=${url}`)).join(',');
  return `--initial-cluster-state existing --initial-cluster ${shellWord(cluster)} --initial-advertise-peer-urls ${shellWord(peerUrls.join(','))}`;
}

/** Replaces the login among the flags of a suggested command. */
export function withUser(flags: readonly string[], user: string): string[] {
  return [...flags.filter((flag, at) => flag !== '--user' && flags[at - 1] !== '--user'), '--user', user];
}
