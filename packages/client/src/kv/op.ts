import type { KeyValue } from '@quorate/protocol';
import { refuseUnknown } from '../known-options.ts';
import type { BytesLike } from './bytes.ts';
import type { KeySelector } from './key-range.ts';
import type {
  DeleteOptions,
  DeleteResult,
  keep,
  PutOptions,
  PutResult,
  RangeReadOptions,
  RangeResult,
  ReadOptions,
} from './kv-options.ts';
import { deleteRequest, putRequest, rangeRequest } from './requests.ts';
import type { Txn, TxnResult } from './txn.ts';
import type { Op } from './txn-step.ts';

/**
 * The steps of a transaction.
 *
 * @example
 * ```ts
 * import { EtcdClient, op, prefix } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * const { responses } = await client.kv
 *   .txn()
 *   .do(op.put('ops/a', '1'), op.delete('ops/b', { prevKvs: true }), op.range(prefix('ops/')))
 *   .commit();
 * if (responses.length === 3) console.log(responses[1].deleted, responses[2].kvs.length);
 * ```
 */
export const op = {
  /** Reads one key. */
  get: (key: BytesLike, options: ReadOptions = {}): Op<KeyValue | undefined> => {
    refuseUnknown('op.get', options, 'rangeStep');
    return { kind: 'get', request: rangeRequest(key, options) };
  },
  /** Reads a range. */
  range: (selector: KeySelector, options: RangeReadOptions = {}): Op<RangeResult> => {
    refuseUnknown('op.range', options, 'rangeStep');
    return { kind: 'range', request: rangeRequest(selector, options) };
  },
  /** Writes a key. A transaction may write each key only once. */
  put: (key: BytesLike, value: BytesLike | typeof keep, options: PutOptions = {}): Op<PutResult> => {
    refuseUnknown('op.put', options, 'putStep');
    return { kind: 'put', request: putRequest(key, value, options) };
  },
  /** Deletes a key or a range. */
  delete: (selector: KeySelector, options: DeleteOptions = {}): Op<DeleteResult> => {
    refuseUnknown('op.delete', options, 'deleteStep');
    return { kind: 'delete', request: deleteRequest(selector, options) };
  },
  /** Runs a nested transaction. */
  txn: <Then extends readonly Op[], Else extends readonly Op[]>(inner: Txn<Then, Else>): Op<TxnResult<Then, Else>> => ({
    kind: 'txn',
    request: inner.request(),
    whenTrue: inner.steps.whenTrue,
    whenFalse: inner.steps.whenFalse,
  }),
} as const;
