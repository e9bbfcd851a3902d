import type { Backend, LeaseKeeper } from '@quorate/mvcc-store';
import { type Clock, exponentialBounds, type Failpoints, Histogram, knob } from '@quorate/ports';
import { type Account, type Reads, Sharing, type Slices } from '@quorate/sharing';
import { LeaseError } from '../lease-error.ts';
import { Checkpoints } from './checkpoints.ts';
import { Expiry, spreadDeadlines } from './expiry.ts';
import { deleteLease, Lease, readLeases, saveLease } from './lease.ts';
import type { Checkpoint, LeaseInfo, LessorOptions } from './lessor-options.ts';
import { leaseSliceItems, sortSlices } from './sort-slices.ts';

/** The longest time to live, in seconds. The number is etcd's. */
const ttlSecondsMax = 9_000_000_000;
const checkpointIntervalSecondsDefault = 300;
/** Bucket bounds for the histogram of times to live, in seconds, as in etcd. */
const ttlBounds = exponentialBounds(1, 2, 24);
/** From this number of leases on, a new primary spreads out their deadlines. */
const unspreadLeases = knob('unspreadLeases', 1_000, 2);
/** What an item of an unfinished list takes in memory, roughly. */
const itemBytes = 100;

/**
 * Manages leases, their keys and their expiry. Every member stores all leases, but they expire only on the primary (the
 * raft leader).
 */
export class Lessor implements LeaseKeeper {
  /** Counts lease operations since this member started, for metrics. */
  readonly counters = { granted: 0, renewed: 0, revoked: 0, ttls: new Histogram(ttlBounds) };
  /** No lease expires sooner here. Raise a grant to it before it is logged, so that this holds under any leader. */
  readonly minTtlSeconds: number;
  readonly #clock: Clock;
  readonly #expiry: Expiry;
  readonly #checkpoints: Checkpoints;
  readonly #failpoints: Failpoints | undefined;
  readonly #reads: Reads;
  readonly #leases = new Map<bigint, Lease>();
  readonly #leaseByKey = new Map<string, Lease>();
  #backend: Backend;
  #isPrimary = false;
  #digest = 0;

  /** Reads the leases from the backend. The store attaches their keys later. */
  constructor(options: LessorOptions) {
    const { clock, minTtlSeconds, checkpointIntervalSeconds = checkpointIntervalSecondsDefault } = options;
    this.#clock = clock;
    this.#failpoints = options.failpoints;
    this.minTtlSeconds = minTtlSeconds;
    this.#expiry = new Expiry(clock, minTtlSeconds * 1000, options.onExpired);
    this.#checkpoints = new Checkpoints(checkpointIntervalSeconds, options);
    this.#reads = (options.sharing ?? new Sharing({ clock })).reads;
    this.#backend = options.backend;
    this.#read();
  }

  get isPrimary(): boolean {
    return this.#isPrimary;
  }

  get count(): number {
    return this.#leases.size;
  }

  /** A checksum of the ids and TTLs of all leases. It is the same on members that have applied the same entries. */
  get digest(): number {
    return this.#digest >>> 0;
  }

