import { type ClusterView, endpointOf, type MemberView } from './cluster-view.ts';

/** A command of `quoratectl` for the cluster, or for the member with this endpoint. */
export function quoratectl(view: ClusterView, command: string, endpoint = endpointOf(view)): string {
  const flags = [...(endpoint === undefined ? [] : ['--endpoints', endpoint]), ...(view.commandFlags ?? [])];
  return ['quoratectl', ...flags.map(quoted), command].join(' ');
}

/** The command that starts a member after it was added to the cluster, to be run on its machine. */
export function startCommand(peerUrls: readonly string[], members: readonly MemberView[]): string {
  const started = members.filter((each) => each.name !== '');
  let number = started.length + 1;
  while (started.some((each) => each.name === `m${number}`)) number++;
  const name = `m${number}`;
  const all = [...started, { name, peerUrls }].flatMap((each) => each.peerUrls.map((url) => `${each.name}=${url}`));
  const own = quoted(peerUrls.join(','));
  const client = quoted(clientUrlFor(peerUrls[0] ?? '', started));
  return [
    `quorate --name ${name} --initial-cluster-state existing --initial-cluster ${quoted(all.join(','))}`,
    `--listen-peer-urls ${own} --initial-advertise-peer-urls ${own}`,
    `--listen-client-urls ${client} --advertise-client-urls ${client}`,
  ].join(' ');
}

/** The ports of a member are as far apart as those of the others, or by convention 2379 and 2380. */
function clientUrlFor(peerUrl: string, [first]: readonly MemberView[]): string {
  const [clientPort, peerPort] = [first?.clientUrls[0], first?.peerUrls[0]].map(portOf);
  const distance = clientPort !== undefined && peerPort !== undefined ? clientPort - peerPort : -1;
  return peerUrl.replace(/:(\d+)\/?$/, (_, port) => `:${Number(port) + distance}`);
}

function portOf(url = ''): number | undefined {
  const port = /:(\d+)\/?$/.exec(url)?.[1];
  return port === undefined ? undefined : Number(port);
}

/** Quotes an argument for a shell, if necessary. Names of members can contain any character. */
export function quoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
