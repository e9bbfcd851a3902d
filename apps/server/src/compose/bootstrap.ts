import { type ClusterMember, clusterMember, decodeMembers, type MemberBootstrap } from '@quorate/member';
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
  const config = await findFounders(given, logger);
  await verifyBootstrap(config, resolveHost);
  if (config.initialClusterState === 'existing') return joining(config, http, logger);
  const bootstrap = founding(config);
  await requireFirstStart(bootstrap, http);
  return bootstrap;
}

/**
 * Refuses to found a cluster that is already running. A founder that lost its data would have forgotten its votes and
 * the entries it acknowledged, so the others could lose writes. Founders that do not respond have no say, because in a
 * new cluster most of them are not running yet.
 */
async function requireFirstStart({ memberId, members }: MemberBootstrap, http: PeerHttp): Promise<void> {
  const client = new PeerClient(http);
  const ownUrls = members.find(({ id }) => id === memberId)?.peerUrls ?? [];
  const others = members.filter(({ id }) => id !== memberId);
  const views = await Promise.allSettled(others.map(({ peerUrls }) => client.members(peerUrls, founderTimeoutMs)));
  const known = views.flatMap((view) => (view.status === 'fulfilled' ? decodeMembers(view.value.members) : []));
  for (const member of known) {
    if (member.id === memberId) requireNeverStarted(member);
    else if (!hasStarted(member) && member.peerUrls.some((url) => ownUrls.includes(url))) {
      throw new Error('this member was added to a running cluster; start it with --initial-cluster-state=existing');
    }
  }
}

/** Members publish their client URLs when they join. */
function hasStarted({ clientUrls }: ClusterMember): boolean {
  return clientUrls.length > 0;
}

function requireNeverStarted(member: ClusterMember): void {
  if (!hasStarted(member)) return;
  const id = hexId(member.id);
  throw new Error(
    `member ${id} has already been bootstrapped, but its data directory is empty; use the right directory, or ` +
      `replace the member: "member remove ${id}", "member add", then start it with --initial-cluster-state=existing`,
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
  const own = [...(config.initialCluster.get(config.name) ?? [])].map((url) => url.text);
  const others = [...config.initialCluster].filter(([name]) => name !== config.name);
  const { clusterId, members, fingerprint } = await existingCluster(
    others.map(([, urls]) => urls.map((url) => url.text)),
    http,
    logger,
  );
  requireSameMembers(config, members);
  const self = members.find((member) => member.peerUrls.some((url) => own.includes(url)));
  if (!self) {
    throw new Error(
      `the running cluster has no member with the peer URLs ${own.join(',')}; add this one first with "member add"`,
    );
  }
  requireNeverStarted(self);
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
