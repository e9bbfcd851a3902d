import type { PackedVersions } from './packed-versions.ts';

/**
 * Results of the store. Versions stay encoded as `mvccpb.KeyValue`, as in the database, so a response is assembled by
 * copying bytes. The arrays are read-only views that may keep a database page in memory, so copy what you want to keep.
 */
export interface RangeResult {
  /** Encoded `mvccpb.KeyValue`s in the requested order; without value and lease for `keys_only`. */
  readonly kvs: readonly Uint8Array[];
  /** Whether the limit cut off any keys. */
  readonly more: boolean;
  /** Keys in the range at that revision, whatever the limit and the filters. */
  readonly count: number;
  /**
   * For the header: the store's revision at the time of the read. Within a txn that has written, the txn's own
   * revision.
   */
  readonly revision: number;
  /** The versions before `kvs`, encoded for the response, if the caller wants them so and there are many. */
  readonly packed?: PackedVersions;
}

/** An encoded response whose length is known, and whose bytes are read from the database in chunks. */
export interface StreamedResult {
  /** The bytes of all chunks together. */
  readonly length: number;
  /** The same response without its versions, for logs. */
  readonly summary: Uint8Array;
  /** The number of versions in each range. */
  readonly versions: readonly number[];
  /**
   * The next chunk, in consecutive parts; undefined after the last one. Call it when the client has taken the previous
   * chunk. Rejects with `compacted`, `closed` or `corrupt`.
   *
   * A caller that refers only to the last `heldBytes` of the earlier chunks may say so. The rest is then overwritten.
   */
  read(heldBytes?: number): Promise<readonly Uint8Array[] | undefined>;
  /** Calls `listener` once if the store ends the response early, and at that moment, even if nobody reads. */
  onCutOff?(listener: (cause: string) => void): void;
  /** Releases everything. Call it unless `read` has rejected or returned undefined. */
  close(): void;
}

export interface PutResult {
  /** The revision of the put. */
  readonly revision: number;
  /** The previous `mvccpb.KeyValue`, encoded, if it was requested and existed. */
  readonly prevKv: Uint8Array | undefined;
}

export interface DeleteRangeResult {
  /** The revision of the deletion, or the store's current one if there was nothing to delete. */
  readonly revision: number;
  readonly deleted: number;
  /** The deleted `mvccpb.KeyValue`s, encoded, in key order, if they were requested. */
  readonly prevKvs: readonly Uint8Array[];
}

export interface TxnResult {
  /** The store's revision after the txn. */
  readonly revision: number;
  readonly succeeded: boolean;
  /** One for each operation of the branch that ran. */
  readonly responses: readonly OperationResult[];
}

/** The result of one operation of a transaction. */
export type OperationResult =
  | { readonly case: 'range'; readonly value: RangeResult }
  | { readonly case: 'put'; readonly value: PutResult }
  | { readonly case: 'deleteRange'; readonly value: DeleteRangeResult }
  | { readonly case: 'txn'; readonly value: TxnResult };

/** A hash of the key space as etcd's HashKV computes it. */
export interface HashKvResult {
  /** CRC-32C, 0 … 2³² − 1. */
  readonly hash: number;
  /** The store's compact revision when the hash was computed; -1 if it was never compacted. */
  readonly compactRevision: number;
  /** The revision up to which records were hashed. */
  readonly hashRevision: number;
  /** The store's revision at the time of the request. */
  readonly revision: number;
}
