import type { KeyValue, ResponseHeader } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import type { LeaseLike } from '../lease/lease.ts';

/** Use in place of a value or a lease to keep the key's current one. The key must exist. */
export const keep: unique symbol = Symbol('keep');

/** The field that a range is sorted by. */
export type SortBy = 'key' | 'version' | 'createRevision' | 'modRevision' | 'value';

/** Options for reading a key or a range. */
export interface ReadOptions {
  /** Read as of this revision. Defaults to the latest. */
  readonly revision?: number | undefined;
  /** Let the contacted member answer from its own state. This is faster, but the result may be stale. */
  readonly serializable?: boolean | undefined;
}

/** Further options for reading a range. */
export interface RangeReadOptions extends ReadOptions {
  /** Maximum number of keys. */
  readonly limit?: number | undefined;
  readonly sortBy?: SortBy | undefined;
  readonly order?: 'ascending' | 'descending' | undefined;
  /** Return the keys without their values. */
  readonly keysOnly?: boolean | undefined;
  /** Return only `count`, without keys and values. */
  readonly countOnly?: boolean | undefined;
  /** Return only keys whose revisions are within these bounds (inclusive). */
  readonly minModRevision?: number | undefined;
  readonly maxModRevision?: number | undefined;
  readonly minCreateRevision?: number | undefined;
  readonly maxCreateRevision?: number | undefined;
}

/**
 * For a read of one key whose revision matters. A proxy that leases the key responds to a plain read with the revision
 * from which it has held the key. This bound excludes no key, and makes it ask a member.
 */
export const withCurrentRevision: RangeReadOptions = { minModRevision: 1 };

/** Options of a put. */
export interface PutOptions {
  /** Lease to attach the key to, or {@link keep}. Without it, the key is attached to no lease. */
  readonly lease?: LeaseLike | typeof keep | undefined;
  /** Return the key's previous value. */
  readonly prevKv?: boolean | undefined;
}

/** Options of a deletion. */
export interface DeleteOptions {
  /** Return the deleted keys with their values. */
  readonly prevKvs?: boolean | undefined;
}

export type GetOptions = ReadOptions & CallOptions;

/** Options of {@link Kv.getJson}. */
export type GetJsonOptions<T> = GetOptions & {
  /** Validates the data and returns it with its type. */
  readonly parse?: ((data: unknown) => T) | undefined;
};

export type RangeOptions = RangeReadOptions & CallOptions;
export type PutCallOptions = PutOptions & CallOptions;
export type DeleteCallOptions = DeleteOptions & CallOptions;

/** Options of {@link Kv.scan}. Results that are only counted, or sorted by anything but the key, cannot be paged. */
export interface ScanOptions extends Omit<RangeOptions, 'sortBy' | 'order' | 'countOnly'> {
  /**
   * Keys per request. Defaults to 1000. A server that supports RangeStream chooses the size of all pages after the
   * first.
   */
  readonly pageSize?: number | undefined;
}

export interface CompactOptions extends CallOptions {
  /** Wait until the compacted entries have been removed from the database. */
  readonly physical?: boolean | undefined;
}

/** Fields common to all key-value responses. */
export interface KvResult {
  /** The store's revision when it served the request. */
  readonly revision: number;
  readonly header: ResponseHeader;
}

export interface RangeResult extends KvResult {
  readonly kvs: readonly KeyValue[];
  /** Whether the limit cut the result short. */
  readonly more: boolean;
  /** Number of keys in the range, regardless of the limit. */
  readonly count: number;
}

export interface PutResult extends KvResult {
  /** The key before the write, if it existed and `prevKv` was set. */
  readonly prevKv: KeyValue | undefined;
}

export interface DeleteResult extends KvResult {
  /** Number of keys deleted. */
  readonly deleted: number;
  readonly prevKvs: readonly KeyValue[];
}
