import { assert } from '@quorate/ports';
import { SlicedWork, type Slices } from '@quorate/scheduler';
import { Database } from '@quorate/bbolt';
import { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { Backend } from '../backend/backend.ts';
import { Store } from '../store/store.ts';
import type { LeaseKeeper, StoreOptions } from '../store/store-options.ts';

/** Leases that never expire. */
export class TestLeases implements LeaseKeeper {
  readonly #keys = new Map<bigint, Set<string>>();
  readonly #leaseByKey = new Map<string, bigint>();

  grant(lease: bigint): boolean {
    if (this.#keys.has(lease)) return false;
    this.#keys.set(lease, new Set());
    return true;
  }

  /** The keys of a lease, sorted; undefined if the lease does not exist. */
  take(lease: bigint): string[] | undefined {
    const keys = this.#keys.get(lease);
    return keys === undefined ? undefined : [...keys].sort();
  }

  remove(lease: bigint): void {
    this.#keys.delete(lease);
  }

  /** Forgets which keys are attached to which lease, as a restart does. */
  forgetKeys(): void {
    for (const keys of this.#keys.values()) keys.clear();
    this.#leaseByKey.clear();
  }

  has(lease: bigint): boolean {
    return this.#keys.has(lease);
  }

  get hasKeys(): boolean {
    return this.#leaseByKey.size > 0;
  }

  leaseOf(key: string): bigint {
    return this.#leaseByKey.get(key) ?? 0n;
  }

  attach(lease: bigint, key: string): void {
    this.#keys.get(lease)?.add(key);
    this.#leaseByKey.set(key, lease);
  }

  detach(lease: bigint, key: string): void {
    this.#keys.get(lease)?.delete(key);
    this.#leaseByKey.delete(key);
  }
}

/** A store on an in-memory database, with a clock that the test controls. */
export interface TestStore {
  readonly store: Store;
  readonly clock: VirtualClock;
  readonly database: Database;
  readonly leases: TestLeases;
  /** Errors that the backend reported. */
  readonly failures: unknown[];
  /** Opens a new store on the same database. */
  reopen(options?: Partial<StoreOptions>): Promise<TestStore>;
}

export async function openTestStore(
  options: Partial<StoreOptions> = {},
  database: Database = Database.inMemory(),
  leases = new TestLeases(),
): Promise<TestStore> {
  const clock = options.clock instanceof VirtualClock ? options.clock : new VirtualClock();
  const failures: unknown[] = [];
  const backend = new Backend({ database, clock, onFailure: (error) => failures.push(error) });
  const opening = Store.open({ backend, leases, ...options, clock });
  const store = await settle(clock, opening);
  return {
    store,
    clock,
    database,
    leases,
    failures,
    async reopen(reopenOptions = {}) {
      await settle(clock, store.close());
      await settle(clock, backend.close());
      leases.forgetKeys();
      return openTestStore({ ...options, ...reopenOptions }, database, leases);
    },
  };
}

/** Runs a write to its end at once. It must not need a slow disk. */
export function written<Result>(slices: Slices<Result>): Result {
  const work = new SlicedWork(slices);
  while (!work.step()) assert(work.wait === undefined, 'the write waits for nothing');
  return work.result;
}

/** Advances the clock until a promise is settled. */
export async function settle<T>(clock: VirtualClock, promise: Promise<T>): Promise<T> {
  let isSettled = false;
  const noted = promise.finally(() => {
    isSettled = true;
  });
  noted.catch(() => {});
  await clock.runUntil(() => isSettled, 600_000);
  return noted;
}

/** A generator of random numbers whose seed is printed; `QUORATE_SEED` names another. */
export function printedSeed(name: string): { readonly seed: number; readonly random: SeededRandom } {
  // biome-ignore lint/correctness/noUndeclaredVariables: tests run on Node
  const seed = Number(process.env.QUORATE_SEED || 1);
  console.log(`${name}: seed ${seed}`);
  return { seed, random: new SeededRandom(seed) };
}

export const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
export const text = (value: Uint8Array): string => Buffer.from(value).toString('latin1');
