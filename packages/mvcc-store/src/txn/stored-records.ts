import { knob } from '@quorate/ports';
import { type Compare, CompareTarget, type RequestOp, type TxnRequest } from '@quorate/protocol';
import { needsAll } from '../range/range-order.ts';
import type { StoreState } from '../state/store-state.ts';
import { rangeEndOf } from '../tree-index/key-text.ts';

/** Keys to look at for all requests together. They take less than a millisecond. */
const fetchedKeys = knob('fetchedKeys', 2_000, 250);

/** See `Store.fetchFor`. */
export function fetchFor(
  state: StoreState,
  operations: readonly RequestOp[],
  withPrevious: boolean,
): Promise<void> | undefined {
  if (!state.backend.isSlow) return undefined;
  const records = new StoredRecords(state, withPrevious);
  for (const operation of operations) records.addOperation(operation);
  return records.fetch();
}

/** The same for what the comparisons of a txn read. */
export function fetchCompared(state: StoreState, { compare }: TxnRequest): Promise<void> | undefined {
  if (!state.backend.isSlow) return undefined;
  const records = new StoredRecords(state, false);
  records.addCompared(compare);
  return records.fetch();
}

/**
 * Collects the records that requests read and that are not in memory. Those of a txn are complete only if its earlier
 * operations do not change what the later ones read.
 */
class StoredRecords {
  /** Their keys in the database. */
  readonly #keys: Uint8Array[] = [];
  readonly #state: StoreState;
  readonly #withPrevious: boolean;
  #left = fetchedKeys.max;

  /** `withPrevious`: changes read the versions that they replace. */
  constructor(state: StoreState, withPrevious: boolean) {
    this.#state = state;
    this.#withPrevious = withPrevious;
  }

  fetch(): Promise<void> | undefined {
    return this.#keys.length > 0
      ? this.#state.backend.fetch('key', { keys: this.#keys, isTransient: true })
      : undefined;
  }

  addOperation({ request }: RequestOp): void {
    switch (request?.case) {
      case 'requestPut': {
        const { key, prevKv, ignoreValue, ignoreLease } = request.value;
        if (this.#withPrevious || prevKv || ignoreValue || ignoreLease) this.#addRange(key, new Uint8Array(0));
        break;
      }
      case 'requestDeleteRange':
        if (this.#withPrevious || request.value.prevKv) this.#addRange(request.value.key, request.value.rangeEnd);
        break;
      case 'requestRange': {
        const { key, rangeEnd, revision, limit, countOnly } = request.value;
        const isLimited = limit > 0 && !needsAll(request.value);
        if (!countOnly) this.#addRange(key, rangeEnd, revision, isLimited ? limit : undefined);
        break;
      }
      case 'requestTxn':
        this.#addTxn(request.value);
        break;
    }
  }

  #addTxn({ compare, success, failure }: TxnRequest): void {
    this.addCompared(compare);
    for (const operation of success) this.addOperation(operation);
    for (const operation of failure) this.addOperation(operation);
  }

  addCompared(compares: readonly Compare[]): void {
    for (const { key, rangeEnd, target } of compares) {
      // The index knows the rest.
      if (target === CompareTarget.Value || target === CompareTarget.Lease) this.#addRange(key, rangeEnd);
    }
  }

  #addRange(key: Uint8Array, rangeEnd: Uint8Array, revision = 0, limit = fetchedKeys.max): void {
    let left = Math.min(limit, this.#left);
    if (left <= 0) return;
    const leftBefore = this.#left;
    this.#state.index.visit(key, rangeEndOf(key, rangeEnd), (entry) => {
      const stored = this.#state.storedKeyAt(entry, revision <= 0 ? this.#state.revision : revision);
      if (stored !== undefined) this.#keys.push(stored);
      this.#left--;
      return --left > 0;
    });
    // The search for a range without keys takes time too.
    if (this.#left === leftBefore) this.#left--;
  }
}
