import { shellWord } from '@quorate/go-text';
import { ConfChange } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { membershipChangeOf } from '../../state/cluster/membership.ts';
import { hasRun, isMarkedForPromotion } from '../../state/cluster/successor.ts';
import type { BootedLog } from '../boot-log.ts';
import { decodeOrigin } from '../origin.ts';
import type { ClusterView, InitialCluster, Joiner, JoinPeers, MarkerFile, MemberBootstrap } from './joiner.ts';
import { selfIn } from './report-on.ts';

/** Time limit for asking a running cluster for its members, in milliseconds. */
export const membersTimeoutMs = 5000;

/** Time limit for asking the other founders whether this member has run before, in milliseconds; etcd's. */
const founderTimeoutMs = 1000;

/**
 * Determines how a member without data starts. A founder derives its identity from the flags and from discovery. A
 * member that was added to a running cluster gets its identity from that cluster. Rejects with an error that says what
 * does not match.
 */
export async function bootstrapOf(joiner: Joiner, initial: InitialCluster, walDirectory: string) {
  const { founding } = initial;
  if (!founding) return joining(joiner, initial, walDirectory);
  return foundingUnlessRunning(joiner, founding, walDirectory, await callersOf(joiner, initial));
}

/** The peer URLs of those who call a member whose flags name only itself, as do those of a grown cluster's first. */
export async function callersOf({ callers }: Joiner, { founding }: InitialCluster): Promise<MarkerFile['otherUrls']> {
  if (founding?.members.length !== 1) return [];
  await callers.arrived();
  return callers.list().map(({ urls }) => urls);
}

/** Whether a cluster began with data. An empty member cannot be one of its founders, and can only join it. */
export function isRestored(view: ClusterView): boolean {
  return decodeOrigin(view).kind === 'restored';
}

/** The peer URLs of the member with this name, and of each other one. */
export function urlsOf(own: string, { members }: InitialCluster) {
  const otherUrls = [...members].filter(([name]) => name !== own).map(([, urls]) => urls);
  return { ownUrls: members.get(own) ?? [], otherUrls };
}

/**
 * Joins the cluster of this view, and no other that has its ids. A restore by etcdutl leaves no fingerprint in the log,
 * so until that cluster's origin has an id, only its data tells it apart.
 */
export function asMemberOf(view: ClusterView, memberId: bigint): MemberBootstrap {
  const { id, data } = decodeOrigin(view);
  return { ...view, state: 'existing', memberId, fingerprint: view.fingerprint ?? (id ? undefined : data) };
}

/** The view of a member that runs. */
export async function viewOf(peers: JoinPeers, urls: readonly string[], timeoutMs: number): Promise<ClusterView> {
  const view = await peers.view(urls, timeoutMs);
  if (view === 'founding') throw new Error('the member waits for the other founders');
  return view;
}

/**
 * Does not found a cluster that is already running. A founder that lost its data would have forgotten its votes and
 * the entries it acknowledged, so the others could lose writes. Once it has been replaced, it joins as its successor.
 * Founders that do not respond have no say, because in a new cluster most of them are not running yet.
 */
async function foundingUnlessRunning(
  { peers }: Joiner,
  founding: MemberBootstrap,
  walDirectory: string,
  callerUrls: MarkerFile['otherUrls'],
  timeoutMs = founderTimeoutMs,
): Promise<MemberBootstrap> {
  const { memberId, clusterId, members: founders } = founding;
  const ownUrls = founders.find(({ id }) => id === memberId)?.peerUrls ?? [];
  const others = [...founders.flatMap(({ id, peerUrls }) => (id === memberId ? [] : [peerUrls])), ...callerUrls];
  const views = await Promise.allSettled(others.map((urls) => viewOf(peers, urls, timeoutMs)));
  let identity = founding;
  for (const { value: view } of views.filter((each) => each.status === 'fulfilled')) {
    const { members } = view;
    const self = members.find(({ id, peerUrls }) => id === memberId || peerUrls.some((url) => ownUrls.includes(url)));
    if (!self && view.clusterId === clusterId && members.some(hasRun)) {
      throw new Error('this member was removed from the running cluster; add it again with "member add"');
    }
    if (!self) continue;
    const isClaimed = callerUrls.length > 0 || isRestored(view);
    if (isClaimed || self.id === memberId || view.clusterId === clusterId || isMarkedForPromotion(self.id)) {
      requireNeverStarted(self, walDirectory);
      if (isClaimed || self.id !== memberId) identity = asMemberOf(view, self.id);
    } else if (!hasRun(self)) {
      throw new Error('this member was added to a running cluster; start it with --initial-cluster-state=existing');
    }
  }
  return identity;
}

