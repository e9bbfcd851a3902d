import type { TxnRequest } from '@quorate/protocol';
import type { HeldBytes, Slices } from '@quorate/scheduler';
import type { StreamContext } from '../range/streamed-response.ts';
import type { StreamedResult, TxnResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { WorkSlice } from '../state/work-slice.ts';
import type { CountingStoreCounters } from '../store/store-counters.ts';
import type { LeaseKeeper } from '../store/store-options.ts';
import { checkTxn, decideTxn, readTxn } from './apply-txn.ts';
import { fetchCompared } from './stored-records.ts';
import { requireFewReads } from './txn-reads.ts';

/** The parts of a store that a txn needs. A snapshot may replace `state` whenever the txn waits. */
export interface TxnHost {
  readonly state: () => StoreState;
  readonly leases: LeaseKeeper;
  readonly counters: CountingStoreCounters;
}

/** Compares and reads at one revision, in slices. With `stream`, a large response is only measured. */
export function* runReadTxn(
  host: TxnHost,
  request: TxnRequest,
  held: HeldBytes,
  packs: boolean,
  stream?: StreamContext,
): Slices<TxnResult | StreamedResult> {
  const fetched = fetchCompared(host.state(), request);
  if (fetched) yield fetched;
  // While a large write is changing keys, comparisons would have to read their earlier versions from the database.
  while (host.state().backend.unfinishedChange !== undefined) yield host.state().backend.unfinishedChange;
  const state = host.state();
  const { revision } = state;
  state.backend.requireRunning();
  const slice = new WorkSlice(state);
  const release = state.pins.pin(revision);
  try {
    yield* requireFewReads(state, request, false, slice);
    const decided = yield* decideTxn(state, request, revision, slice);
    yield* checkTxn(state, host.leases, decided, slice);
    host.counters.countTxn(decided.operations, []);
    return yield* readTxn(state, decided, revision, held, packs, stream);
  } finally {
    release();
  }
}
