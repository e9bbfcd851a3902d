import type { KeyValue, TxnRequest, TxnResponse } from '@quorate/protocol';

/** Keys as in etcd's range requests: one key if `rangeEnd` is empty, and all from `key` on if it is a zero byte. */
export interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

/** A key to write, unless it has been changed since it was read. */
export interface GuardedPut {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** 0 for none. */
  readonly lease: bigint;
  /** The revision that the key must have; 0 if it must not exist. */
  readonly modRevision: number;
}

/** The calls that comparing a running cluster with a backup and recovering keys to it need. */
export interface RunningCluster {
  /** The keys of a range in order, all at one revision. */
  keys(range: KeyRange): AsyncIterable<KeyValue>;
  get(key: Uint8Array): Promise<KeyValue | undefined>;
  /** Leases are asked for one by one, because only a user who may read the keys of all leases may list them. */
  hasLease(id: bigint): Promise<boolean>;
  txn(request: TxnRequest): Promise<TxnResponse>;
}
