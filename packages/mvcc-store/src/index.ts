// The store and what it returns.

export {
  Backend,
  type BackendBucket,
  type BackendOptions,
  bucketNames,
  type StateListener,
} from './backend/backend.ts';
export { type CompactionHash, isCompacting } from './compaction/past-compactions.ts';
export type { RangeHash, RevisionRange } from './hash/range-hashes.ts';
export { RestoredKeys } from './restore/restored-keys.ts';
export { encodeRangeResponse } from './result/encode-response.ts';
export type {
  DeleteRangeResult,
  HashKvResult,
  OperationResult,
  PutResult,
  RangeResult,
  StreamedResult,
  TxnResult,
} from './result/results.ts';
export { type ReadOptions, Store, type StreamOptions } from './store/store.ts';
export type { StoreCounters } from './store/store-counters.ts';
export type { StoreOptions } from './store/store-options.ts';
export { StoreError, type StoreErrorCode } from './store-error.ts';

// Watching keys.

export type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol/conventions';
export { type WatchCounts, WatchHub, type WatchHubOptions } from './watch/watch-hub.ts';

// For the lease keeper and for listeners to every change.

export { type JointSwitch, type LeaseKeeper, noLeases } from './store/store-options.ts';
export type { Change, ChangeListener } from './write/writing.ts';
