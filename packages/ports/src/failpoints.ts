/**
 * The names of all failpoints. They are etcd's, as far as this code has an equivalent.
 * `apps/server/failpoints.md` says how to set them.
 *
 * At these, `return` stops the member with a `fatal` line and status 1, and `sleep` delays whatever waits for the step:
 *
 * - `raftBeforeSave`, `raftAfterSave`, `raftBeforeAdvance`: before a batch is appended to the log (on a leader, also at
 *   heartbeats), after it is synced, before raft is told
 * - `walBeforeSync`, `walAfterSync`: around the sync of a segment
 * - `beforeApplyOneEntryNormal`, `beforeApplyOneConfChange`: before an entry is applied
 * - `beforeCommit`, `afterCommit`: before a database commit is written, when it is durable
 * - `raftBeforeSaveSnap`, `raftBeforeWALSaveSnaphot`, `raftAfterSaveSnap`: before a leader's `.snap` file is written,
 *   before it is recorded in the log, afterwards
 * - `applyBeforeOpenSnapshot`, `applyAfterOpenSnapshot`: around the switch to a received database
 * - `raftBeforeApplySnap`, `raftAfterApplySnap`, `raftAfterWALRelease`: before and after raft's log switches to the
 *   snapshot
 * - `defragBeforeRename`: before the new file replaces the old one
 *
 * At these, `return` fails one operation, and `sleep` delays only that:
 *
 * - `raftBeforeLeaderSend`, `raftBeforeFollowerSend`: before messages are sent, by a leader even if it is alone. With
 *   `return`: loses them
 * - `raftDropHeartbeat`: when any message arrives on a stream; cannot sleep. With `return`: drops it
 * - `beforePublishing`: before a starting member publishes its name and URLs. With `return`: it retries
 * - `compactBeforeCommitScheduledCompact`, `compactAfterCommitScheduledCompact`: around the commit of the decision to
 *   compact. With `return`: the compaction resumes at the next start
 * - `compactBeforeCommitBatch`, `compactAfterCommitBatch`: around the pause between two steps, which are not committed
 *   separately. With `return`: the same
 * - `compactBeforeSetFinishedCompact`: before it is marked as finished. With `return`: the same
 * - `compactAfterSetFinishedCompact`: after that mark is committed. With `return`: the waiting call fails
 * - `defragOpenFileError`, `defragBeforeCopy`, `defragdbFail`: before the new file is created; the last two while it is
 *   empty. With `return`: nothing changes
 * - `beforeSendWatchResponse`, `beforeRangeStreamChunk`: before events or a chunk are sent. With `return`: the stream
 *   ends
 * - `beforeCheckpointInLeaseRenew`, `beforeServeHTTPLeaseRenew`: at every renewal; at a forwarded one. With `return`:
 *   the renewal fails
 * - `beforeLookupWhenLeaseTimeToLive`: before the confirmed leader looks up a lease. With `return`: retried until the
 *   timeout
 * - `beforeLookupWhenForwardLeaseTimeToLive`: the same for another member. With `return`: the request fails
 *
 * Both are ignored at `commitBeforePreCommitHook`, `commitAfterPreCommitHook`, `beforeWritebackBuf`,
 * `afterWritebackBuf`, `compactAfterAcquiredBatchTxLock`, `beforeStartDBTxn` and `afterStartDBTxn`. At the last two,
 * unlike in etcd, the last commit is not durable yet.
 */
export const failpointNames = [
  'afterCommit',
  'afterStartDBTxn',
  'afterWritebackBuf',
  'applyAfterOpenSnapshot',
  'applyBeforeOpenSnapshot',
  'beforeApplyOneConfChange',
  'beforeApplyOneEntryNormal',
  'beforeCheckpointInLeaseRenew',
  'beforeCommit',
  'beforeLookupWhenForwardLeaseTimeToLive',
  'beforeLookupWhenLeaseTimeToLive',
  'beforePublishing',
  'beforeRangeStreamChunk',
  'beforeSendWatchResponse',
  'beforeServeHTTPLeaseRenew',
  'beforeStartDBTxn',
  'beforeWritebackBuf',
  'commitAfterPreCommitHook',
  'commitBeforePreCommitHook',
  'compactAfterAcquiredBatchTxLock',
  'compactAfterCommitBatch',
  'compactAfterCommitScheduledCompact',
  'compactAfterSetFinishedCompact',
  'compactBeforeCommitBatch',
  'compactBeforeCommitScheduledCompact',
  'compactBeforeSetFinishedCompact',
  'defragBeforeCopy',
  'defragBeforeRename',
  'defragOpenFileError',
  'defragdbFail',
  'raftAfterApplySnap',
  'raftAfterSave',
  'raftAfterSaveSnap',
  'raftAfterWALRelease',
  'raftBeforeAdvance',
  'raftBeforeApplySnap',
  'raftBeforeFollowerSend',
  'raftBeforeLeaderSend',
  'raftBeforeSave',
  'raftBeforeSaveSnap',
  'raftBeforeWALSaveSnaphot',
  'raftDropHeartbeat',
  'walAfterSync',
  'walBeforeSync',
] as const;

export type FailpointName = (typeof failpointNames)[number];

/**
 * Injects faults at named points in the code. These call `await failpoints?.hit(name)` on an optional `Failpoints`,
 * which costs only the check of one field if there is none.
 */
export interface Failpoints {
  /**
   * Called when the code reaches this point. If it returns undefined, continue at once. Otherwise the promise resolves
   * when the code may continue, or rejects with the error with which it must fail. In case of a simulated crash it
   * never settles.
   */
  hit(name: FailpointName): Promise<void> | undefined;
  /** The same for code that cannot wait, but can skip what it was about to do. Returns true if it must skip it. */
  skips(name: FailpointName): boolean;
  /** The same for code that can neither wait nor fail. Only a crash or a printed line has an effect. */
  passes?(name: FailpointName): void;
}