  /**
   * Applies a grant. Returns the TTL, which is at least the minimum.
   *
   * @throws LeaseError `lease-not-found` (id 0), `ttl-too-large`, `lease-exists`
   */
  grant(id: bigint, ttlSeconds: number): number {
    if (id === 0n) throw new LeaseError('lease-not-found');
    if (ttlSeconds > ttlSecondsMax) throw new LeaseError('ttl-too-large');
    if (this.#leases.has(id)) throw new LeaseError('lease-exists');
    const lease = new Lease(id, ttlSeconds, 0, this.minTtlSeconds);
    this.#leases.set(id, lease);
    this.#digest ^= lease.checksum;
    saveLease(this.#backend, lease);
    this.counters.granted++;
    this.counters.ttls.observe(lease.ttl);
    if (this.#isPrimary) this.#begin(lease, lease.ttl);
    return lease.ttl;
  }

  /**
   * Applies a revocation. Calls `deleteKeys` (`Store.deleteKeys`) with the attached keys, sorted, if there are any.
   *
   * @throws LeaseError `lease-not-found`
   */
  revoke(id: bigint, deleteKeys: (keys: readonly string[]) => void): void {
    const lease = this.#require(id);
    const keys = [...lease.keys].sort();
    if (keys.length > 0) deleteKeys(keys);
    for (const key of lease.keys) this.#leaseByKey.delete(key);
    this.#leases.delete(id);
    this.#digest ^= lease.checksum;
    this.#expiry.forget(lease);
    this.#checkpoints.forget(lease);
    deleteLease(this.#backend, id);
    this.counters.revoked++;
    lease.end(true);
  }

  /** Applies checkpoints. Unknown ids are ignored. */
  checkpoint(checkpoints: readonly Checkpoint[]): void {
    for (const { id, remainingTtl } of checkpoints) {
      const lease = this.#leases.get(id);
      if (lease === undefined) continue;
      lease.checkpointedTtl = remainingTtl;
      saveLease(this.#backend, lease);
      if (this.#isPrimary) this.#checkpoints.plan(lease);
    }
  }

  /**
   * Renews a lease on the primary. Resolves to its TTL, once a new primary would also give it the full TTL. If the
   * lease is being revoked, waits until that is done. Rejects with LeaseError `lease-not-found`, `not-primary`, or the
   * error from `onCheckpoint`.
   */
  async renew(id: bigint): Promise<number> {
    if (this.#failpoints) await this.#failpoints.hit('beforeCheckpointInLeaseRenew');
    if (!this.#isPrimary) throw new LeaseError('not-primary');
    const lease = this.#require(id);
    if (lease.isExpired) {
      const isRevoked = await new Promise<boolean>((resolve) => lease.onEnd(resolve));
      throw new LeaseError(isRevoked ? 'lease-not-found' : 'not-primary');
    }
    // Renew it here first, so that it does not expire while the log is processed.
    this.#begin(lease, lease.ttl);
    const takenBack = this.#checkpoints.cancelSent(lease);
    if (takenBack) {
      await takenBack;
      if (!this.#isPrimary) throw new LeaseError('not-primary');
      this.#require(id);
    }
    this.counters.renewed++;
    return lease.ttl;
  }

  lookup(id: bigint): LeaseInfo | undefined {
    const lease = this.#leases.get(id);
    if (lease === undefined) return undefined;
    const leftMs = lease.deadlineMs - this.#clock.monotonicMs();
    return {
      id,
      grantedTtl: lease.ttl,
      remainingTtl: this.#isPrimary ? Math.trunc(leftMs / 1000) : lease.remainingTtl,
      keys: lease.keys,
    };
  }

  /**
   * The keys of a lease that a check has not passed yet, in no particular order. See `KeyChecks`. An unknown lease has
   * none.
   */
  uncheckedKeys(id: bigint, check: string): Iterable<string> {
    return this.#leases.get(id)?.keyChecks.remaining(check) ?? [];
  }

  /** Sorts the keys attached to a lease, in slices. An unknown lease has none. */
  *sortKeys(id: bigint): Generator<void, string[]> {
    return yield* sortSlices([...(this.#leases.get(id)?.keys ?? [])], compareText);
  }

  /**
   * The keys attached to a lease, sorted. A long list takes many turns of the event loop. It is empty if `isAbandoned`
   * returns true before it is complete. The time is charged to `account`.
   */
  keysOf(id: bigint, isAbandoned = () => false, account?: Account): Promise<Uint8Array[]> {
    return this.#list(this.#leases.get(id)?.keys.size ?? 0, this.#listKeys(id), isAbandoned, account);
  }

  /**
   * Whether a lease has expired on this primary and is waiting to be revoked. False if it has been given more time
   * since, as at the start of a new term.
   */
  isExpired(id: bigint): boolean {
    return this.#isPrimary && this.#leases.get(id)?.isExpired === true;
  }

  /** Ids of all leases in the order of their expiry. Takes as long as `keysOf`. */
  leases(isAbandoned = () => false, account?: Account): Promise<bigint[]> {
    return this.#list(this.#leases.size, this.#listLeases(), isAbandoned, account);
  }

  /** Becomes primary: every lease gets its remaining time plus `extendMs`. */
  promote(extendMs: number): void {
    this.#isPrimary = true;
    const nowMs = this.#clock.monotonicMs();
    // A primary that does not use checkpoints may have renewed a lease without cancelling its checkpoint.
    const isExact = this.#checkpoints.areUsed();
    for (const lease of this.#leases.values()) {
      lease.deadlineMs = nowMs + (isExact ? lease.remainingTtl : lease.ttl) * 1000 + extendMs;
    }
    if (this.#leases.size >= unspreadLeases.max) {
      const leases = [...this.#leases.values()].sort(compareDeadlines);
      const deadlinesMs = spreadDeadlines(leases.map(({ deadlineMs }) => deadlineMs));
      for (const [index, lease] of leases.entries()) lease.deadlineMs = deadlinesMs[index] as number;
    }
    for (const lease of this.#leases.values()) {
      this.#expiry.watch(lease);
      this.#checkpoints.plan(lease);
    }
  }

  /** Stops being primary: leases no longer expire here, and waiting renewals are rejected. */
  demote(): void {
    this.#isPrimary = false;
    this.#expiry.stop();
    this.#checkpoints.stop();
    for (const lease of this.#leases.values()) {
      lease.deadlineMs = Number.POSITIVE_INFINITY;
      lease.end(false);
    }
  }

  has(leaseId: bigint): boolean {
    return this.#leases.has(leaseId);
  }

  get hasKeys(): boolean {
    return this.#leaseByKey.size > 0;
  }

  leaseOf(key: string): bigint {
    return this.#leaseByKey.get(key)?.id ?? 0n;
  }

  /** @throws LeaseError `lease-not-found` */
  attach(leaseId: bigint, key: string): void {
    const lease = this.#require(leaseId);
    if (!lease.keys.has(key)) {
      lease.keys.add(key);
      lease.keyChecks.attached(key);
    }
    this.#leaseByKey.set(key, lease);
  }

  detach(leaseId: bigint, key: string): void {
    this.#leases.get(leaseId)?.keys.delete(key);
    if (this.#leaseByKey.get(key)?.id === leaseId) this.#leaseByKey.delete(key);
  }

  /**
   * Switches to another database. Call this before the store switches, because the store then attaches the keys again.
   */
  restore(backend: Backend): void {
    const wasPrimary = this.#isPrimary;
    this.demote();
    this.#leases.clear();
    this.#leaseByKey.clear();
    this.#backend = backend;
    this.#read();
    if (wasPrimary) this.promote(0);
  }

  /** Stops all timers. Waiting renewals are rejected. */
  close(): void {
    this.demote();
  }

  /** Lets a lease expire in `seconds` seconds. */
  #begin(lease: Lease, seconds: number): void {
    lease.deadlineMs = this.#clock.monotonicMs() + seconds * 1000;
    this.#expiry.watch(lease);
    this.#checkpoints.plan(lease);
  }

  #read(): void {
    this.#digest = 0;
    for (const lease of readLeases(this.#backend, this.minTtlSeconds)) {
      this.#leases.set(lease.id, lease);
      this.#digest ^= lease.checksum;
    }
  }

  async #list<Item>(
    length: number,
    slices: Generator<void, Item[]>,
    isAbandoned: () => boolean,
    account: Account | undefined,
  ): Promise<Item[]> {
    return this.#reads.run(function* list(held): Slices<Item[]> {
      for (let wait = held.room(); wait; wait = held.room()) yield wait;
      held.add(length * itemBytes);
      while (!isAbandoned()) {
        const { done, value } = slices.next();
        if (done) return value;
        yield;
      }
      return [];
    }, account);
  }

  *#listKeys(id: bigint): Generator<void, Uint8Array[]> {
    const keys: Uint8Array[] = [];
    for (const key of yield* this.sortKeys(id)) {
      keys.push(Buffer.from(key, 'latin1'));
      if (keys.length % leaseSliceItems.max === 0) yield;
    }
    return keys;
  }

  *#listLeases(): Generator<void, bigint[]> {
    const leases = yield* sortSlices([...this.#leases.values()], compareDeadlines);
    return leases.map(({ id }) => id);
  }

  #require(id: bigint): Lease {
    const lease = this.#leases.get(id);
    if (lease === undefined) throw new LeaseError('lease-not-found');
    return lease;
  }
}

function compareText(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Leases with the same deadline are sorted by id. On members other than the primary, that is all of them. */
function compareDeadlines(a: Lease, b: Lease): number {
  if (a.deadlineMs !== b.deadlineMs) return a.deadlineMs - b.deadlineMs;
  return a.id < b.id ? -1 : 1;
}
