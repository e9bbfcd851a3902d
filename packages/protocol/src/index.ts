export type {
  AnyMessageCodec,
  EnumTable,
  FieldDescriptor,
  FieldKind,
  IntegerKind,
  MessageCodec,
  MethodDescriptor,
} from './codec.ts';
export { DecodeError, type DecodeErrorCode } from './decode-error.ts';
export { RequestError } from './errors/request-error.ts';
export { knownErrors, type ServerErrorCode, serverErrors } from './errors/server-errors.ts';
export { StatusCode, statusCodeNames } from './errors/status-code.ts';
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
export { services } from './gen/services.ts';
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
export { isOpenEnd, prefixEnd } from './key-order.ts';
export { isLocalKind } from './local-message-kinds.ts';
export { methods } from './methods.ts';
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

// The client API.

export {
  BackupChange,
  BackupDiffRequest,
  BackupDiffResponse,
  BackupKeys,
  BackupMoment,
  BackupOpening,
  BackupRangeRequest,
  BackupRangeResponse,
  BackupRecoverRequest,
  BackupRecoverResponse,
  BackupRecovery,
  BackupSpan,
  BackupStatusRequest,
  BackupStatusResponse,
  RecoveryAction,
  RecoveryActionTable,
} from './gen/backup.ts';
export {
  HealthCheckRequest,
  HealthCheckResponse,
  HealthListEntry,
  HealthListRequest,
  HealthListResponse,
  ServingStatus,
  ServingStatusTable,
} from './gen/health.ts';
export {
  AlarmAction,
  AlarmActionTable,
  AlarmMember,
  AlarmRequest,
  AlarmResponse,
  AlarmType,
  AlarmTypeTable,
  AuthDisableRequest,
  AuthDisableResponse,
  AuthEnableRequest,
  AuthEnableResponse,
  AuthenticateRequest,
  AuthenticateResponse,
  AuthRoleAddRequest,
  AuthRoleAddResponse,
  AuthRoleDeleteRequest,
  AuthRoleDeleteResponse,
  AuthRoleGetRequest,
  AuthRoleGetResponse,
  AuthRoleGrantPermissionRequest,
  AuthRoleGrantPermissionResponse,
  AuthRoleListRequest,
  AuthRoleListResponse,
  AuthRoleRevokePermissionRequest,
  AuthRoleRevokePermissionResponse,
  AuthStatusRequest,
  AuthStatusResponse,
  AuthUserAddRequest,
  AuthUserAddResponse,
  AuthUserChangePasswordRequest,
  AuthUserChangePasswordResponse,
  AuthUserDeleteRequest,
  AuthUserDeleteResponse,
  AuthUserGetRequest,
  AuthUserGetResponse,
  AuthUserGrantRoleRequest,
  AuthUserGrantRoleResponse,
  AuthUserListRequest,
  AuthUserListResponse,
  AuthUserRevokeRoleRequest,
  AuthUserRevokeRoleResponse,
  CompactionRequest,
  CompactionResponse,
  Compare,
  CompareResult,
  CompareResultTable,
  CompareTarget,
  CompareTargetTable,
  type CompareTargetUnion,
  DefragmentRequest,
  DefragmentResponse,
  DeleteRangeRequest,
  DeleteRangeResponse,
  DowngradeAction,
  DowngradeActionTable,
  DowngradeInfo,
  DowngradeRequest,
  DowngradeResponse,
  DowngradeVersionTestRequest,
  FilterType,
  FilterTypeTable,
  HashKVRequest,
  HashKVResponse,
  HashRequest,
  HashResponse,
  LeaseCheckpoint,
  LeaseCheckpointRequest,
  LeaseCheckpointResponse,
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  LeaseLeasesRequest,
  LeaseLeasesResponse,
  LeaseRevokeRequest,
  LeaseRevokeResponse,
  LeaseStatus,
  LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse,
  Member,
  MemberAddRequest,
  MemberAddResponse,
  MemberListRequest,
  MemberListResponse,
  MemberPromoteRequest,
  MemberPromoteResponse,
  MemberRemoveRequest,
  MemberRemoveResponse,
  MemberUpdateRequest,
  MemberUpdateResponse,
  MoveLeaderRequest,
  MoveLeaderResponse,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
  RangeStreamResponse,
  RequestOp,
  type RequestOpRequest,
  ResponseHeader,
  ResponseOp,
  type ResponseOpResponse,
  SnapshotRequest,
  SnapshotResponse,
  SortOrder,
  SortOrderTable,
  SortTarget,
  SortTargetTable,
  StatusRequest,
  StatusResponse,
  TxnRequest,
  TxnResponse,
  WatchCancelRequest,
  WatchCreateRequest,
  WatchProgressRequest,
  WatchRequest,
  type WatchRequestRequestUnion,
  WatchResponse,
} from './gen/rpc.ts';
export { KeyUsage, PrefixQuotaUsage, UsageRequest, UsageResponse } from './gen/usage.ts';

