import type { Backend } from '@quorate/mvcc-store';
import { ShardedMap } from '@quorate/mvcc-store/structures';
import { LeaseRecord } from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import type { KeyChecks } from './key-checks.ts';
import { leaseSliceItems } from './sort-slices.ts';
import { SortedKeys } from './sorted-keys.ts';

/** etcd stores a TTL raised to its own minimum, which is at most this: 1.5 times the longest election timeout. */
const minTtlSecondsMax = 75;

/** A member's time as the primary. */
export interface Term {
  /** From when on the time counts that leases have left; monotonic milliseconds. */
  readonly startMs: number;
  /** Whether they have only the time of their checkpoints left. */
  readonly usesCheckpoints: boolean;
}

/** A lease as stored on this member. There may be millions, so it holds nothing that it does not need yet. */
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
  /** The term in which `deadlineMs` and `isExpired` count. So a change of leader need not touch any lease. */
  term: Term | undefined;
  /** When the lease expires, by the primary's clock. */
  deadlineMs = Number.POSITIVE_INFINITY;
  /** Whether it has expired and is about to be revoked, so that it can no longer be renewed. */
  isExpired = false;
  keys: SortedKeys | undefined;
  keyChecks: KeyChecks | undefined;
  /** Its positions in the queues of expiries and of checkpoints. */
  expiryPosition = 0;
  checkpointPosition = 0;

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

  /** When the lease expires in a term; `Infinity` on a member that is not the primary. */
  deadlineIn(term: Term | undefined): number {
    if (term === undefined) return Number.POSITIVE_INFINITY;
    if (term === this.term) return this.deadlineMs;
    return term.startMs + (term.usesCheckpoints ? this.remainingTtl : this.ttl) * 1000;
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

/** All leases of a database, as callers see them. They only give them their keys, and pass them on. */
export interface StoredLeases {
  readonly byId: { readonly size: number };
  /** Their checksums, combined. */
  readonly digest: number;
  has(id: bigint): boolean;
  /** Gives a lease that exists a key, before it is in use. */
  attach(id: bigint, key: string): void;
}

export interface LeaseTable extends StoredLeases {
  readonly byId: ShardedMap<bigint, Lease>;
  readonly byKey: ShardedMap<string, Lease>;
}

export function attachKey(byKey: LeaseTable['byKey'], lease: Lease, key: string): void {
  lease.keys ??= new SortedKeys();
  if (lease.keys.add(key)) lease.keyChecks?.attached(key);
  byKey.set(key, lease);
}

/**
 * Reads the leases of a database that does not change meanwhile. TTLs below the minimum are raised, because the minimum
 * may have been lower when they were granted.
 */
export function* readLeases(backend: Backend, minTtlSeconds: number): Computation<LeaseTable> {
  const byId = new ShardedMap<bigint, Lease>();
  let digest = 0;
  let cursor = backend.bucket('lease').cursor();
  for (let isThere = cursor.first(); isThere; isThere = cursor.next()) {
    const { id, ttl, remainingTtl } = LeaseRecord.decode(cursor.value as Uint8Array);
    const lease = new Lease(id, ttl, remainingTtl, minTtlSeconds);
    byId.set(id, lease);
    digest ^= lease.checksum;
    if (byId.size % leaseSliceItems.max > 0) continue;
    const key = Uint8Array.from(cursor.key);
    yield;
    // A commit ends the transaction that the cursor belongs to.
    cursor = backend.bucket('lease').cursor();
    cursor.seek(key);
  }
  const byKey = new ShardedMap<string, Lease>();
  const attach = (id: bigint, key: string) => attachKey(byKey, byId.get(id) as Lease, key);
  return { byId, byKey, digest, has: (id) => byId.has(id), attach };
}
