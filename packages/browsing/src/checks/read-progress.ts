import { thresholds } from '../conditions/condition.ts';
import type { ClusterSource } from './cluster-source.ts';
import { type MemberView, metricOf } from './cluster-view.ts';
import { reaches } from './links.ts';

const pauseMs = 250;

/** What a member is expected to have once an entry has been committed. */
export interface Expectation {
  /** The index of an entry that was committed after the members were first asked; undefined if none was tried. */
  readonly index: number | undefined;
  /** The members that respond. */
  readonly peers: readonly MemberView[];
  /** Whether there is reason to wait for it. */
  readonly isDue: boolean;
}

/**
 * Reads a member's metrics, again for a few seconds while it lacks the entry or a link. This finds members that respond
 * to everything but store nothing, also those that run etcd.
 */
export async function withProgress(
  source: ClusterSource,
  member: MemberView,
  { index, peers, isDue }: Expectation,
): Promise<MemberView> {
  for (let leftMs = isDue ? thresholds.laggingSeconds * 1000 : 0; ; leftMs -= pauseMs) {
    const read = { ...member, metrics: await source.fetchText('metrics', member.id) };
    const applied = metricOf(read, 'etcd_server_proposals_applied_total');
    // etcd applies only while its log is written. Quorate may apply an entry before it is on disk.
    const reached = applied && Math.min(applied, metricOf(read, 'quorate_log_synced_index') ?? applied);
    const keepsUp = reached === undefined || index === undefined ? undefined : reached >= index;
    const lacksLink = peers.some((peer) => peer.id !== member.id && reaches(read, peer) === false);
    const waits = (keepsUp === false || lacksLink) && member.status?.leaderId !== '0';
    if (!waits || leftMs <= 0) return { ...read, keepsUp };
    await (source.pause?.(pauseMs) ?? new Promise((resolve) => setTimeout(resolve, pauseMs)));
  }
}
