// Encoding the results of operations, and their cost against the quota.

export { leaseGrantCost, putCost, txnCost } from './quota.ts';
export { sortAsGoDoes } from './range/go-sort.ts';
export {
  type AnswerHeader,
  deleteRangeAnswer,
  encodePutResponse,
  encodeTxnResponse,
  largeAnswerInSlices,
  rangeResponseInSlices,
  rangeResponseParts,
  responseSize,
  txnAnswer,
} from './result/encode-response.ts';
