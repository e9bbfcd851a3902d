import type { KeySpace } from '@quorate/client-core';
import type { ResponseHeader } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import type { BytesLike } from '../kv/bytes.ts';
import type { GrantOptions, Lease, LeaseLike, Leases, TimeToLive } from '../lease/lease.ts';
import { keySpace } from './key-space.ts';

/** Leases that list only attached keys with the given prefix, and list them without it. */
export class NamespacedLeases implements Leases {
  readonly #inner: Leases;
  readonly #space: KeySpace;

  constructor(inner: Leases, prefix: BytesLike) {
    this.#inner = inner;
    this.#space = keySpace(prefix);
  }

  async grant(ttlSeconds: number, options?: GrantOptions): Promise<Lease> {
    return this.#seen(await this.#inner.grant(ttlSeconds, options));
  }

  async adopt(id: bigint, options?: CallOptions): Promise<Lease> {
    return this.#seen(await this.#inner.adopt(id, options));
  }

  keepAliveOnce(lease: LeaseLike, options?: CallOptions): Promise<number> {
    return this.#inner.keepAliveOnce(lease, options);
  }

  revoke(lease: LeaseLike, options?: CallOptions): Promise<ResponseHeader> {
    return this.#inner.revoke(lease, options);
  }

  async timeToLive(
    lease: LeaseLike,
    options?: CallOptions & { readonly keys?: boolean | undefined },
  ): Promise<TimeToLive> {
    const response = await this.#inner.timeToLive(lease, options);
    const keys = response.keys.filter((key) => this.#space.has(key)).map((key) => this.#space.leaveKey(key));
    return { ...response, keys };
  }

  list(options?: CallOptions): Promise<readonly bigint[]> {
    return this.#inner.list(options);
  }

  /** Changing the handle is safe, because only the caller has it. */
  #seen(lease: Lease): Lease {
    lease.timeToLive = (options) => this.timeToLive(lease, options);
    return lease;
  }
}
