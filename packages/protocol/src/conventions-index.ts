// What members, proxies and tools agree on besides messages: ids, versions, stored keys, limits and methods.

export { finishedCompactionKey, readCompactMarks, scheduledCompactionKey } from './compaction-marks.ts';
export { databaseDamagedPrefix, repairsMaxDefault } from './errors/damage-status.ts';
export { wantedEtcd } from './etcd-patches.ts';
export {
  clusterVersionMin,
  clusterVersionOf,
  compareVersions,
  etcdApiVersion,
  etcdVersion,
  formatMinorVersion,
  formatVersion,
  parseVersion,
  type SemanticVersion,
} from './etcd-version.ts';
export { type Founder, foundingEntries, foundingTerm } from './founding-entries.ts';
export { patientHashMs } from './hash-time.ts';
export { hex16, hexId, parseHexId, parseHexPair } from './hex-id.ts';
export type { PeerHandler, SnapshotBody } from './interfaces/peer-handler.ts';
export { unpackEvents } from './interfaces/unpack-events.ts';
export type {
  PackedEvents,
  StreamedEvents,
  WatcherOptions,
  WatchSink,
  WatchSource,
} from './interfaces/watch-source.ts';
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
export { isLocalKind } from './local-message-kinds.ts';
export { type KeyUse, keysOfTxn, type MethodRow, methodRows, rowFor, rowOf, type TxnPath } from './method-table.ts';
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
export { requestText } from './request-text.ts';
export {
  isRevisionKey,
  isTombstoneKey,
  mainOf,
  revisionKey,
  revisionKeyBytes,
  subOf,
  tombstoneKey,
  writeRevisionKey,
} from './revision-key.ts';
export {
  clockedRevisionMin,
  restoredRevisionMax,
  revisionAfterRestore,
  revisionJump,
  startRevisionMax,
} from './revision-limit.ts';
export { weightOf } from './traffic-weight.ts';
export { metricsOfUnreadyMember } from './unready-metrics.ts';
export { isUnsafeThrough, type UnsafeWrite, unsafeWrites } from './unsafe-writes.ts';
