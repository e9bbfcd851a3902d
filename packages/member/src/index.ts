export type { Machine, Network, Peers, Services } from './assembly/machine.ts';
export type { Member } from './assembly/member.ts';
export type { MemberSettings } from './assembly/member-settings.ts';
export { type RunningMember, runMember } from './assembly/run-member.ts';
export { bootMember } from './boot/boot-member.ts';
export { dataLayout } from './boot/data-layout.ts';
export type {
  ClusterView,
  InitialCluster,
  MarkerFile,
  MemberBootstrap,
  Mounts,
  PeerAddress,
} from './boot/join/joiner.ts';
export type { DatabaseRequest } from './boot/repair/repair-options.ts';
export type { MemberEnd, TaskName } from './replica/lifecycle.ts';
export { type DetachedState, openDetachedState } from './replica/loop/detached-state.ts';
export type { RaftLogWriter } from './replica/loop/raft-log-writer.ts';
export { ownEntry, ownMessage } from './replica/loop/received-entries.ts';
export type { MemberOptions } from './replica/member-options.ts';
export type { PeerGate, PeerTransport, RemoteMembers } from './replica/peers/peer-transport.ts';
export { announcedEntryKinds } from './replica/version/entry-support.ts';
export type { WriteListener } from './replica/write-path/write.ts';
export { AuthError } from './state/auth/auth-error.ts';
export { type Caller, nobody, type Passwords, root, type SignedTokens } from './state/auth/caller.ts';
export type { AuthRequest, AuthRequestKind } from './state/auth/store/auth-requests.ts';
export { AuthStore } from './state/auth/store/auth-store.ts';
export { requireStorableName } from './state/auth/store/storable-name.ts';
export { hasRun, isMarkedForPromotion, markedForPromotion } from './state/cluster/successor.ts';
export { ConsistentIndex } from './state/consistent-index.ts';
export type { AppliedEntry, AppliedResults } from './state/entry/applied-results.ts';
export { type LoggedRequest, type LoggedRequests, unwrapRequest } from './state/entry/request-envelope.ts';
export type { MemberHash } from './state/hash-comparison.ts';
export { Lessor } from './state/lease/lessor/lessor.ts';
export { MemberError } from './state/member-error.ts';
export { MemberMeasures } from './state/member-measures.ts';
export type { MemberState } from './state/member-state.ts';
export { type AuthOptions, quotaBytesDefault } from './state/state-options.ts';
export { Defragmenter } from './tasks/defragmentation/defragmenter.ts';
export type { BackupStorage, MemberBackups } from './tasks/member-backups.ts';
export { refusalOf } from './tasks/replacement/replacements.ts';
