import { type ClusterView, type MemberView, metricOf, quorumOf, samplesOf, votersOf } from './cluster-view.ts';
import { damageOf } from './damage-findings.ts';

/** A member that has said how far its log goes, in a cluster without a quorum. */
export interface Survivor {
  readonly member: MemberView;
  /** The revision that it has applied. */
  readonly revision: number;
  readonly commitIndex: number;
  /** The last entry that `--force-new-cluster` keeps. etcd drops those that it does not know to be committed. */
  readonly endIndex: number;
  /** The term of that entry. etcd and releases up to 0.4 do not tell it. */
  readonly endTerm: number | undefined;
  readonly runsEtcd: boolean;
  /** Why its keys cannot be trusted, as the end of a sentence. */
  readonly flaw: string | undefined;
}

/**
 * The survivors, the one with the most of the cluster's history first, whether or not it has a flaw.
 *
 * Neither the revision nor the length of a log decides that. A follower may hold acknowledged entries that it has not
 * applied, and a deposed leader may hold many that a later term has replaced. So a log counts to its end only if no
 * survivor's can end in a later term, and otherwise only as far as it is committed.
 */
export function survivorsOf(view: ClusterView): Survivor[] {
  const survivors = view.members.flatMap((member) => survivorOf(member, view) ?? []);
  const terms = survivors.map(({ endTerm, member }) => endTerm ?? member.status?.term ?? Number.POSITIVE_INFINITY);
  const hasTerms = survivors.every(({ endTerm }) => endTerm !== undefined);
  const rankOf = ({ member, commitIndex, endIndex, endTerm = 0, runsEtcd }: Survivor) => [
    endTerm === Math.max(...terms) ? endIndex : commitIndex,
    hasTerms ? endTerm : 0,
    endIndex,
    Number(!runsEtcd),
    Number(!member.isLearner),
  ];
  return survivors.sort((a, b) => {
    const others = rankOf(a);
    return rankOf(b).reduce((order, value, at) => order || value - (others[at] ?? 0), 0);
  });
}

/**
 * Whether a survivor provably has every acknowledged write. Each is on a quorum, so it is enough that every quorum
 * includes a voter whose log is complete and no more recent than this one's.
 */
export function hasAllWrites(best: Survivor, survivors: readonly Survivor[], { members }: ClusterView): boolean {
  const isCovered = ({ member, endTerm, endIndex }: Survivor) =>
    !member.isLearner &&
    metricOf(member, 'quorate_log_in_doubt') === 0 &&
    endTerm !== undefined &&
    best.endTerm !== undefined &&
    (endTerm < best.endTerm || (endTerm === best.endTerm && endIndex <= best.endIndex));
  const voterCount = votersOf(members).length;
  return voterCount - survivors.filter(isCovered).length < quorumOf(voterCount);
}

function survivorOf(member: MemberView, view: ClusterView): Survivor | undefined {
  const { status } = member;
  // The metrics are read after the status.
  const commitIndex = metricOf(member, 'etcd_server_proposals_committed_total') ?? status?.index;
  const revision = metricOf(member, 'etcd_debugging_mvcc_current_revision') ?? status?.revision;
  if (commitIndex === undefined || revision === undefined) return undefined;
  return {
    member,
    revision,
    commitIndex,
    endIndex: metricOf(member, 'quorate_log_synced_index') ?? commitIndex,
    endTerm: metricOf(member, 'quorate_log_synced_term'),
    runsEtcd: status?.build === undefined && samplesOf(member, 'quorate_build_info').length === 0,
    flaw: flawOf(member, view),
  };
}

function flawOf(member: MemberView, { alarms, members }: ClusterView): string | undefined {
  if (metricOf(member, 'quorate_database_outvoted') === 1) return 'has other keys than a majority had';
  if (damageOf(member) !== undefined || metricOf(member, 'quorate_database_damaged') === 1) {
    return 'has a damaged database';
  }
  const labels = { server_id: member.id, alarm_type: 'CORRUPT' };
  const isNamed =
    alarms.some(({ kind, memberId }) => kind === 'CORRUPT' && memberId === member.id) ||
    members.some((witness) => metricOf(witness, 'etcd_debugging_server_alarms', labels) === 1);
  return isNamed ? 'is named by the alarm CORRUPT' : undefined;
}
