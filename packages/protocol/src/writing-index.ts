// The one writer for commands, mirrors, recoveries and the console. It also runs in browsers, so it loads no codec.

export { afterGrace } from './writing/after-grace.ts';
export { batchesOf } from './writing/batches.ts';
export { describeUnwritten } from './writing/describe-unwritten.ts';
export { groupedKeysMax, type PlannedWrite, txnOpsMax } from './writing/guarded-txn.ts';
export { type LeaseSource, leaseToAttach, livingLeases } from './writing/lease-rule.ts';
export { type Change, Overwriter, type RepeatingStore } from './writing/overwriter.ts';
export {
  isAsWritten,
  type KeyStore,
  readKeys,
  type WriteOptions,
  type WriteReport,
  type WriteStep,
  writeKeys,
} from './writing/write-keys.ts';
