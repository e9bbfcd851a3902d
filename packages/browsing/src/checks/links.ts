import { type ClusterView, type MemberView, samplesOf } from './cluster-view.ts';

/** Whether the metrics of one member say that it reaches another. Undefined if they are not known. */
export function reaches(member: MemberView, other: MemberView): boolean | undefined {
  if (samplesOf(member, 'etcd_server_id').length === 0) return undefined;
  const value = (name: string) => samplesOf(member, name).find(({ labels }) => labels.Remote === other.id)?.value;
  // etcd has no series for a member that it has never reached.
  return (value('etcd_network_active_peers') ?? 0) > 0 && value('quorate_peer_probe_seconds') !== Infinity;
}

/** The pairs of responding members of which one does not reach the other. */
export function brokenLinksOf({ members }: ClusterView): (readonly [MemberView, MemberView])[] {
  const responding = members.filter(({ status }) => status !== undefined);
  return responding
    .flatMap((member, at) => responding.slice(at + 1).map((other) => [member, other] as const))
    .filter(([member, other]) => reaches(member, other) === false || reaches(other, member) === false);
}
