import {
  type Compare,
  CompareResult,
  CompareTarget,
  DeleteRangeRequest,
  DeleteRangeResponse,
  PutRequest,
  prefixEnd,
  RangeRequest,
  RangeResponse,
  type RequestOp,
  SortOrder,
  SortTarget,
  TxnRequest,
  TxnResponse,
} from '@quorate/protocol';
import { type EncodedMessage, joinMessage } from '../../message/framing.ts';
import type { Call, Responder } from '../../rpc/call.ts';
import { RpcError } from '../../status/rpc-error.ts';
import { StatusCode } from '../../status/status-code.ts';
import type { KvBackend, WriteResponse } from '../backend.ts';
import { toEtcdError } from '../etcd-errors.ts';

/** Keys and values, for services that are clients of the store themselves. */
export class KvClient {
  readonly #kv: KvBackend;
  readonly #call: Call;

  constructor(kv: KvBackend, call: Call) {
    this.#kv = kv;
    this.#call = call;
  }

  async range(fields: Partial<RangeRequest>): Promise<RangeResponse> {
    const request = RangeRequest.create(fields);
    return RangeResponse.decode(joinMessage(await this.#kv.range(request, RangeRequest.encode(request), this.#call)));
  }

  async txn(fields: Partial<TxnRequest>): Promise<TxnResponse> {
    const request = TxnRequest.create(fields);
    const response = await written((responder) =>
      this.#kv.txn(request, TxnRequest.encode(request), this.#call, responder),
    );
    return TxnResponse.decode(joinMessage(response));
  }

  async delete(key: Uint8Array): Promise<DeleteRangeResponse> {
    const request = DeleteRangeRequest.create({ key });
    const response = await written((responder) =>
      this.#kv.deleteRange(request, DeleteRangeRequest.encode(request), this.#call, responder),
    );
    return DeleteRangeResponse.decode(joinMessage(response));
  }
}

/** The response to a write, which the backend returns or passes to the responder. */
function written(write: (responder: Responder) => WriteResponse): Promise<EncodedMessage> {
  return new Promise((respond, fail) => {
    const response = write({ respond, fail });
    if (response !== undefined) respond(response);
  });
}

/** The condition that a key was created at `revision`; 0 means that the key does not exist. */
export function createdAt(key: Uint8Array, revision: number): Compare {
  return {
    result: CompareResult.Equal,
    target: CompareTarget.Create,
    key,
    targetUnion: { case: 'createRevision', value: revision },
    rangeEnd: new Uint8Array(0),
  };
}

export function put(key: Uint8Array, value: Uint8Array, lease: bigint): RequestOp {
  return { request: { case: 'requestPut', value: PutRequest.create({ key, value, lease }) } };
}

export function get(fields: Partial<RangeRequest>): RequestOp {
  return { request: { case: 'requestRange', value: RangeRequest.create(fields) } };
}

export function remove(key: Uint8Array): RequestOp {
  return { request: { case: 'requestDeleteRange', value: DeleteRangeRequest.create({ key }) } };
}

/** A range request for the earliest created key below `prefix`. */
export function firstCreated(prefix: Uint8Array): Partial<RangeRequest> {
  return {
    key: prefix,
    rangeEnd: prefixEnd(prefix),
    sortTarget: SortTarget.Create,
    sortOrder: SortOrder.Ascend,
    limit: 1,
  };
}

/**
 * In etcd, Lock and Election call the other services through its client library, which turns gRPC errors into plain
 * ones. They reach the caller as Unknown with their text. Only cancellation and deadline errors keep their codes.
 */
export async function asClientError<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const { code, message } = toEtcdError(error);
    const kept = code === StatusCode.Canceled || code === StatusCode.DeadlineExceeded;
    throw new RpcError(kept ? code : StatusCode.Unknown, message, { cause: error });
  }
}
