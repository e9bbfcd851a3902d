import { refusalIn } from './cluster-source.ts';
import {
  type ClusterView,
  type GivenEndpoint,
  type MemberView,
  nameOf,
  namesOf,
  samplesOf,
  urlOf,
  votersOf,
} from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, found, noted } from './finding.ts';
import { formatCount } from './format.ts';

/** Signs of a second cluster: a member that has left for it, an endpoint that belongs to it, or calls from it. */
export function splitFindings(view: ClusterView): Finding[] {
  return [
    ...view.members.flatMap((member) => [...apartFindings(member, view), ...callerFindings(member, view)]),
    ...(view.endpoints ?? []).flatMap((endpoint) => endpointFindings(endpoint, view)),
  ];
}

function apartFindings(member: MemberView, view: ClusterView): Finding[] {
  const { apart } = member;
  if (apart === undefined) return [];
  const others = view.members.filter((other) => other.apart === undefined);
  const revision = Math.max(0, ...others.map(({ status }) => status?.revision ?? 0));
  const id =
    apart.clusterId === view.clusterId ? 'the same id' : `the id ${apart.clusterId} instead of ${view.clusterId}`;
  const seen = `${nameOf(member)} does not belong to the cluster of ${namesOf(others)} any more: it serves a second cluster with ${id}. That is at revision ${formatCount(apart.revision)}, and the first at ${formatCount(revision)}.`;
  const command = quoratectl(
    view,
    'endpoint status -w table',
    view.members.flatMap((each) => urlOf(each, view.members) ?? []).join(),
  );
  return [found('critical', { key: 'two-clusters/founder', member: nameOf(member), id: member.id }, seen, command)];
}

/** A member that has founded a second cluster knows nothing of the first, but its former peers keep calling. */
function callerFindings(member: MemberView, view: ClusterView): Finding[] {
  const isLeader = member.status?.leaderId === member.id;
  // A member that is behind may not know yet of one that was added.
  const calls = samplesOf(member, 'quorate_foreign_peers').flatMap(({ labels }) =>
    isLeader || labels.cluster_id !== view.clusterId ? [labels] : [],
  );
  return [...Map.groupBy(calls, ({ cluster_id }) => cluster_id)].map(([clusterId, callers]) => {
    const who = new Intl.ListFormat('en-GB').format(callers.map(({ Remote, address }) => `${Remote} at ${address}`));
    const id = clusterId === view.clusterId ? 'the same id' : `the id ${clusterId} instead of ${view.clusterId}`;
    const seen = `Another cluster, with ${id}, takes ${nameOf(member)} for one of its members. It calls from ${who}.`;
    // Several voters that agree are more likely to be called by what is left of an earlier cluster.
    return found(votersOf(view.members).length === 1 ? 'critical' : 'warning', 'two-clusters/called', seen);
  });
}

function endpointFindings({ url, answer, error = '' }: GivenEndpoint, view: ClusterView): Finding[] {
  const { members, clusterId } = view;
  if (answer === undefined) {
    // Otherwise it is probably the member that is reported as not responding.
    if (members.some(({ status, clientUrls }) => status === undefined || clientUrls.includes(url))) return [];
    const [seen, refusal] = [`Could not compare ${url} with the others: ${error}`, refusalIn(error)];
    return [refusal ? found('unchecked', `hint/${refusal}`, `${seen}.`) : noted('unchecked', seen)];
  }
  const isThere = ({ id, apart }: MemberView) =>
    (apart?.clusterId ?? clusterId) === answer.clusterId && (apart?.memberId ?? id) === answer.memberId;
  if (members.some(isThere)) return [];
  const twin =
    answer.clusterId === clusterId
      ? ' Two clusters have the same id, as when a member that lost its disk has founded a new one.'
      : '';
  const seen = `${url} does not belong to the cluster of ${namesOf(members)}: it is the member ${answer.memberId} of a cluster with the id ${answer.clusterId}.${twin}`;
  const command = quoratectl(view, 'endpoint status -w table', view.endpoints?.map((each) => each.url).join());
  return [found('critical', 'two-clusters/endpoint', seen, command)];
}
