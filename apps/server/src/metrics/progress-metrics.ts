import type { Member } from '@quorate/member';
import { hexId } from '@quorate/protocol/conventions';
import { gauge, gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

const seconds = (ms: number) => Math.round(ms) / 1000;

/** What stands still. etcd's histograms count only what has finished. */
export function progressMetrics(member: Member): MetricGroup {
  const { progress, state } = member;
  return {
    families: [
      gauges('quorate_disk_stalled_seconds', 'Time for which the disk has had work and finished none.', () => [
        [{ file: 'log' }, seconds(member.logStalledMs)],
        [{ file: 'database' }, seconds(state.backend.stalledMs)],
      ]),
      gauge('quorate_commit_stalled_seconds', 'Time for which an entry has waited and none was committed.', () =>
        seconds(progress.commitStalledMs),
      ),
      gauges('quorate_follower_lag_seconds', 'On the leader: age of the oldest entry that a member lacks.', () =>
        Array.from(progress.followerLagsMs, ([id, ms]) => [{ Remote: hexId(id) }, seconds(ms)]),
      ),
      gauge('quorate_log_synced_index', 'Index of the last entry that is on disk.', () => member.syncedIndex),
      gauge('quorate_log_synced_term', 'Term of the last entry that is on disk.', () => member.syncedTerm),
      gauge('quorate_log_in_doubt', '1 while this member may lack entries that it has acknowledged.', () =>
        Number(member.databaseNotes.log.doubt !== undefined),
      ),
    ],
  };
}
