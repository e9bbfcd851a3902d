// The member and its parts.

export type { Credentials } from './admission/callers.ts';
export type { GivenMemberOptions } from './complete-options.ts';
export type { AppliedResults } from './entry/applied-results.ts';
export type { LoggedRequests, RequestKind } from './entry/request-envelope.ts';
export type { LeaseTimeToLive } from './lease/lease-requests.ts';
export type { RaftLogWriter } from './loop/raft-log-writer.ts';
export { Member } from './member.ts';
export type { MemberEnd } from './member-end.ts';
export { FatalMemberError, MemberError, type MemberErrorCode } from './member-error.ts';
export { MemberMeasures } from './member-measures.ts';
export type { AuthOptions, MemberBootstrap, MemberOptions } from './member-options.ts';
export type { MemberStatus } from './member-status.ts';
export type { Damage } from './recovery/database-damage.ts';
export type { DatabaseRequest, RepairOptions } from './recovery/repair-options.ts';
export type { MemberState } from './state/member-state.ts';
export type { WriteListener } from './write-path/write.ts';

// The cluster.

export {
  ClusterJsonError,
  type ClusterMember,
  clusterMember,
  decodeMember,
  decodeMembers,
  encodeMember,
  encodeMembers,
  isStarted,
} from '@quorate/snapshot';
export type { DowngradeState } from './cluster/cluster-store.ts';
export { announcedEntryKinds } from './version/entry-support.ts';

// Comparing the data of members.

export { CorruptionChecks, type CorruptionChecksOptions } from './corruption/corruption-checks.ts';
export type { MemberHash } from './corruption/hash-comparison.ts';

// Connections to other members.

export type { PeerHandler, SnapshotBody } from '@quorate/protocol';
export type { PeerTransport, RemoteMembers } from './transport/peer-transport.ts';
