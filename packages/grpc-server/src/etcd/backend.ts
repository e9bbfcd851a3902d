import type {
  AlarmMember,
  AlarmRequest,
  AlarmResponse,
  CompactionRequest,
  DeleteRangeRequest,
  DowngradeRequest,
  DowngradeResponse,
  HashKVRequest,
  HashKVResponse,
  HashResponse,
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseLeasesResponse,
  LeaseRevokeRequest,
  LeaseRevokeResponse,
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
  PutRequest,
  RangeRequest,
  StatusResponse,
  TxnRequest,
} from '@quorate/protocol';
import type { Call, Responder } from '../rpc/call.ts';
import type { Reply, UnaryHandler } from '../rpc/method.ts';
import type { AuthBackend } from './auth/auth-backend.ts';
import type { WatchBackend } from './watch/watch-backend.ts';

/**
 * The member behind etcd's services. The service layer validates every request, as etcd's API layer does, before
 * passing it on. Errors may be thrown or returned as rejections:
 *
 * - an `RpcError` reaches the client unchanged;
 * - an error whose message is one of etcd's texts (`errors.md`) gets etcd's code for it;
 * - anything else becomes Unknown and keeps its text.
 *
 * Responses may omit their header. The service layer fills in the cluster id, member id, raft term and, where etcd has
 * one, the current revision. It keeps a revision that is already set. Only KV's hot methods return encoded responses,
 * header included.
 */
export interface EtcdBackend {
  readonly member: MemberView;
  readonly kv: KvBackend;
  readonly watch: WatchBackend;
  readonly lease: LeaseBackend;
  readonly cluster: ClusterBackend;
  readonly maintenance: MaintenanceBackend;
  /** Without it, the Auth methods answer like an etcd with authentication disabled and no users. */
  readonly auth?: AuthBackend;
}

/** What the services see of the member. Read on every call, so each entry is a plain property or a cheap function. */
export interface MemberView {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  /** The current raft term. */
  raftTerm(): number;
  /** The store's current revision. */
  revision(): number;
  /** Whether this member knows a leader. */
  hasLeader(): boolean;
  /** Whether the next leader is being elected right now. Calls that require a leader are then let in to wait for it. */
  isElecting?(): boolean;
  /**
   * If the leader has just been lost, resolves with whether an election brings another one. Unary calls that require a
   * leader wait for that.
   */
  nextLeader?(): Promise<boolean> | undefined;
  /** A learner serves only Status, Snapshot, Defragment and serializable Range. */
  isLearner(): boolean;
  /** Whether another member may run etcd. A txn that puts and deletes one key in any way is then refused. */
  hasEtcdPeer?(): boolean;
  /** Whether the cluster version has been decided. Until then every call is refused as `not capable`. */
  isCapable(): boolean;
  /**
   * Calls `listener` each time the member has been without a leader for more than three election timeouts. Streams
   * whose client sent `hasleader` then end. Returns a function that removes the listener.
   */
  onLeaderLost(listener: () => void): () => void;
}

/**
 * What a write returns: nothing if the response goes to the responder, which saves busy methods a promise per call.
 */
export type WriteResponse = ReturnType<UnaryHandler<unknown>>;

/**
 * Keys and values. `raw` holds the bytes that the request was decoded from (see `UnaryHandler` for their lifetime), so
 * a write can be wrapped in a raft entry without encoding it again. The responses are an encoded RangeResponse,
 * PutResponse, DeleteRangeResponse, TxnResponse or CompactionResponse, with the complete header.
 */
export interface KvBackend {
  range(request: RangeRequest, raw: Uint8Array, call: Call): Reply;
  /** Used instead of `range` for a responder that can `stream`, so that a large response is never in memory. */
  streamedRange?(request: RangeRequest, raw: Uint8Array, call: Call, responder: Responder): void;
  put(request: PutRequest, raw: Uint8Array, call: Call, responder: Responder): WriteResponse;
  deleteRange(request: DeleteRangeRequest, raw: Uint8Array, call: Call, responder: Responder): WriteResponse;
  txn(request: TxnRequest, raw: Uint8Array, call: Call, responder: Responder): WriteResponse;
  /** With `physical`, answers only after the compaction has been carried out. */
  compact(request: CompactionRequest, raw: Uint8Array, call: Call): Reply;
}

export interface LeaseBackend {
  /** With ID 0 the member picks one. A TTL below the minimum is raised to it. */
  grant(request: LeaseGrantRequest, raw: Uint8Array, call: Call): Promise<LeaseGrantResponse>;
  revoke(request: LeaseRevokeRequest, raw: Uint8Array, call: Call): Promise<LeaseRevokeResponse>;
  /**
   * Renews a lease and resolves to its TTL in seconds, or 0 if the lease does not exist. A rejection ends the client's
   * stream.
   */
  renew(id: bigint, call: Call): Promise<number>;
  /** TTL is -1 if the lease does not exist. In place of `keys`, it may return the encoded parts of that field. */
  timeToLive(
    request: LeaseTimeToLiveRequest,
    call: Call,
  ): Promise<LeaseTimeToLiveResponse & { readonly encodedKeys?: readonly Uint8Array[] }>;
  leases(call: Call): Promise<LeaseLeasesResponse>;
}

export interface ClusterBackend {
  /** The service layer has checked that the peer URLs are well-formed. */
  memberAdd(request: MemberAddRequest, call: Call): Promise<MemberAddResponse>;
  memberRemove(request: MemberRemoveRequest, call: Call): Promise<MemberRemoveResponse>;
  memberUpdate(request: MemberUpdateRequest, call: Call): Promise<MemberUpdateResponse>;
  memberList(request: MemberListRequest, call: Call): Promise<MemberListResponse>;
  memberPromote(request: MemberPromoteRequest, call: Call): Promise<MemberPromoteResponse>;
  /** `quoratepb.Members/Replace`, with well-formed peer URLs. */
  memberReplace?(request: Member, call: Call): Promise<MemberAddResponse>;
}

export interface MaintenanceBackend {
  alarm(request: AlarmRequest, raw: Uint8Array, call: Call): Promise<AlarmResponse>;
  status(call: Call): Promise<StatusResponse>;
  /** Resolves once the database file has been rewritten. */
  defragment(call: Call): Promise<void>;
  /** CRC-32C of all key-value data in the database file. */
  hash(call: Call): Promise<HashResponse>;
  hashKv(request: HashKVRequest, call: Call): Promise<HashKVResponse>;
  /** A consistent copy of the database file. */
  snapshot(call: Call): Promise<DatabaseCopy>;
  moveLeader(targetId: bigint, call: Call): Promise<void>;
  downgrade(request: DowngradeRequest, call: Call): Promise<DowngradeResponse>;
  /** The active alarms, as applied by this member. */
  alarms(): readonly AlarmMember[];
}

/** The bytes of a database file at one revision, to be read once from start to end. */
export interface DatabaseCopy {
  /** Size of the whole file in bytes. */
  readonly sizeBytes: number;
  /** Storage version such as `3.7.0`, sent with every chunk. Empty if unknown. */
  readonly storageVersion: string;
  /** Chunks of any size. If the reader stops early because the client disconnected, the copy must be released. */
  readonly chunks: AsyncIterable<Uint8Array>;
}
