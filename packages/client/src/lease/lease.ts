import type { EventEmitter } from 'node:events';
import type { ResponseHeader } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import type { LeaseLostError } from '../errors/etcd-error.ts';
import { describeValue, invalidArgument } from '../errors/local-errors.ts';

/** Events of a {@link Lease}. */
export interface LeaseEvents {
  /** The server has renewed the lease, which now has this many seconds left. */
  alive: [ttlSeconds: number];
  /**
   * The lease has expired or was revoked by another client, or it could not be renewed in time to be sure that it still
   * exists. Never emitted after `revoke()` or `release()`.
   */
  lost: [LeaseLostError];
}

export interface GrantOptions extends CallOptions {
  /** The id to use. By default, the client chooses a random one, unless a proxy with a namespace must choose. */
  readonly id?: bigint | undefined;
  /** Whether to keep the lease alive until `revoke()` or `release()`. Defaults to `true`. */
  readonly keepAlive?: boolean | undefined;
}

export interface TimeToLive {
  /** Seconds left; -1 if the lease does not exist. */
  readonly ttlSeconds: number;
  /** The TTL that was granted, in seconds. */
  readonly grantedTtlSeconds: number;
  /** The keys attached to the lease, if requested. */
  readonly keys: readonly Uint8Array[];
  readonly header: ResponseHeader;
}

/**
 * A lease. All leases of a client are kept alive over one shared stream. `await using` revokes the lease at the end of
 * the block.
 *
 * @example
 * ```ts
 * import { EtcdClient } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * await using lease = await client.leases.grant(10);
 * await client.kv.put('nodes/1', 'up', { lease });
 * const { ttlSeconds, keys } = await lease.timeToLive({ keys: true });
 * console.log(ttlSeconds, keys.length, lease.signal.aborted);
 * ```
 */
export interface Lease extends EventEmitter<LeaseEvents>, AsyncDisposable {
  readonly id: bigint;
  /** The TTL that the server granted, in seconds. */
  readonly ttlSeconds: number;
  /**
   * Fires when the lease is lost, revoked or released, or when the client closes. If it was lost, the reason is a
   * `LeaseLostError`.
   */
  readonly signal: AbortSignal;
  /** Asks the server for the remaining time and, optionally, the attached keys. */
  timeToLive(options?: CallOptions & { readonly keys?: boolean }): Promise<TimeToLive>;
  /** Revokes the lease at once. The server deletes its keys. Succeeds even if the lease no longer exists. */
  revoke(options?: CallOptions): Promise<void>;
  /** Stops keeping the lease alive, so that it expires. */
  release(): void;
}

/** Manages leases. All methods reject with `EtcdError`. */
export interface Leases {
  /** Grants a new lease with this TTL in seconds. */
  grant(ttlSeconds: number, options?: GrantOptions): Promise<Lease>;
  /** Returns a handle for an existing lease, and keeps the lease alive from then on. Rejects if it does not exist. */
  adopt(id: bigint, options?: CallOptions): Promise<Lease>;
  /** Renews a lease once, and resolves with its new TTL in seconds. Rejects with `lease-not-found`. */
  keepAliveOnce(lease: LeaseLike, options?: CallOptions): Promise<number>;
  /** Revokes a lease and deletes its keys. Rejects with `lease-not-found`. */
  revoke(lease: LeaseLike, options?: CallOptions): Promise<ResponseHeader>;
  timeToLive(lease: LeaseLike, options?: CallOptions & { readonly keys?: boolean | undefined }): Promise<TimeToLive>;
  /** Lists the ids of all leases. */
  list(options?: CallOptions): Promise<readonly bigint[]>;
}

/** A lease handle, or the id of a lease. */
export type LeaseLike = bigint | { readonly id: bigint };

/**
 * Returns the id of a lease.
 *
 * @throws {EtcdError} `invalid-argument` for anything else, because a key meant to expire with its lease would
 *   otherwise stay for ever
 */
export function leaseIdOf(lease: LeaseLike): bigint {
  const id: unknown = typeof lease === 'object' && lease !== null ? lease.id : lease;
  if (typeof id === 'bigint') return id;
  throw invalidArgument(`a lease must be one of leases.grant() or its id as a bigint, got ${describeValue(lease)}`);
}
