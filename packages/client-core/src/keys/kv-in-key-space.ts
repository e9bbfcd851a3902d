import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  KeyValue,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
  RangeStreamResponse,
  RequestOp,
  TxnRequest,
  TxnResponse,
} from '@quorate/protocol';
import type { KeySpace } from './key-space.ts';

/** Translates the messages of a method into a key space and back. */
export interface Translation<Request, Response> {
  /** Returns the request to send. The given one stays as it is, because callers may send it again. */
  enter(request: Request): Request;
  /** Changes the response. */
  leave(response: Response): Response;
}

/** Translations for the methods of etcd's KV service. */
export interface KvTranslations {
  readonly range: Translation<RangeRequest, RangeResponse>;
  readonly rangeStream: Translation<RangeRequest, RangeStreamResponse>;
  readonly put: Translation<PutRequest, PutResponse>;
  readonly deleteRange: Translation<DeleteRangeRequest, DeleteRangeResponse>;
  readonly txn: Translation<TxnRequest, TxnResponse>;
}

/** Lets clients use a part of the store as if it were all of it. */
export function kvInKeySpace(space: KeySpace): KvTranslations {
  const leaveAll = (pairs: readonly KeyValue[]) => {
    for (const pair of pairs) space.leave(pair);
  };
  const enterPut = (request: PutRequest) => ({ ...request, key: space.enterKey(request.key) });

  function enterStep({ request }: RequestOp): RequestOp {
    switch (request?.case) {
      case 'requestRange':
        return { request: { case: request.case, value: space.enter(request.value) } };
      case 'requestPut':
        return { request: { case: request.case, value: enterPut(request.value) } };
      case 'requestDeleteRange':
        return { request: { case: request.case, value: space.enter(request.value) } };
      case 'requestTxn':
        return { request: { case: request.case, value: enterTxn(request.value) } };
      default:
        return { request };
    }
  }

  function enterTxn({ compare, success, failure }: TxnRequest): TxnRequest {
    return {
      compare: compare.map((condition) => space.enter(condition)),
      success: success.map(enterStep),
      failure: failure.map(enterStep),
    };
  }

  function leaveTxn({ responses }: TxnResponse): void {
    for (const { response } of responses) {
      if (response?.case === 'responseRange') leaveAll(response.value.kvs);
      else if (response?.case === 'responsePut') space.leave(response.value.prevKv);
      else if (response?.case === 'responseDeleteRange') leaveAll(response.value.prevKvs);
      else if (response?.case === 'responseTxn') leaveTxn(response.value);
    }
  }

  const enter = <Request extends Parameters<KeySpace['enter']>[0]>(request: Request) => space.enter(request);
  return {
    range: { enter, leave: changing(({ kvs }) => leaveAll(kvs)) },
    rangeStream: { enter, leave: changing(({ rangeResponse }) => leaveAll(rangeResponse?.kvs ?? [])) },
    put: { enter: enterPut, leave: changing(({ prevKv }) => space.leave(prevKv)) },
    deleteRange: { enter, leave: changing(({ prevKvs }) => leaveAll(prevKvs)) },
    txn: { enter: enterTxn, leave: changing(leaveTxn) },
  };
}

function changing<Message>(change: (message: Message) => void): (message: Message) => Message {
  return (message) => {
    change(message);
    return message;
  };
}
