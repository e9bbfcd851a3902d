export { finishedCompactionKey, readCompactMarks, scheduledCompactionKey } from './compaction-marks.ts';
export { databaseDamagedPrefix, repairsMaxDefault } from './errors/damage-status.ts';
export { wantedEtcd } from './etcd-patches.ts';
export { exponentialBackoffMs } from './exponential-backoff.ts';
export type {
  ActivityCaller,
  ActivityClient,
  ActivityHolder,
  ActivityLag,
  ActivityLoad,
  ActivityPrefix,
  ActivityRevokeRequest,
  ActivitySlowRequest,
  ActivityStatusRequest,
  ActivityStatusResponse,
} from './gen/activity.ts';
export { readTxnRequest } from './gen/rpc.ts';
export { patientHashMs } from './hash-time.ts';
export { keyAfter } from './key-after.ts';
export {
  differingKey,
  guidedSections,
  keysIn,
  paced,
  type ReadRange,
  type Section,
  sectionBytesMax,
  sectionKeysMax,
  sectionsAt,
} from './key-sections.ts';
export { decodeLongList, encodeLongList } from './long-list.ts';
export { type KeyUse, keysOfTxn, type MethodRow, methodRows, rowFor, rowOf, type TxnPath } from './method-table.ts';
export { type OptionNames, optionProblem } from './option-problem.ts';
export {
  announcedLogEnd,
  type LogEnd,
  logEndAnnouncement,
  type ProposalId,
  proposalIdIn,
  setProposalId,
  setStanding,
  standingIn,
} from './piggybacks.ts';
export { prefixLength, startsWith } from './prefix-length.ts';
export { type RecentEvent, recentEventMinutes } from './recent-events.ts';
export { remoteFirst } from './remote-first.ts';
export {
  clockedRevisionMin,
  restoredRevisionMax,
  revisionAfterRestore,
  revisionJump,
  startRevisionMax,
} from './revision-limit.ts';
export { weightOf } from './traffic-weight.ts';
export { unlessAborted } from './unless-aborted.ts';
export { metricsOfUnreadyMember } from './unready-metrics.ts';
export { isUnsafeThrough, type UnsafeWrite, unsafeWrites } from './unsafe-writes.ts';
export { slabAllocator } from './wire/allocate.ts';
export { decodeText } from './wire/decode-text.ts';