/** Asks again, and more patiently, for a founder whose log has only its first entries. Undefined if it keeps its id. */
export async function successorOfFounder(joiner: Joiner, log: BootedLog): Promise<MemberBootstrap | undefined> {
  const changes = log.entries.map(({ data }) => membershipChangeOf(ConfChange.decode(data)));
  const members = changes.flatMap((change) => (change.kind === 'add' ? [change.member] : []));
  const founding = { state: 'new', memberId: log.memberId, clusterId: log.clusterId, members } as const;
  // Whatever else is wrong, the running member finds it out.
  const identity = await foundingUnlessRunning(joiner, founding, '', [], membersTimeoutMs).catch(noSuccessor(joiner));
  return identity?.memberId === log.memberId ? undefined : identity;
}

/** The new member that has the URLs of a removed one in its cluster, whatever else the flags say. */
export async function successorOfRemoved(joiner: Joiner, log: BootedLog): Promise<MemberBootstrap | undefined> {
  const find = async () => joining(joiner, await joiner.initialCluster(), '', true);
  const found = await find().catch(noSuccessor(joiner));
  return found?.clusterId === log.clusterId && found.memberId !== log.memberId ? found : undefined;
}

/** The member goes on with its own files, so only this line says why it has not joined under a new id. */
function noSuccessor({ logger }: Joiner) {
  return (error: unknown): undefined => {
    logger.warn('found no new member with the peer URLs of this one; keeping its id', { error: String(error) });
  };
}

/** `walDirectory` is empty if this member has a log, and only looks for a successor. */
function requireNeverStarted(member: ClusterMember, walDirectory: string): void {
  if (!hasRun(member)) return;
  const problem = `member ${hexId(member.id)} has already been bootstrapped`;
  if (walDirectory === '') throw new Error(problem);
  throw new Error(
    `${problem}, but there is no log in ${walDirectory}; use the right ` +
      `directory, or run "quoratectl member replace ${shellWord(member.name)}" and start it with an empty one`,
  );
}

/** This member's URLs as the cluster spells them. One side may have a name where the other has its address. */
export async function ownUrlsIn(
  views: readonly ClusterView[],
  own: readonly string[],
  others: MarkerFile['otherUrls'],
  peers: JoinPeers,
): Promise<readonly string[]> {
  const known = views.flatMap(({ members }) => members.flatMap(({ peerUrls }) => peerUrls));
  if (peers.respell === undefined || known.length === 0 || own.some((url) => known.includes(url))) return own;
  return (await peers.respell([...own, ...others.flat()], known)).slice(0, own.length);
}

async function joining(joiner: Joiner, initial: InitialCluster, walDirectory: string, isSuccessor = false) {
  const { peers } = joiner;
  const { ownUrls, otherUrls } = urlsOf(joiner.name, initial);
  const view = await existingCluster(otherUrls, joiner);
  const own = await ownUrlsIn([view], ownUrls, otherUrls, peers);
  const self = selfIn(view, own);
  // A successor starts with the flags of the member that it replaces, and the cluster may have changed since.
  if (!self || !(isSuccessor || isMarkedForPromotion(self.id))) await requireSameMembers(initial, view.members, peers);
  if (!self) {
    throw new Error(
      `the running cluster has no member with the peer URLs ${own.join(',')}; add this one first with "member add"`,
    );
  }
  requireNeverStarted(self, walDirectory);
  return asMemberOf(view, self.id);
}

async function existingCluster(urlLists: MarkerFile['otherUrls'], { peers, logger }: Joiner): Promise<ClusterView> {
  // The first lookup of a name takes the whole time if a DNS server is dead.
  for (const urls of [...urlLists, ...urlLists]) {
    try {
      const view = await viewOf(peers, urls, membersTimeoutMs);
      if (view.members.length > 0) return view;
      logger.warn('a member does not know the running cluster yet', { urls });
    } catch (error) {
      logger.warn('failed to get the members of the running cluster', { urls, error: String(error) });
    }
  }
  throw new Error(
    'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs; to join a cluster, start its other members first; to create a cluster, set --initial-cluster-state to new',
  );
}

/**
 * The members in the flags must be exactly those of the running cluster; otherwise the new member would talk to
 * strangers.
 */
async function requireSameMembers(
  { members: named }: InitialCluster,
  members: readonly ClusterMember[],
  peers: JoinPeers,
): Promise<void> {
  if (members.length !== named.size) {
    throw new Error(
      `error validating peerURLs: member count is unequal (--initial-cluster names ${named.size}, the running ` +
        `cluster has ${members.length}); run "member add" first, and set --initial-cluster to what it prints`,
    );
  }
  const given = [...named.values()].flat();
  const listed = members.flatMap(({ peerUrls }) => peerUrls);
  const spelled = (await peers.respell?.(given, listed)) ?? given;
  for (const [name, urls] of named) {
    const known = members.some(({ peerUrls }) =>
      urls.every((url) => peerUrls.includes(spelled[given.indexOf(url)] ?? url)),
    );
    if (!known)
      throw new Error(`error validating peerURLs: no member of the running cluster has the URLs of "${name}"`);
  }
}
