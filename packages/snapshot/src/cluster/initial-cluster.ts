import { checkUrl, portMax, splitList, splitNamedList } from '@quorate/go-text';
import { SnapshotError } from '../snapshot-error.ts';
import { type ClusterMember, clusterMember, memberIdFromPeerUrls } from './cluster-member.ts';

/**
 * Parses the members in `--initial-cluster` (`name=url,name=url,…`, with a name repeated for each of its URLs). Returns
 * them in ascending order of their ids. Throws `invalid-option` with etcd's texts.
 */
export function parseInitialCluster(text: string, clusterToken: string): ClusterMember[] {
  const members = [...splitNamedList(text)].map(([name, urls]) => {
    const peerUrls = urls.map(checkedUrl).sort();
    return clusterMember({ id: memberIdFromPeerUrls(peerUrls, clusterToken), name, peerUrls });
  });
  checkDistinct(members);
  return members.sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Parses a comma-separated list of URLs, checks them and returns them sorted. */
export function parsePeerUrls(text: string): string[] {
  return splitList(text).map(checkedUrl).sort();
}

/** Finds the member to restore, and checks that its advertised URLs match those of the initial cluster. */
export function findLocalMember(
  members: readonly ClusterMember[],
  name: string,
  advertisedPeerUrls: readonly string[],
): ClusterMember {
  const local = members.find((member) => member.name === name);
  if (local === undefined) {
    throw invalid(`couldn't find local name ${JSON.stringify(name)} in the initial cluster configuration`);
  }
  const advertised = advertisedPeerUrls.toSorted();
  const differing = local.peerUrls.findIndex((url, at) => url !== advertised[at]);
  if (differing < 0 && local.peerUrls.length === advertised.length) return local;
  const missing = local.peerUrls.filter((url) => !advertised.includes(url));
  const has = (missing.length > 0 ? missing : local.peerUrls).map((url) => `${name}=${url}`).join(',');
  const why =
    local.peerUrls.length === advertised.length
      ? `resolved urls: "${advertised[differing]}" != "${local.peerUrls[differing]}"`
      : `len(${quoted(advertised)}) != len(${quoted(local.peerUrls)})`;
  throw invalid(
    `--initial-cluster has ${has} but missing from --initial-advertise-peer-urls=${advertised.join(',')} (${why})`,
  );
}

function checkedUrl(text: string): string {
  // A slash at the end is no path, but etcd would stop at it.
  const url = checkUrl(text.replace(/(?<=^https?:\/\/[^/]+)\/$/i, ''), invalid);
  if (url.port > portMax) throw invalid(`URL must not have a port above ${portMax}: ${text}`);
  return url.text;
}

function checkDistinct(members: readonly ClusterMember[]): void {
  const urls = members.flatMap(({ peerUrls }) => peerUrls);
  if (new Set(urls).size === urls.length) return;
  const all = members
    .flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`))
    .sort()
    .join(',');
  throw invalid(`initial cluster ${all} has duplicate url`);
}

function quoted(urls: readonly string[]): string {
  return `[${urls.map((url) => `"${url}"`).join(' ')}]`;
}

function invalid(message: string): SnapshotError {
  return new SnapshotError('invalid-option', message);
}
