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
export { services } from './gen/services.ts';
export { isOpenEnd, prefixEnd } from './key-order.ts';
export { methods } from './methods.ts';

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
export { emptyBytes } from './wire/bytes.ts';
export { recursionLimit } from './wire/skip.ts';
