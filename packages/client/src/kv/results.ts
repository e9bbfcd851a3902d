import {
  type DeleteRangeResponse,
  type PutResponse,
  type RangeResponse,
  ResponseHeader,
  type ResponseOp,
  type TxnResponse,
} from '@quorate/protocol';
import { EtcdError } from '../errors/etcd-error.ts';
import type { DeleteResult, KvResult, PutResult, RangeResult } from './kv-options.ts';
import type { Op } from './txn-step.ts';

/** The header of a response. etcd omits it in some. */
export function headerOf(response: { readonly header: ResponseHeader | undefined }): ResponseHeader {
  return response.header ?? ResponseHeader.create();
}

export function rangeResult(response: RangeResponse, header = headerOf(response)): RangeResult {
  return { revision: header.revision, kvs: response.kvs, more: response.more, count: response.count, header };
}

export function putResult(response: PutResponse, header = headerOf(response)): PutResult {
  return { revision: header.revision, prevKv: response.prevKv, header };
}

export function deleteResult(response: DeleteRangeResponse, header = headerOf(response)): DeleteResult {
  return { revision: header.revision, deleted: response.deleted, prevKvs: response.prevKvs, header };
}

/** The outcome of a transaction whose steps are not known at compile time. */
export type TxnReply = KvResult & { readonly succeeded: boolean; readonly responses: readonly unknown[] };

/** The outcome of a transaction, with the results of the steps that ran. */
export function txnPrintout(
  { whenTrue, whenFalse }: { readonly whenTrue: readonly Op[]; readonly whenFalse: readonly Op[] },
  response: TxnResponse,
  header = headerOf(response),
): TxnReply {
  const { succeeded, responses } = response;
  const steps = succeeded ? whenTrue : whenFalse;
  return { revision: header.revision, header, succeeded, responses: stepResults(steps, responses, header) };
}

function stepResults(steps: readonly Op[], responses: readonly ResponseOp[], header: ResponseHeader): unknown[] {
  if (responses.length !== steps.length) {
    throw malformed(`${responses.length} responses to the ${steps.length} steps of a transaction`);
  }
  return steps.map((step, index) => stepResult(step, responses[index]?.response, header));
}

/** All steps share the transaction's header, because the headers of the steps only contain the revision. */
function stepResult(step: Op, response: ResponseOp['response'], header: ResponseHeader): unknown {
  if (response?.case === 'responseRange') {
    if (step.kind === 'get') return response.value.kvs[0];
    if (step.kind === 'range') return rangeResult(response.value, header);
  }
  if (response?.case === 'responsePut' && step.kind === 'put') return putResult(response.value, header);
  if (response?.case === 'responseDeleteRange' && step.kind === 'delete') return deleteResult(response.value, header);
  if (response?.case === 'responseTxn' && step.kind === 'txn') return txnPrintout(step, response.value, header);
  throw malformed(`${response?.case ?? 'nothing'} as the response to a step of the kind ${step.kind}`);
}

function malformed(message: string): EtcdError {
  return new EtcdError('unknown', { message: `the server sent ${message}`, grpcCode: 13, mayHaveExecuted: true });
}
