import { thresholds } from '../conditions/condition.ts';
import type { ClusterSource } from './cluster-source.ts';
import { type MemberView, metricOf } from './cluster-view.ts';
import { isProbing, reaches } from './links.ts';
import { hangOf } from './progress-findings.ts';

const pauseMs = 250;

/** A commit to the database that has taken longer is watched until it ends, or counts as a hang. */
const commitSeconds = 0.1;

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
  for (let waitedMs = 0; ; waitedMs += pauseMs) {
    const read = { ...member, metrics: await source.fetchText('metrics', member.id) };
    const keepsUp = index === undefined ? undefined : hasStored(read, index);
    const lacksLink = peers.some(
      (peer) => peer.id !== member.id && (reaches(read, peer) === false || isProbing(read, peer)),
    );
    const stalled = metricOf(read, 'quorate_disk_stalled_seconds', { file: 'database' }) ?? 0;
    const mayHang = stalled > commitSeconds && hangOf(read) === undefined;
    const waits = isDue && (keepsUp === false || lacksLink || mayHang) && member.status?.leaderId !== '0';
    if (!waits || waitedMs >= thresholds.laggingSeconds * 1000) return { ...read, keepsUp };
    await (source.pause?.(pauseMs) ?? new Promise((resolve) => setTimeout(resolve, pauseMs)));
  }
}

/** Undefined if the member's metrics do not tell. */
function hasStored(member: MemberView, index: number): boolean | undefined {
  const applied = metricOf(member, 'etcd_server_proposals_applied_total');
  if (applied === undefined) return undefined;
  if (applied < index) return false;
  // etcd applies only while its log is written. Quorate may apply an entry before it is on disk.
  const synced = metricOf(member, 'quorate_log_synced_index');
  if (synced !== undefined) return synced >= index;
  return member.status?.build === undefined ? true : undefined;
}
