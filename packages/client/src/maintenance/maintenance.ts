import type {
  AlarmMember,
  AlarmType,
  DowngradeAction,
  HashKVResponse,
  HashResponse,
  ResponseHeader,
  StatusResponse,
} from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';

export interface SnapshotOptions extends CallOptions {
  /** Skips the check that the member has all acknowledged writes, which needs a quorum. */
  readonly allowStale?: boolean | undefined;
}

/** A chunk of a database snapshot. */
export interface SnapshotChunk {
  readonly bytes: Uint8Array;
  /** Number of bytes still to come after this chunk. */
  readonly remainingBytes: number;
  /** The storage version of the snapshot; empty before etcd 3.6. */
  readonly version: string;
}

/**
 * Maintenance operations. Most of them apply to a single member: choose it with the `endpoint` option. All methods
 * reject with `EtcdError`.
 *
 * @example
 * ```ts
 * import { EtcdClient } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * const [endpoint] = client.endpoints;
 * const { version, leader, dbSize } = await client.maintenance.status({ endpoint });
 * console.log(version, leader, dbSize, await client.maintenance.alarms());
 * ```
 */
export interface Maintenance {
  status(options?: CallOptions): Promise<StatusResponse>;
  alarms(options?: CallOptions): Promise<readonly AlarmMember[]>;
  /** Clears an alarm, or all of them if called without one. Returns the cleared alarms. */
  disarm(
    alarm?: { readonly memberId: bigint; readonly alarm: AlarmType },
    options?: CallOptions,
  ): Promise<readonly AlarmMember[]>;
  /** Returns free space in the member's database to the file system. The member may not respond in the meantime. */
  defragment(options?: CallOptions): Promise<void>;
  /** Returns a hash of the member's whole database. */
  hash(options?: CallOptions): Promise<HashResponse>;
  /** Returns a hash of the keys up to a revision; 0 for all. It is the same on all members unless one is corrupt. */
  hashKv(revision: number, options?: CallOptions): Promise<HashKVResponse>;
  /** Transfers leadership to another member. The contacted member must be the leader. */
  moveLeader(targetId: bigint, options?: CallOptions): Promise<void>;
  /**
   * Streams a snapshot of the member's database. Its last 32 bytes are the SHA-256 of the rest. There is no time limit
   * by default. It first checks that the member has all writes that were acknowledged before the call.
   */
  snapshot(options?: SnapshotOptions): AsyncIterableIterator<SnapshotChunk>;
  /** Validates, enables or cancels a downgrade. Resolves with the cluster's version. */
  downgrade(
    action: DowngradeAction,
    version: string,
    options?: CallOptions,
  ): Promise<{ readonly version: string; readonly header: ResponseHeader }>;
  /** Whether the member is serving, according to the standard gRPC health service. */
  serving(options?: CallOptions): Promise<boolean>;
}
