import type { Member } from '@quorate/member';
import type { Histogram, OutcomeHistograms } from '@quorate/ports';
import { AlarmType, AlarmTypeTable } from '@quorate/protocol';
import { etcdVersion, hexId } from '@quorate/protocol/conventions';
import { type FeatureGates, featureStages } from '../config/feature-gates.ts';
import { quorateCommit, quorateVersion } from '../version.ts';
import { counter, counters, gauge, gauges, histogram, histograms, type Series } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';
import { runtimeName } from './runtime-metrics.ts';

export interface MemberMetricsOptions {
  /** Infinity if there is no limit. */
  readonly quotaBytes: number;
  readonly featureGates: FeatureGates;
}

/** The member itself: identity, leadership, proposals, requests, leases. */
export function memberMetrics(member: Member, { quotaBytes, featureGates }: MemberMetricsOptions): MetricGroup {
  const { measures, state } = member;
  const { counters: leases } = state.lessor;
  let status = member.status();
  return {
    refresh: () => {
      status = member.status();
    },
    families: [
      gauges('etcd_server_id', 'This member’s id.', () => [[{ server_id: hexId(member.id) }, 1]]),
      gauges('etcd_server_version', 'The version of etcd that this server is compatible with.', () => [
        [{ server_version: etcdVersion }, 1],
      ]),
      gauges('quorate_build_info', 'The version of Quorate, and the commit that it was built from.', () => [
        [{ version: quorateVersion(), commit: quorateCommit() }, 1],
      ]),
      gauges('etcd_server_go_version', 'What the server runs on.', () => [[{ server_go_version: runtimeName() }, 1]]),
      gauges('etcd_cluster_version', 'The version that the members agreed on.', clusterVersions(member)),
      gauge('quorate_holds_cluster_version', 'Whether this member keeps the cluster version from rising.', () =>
        Number(member.version.isHolding),
      ),
      gauges('etcd_server_feature_enabled', 'Whether a feature gate is enabled.', () =>
        featureStages().map(({ name, stage }) => [{ name, stage }, Number(featureGates[name])]),
      ),
      gauge('etcd_server_quota_backend_bytes', 'Size limit of the database.', () =>
        Number.isFinite(quotaBytes) ? quotaBytes : 0,
      ),

      gauge('etcd_server_has_leader', 'Whether a leader is known.', () => Number(status.leaderId !== 0n)),
      gauge('etcd_server_is_leader', 'Whether this member leads.', () => Number(status.isLeader)),
      gauge('etcd_server_is_learner', 'Whether this member is a learner.', () => Number(status.isLearner)),
      counter('etcd_server_leader_changes_seen_total', 'Changes of leader.', () => status.leaderChangesSeen),
      counter(
        'etcd_server_heartbeat_send_failures_total',
        'Heartbeats that this member sent late as leader.',
        () => measures.lateHeartbeats,
      ),
      counter('etcd_server_learner_promote_successes', 'Learners promoted.', () => measures.learnersPromoted),
      counters('etcd_server_learner_promote_failures', 'Learner promotions that were rejected.', () =>
        Array.from(measures.promotionsFailed, ([Reason, count]) => [{ Reason }, count]),
      ),

      gauge('etcd_server_proposals_committed_total', 'Index of the last committed entry.', () => status.committedIndex),
      gauge('etcd_server_proposals_applied_total', 'Index of the last applied entry.', () => status.appliedIndex),
      gauge('etcd_server_proposals_pending', 'Proposals waiting to be applied.', () => status.pendingProposals),
      counter('etcd_server_proposals_failed_total', 'Proposals that timed out.', () => measures.proposalsFailed),
      counter('etcd_server_slow_apply_total', 'Requests that were slow to apply.', () => measures.slowApplies),
      counter('etcd_server_slow_read_indexes_total', 'Read indexes that arrived late.', () => measures.slowReadIndexes),
      counter(
        'etcd_server_read_indexes_failed_total',
        'Read indexes lost to a change of leader.',
        () => measures.readIndexesFailed,
      ),
      gauge(
        'etcd_server_snapshot_apply_in_progress_total',
        'Snapshots from the leader that are being installed.',
        () => measures.snapshotsBeingInstalled,
      ),
      histograms('etcd_server_apply_duration_seconds', 'Time to apply an entry.', () =>
        byOutcome(measures.applies, (op) => ({ version: 'v3', op })),
      ),
      histograms('etcd_server_request_duration_seconds', 'Time from a request’s arrival to its result.', () =>
        byOutcome(measures.requests, (type) => ({ type })),
      ),
      histograms('etcd_server_range_duration_seconds', 'Time to read a range from the store.', () =>
        byOutcome(measures.ranges, () => ({})),
      ),

      gauges('etcd_network_known_peers', 'Members of the cluster, this one included; 0 once removed.', () =>
        knownPeers(member),
      ),
      gauges('etcd_debugging_server_alarms', 'Alarms; 0 once disarmed.', alarms(member)),
      gauge('etcd_debugging_auth_revision', 'Revision of users and roles.', () => state.auth.revision),
      counter(
        'quorate_auth_logins_failed_total',
        'Logins rejected because of a wrong name or password, or because there were too many of them.',
        () => member.authorization.logins.failures,
      ),
      counter('etcd_debugging_server_lease_expired_total', 'Leases that expired.', () => measures.leasesExpired),
      counter('etcd_debugging_lease_granted_total', 'Leases granted.', () => leases.granted),
      counter('etcd_debugging_lease_renewed_total', 'Leases renewed by this member as leader.', () => leases.renewed),
      counter('etcd_debugging_lease_revoked_total', 'Leases revoked.', () => leases.revoked),
      histogram('etcd_debugging_lease_ttl_total', 'Time to live of leases when granted, in seconds.', leases.ttls),
    ],
  };
}

function* byOutcome(
  histograms: OutcomeHistograms,
  labels: (kind: string) => Record<string, string>,
): Generator<Series<Histogram>> {
  for (const { kind, succeeded, histogram } of histograms) {
    // Labels in etcd start with a capital letter: LeaseGrant.
    const name = kind.charAt(0).toUpperCase() + kind.slice(1);
    yield [{ ...labels(name), success: String(succeeded) }, histogram];
  }
}

/** The cluster versions as major and minor numbers. Earlier versions remain, with the value 0. */
function clusterVersions({ state }: Member): () => Iterable<Series<number>> {
  const seen = new Set<string>();
  return () => {
    const current = state.clusterStore.clusterVersion?.split('.').slice(0, 2).join('.');
    if (current !== undefined) seen.add(current);
    return Array.from(seen, (version) => [{ cluster_version: version }, Number(version === current)]);
  };
}

function knownPeers({ id, state: { membership } }: Member): Series<number>[] {
  const series = (isMember: number) => (remote: bigint) =>
    [{ Local: hexId(id), Remote: hexId(remote) }, isMember] as const;
  return [...membership.list().map((member) => series(1)(member.id)), ...membership.removedIds().map(series(0))];
}

function alarms({ state }: Member): () => Iterable<Series<number>> {
  const seen = new Map<string, { server_id: string; alarm_type: string }>();
  return () => {
    const raised = new Set<string>();
    for (const { memberId, alarm } of state.alarms.list(AlarmType.None)) {
      const labels = { server_id: hexId(memberId), alarm_type: AlarmTypeTable.names.get(alarm) ?? String(alarm) };
      const key = `${labels.server_id} ${labels.alarm_type}`;
      seen.set(key, labels);
      raised.add(key);
    }
    return Array.from(seen, ([key, labels]) => [labels, Number(raised.has(key))]);
  };
}
