import type { Backend, LeaseKeeper } from '@quorate/mvcc-store';
import type { ShardedMap } from '@quorate/mvcc-store/structures';
import { type Clock, exponentialBounds, type Failpoints, Histogram, knob, Listeners, mark } from '@quorate/ports';
import {
  type Account,
  allAtOnce,
  type Computation,
  type HeldBytes,
  type Sharing,
  type Slices,
} from '@quorate/scheduler';
import { LeaseError } from '../lease-error.ts';
import { Checkpoints } from './checkpoints.ts';
import { deadlineSpreader, Expiry } from './expiry.ts';
import { bytesOf, encodingOf } from './key-bytes.ts';
import { KeyChecks, type RangeCheck } from './key-checks.ts';
import {
  attachKey,
  deleteLease,
  Lease,
  type LeaseTable,
  readLeases,
  type StoredLeases,
  saveLease,
  type Term,
} from './lease.ts';
import type { Checkpoint, LeaseInfo, LessorOptions } from './lessor-options.ts';
import { leaseSliceItems, sortSlices } from './sort-slices.ts';
import type { KeyChunk } from './sorted-keys.ts';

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
  /** Called after each grant and each revocation. */
  readonly changeListeners = new Listeners<() => void>();
  readonly #clock: Clock;
  readonly #expiry: Expiry;
  readonly #checkpoints: Checkpoints;
  readonly #failpoints: Failpoints | undefined;
  readonly #sharing: Sharing;
  /** What the renewals of expired leases wait for: whether the lease is revoked in this term. */
  readonly #revocations = new Map<Lease, PromiseWithResolvers<boolean>>();
  #leases: ShardedMap<bigint, Lease>;
  #leaseByKey: ShardedMap<string, Lease>;
  #backend: Backend;
  /** Set on the primary. */
  #term: Term | undefined;
  #digest: number;

  /** Reads the leases of a database in slices, for the constructor or `restore`. */
  static read(backend: Backend, minTtlSeconds: number, sharing: Sharing): Promise<StoredLeases> {
    return sharing.turns.pace().run(readLeases(backend, minTtlSeconds));
  }

  /** Reads the leases from the backend. The store attaches their keys later. */
  constructor(options: LessorOptions);
  constructor(options: LessorOptions, stored: StoredLeases);
  constructor(
    options: LessorOptions,
    stored: StoredLeases = allAtOnce(readLeases(options.backend, options.minTtlSeconds)),
  ) {
    const { clock, minTtlSeconds, checkpointIntervalSeconds = checkpointIntervalSecondsDefault } = options;
    this.#clock = clock;
    this.#failpoints = options.failpoints;
    this.minTtlSeconds = minTtlSeconds;
    this.#expiry = new Expiry(clock, minTtlSeconds * 1000, options.onExpired);
    this.#checkpoints = new Checkpoints(checkpointIntervalSeconds, options);
    this.#sharing = options.sharing;
    this.#backend = options.backend;
    this.#leases = (stored as LeaseTable).byId;
    this.#leaseByKey = (stored as LeaseTable).byKey;
    this.#digest = stored.digest;
  }

  get isPrimary(): boolean {
    return this.#term !== undefined;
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
    for (const listener of this.changeListeners.all) listener();
    this.counters.ttls.observe(lease.ttl);
    if (this.isPrimary) this.#extend(lease);
    return lease.ttl;
  }

  /**
   * Applies a revocation. Delete the lease's keys (`sortKeys`) from the store first, which detaches them.
   *
   * @throws LeaseError `lease-not-found`
   */
  revoke(id: bigint): void {
    const lease = this.#require(id);
    for (const key of allAtOnce(this.sortKeys(id))) this.detach(id, key);
    this.#leases.delete(id);
    this.#digest ^= lease.checksum;
    this.#expiry.forget(lease);
    this.#checkpoints.forget(lease);
    deleteLease(this.#backend, id);
    this.counters.revoked++;
    for (const listener of this.changeListeners.all) listener();
    // A new primary that has yet to come to this lease passes it over.
    lease.term = this.#term;
    this.#revocations.get(lease)?.resolve(true);
    this.#revocations.delete(lease);
  }

  /** Applies checkpoints. Unknown ids are ignored. */
  checkpoint(checkpoints: readonly Checkpoint[]): void {
    for (const { id, remainingTtl } of checkpoints) {
      const lease = this.#leases.get(id);
      if (lease === undefined) continue;
      if (this.#term && lease.term !== this.#term) this.#watch(lease, lease.deadlineIn(this.#term));
      lease.checkpointedTtl = remainingTtl;
      saveLease(this.#backend, lease);
      if (this.isPrimary) this.#checkpoints.plan(lease);
    }
  }

  /**
   * Renews a lease on the primary. Resolves to its TTL, once a new primary would also give it the full TTL. If the
   * lease is being revoked, waits until that is done. Rejects with LeaseError `lease-not-found`, `not-primary`, or the
   * error from `onCheckpoint`.
   */
  async renew(id: bigint): Promise<number> {
    if (this.#failpoints) await this.#failpoints.hit('beforeCheckpointInLeaseRenew');
    if (!this.isPrimary) throw new LeaseError('not-primary');
    const lease = this.#require(id);
    if (this.#isExpired(lease)) {
      mark('a renewal waits for a revocation');
      const revocation = this.#revocations.get(lease) ?? Promise.withResolvers();
      this.#revocations.set(lease, revocation);
      throw new LeaseError((await revocation.promise) ? 'lease-not-found' : 'not-primary');
    }
    // Renew it here first, so that it does not expire while the log is processed.
    this.#extend(lease);
    const takenBack = this.#checkpoints.cancelSent(lease);
    if (takenBack) {
      await takenBack;
      if (!this.isPrimary) throw new LeaseError('not-primary');
      this.#require(id);
    }
    this.counters.renewed++;
    return lease.ttl;
  }

  /** Renews a lease and returns its TTL, unless `renew` would wait or fail. */
  renewAtOnce(id: bigint): number | undefined {
    const lease = this.#leases.get(id);
    if (lease === undefined || !this.isPrimary || this.#failpoints) return undefined;
    if (this.#isExpired(lease) || this.#checkpoints.mustCancel(lease)) return undefined;
    this.#extend(lease);
    this.counters.renewed++;
    return lease.ttl;
  }

  lookup(id: bigint): LeaseInfo | undefined {
    const lease = this.#leases.get(id);
    if (lease === undefined) return undefined;
    const leftMs = lease.deadlineIn(this.#term) - this.#clock.monotonicMs();
    let keys: ReadonlySet<string> | undefined;
    return {
      id,
      grantedTtl: lease.ttl,
      remainingTtl: this.isPrimary ? Math.trunc(leftMs / 1000) : lease.remainingTtl,
      get keys() {
        keys ??= new Set(lease.keys?.snapshot().flat());
        return keys;
      },
    };
  }

  /** How many keys a lease has; undefined if it does not exist. */
  keyCount(id: bigint): number | undefined {
    const lease = this.#leases.get(id);
    return lease && (lease.keys?.size ?? 0);
  }

  /**
   * The keys of a lease that a check has not passed yet, in no particular order. See `KeyChecks`. An unknown lease has
   * none. `passesRange` may pass all keys from one to another, both included, which are then left out.
   */
  uncheckedKeys(id: bigint, check: string, passesRange?: RangeCheck): Iterable<string> {
    const lease = this.#leases.get(id);
    if (lease?.keys === undefined) return [];
    lease.keyChecks ??= new KeyChecks(lease.keys);
    return lease.keyChecks.remaining(check, passesRange);
  }

  /** Lists the keys attached to a lease in order, in slices. An unknown lease has none. */
  sortKeys(id: bigint): Computation<string[]> {
    return this.#mapKeys(id, (chunk) => chunk);
  }

  /**
   * The keys attached to a lease, sorted. A long list takes many turns of the event loop. It is empty if `isAbandoned`
   * returns true before it is complete. The time is charged to `account`.
   */
  keysOf(id: bigint, isAbandoned = () => false, account?: Account): Promise<Uint8Array[]> {
    return this.#list(this.keyCount(id) ?? 0, this.#mapKeys(id, bytesOf), isAbandoned, account);
  }

  /**
   * Like `keysOf`, but as the consecutive parts of the field `keys` of a `LeaseTimeToLiveResponse`, which needs no
   * object for each key.
   */
  encodedKeysOf(id: bigint, isAbandoned = () => false): Promise<Uint8Array[]> {
    return this.#list(this.keyCount(id) ?? 0, this.#mapKeys(id, encodingOf), isAbandoned, undefined);
  }

  /**
   * Whether a lease has expired on this primary and is waiting to be revoked. False if it has been given more time
   * since, as at the start of a new term.
   */
  isExpired(id: bigint): boolean {
    const lease = this.#leases.get(id);
    return lease !== undefined && this.#isExpired(lease);
  }

  /** Ids of all leases in the order of their expiry. Takes as long as `keysOf`. */
  leases(isAbandoned = () => false, account?: Account): Promise<bigint[]> {
    return this.#list(this.#leases.size, this.#listLeases(), isAbandoned, account);
  }

  /** Becomes primary: every lease gets its remaining time plus `extendMs`. */
  promote(extendMs: number): void {
    this.#expiry.stop();
    this.#checkpoints.stop();
    // A primary that does not use checkpoints may have renewed a lease without cancelling its checkpoint.
    const term = { startMs: this.#clock.monotonicMs() + extendMs, usesCheckpoints: this.#checkpoints.areUsed() };
    this.#term = term;
    const slices = this.#takeOver(term);
    void this.#sharing.turns.pace().run(until(() => this.#term !== term, slices));
  }

  /** Stops being primary: leases no longer expire here, and waiting renewals are rejected. */
  demote(): void {
    this.#term = undefined;
    this.#expiry.stop();
    this.#checkpoints.stop();
    for (const { resolve } of this.#revocations.values()) resolve(false);
    this.#revocations.clear();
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
    attachKey(this.#leaseByKey, lease, key);
  }

  detach(leaseId: bigint, key: string): void {
    this.#leases.get(leaseId)?.keys?.delete(key);
    if (this.#leaseByKey.get(key)?.id === leaseId) this.#leaseByKey.delete(key);
  }

  /** Switches to another database. Its leases have the keys that were attached to `stored`. */
  restore(backend: Backend): void;
  restore(backend: Backend, stored: StoredLeases): void;
  restore(backend: Backend, stored: StoredLeases = allAtOnce(readLeases(backend, this.minTtlSeconds))): void {
    const wasPrimary = this.isPrimary;
    this.demote();
    this.#leases = (stored as LeaseTable).byId;
    this.#leaseByKey = (stored as LeaseTable).byKey;
    this.#digest = stored.digest;
    this.#backend = backend;
    if (wasPrimary) this.promote(0);
  }

  /** Stops all timers. Waiting renewals are rejected. */
  close(): void {
    this.demote();
  }

  /**
   * Begins to watch the leases, the earliest first. Meanwhile they can be renewed and looked up as ever, and only
   * expire late.
   */
  *#takeOver(term: Term): Computation<void> {
    const byDeadline = (a: Lease, b: Lease) => a.deadlineIn(term) - b.deadlineIn(term);
    const leases = yield* sortSlices(this.#leases.values(), byDeadline);
    const spread = leases.length >= unspreadLeases.max ? deadlineSpreader() : (deadlineMs: number) => deadlineMs;
    for (const [index, lease] of leases.entries()) {
      if (index > 0 && index % leaseSliceItems.max === 0) yield;
      if (lease.term !== term) this.#watch(lease, spread(lease.deadlineIn(term)));
    }
  }

  /** Gives a lease its full time. */
  #extend(lease: Lease): void {
    this.#watch(lease, this.#clock.monotonicMs() + lease.ttl * 1000);
  }

  #watch(lease: Lease, deadlineMs: number): void {
    lease.term = this.#term;
    lease.deadlineMs = deadlineMs;
    this.#expiry.watch(lease);
    this.#checkpoints.plan(lease);
  }

  #isExpired(lease: Lease): boolean {
    return lease.isExpired && this.isPrimary && lease.term === this.#term;
  }

  async #list<Item>(
    length: number,
    slices: Computation<Item[]>,
    isAbandoned: () => boolean,
    account: Account | undefined,
  ): Promise<Item[]> {
    return this.#sharing.reads.run((held) => listWithin(held, length, until(isAbandoned, slices)), account);
  }

  *#mapKeys<Key>(id: bigint, map: (chunk: KeyChunk) => readonly Key[]): Computation<Key[]> {
    const keys: Key[] = [];
    let count = 0;
    for (const chunk of this.#leases.get(id)?.keys?.snapshot() ?? []) {
      keys.push(...map(chunk));
      count += chunk.length;
      if (count < leaseSliceItems.max) continue;
      count = 0;
      yield;
    }
    return keys;
  }

  /** Leases with the same deadline are sorted by id. On members other than the primary, that is all of them. */
  *#listLeases(): Computation<bigint[]> {
    const term = this.#term;
    const compare = (a: Lease, b: Lease) => (term && a.deadlineIn(term) - b.deadlineIn(term)) || (a.id < b.id ? -1 : 1);
    const leases = yield* sortSlices(this.#leases.snapshot(), compare);
    const ids = new Array<bigint>(leases.length);
    for (const [index, { id }] of leases.entries()) {
      if (index > 0 && index % leaseSliceItems.max === 0) yield;
      ids[index] = id;
    }
    return ids;
  }

  #require(id: bigint): Lease {
    const lease = this.#leases.get(id);
    if (lease === undefined) throw new LeaseError('lease-not-found');
    return lease;
  }
}

/** Waits for memory for a list of this length, and then makes it. */
function* listWithin<Item>(held: HeldBytes, length: number, slices: Computation<Item[] | undefined>): Slices<Item[]> {
  for (let wait = held.room(); wait; wait = held.room()) yield wait;
  held.add(length * itemBytes);
  return (yield* slices) ?? [];
}

/** Runs slices, and gives up as soon as `isOver` returns true. */
function* until<Result>(isOver: () => boolean, slices: Computation<Result>): Computation<Result | undefined> {
  while (!isOver()) {
    const { done, value } = slices.next();
    if (done) return value;
    yield;
  }
  return undefined;
}
