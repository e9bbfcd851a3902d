import type { TxnRequest } from '../gen/rpc.ts';
import type { PlannedWrite, TxnOutcome } from './guarded-txn.ts';
import { isAsWritten, type StoredKey, writeKeys } from './write-keys.ts';

export type Change = Pick<PlannedWrite, 'key' | 'value'>;

/** A cluster to which a transaction may be sent again when its outcome is unknown. */
export interface RepeatingStore {
  read(keys: readonly Uint8Array[], keysOnly?: boolean): Promise<readonly (StoredKey | undefined)[]>;
  /** Calls `onRepeat` before it sends the request a second time. */
  txn(request: TxnRequest, onRepeat: () => void): Promise<TxnOutcome>;
}

/** After losing a batch to other writers this often, it is written without guards. */
const guardedAttemptsMax = 5;
/** Creations that may still arrive. An outage leaves one transaction of them at most. */
const lateKeysMax = 1024;
/** How long a creation that has arrived late may remain, in milliseconds. */
const sweepIntervalMs = 1000;
const permissionDenied = 7;

/** Names a key, for maps. */
const nameOfKey = ({ key }: Pick<Change, 'key'>): string => key.join();

/**
 * Writes a stream of changes, whatever the keys have, so that an attempt that arrives after its repetition does no
 * harm. Guards stop all but one kind: a transaction that only creates keys is valid again once they are deleted. So it
 * keeps looking for those keys until it is closed, and deletes them again.
 */
export class Overwriter {
  readonly #store: RepeatingStore;
  #late: (Change & { readonly name: string; isDeleted: boolean })[] = [];
  #sweeps: ReturnType<typeof setInterval> | undefined;
  #isSweeping = false;
  #mayRead = true;

  constructor(store: RepeatingStore) {
    this.#store = store;
  }

  /** Writes changes in one transaction, without leases. Rejects with the store's error. */
  async write(changes: readonly Change[]): Promise<void> {
    this.#noteDeleted(changes, false);
    for (let left = changes, attempt = 1; left.length > 0; attempt++) {
      const found = this.#mayRead && attempt <= guardedAttemptsMax ? await this.#revisionsOf(left) : undefined;
      const plan = left.map((change, at) => ({ ...change, lease: 0n, modRevision: found?.[at] }));
      const { written, error } = await this.#writeOnce(plan);
      if (error !== undefined) throw error;
      const done = new Set(written);
      left = left.filter(({ key }) => !done.has(key));
    }
    this.#noteDeleted(changes, true);
  }

  close(): void {
    clearInterval(this.#sweeps);
    this.#late = [];
  }

  /** A user who may only write gets no guards. */
  async #revisionsOf(changes: readonly Change[]): Promise<readonly number[] | undefined> {
    const keys = changes.map(({ key }) => key);
    try {
      return (await this.#store.read(keys, true)).map((found) => found?.modRevision ?? 0);
    } catch (error) {
      if (Object(error).grpcCode !== permissionDenied) throw error;
      this.#mayRead = false;
      return undefined;
    }
  }

  #writeOnce(plan: readonly PlannedWrite[]) {
    const txn = (request: TxnRequest) => this.#store.txn(request, () => this.#noteLate(request));
    return writeKeys({ read: (keys) => this.#store.read(keys), txn }, [[plan]], { opsMax: plan.length });
  }

  /** The revision of a key that exists never comes back, so one such guard is enough. */
  #noteLate({ compare, success }: TxnRequest): void {
    if (compare.some(({ targetUnion }) => targetUnion?.value !== 0)) return;
    const puts = success.flatMap(({ request }) => (request?.case === 'requestPut' ? [request.value] : []));
    const late = puts.map(({ key, value }) => ({ key, value, name: nameOfKey({ key }), isDeleted: false }));
    this.#late = [...this.#late, ...late].slice(-lateKeysMax);
  }

  /** A key counts as deleted from after its deletion until before the next write. */
  #noteDeleted(changes: readonly Change[], isWritten: boolean): void {
    if (this.#late.length === 0) return;
    const isDeleted = new Map(changes.map((change) => [nameOfKey(change), isWritten && change.value === undefined]));
    for (const late of this.#late) late.isDeleted = isDeleted.get(late.name) ?? late.isDeleted;
    if (this.#late.some((late) => late.isDeleted)) this.#sweeps ??= setInterval(() => this.#sweep(), sweepIntervalMs);
  }

  async #sweep(): Promise<void> {
    if (this.#isSweeping) return;
    this.#isSweeping = true;
    try {
      for (const late of this.#late.filter(({ isDeleted }) => isDeleted)) {
        const [found] = await this.#store.read([late.key]);
        if (found === undefined || !late.isDeleted || !isAsWritten(found, late)) continue;
        await this.#writeOnce([{ key: late.key, value: undefined, modRevision: found.modRevision }]);
      }
    } catch {
      // The next sweep tries again.
    }
    this.#isSweeping = false;
  }
}
