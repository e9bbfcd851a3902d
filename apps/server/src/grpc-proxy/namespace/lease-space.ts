import { createHash } from 'node:crypto';
import type { KeySpace } from '@quorate/client-core';
import { isRpcError } from '@quorate/grpc-server';
import { services } from '@quorate/protocol';
import { type ForwardedCaller, meaningOf, type Upstream } from '../../upstream/upstream.ts';

const { LeaseTimeToLive } = services['etcdserverpb.Lease'];

/**
 * An id is | 0 | tag, 27 bits | serial number, 36 bits |. Among a hundred namespaces, two have the same tag with a
 * chance of 1 in 27,000. Running leases depend on this layout and on the hash.
 */
const tagBits = 27;
const serialBits = 36n;
const serialMax = 2 ** Number(serialBits) - 1;

/**
 * The leases of a namespace. Their ids begin with a hash of its prefix, so every proxy with that prefix knows them,
 * also after a restart, and nothing has to be stored.
 */
export class LeaseSpace {
  /** No lease has this id. It stands in for the leases of others, so the members respond as if those did not exist. */
  readonly absentId: bigint;
  readonly #keys: KeySpace;
  readonly #upstream: Upstream;
  #serial = 0;

  constructor(keys: KeySpace, upstream: Upstream) {
    this.#keys = keys;
    this.#upstream = upstream;
    const tag = createHash('sha256').update(keys.prefix).digest().readUInt32BE() >>> (32 - tagBits);
    // The small ids that people choose have the tag 0.
    this.absentId = BigInt(tag || 1) << serialBits;
    this.skip();
  }

  has(id: bigint): boolean {
    return id > this.absentId && id <= this.absentId + BigInt(serialMax);
  }

  /** Ids are counted up, so that a late call about a lease that has ended does not hit a new one. */
  nextId(): bigint {
    this.#serial = (this.#serial % serialMax) + 1;
    return this.absentId + BigInt(this.#serial);
  }

  /** Continues at a random id, away from those of other proxies. */
  skip(): void {
    const { random } = this.#upstream.runtime;
    this.#serial = random.below(2 ** 32) * 2 ** (Number(serialBits) - 32);
  }

  /**
   * Returns the id to send to a member. A lease that was granted elsewhere, such as by etcd's proxy before an upgrade,
   * counts as the namespace's while it has keys, and all of them are in the namespace.
   */
  async enter(id: bigint, caller: ForwardedCaller): Promise<bigint> {
    if (id === 0n || this.has(id)) return id;
    try {
      const { keys } = await this.#upstream.ask(LeaseTimeToLive, { id, keys: true }, caller);
      return keys.length > 0 && keys.every((key) => this.#keys.has(key)) ? id : this.absentId;
    } catch (error) {
      if (isRpcError(error) && meaningOf(error) === 'permission-denied') return this.absentId;
      throw error;
    }
  }
}
