import { Listeners } from '@quorate/ports';
import type { DeleteRangeRequest, PutRequest, TxnRequest } from '@quorate/protocol';
import type { Slices } from '@quorate/scheduler';
import type { DeleteRangeResult, PutResult, TxnResult } from '../result/results.ts';
import { keyBytes } from '../tree-index/key-text.ts';
import { checkTxn, decideTxn, runTxn } from '../txn/apply-txn.ts';
import { keyHolds } from '../txn/compare.ts';
import type { TxnHost } from '../txn/run-read-txn.ts';
import { applyDeleteRange, applyPut, requireKeyToKeep, requireLease } from '../write/apply-write.ts';
import { interruption, writeInSlices } from '../write/write-in-slices.ts';
import { type ChangeListener, Writing } from '../write/writing.ts';
import { deletionBatchMaxDefault, type StoreOptions } from './store-options.ts';

/** Applies the writes of a `Store`: each is checked, written as one revision, and then published. */
export class StoreWrites {
  readonly listeners: Listeners<ChangeListener> = new Listeners();
  readonly #host: TxnHost;
  readonly #options: StoreOptions;

  constructor(host: TxnHost, options: StoreOptions) {
    this.#host = host;
    this.#options = options;
  }

  put(request: PutRequest): PutResult {
    const state = this.#host.state();
    requireLease(request, this.#host.leases);
    requireKeyToKeep(request, state);
    const writing = this.#begin();
    let result: PutResult;
    try {
      result = applyPut(state, writing, request);
    } catch (cause) {
      throw interruption(cause, writing);
    }
    this.#publish(writing);
    this.#host.counters.countPut(request);
    return result;
  }

  *deleteRange(request: DeleteRangeRequest): Slices<DeleteRangeResult> {
    const result = yield* this.#write((writing) => applyDeleteRange(this.#host.state(), writing, request));
    this.#host.counters.deletes++;
    return result;
  }

  /** A short way for a put under one condition that holds, as most of Kubernetes' txns are. Otherwise undefined. */
  #guardedPut({ compare, success }: TxnRequest): TxnResult | undefined {
    const [guard, put] = [compare[0], success[0]?.request];
    if (compare.length > 1 || guard?.rangeEnd.length !== 0 || success.length > 1 || put?.case !== 'requestPut')
      return undefined;
    const state = this.#host.state();
    if (!keyHolds(state, guard, state.index.find(guard.key), state.revision)) return undefined;
    const value = this.put(put.value);
    return { revision: value.revision, succeeded: true, responses: [{ case: 'put', value }] };
  }

  *txn(request: TxnRequest, isAwaited: boolean): Slices<TxnResult> {
    return (
      this.#guardedPut(request) ?? (yield* this.#write((writing) => this.#decideAndRun(writing, request, isAwaited)))
    );
  }

  *deleteKeys(keys: readonly string[]): Slices<number> {
    yield* this.#write((writing) => this.#deleteAll(writing, keys));
    return this.#host.state().revision;
  }

  *#decideAndRun(writing: Writing, request: TxnRequest, isAwaited: boolean): Slices<TxnResult> {
    const state = this.#host.state();
    const decided = yield* decideTxn(state, request, state.revision, writing.slice);
    yield* checkTxn(state, this.#host.leases, decided, writing.slice, isAwaited);
    const result = yield* runTxn(state, writing, decided, isAwaited);
    this.#host.counters.countTxn(decided.operations, result.responses);
    return result;
  }

  *#deleteAll(writing: Writing, keys: readonly string[]): Slices<void> {
    const { index } = this.#host.state();
    for (const key of keys) {
      if (writing.slice.isOver) yield* writing.slice.pause();
      this.#host.counters.deletes++;
      const entry = index.findAlive(keyBytes(key));
      if (entry !== 0) writing.delete(entry);
    }
  }

  #write<Result>(run: (writing: Writing) => Slices<Result>): Slices<Result> {
    return writeInSlices(this.#begin(), this.#host.state(), run, (writing) => this.#publish(writing));
  }

  #begin(): Writing {
    return new Writing(
      this.#host.state(),
      this.#host.leases,
      this.#options.deletionBatchMax ?? deletionBatchMaxDefault,
    );
  }

  /** Makes the changes visible to readers and watchers. */
  #publish({ changes, revision, recordSum, costBytes }: Writing): void {
    if (changes.length === 0) return;
    const { failpoints } = this.#options;
    failpoints?.passes?.('beforeWritebackBuf');
    this.#host.state().complete(revision, changes.length, recordSum, costBytes);
    failpoints?.passes?.('afterWritebackBuf');
    for (const listener of this.listeners.all) listener(revision, changes);
  }
}
