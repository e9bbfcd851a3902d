import type { Member } from '@quorate/member';
import { counter, gauge, gauges, histogram } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** Metrics of the log, the database, and its keys, revisions and watchers. */
export function storageMetrics(member: Member): MetricGroup {
  const { measures, state } = member;
  const { store } = state;
  const { counters } = store;
  let watches = state.watchHub.counts;
  return {
    refresh: () => {
      watches = state.watchHub.counts;
    },
    families: [
      histogram('etcd_disk_wal_fsync_duration_seconds', 'Time to sync the log.', measures.logSyncs),
      histogram(
        'etcd_disk_wal_write_duration_seconds',
        'Time to write to the log, without the sync.',
        measures.logWrites,
      ),
      gauge('etcd_disk_wal_write_bytes_total', 'Bytes written to the log.', () => measures.logBytes),

      histogram('etcd_disk_backend_commit_duration_seconds', 'Time to commit to the database.', measures.commits),
      histogram(
        'etcd_debugging_disk_backend_commit_rebalance_duration_seconds',
        'Part of a commit: merging and splitting pages.',
        measures.commitRebalances,
      ),
      histogram(
        'etcd_debugging_disk_backend_commit_spill_duration_seconds',
        'Part of a commit: encoding pages.',
        measures.commitSpills,
      ),
      histogram(
        'etcd_debugging_disk_backend_commit_write_duration_seconds',
        'Part of a commit: writing and syncing.',
        measures.commitWrites,
      ),
      histogram(
        'etcd_disk_backend_snapshot_duration_seconds',
        'Time to send or store a snapshot of the database.',
        measures.databaseCopies,
      ),
      histogram(
        'etcd_disk_backend_defrag_duration_seconds',
        'Time to defragment the database.',
        measures.defragmentations,
      ),
      gauge('quorate_database_damaged', '1 if the database is damaged.', () => (state.damage.found ? 1 : 0)),
      gauge('quorate_database_outvoted', '1 if a majority of the members has other keys, users or leases.', () =>
        Number(state.damage.isOutvoted),
      ),
      gauge(
        'quorate_database_disputed',
        '1 while writes and linearizable reads are refused because members differ, and no majority has decided.',
        () => Number(member.agreement.dispute !== undefined),
      ),
      gauge(
        'quorate_agreed_revision',
        'Revision up to which all members were found to have the same keys.',
        () => member.agreement.revision,
      ),
      gauge(
        'quorate_differing_members',
        'Members that were found to have other keys than this one.',
        () => member.agreement.differingIds.length,
      ),
      gauges(
        'quorate_differing_state',
        'Members that were found to have other members, users and roles, or leases than this one.',
        () => Object.entries(member.agreement.differingIn).map(([part, ids]) => [{ part }, ids.size]),
      ),
      gauge('quorate_database_repairs', 'Repairs of the database in the last 24 hours.', () => member.recentRepairs),
      gauge('etcd_disk_defrag_inflight', 'Defragmentations in progress.', () => measures.defragmentationsUnderWay),
      gauge(
        'quorate_defrag_last_freed_bytes',
        'Bytes that the last defragmentation freed.',
        () => measures.lastDefragmentation.freedBytes,
      ),
      gauge(
        'quorate_defrag_last_timestamp_seconds',
        'Unix time of the last defragmentation; 0 if there was none.',
        () => Math.floor(measures.lastDefragmentation.atMs / 1000),
      ),
      gauge('etcd_mvcc_db_total_size_in_bytes', 'Size of the database.', () => state.backend.database.sizeBytes()),
      gauge('etcd_mvcc_db_total_size_in_use_in_bytes', 'Bytes of the database in use.', () =>
        state.backend.database.sizeInUseBytes(),
      ),
      gauge(
        'etcd_mvcc_db_open_read_transactions',
        'Open read transactions of the database.',
        () => state.backend.database.openReadTransactions,
      ),

      histogram('etcd_snap_fsync_duration_seconds', 'Time to make a .snap file durable.', measures.snapFileSyncs),
      histogram(
        'etcd_debugging_snap_save_total_duration_seconds',
        'Time to save a .snap file.',
        measures.snapFileSaves,
      ),
      histogram(
        'etcd_debugging_snap_save_marshalling_duration_seconds',
        'Time to encode a .snap file.',
        measures.snapFileEncodings,
      ),
      histogram(
        'etcd_snap_db_fsync_duration_seconds',
        'Time to make a received database durable.',
        measures.receivedDatabaseSyncs,
      ),
      histogram(
        'etcd_snap_db_save_total_duration_seconds',
        'Time to receive and save a database.',
        measures.receivedDatabaseSaves,
      ),

      counter('etcd_mvcc_put_total', 'Puts.', () => counters.puts),
      counter('etcd_mvcc_delete_total', 'Deletions.', () => counters.deletes),
      counter('etcd_mvcc_range_total', 'Ranges read.', () => counters.ranges),
      counter('etcd_mvcc_txn_total', 'Transactions of several operations.', () => counters.txns),
      histogram('etcd_mvcc_hash_duration_seconds', 'Time to hash the whole database.', counters.hashes),
      histogram('etcd_mvcc_hash_rev_duration_seconds', 'Time to hash the keys at a revision.', counters.revisionHashes),
      gauge('etcd_debugging_mvcc_keys_total', 'Keys.', () => store.keyCount),
      gauge('etcd_debugging_mvcc_current_revision', 'Current revision.', () => store.revision),
      gauge('etcd_debugging_mvcc_compact_revision', 'Revision of the last compaction.', () => store.compactRevision),
      gauge('etcd_debugging_mvcc_total_put_size_in_bytes', 'Bytes of keys and values put.', () => counters.putBytes),
      counter('etcd_debugging_mvcc_db_compaction_keys_total', 'Revisions compacted.', () => counters.compactedRecords),
      gauge('etcd_debugging_mvcc_db_compaction_last', 'Unix time of the last compaction.', () =>
        Math.floor(counters.compactedAtMs / 1000),
      ),
      histogram(
        'etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds',
        'Time for one batch of a compaction.',
        counters.compactionBatches,
      ),
      histogram(
        'etcd_debugging_mvcc_db_compaction_total_duration_milliseconds',
        'Time for a whole compaction.',
        counters.compactions,
      ),
      histogram(
        'etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds',
        'Time to compact the index.',
        counters.indexCompactions,
      ),

      gauge('etcd_debugging_mvcc_watch_stream_total', 'Watch streams.', () => watches.streams),
      gauge('etcd_debugging_mvcc_watcher_total', 'Watchers.', () => watches.watchers),
      gauge('etcd_debugging_mvcc_slow_watcher_total', 'Watchers that are behind.', () => watches.slowWatchers),
      gauge(
        'etcd_debugging_mvcc_pending_events_total',
        'Events not sent to their watchers yet.',
        () => watches.pendingEvents,
      ),
      counter('etcd_debugging_mvcc_events_total', 'Events sent to watchers.', () => watches.events),
    ],
  };
}
