import { type ClusterView, type MemberView, metricOf, samplesOf } from './cluster-view.ts';

/** Whether the metrics of one member say that it reaches another. Undefined if they are not known. */
export function reaches(member: MemberView, other: MemberView): boolean | undefined {
  if (samplesOf(member, 'etcd_server_id').length === 0) return undefined;
  // etcd has no series for a member that it has never reached.
  const isActive = (metricOf(member, 'etcd_network_active_peers', { Remote: other.id }) ?? 0) > 0;
  return isActive && probeSecondsOf(member, other) !== Number.POSITIVE_INFINITY;
}

/** Whether a member has connected to another too recently to know if large packets pass. */
export function isProbing(member: MemberView, other: MemberView): boolean {
  return reaches(member, other) === true && Number.isNaN(probeSecondsOf(member, other));
}

function probeSecondsOf(member: MemberView, other: MemberView): number | undefined {
  return metricOf(member, 'quorate_peer_probe_seconds', { Remote: other.id });
}

export type Pair = readonly [MemberView, MemberView];

export function pairsOf(members: readonly MemberView[]): Pair[] {
  return members.flatMap((member, at) => members.slice(at + 1).map((other) => [member, other] as const));
}

/** The pairs of responding members of which one does not reach the other. */
export function brokenLinksOf({ members }: ClusterView): Pair[] {
  const responding = members.filter(({ status }) => status !== undefined);
  return pairsOf(responding).filter(([a, b]) => reaches(a, b) === false || reaches(b, a) === false);
}
