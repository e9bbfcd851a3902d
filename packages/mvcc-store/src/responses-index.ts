// Encoding the results of operations, and their cost against the quota.

export { leaseGrantCost, putCost, txnCost } from './quota.ts';
export { sortAsGoDoes } from './range/go-sort.ts';
export {
  deleteRangeResponse,
  encodePutResponse,
  encodeTxnResponse,
  largeResponseInSlices,
  type ReplyHeader,
  rangeResponseInSlices,
  rangeResponseParts,
  responseSize,
  txnPrintout,
} from './result/encode-response.ts';
