import type { Backend } from '@quorate/mvcc-store';
import { LeaseRecord } from '@quorate/protocol';
import { KeyChecks } from './key-checks.ts';

/** etcd stores a TTL raised to its own minimum, which is at most this: 1.5 times the longest election timeout. */
const minTtlSecondsMax = 75;

/** A lease as stored on this member. */
export class Lease {
  readonly id: bigint;
  /** Granted time to live in seconds. */
  readonly ttl: number;
  /** The time to live that the log gave it. It is stored, because members may have different minimums. */
  readonly loggedTtl: number;
  /** Seconds left at the last checkpoint; 0 if there was none, which means the full `ttl`. */
  checkpointedTtl: number;
  /**
   * Whether a checkpoint was sent and not cancelled by a later one, so that a new primary may start with less than the
   * full `ttl`.
   */
  isCheckpointSent = false;
  /** Settles when the checkpoint that cancels the earlier ones is applied; undefined if none was sent. */
  cancellation: Promise<void> | undefined;
  /** When the lease expires, by the primary's clock; `Infinity` on other members. */
  deadlineMs = Number.POSITIVE_INFINITY;
  /** Whether it has expired and is about to be revoked, so that it can no longer be renewed. */
  isExpired = false;
  /** Attached keys, as strings with one character per byte. */
  readonly keys = new Set<string>();
  readonly keyChecks = new KeyChecks(this.keys);
  /** Called when the lease is revoked, or when this member stops being the primary. */
  readonly #endListeners: ((isRevoked: boolean) => void)[] = [];

  constructor(id: bigint, loggedTtl: number, checkpointedTtl: number, minTtlSeconds = 0) {
    this.id = id;
    this.ttl = Math.max(loggedTtl, minTtlSeconds);
    this.loggedTtl = loggedTtl;
    this.checkpointedTtl = checkpointedTtl;
  }

  /** Seconds that the lease would have left on a new primary. */
  get remainingTtl(): number {
    return this.checkpointedTtl > 0 ? this.checkpointedTtl : this.ttl;
  }

  /** Of what is the same on all members. */
  get checksum(): number {
    const words = [this.id >> 32n, this.id].map((word) => Number(BigInt.asIntN(32, word)));
    return [...words, Math.max(this.loggedTtl, minTtlSecondsMax)].reduce((sum, word) => {
      const mixed = Math.imul(sum ^ word, 0x9e3779b1);
      return mixed ^ (mixed >>> 15);
    }, 1);
  }

  onEnd(listener: (isRevoked: boolean) => void): void {
    this.#endListeners.push(listener);
  }

  end(isRevoked: boolean): void {
    for (const listener of this.#endListeners.splice(0)) listener(isRevoked);
  }
}

/** Key in the `lease` bucket: the id in eight bytes, big-endian. */
function recordKey(id: bigint): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigInt64(0, id);
  return bytes;
}

export function saveLease(backend: Backend, { id, loggedTtl, checkpointedTtl }: Lease): void {
  const record = LeaseRecord.create({ id, ttl: loggedTtl, remainingTtl: checkpointedTtl });
  backend.put('lease', recordKey(id), LeaseRecord.encode(record));
}

export function deleteLease(backend: Backend, id: bigint): void {
  backend.delete('lease', recordKey(id));
}

/**
 * All leases in a database. TTLs below the minimum are raised, because the minimum may have been lower when they were
 * granted.
 */
export function readLeases(backend: Backend, minTtlSeconds: number): Lease[] {
  const leases: Lease[] = [];
  backend.bucket('lease').forEach((_, value) => {
    const { id, ttl, remainingTtl } = LeaseRecord.decode(value as Uint8Array);
    leases.push(new Lease(id, ttl, remainingTtl, minTtlSeconds));
  });
  return leases;
}