export {
  CampaignRequest,
  CampaignResponse,
  LeaderKey,
  LeaderRequest,
  LeaderResponse,
  ProclaimRequest,
  ProclaimResponse,
  ResignRequest,
  ResignResponse,
} from './gen/v3electionpb.ts';
export {
  LockRequest,
  LockResponse,
  UnlockRequest,
  UnlockResponse,
} from './gen/v3lockpb.ts';

// Records in the database.

export {
  AuthRole,
  AuthUser,
  Permission,
  PermissionType,
  PermissionTypeTable,
  UserAddOptions,
} from './gen/authpb.ts';
export {
  LeaseInternalRequest,
  LeaseInternalResponse,
  LeaseRecord,
} from './gen/leasepb.ts';
export {
  Event,
  EventType,
  EventTypeTable,
  KeyValue,
} from './gen/mvccpb.ts';

// Entries in the log.

export {
  V2Request,
  WalMetadata,
} from './gen/etcdserver.ts';

export {
  ClusterMemberAttrSetRequest,
  ClusterVersionSetRequest,
  DowngradeInfoSetRequest,
  MemberAttributes,
  MemberRaftAttributes,
  MembershipMember,
} from './gen/membershippb.ts';
export {
  EmptyResponse,
  InternalAuthenticateRequest,
  InternalRaftRequest,
  RequestHeader,
  RevisionRaiseRequest,
} from './gen/raft-internal.ts';
export {
  ConfChange,
  ConfChangeSingle,
  ConfChangeTransition,
  ConfChangeTransitionTable,
  ConfChangeType,
  ConfChangeTypeTable,
  ConfChangeV2,
  ConfState,
  Entry,
  EntryType,
  EntryTypeTable,
  HardState,
  MessageType,
  MessageTypeTable,
  RaftMessage,
  RaftSnapshot,
  SnapshotMetadata,
} from './gen/raftpb.ts';

// File formats.

export { SnapshotFile } from './gen/snappb.ts';
export {
  WalRecord,
  WalSnapshot,
} from './gen/walpb.ts';

// For encoding and decoding messages by hand.

export { allocate } from './wire/allocate.ts';
export { ByteQueue } from './wire/byte-queue.ts';
export { copyBytes, delimitedSize, emptyBytes, writeBytes } from './wire/bytes.ts';
export { cursor } from './wire/cursor.ts';
export {
  readInt64,
  readInt64Bigint,
  readInt64Saturating,
  readUint64,
  readUint64Bigint,
  readUint64Saturating,
} from './wire/read-integer.ts';
export { readBool, readInt32, readLength, readTag, readUint32, readVarint64 } from './wire/read-varint.ts';
export { takeRoom } from './wire/room-around.ts';
export { recursionLimit, skipField } from './wire/skip.ts';
export { readString, utf8Size, writeString } from './wire/text.ts';
export { fieldTag, tagOf, wireType } from './wire/wire-type.ts';
export {
  varintSize,
  varintSize64,
  varintSizeBigint,
  writeVarint,
  writeVarint64,
  writeVarintBigint,
} from './wire/write-varint.ts';
