import { signal } from '@preact/signals';
import { type Bytes, fromBase64, noBytes, toBase64 } from './bytes.ts';
import { type CallOptions, call } from './call.ts';
import { noteRevision } from './revision-clock.ts';

/** A key with its value and metadata. */
export interface KeyValue {
  readonly key: Bytes;
  /** Empty if only keys were requested. */
  readonly value: Bytes;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  /** In decimal, as in the gateway's JSON; `undefined` without a lease. */
  readonly lease: string | undefined;
}

export interface KeyValueJson {
  readonly key?: string;
  readonly value?: string;
  readonly create_revision?: string;
  readonly mod_revision?: string;
  readonly version?: string;
  readonly lease?: string;
}

export interface HeaderJson {
  readonly cluster_id?: string;
  readonly member_id?: string;
  readonly revision?: string;
  readonly raft_term?: string;
}

export function keyValueOf(json: KeyValueJson): KeyValue {
  return {
    key: json.key === undefined ? noBytes : fromBase64(json.key),
    value: json.value === undefined ? noBytes : fromBase64(json.value),
    createRevision: Number(json.create_revision ?? 0),
    modRevision: Number(json.mod_revision ?? 0),
    version: Number(json.version ?? 0),
    lease: json.lease === undefined || json.lease === '0' ? undefined : json.lease,
  };
}

/**
 * Whether to read from a single member. Without a quorum, no member can guarantee that its data is current, so normal
 * reads fail. Reading from one member still shows its data while investigating such a failure.
 */
export const readsOneMember = signal(false);

export interface RangeOptions {
  readonly end?: Uint8Array;
  /** 0 for the latest. */
  readonly revision?: number;
  readonly limit?: number;
  readonly keysOnly?: boolean;
  /** Return the member's own data, which may be stale if it is cut off from the others. */
  readonly serializable?: boolean;
}

export interface RangeResponse {
  readonly keyValues: readonly KeyValue[];
  /** Number of keys in the whole range, regardless of the limit. */
  readonly count: number;
  readonly more: boolean;
  /** The store's latest revision. */
  readonly revision: number;
}

interface RangeJson {
  readonly header: HeaderJson;
  readonly kvs?: readonly KeyValueJson[];
  readonly more?: boolean;
  readonly count?: string;
}

/** Reads a key, or the range from `key` to `end`. Rejects with a `GatewayError`. */
export async function range(
  key: Uint8Array,
  options: RangeOptions = {},
  callOptions?: CallOptions,
): Promise<RangeResponse> {
  const { end, revision = 0, limit = 0, keysOnly = false, serializable = false } = options;
  const response = await call<RangeJson>(
    'kv/range',
    {
      // etcd rejects an empty key. A zero byte is the lowest valid one.
      key: toBase64(key.length === 0 && end !== undefined ? Uint8Array.of(0) : key),
      ...(end && { range_end: toBase64(end) }),
      ...(revision > 0 && { revision }),
      ...(limit > 0 && { limit }),
      ...(keysOnly && { keys_only: true }),
      ...((serializable || readsOneMember.value) && { serializable: true }),
    },
    callOptions,
  );
  const now = Number(response.header.revision ?? 0);
  noteRevision(now);
  return {
    keyValues: (response.kvs ?? []).map(keyValueOf),
    count: Number(response.count ?? 0),
    more: response.more === true,
    revision: now,
  };
}

/** The expected state of a key before a write: the revision of its last change, or 0 if it does not exist. */
export interface Expected {
  readonly key: Uint8Array;
  readonly modRevision: number;
}

/** Something has changed since it was shown, so nothing was written. */
export class ConflictError extends Error {
  override readonly name = 'ConflictError';

  constructor() {
    super('Somebody else has made a change in the meantime.');
  }
}

/** A key as it was read: without a value if it did not exist at that revision. */
export interface ReadKey {
  readonly keyValue: KeyValue | undefined;
  readonly revision: number;
}

/** Reads a key at a revision; 0 for the latest. Rejects with a `GatewayError`. */
export async function readKey(key: Uint8Array, at = 0, options?: CallOptions): Promise<ReadKey> {
  const { keyValues, revision } = await range(key, { revision: at }, options);
  return { keyValue: keyValues[0], revision };
}

/** The revision of a key's last change, or 0 if it does not exist. */
export function modRevisionOf({ keyValue }: ReadKey): number {
  return keyValue?.modRevision ?? 0;
}

/**
 * Writes a key, or deletes it if `value` is undefined, provided that it is in the expected state. Rejects with a
 * `ConflictError` or a `GatewayError`.
 *
 * @param lease in decimal, and `0` for none. Without it, the key keeps its lease.
 */
export async function change(
  { key, modRevision }: Expected,
  value: Uint8Array | undefined,
  lease?: string,
): Promise<void> {
  const encoded = toBase64(key);
  const ofLease = lease === undefined ? { ignore_lease: modRevision > 0 } : { lease };
  const operation =
    value === undefined
      ? { request_delete_range: { key: encoded } }
      : { request_put: { key: encoded, value: toBase64(value), ...ofLease } };
  const { succeeded } = await call<{ succeeded?: boolean }>('kv/txn', {
    compare: [{ key: encoded, target: 'MOD', result: 'EQUAL', mod_revision: String(modRevision) }],
    success: [operation],
  });
  if (succeeded !== true) throw new ConflictError();
}
