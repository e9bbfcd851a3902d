import { type ClusterMember, clusterMember, decodeMembers, type MemberBootstrap } from '@quorate/member';
import { hasRun, type InitialSettings, isMarkedForPromotion } from '@quorate/member/internal';
import { PeerClient, type PeerHttp } from '@quorate/peer';
import type { Logger } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { ServerConfig } from '../config/server-config.ts';
import { findFounders, resolveHost } from '../discovery/find-founders.ts';
import { foundingCluster } from '../identity/member-id.ts';
import { verifyBootstrap } from '../identity/verify-bootstrap.ts';

/** Time limit for asking a running cluster for its members, in milliseconds. */
const membersTimeoutMs = 5000;

/** Time limit for asking the other founders whether this member has run before, in milliseconds; etcd's. */
const founderTimeoutMs = 1000;

/**
 * Determines how a member without data starts. A founder derives its identity from the flags and from discovery. A
 * member that was added to a running cluster gets its identity from that cluster. Rejects with a ConfigError, or with
 * an error that says what does not match.
 */
export async function bootstrapOf(given: ServerConfig, http: PeerHttp, logger: Logger): Promise<MemberBootstrap> {
  const config = await withFounders(given, logger);
  if (config.initialClusterState === 'existing') return joining(config, http, logger);
  return foundingUnlessRunning(config, http);
}

/** What the flags and discovery say, for a member that decides by itself how it starts. */
export async function initialSettingsOf(given: ServerConfig, logger: Logger): Promise<InitialSettings> {
  const config = await withFounders(given, logger);
  return { ...urlsOf(config), founding: config.initialClusterState === 'new' ? founding(config) : undefined };
}

async function withFounders(given: ServerConfig, logger: Logger): Promise<ServerConfig> {
  const config = await findFounders(given, logger);
  await verifyBootstrap(config, resolveHost);
  return config;
}

function urlsOf({ initialCluster, name: own }: ServerConfig): Omit<InitialSettings, 'founding'> {
  const others = [...initialCluster].filter(([name]) => name !== own);
  return {
    ownUrls: (initialCluster.get(own) ?? []).map((url) => url.text),
    otherUrls: others.map(([, urls]) => urls.map((url) => url.text)),
  };
}

/**
 * Does not found a cluster that is already running. A founder that lost its data would have forgotten its votes and
 * the entries it acknowledged, so the others could lose writes. Once it has been replaced, it joins as its successor.
 * Founders that do not respond have no say, because in a new cluster most of them are not running yet.
 */
async function foundingUnlessRunning(config: ServerConfig, http: PeerHttp): Promise<MemberBootstrap> {
  const bootstrap = founding(config);
  const { memberId, clusterId, members: founders } = bootstrap;
  const client = new PeerClient(http);
  const ownUrls = founders.find(({ id }) => id === memberId)?.peerUrls ?? [];
  const others = founders.filter(({ id }) => id !== memberId);
  const views = await Promise.allSettled(others.map(({ peerUrls }) => client.members(peerUrls, founderTimeoutMs)));
  let identity = bootstrap;
  for (const { value: view } of views.filter((each) => each.status === 'fulfilled')) {
    const members = decodeMembers(view.members);
    const self = members.find(({ id, peerUrls }) => id === memberId || peerUrls.some((url) => ownUrls.includes(url)));
    if (!self && view.clusterId === clusterId && members.some(hasRun)) {
      throw new Error('this member was removed from the running cluster; add it again with "member add"');
    }
    if (!self) continue;
    if (self.id === memberId || view.clusterId === clusterId || isMarkedForPromotion(self.id)) {
      requireNeverStarted(self, config);
      if (self.id !== memberId) identity = { ...view, state: 'existing', memberId: self.id, members };
    } else if (!hasRun(self)) {
      throw new Error('this member was added to a running cluster; start it with --initial-cluster-state=existing');
    }
  }
  return identity;
}

function requireNeverStarted(member: ClusterMember, { walDir }: ServerConfig): void {
  if (!hasRun(member)) return;
  throw new Error(
    `member ${hexId(member.id)} has already been bootstrapped, but there is no log in ${walDir}; use the right ` +
      `directory, or run "quoratectl member replace ${member.name}" and start it with an empty one`,
  );
}

/**
 * The same for a member that has data. The result only matters if a founder crashed before its first entries were
 * written: it then starts again in the same way.
 */
export function bootstrapOfRestart(config: ServerConfig, logger: Logger): MemberBootstrap {
  if (config.discovery?.by === 'service') {
    const fields = { 'wal-dir': config.walDir };
    logger.warn('discovery token is ignored since cluster already initialized; valid logs are found', fields);
  }
  if (config.initialClusterState === 'existing' || !config.initialCluster.has(config.name)) {
    return { state: 'existing', memberId: 0n, clusterId: 0n, members: [] };
  }
  return founding(config);
}

function founding(config: ServerConfig): MemberBootstrap {
  const { clusterId, members } = foundingCluster(config.initialCluster, config.initialClusterToken);
  const self = members.find(({ name }) => name === config.name);
  if (!self) throw new Error(`couldn't find local name "${config.name}" in the initial cluster configuration`);
  return {
    state: 'new',
    memberId: self.id,
    clusterId,
    members: members.map(({ id, name, peerUrls }) => clusterMember({ id, name, peerUrls })),
  };
}

async function joining(config: ServerConfig, http: PeerHttp, logger: Logger): Promise<MemberBootstrap> {
  const { ownUrls: own, otherUrls } = urlsOf(config);
  const { clusterId, members, fingerprint } = await existingCluster(otherUrls, http, logger);
  const self = members.find((member) => member.peerUrls.some((url) => own.includes(url)));
  // A successor starts with the flags of the member that it replaces, and the cluster may have changed since.
  if (!self || !isMarkedForPromotion(self.id)) requireSameMembers(config, members);
  if (!self) {
    throw new Error(
      `the running cluster has no member with the peer URLs ${own.join(',')}; add this one first with "member add"`,
    );
  }
  requireNeverStarted(self, config);
  return { state: 'existing', memberId: self.id, clusterId, members, fingerprint };
}

async function existingCluster(
  urlLists: readonly (readonly string[])[],
  http: PeerHttp,
  logger: Logger,
): Promise<{ clusterId: bigint; members: ClusterMember[]; fingerprint: string | undefined }> {
  const client = new PeerClient(http);
  for (const urls of urlLists) {
    try {
      const { clusterId, members, fingerprint } = await client.members(urls, membersTimeoutMs);
      const known = decodeMembers(members);
      if (known.length > 0) return { clusterId, members: known, fingerprint };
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
function requireSameMembers(config: ServerConfig, members: readonly ClusterMember[]): void {
  if (members.length !== config.initialCluster.size) {
    throw new Error(
      `error validating peerURLs: member count is unequal (--initial-cluster names ${config.initialCluster.size}, the running ` +
        `cluster has ${members.length}); run "member add" first, and set --initial-cluster to what it prints`,
    );
  }
  for (const [name, urls] of config.initialCluster) {
    const known = members.some((member) => urls.every((url) => member.peerUrls.includes(url.text)));
    if (!known)
      throw new Error(`error validating peerURLs: no member of the running cluster has the URLs of "${name}"`);
  }
}
