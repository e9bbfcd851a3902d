// The member and its parts.

export { type GivenMemberOptions, Member } from './assembly/member.ts';
export type { MemberBootstrap } from './boot/join/joiner.ts';
export type { DatabaseRequest, RepairOptions } from './boot/repair/repair-options.ts';
export type { Credentials } from './replica/authorization/callers.ts';
export type { MemberEnd } from './replica/lifecycle.ts';
export type { RaftLogWriter } from './replica/loop/raft-log-writer.ts';
export type { MemberOptions } from './replica/member-options.ts';
export type { MemberStatus } from './replica/replica.ts';
export type { WriteListener } from './replica/write-path/write.ts';
export type { Damage } from './state/database-damage.ts';
export type { AppliedResults } from './state/entry/applied-results.ts';
export type { LoggedRequests, RequestKind } from './state/entry/request-envelope.ts';
export { FatalMemberError, MemberError, type MemberErrorCode } from './state/member-error.ts';
export { MemberMeasures } from './state/member-measures.ts';
export type { MemberState } from './state/member-state.ts';
export type { AuthOptions } from './state/state-options.ts';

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
export { announcedEntryKinds } from './replica/version/entry-support.ts';
export type { DowngradeState } from './state/cluster/cluster-store.ts';

// Comparing the data of members.

export type { MemberHash } from './state/hash-comparison.ts';
export { CorruptionChecks, type CorruptionChecksOptions } from './tasks/comparison/corruption-checks.ts';

// Connections to other members.

export type { PeerHandler, SnapshotBody } from '@quorate/protocol';
export type { OriginGate } from './replica/peers/origin-gate.ts';
export type { LeaseTimeToLive, PeerTransport, RemoteMembers } from './replica/peers/peer-transport.ts';
