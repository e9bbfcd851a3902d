import type { IncomingHttpHeaders } from 'node:http';
import {
  clusterVersionOf,
  compareVersions,
  formatVersion,
  hexId,
  parseHexId,
  parseVersion,
  wantedEtcd,
} from '@quorate/protocol/conventions';
import { PeerError } from '../peer-error.ts';

/** No fingerprint and no origin has more characters. A sender must not be able to fill the log. */
const fingerprintLengthMax = 127;
const originLengthMax = 300;

/** How a member identifies itself to its peers. */
export interface PeerIdentity {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** The etcd version whose behaviour this member has, `3.7.1`. */
  readonly serverVersion: string;
  /** The oldest version that it can work with, `3.0.0`. */
  readonly minClusterVersion: string;
  /** The URLs at which its peers reach it. A receiver that does not know this member yet learns them from here. */
  readonly peerUrls: readonly string[];
  /** The kinds of log entries that it can apply, besides those that every member can. */
  readonly entryKinds?: readonly string[];
  /** The fingerprint of the data that its log begins with, if that is known. It is all that Quorate 0.4 compares. */
  readonly fingerprint?: string | undefined;
  /** Where its cluster's data comes from. Members of different origins may have the same ids. It can change. */
  readonly origin?: string | undefined;
}

/** What a member shows of its origin. etcd shows nothing. */
export type ShownOrigin = Pick<PeerIdentity, 'fingerprint' | 'origin'>;

/** Why a member that shows this must be refused, if it must. Without an id, only the origins are compared. */
export type OriginRefusal = (id: bigint | undefined, shown: ShownOrigin) => string | undefined;

/** The headers with an origin, for requests and responses. etcd ignores them. */
export function originHeaders({ fingerprint, origin }: ShownOrigin): Record<string, string> {
  return {
    ...(fingerprint !== undefined && { 'X-Quorate-Fingerprint': fingerprint }),
    ...(origin !== undefined && { 'X-Quorate-Origin': origin }),
  };
}

export function shownOrigin(headers: IncomingHttpHeaders): ShownOrigin {
  const fingerprint = headerOf(headers, 'x-quorate-fingerprint')?.slice(0, fingerprintLengthMax);
  const origin = headerOf(headers, 'x-quorate-origin')?.slice(0, originLengthMax);
  return { ...(fingerprint && { fingerprint }), ...(origin && { origin }) };
}

/** The headers of every request to a peer. */
export function requestHeaders(identity: PeerIdentity): Record<string, string> {
  return {
    'X-Etcd-Cluster-ID': hexId(identity.clusterId),
    'X-Server-From': hexId(identity.memberId),
    'X-Server-Version': identity.serverVersion,
    'X-Min-Cluster-Version': identity.minClusterVersion,
    'X-PeerURLs': identity.peerUrls.join(','),
    ...originHeaders(identity),
  };
}

/** The headers of a request for a stream, which a member sends whenever it connects. etcd ignores the last one. */
export function streamHeaders(identity: PeerIdentity, peerId: bigint): Record<string, string> {
  return {
    ...requestHeaders(identity),
    'X-Raft-To': hexId(peerId),
    'X-Quorate-Entries': (identity.entryKinds ?? []).join(','),
  };
}

/** The kinds of entries that a request for a stream announces; `etcd` if it lacks the header. */
export function announcedKinds(headers: IncomingHttpHeaders): ReadonlySet<string> | 'etcd' {
  const announced = headerOf(headers, 'x-quorate-entries');
  return announced === undefined ? 'etcd' : new Set(announced.split(',').filter((kind) => kind.length > 0));
}

/** If a sender runs an etcd that applies writes which we refuse: its version, and the first that does not. */
export function outdatedEtcd(
  headers: IncomingHttpHeaders,
): { readonly version: string; readonly wanted: string } | undefined {
  const parsed = parseVersion(headerOf(headers, 'x-server-version') ?? '');
  if (!parsed || announcedKinds(headers) !== 'etcd') return undefined;
  const version = formatVersion(parsed);
  const wanted = wantedEtcd(version);
  return wanted === undefined ? undefined : { version, wanted };
}

function headerOf(headers: IncomingHttpHeaders, name: string): string | undefined {
  const value = headers[name];
  return Array.isArray(value) ? value[0] : value;
}

/** The member that sent a request; undefined if the headers do not say. */
export function senderOf(headers: IncomingHttpHeaders): bigint | undefined {
  return parseHexId(headerOf(headers, 'x-server-from') ?? '');
}

/** The cluster that a request or response names. */
export function clusterOf(headers: IncomingHttpHeaders): bigint | undefined {
  return parseHexId(headerOf(headers, 'x-etcd-cluster-id') ?? '');
}

/** The peer URLs that a sender gives for itself. */
export function senderUrls(headers: IncomingHttpHeaders): string[] {
  return (headerOf(headers, 'x-peerurls') ?? '').split(',').filter((url) => url.length > 0);
}

/** The member that a stream request is addressed to. */
export function addresseeOf(headers: IncomingHttpHeaders): bigint | undefined {
  return parseHexId(headerOf(headers, 'x-raft-to') ?? '');
}

/** Whether a request or answer comes from this cluster; false if it names none. */
export function isSameCluster(headers: IncomingHttpHeaders, clusterId: bigint): boolean {
  return headerOf(headers, 'x-etcd-cluster-id') === hexId(clusterId);
}

/** Whether a version is older than another, patches aside; text that is no version counts as older. */
function isOlder(text: string, than: string): boolean {
  const [version, other] = [parseVersion(text), parseVersion(than)];
  return !version || !other || compareVersions(clusterVersionOf(version), clusterVersionOf(other)) < 0;
}

/**
 * Whether two members can work together. Each supports a range from its oldest cluster version to its own version, and
 * the two ranges must overlap. Members running etcd 2.0 send no versions.
 */
export function isCompatible(headers: IncomingHttpHeaders, identity: PeerIdentity): boolean {
  const remote = headerOf(headers, 'x-server-version') ?? '2.0.0';
  const remoteMin = headerOf(headers, 'x-min-cluster-version') ?? '2.0.0';
  return !isOlder(remote, identity.minClusterVersion) && !isOlder(identity.serverVersion, remoteMin);
}

/** Throws a PeerError if the peer's version is not compatible or it belongs to another cluster. */
export function requireCompatible(headers: IncomingHttpHeaders, identity: PeerIdentity): void {
  if (!isCompatible(headers, identity)) throw new PeerError('incompatible', 'incompatible version');
  if (!isSameCluster(headers, identity.clusterId)) throw new PeerError('incompatible', 'cluster ID mismatch');
}
