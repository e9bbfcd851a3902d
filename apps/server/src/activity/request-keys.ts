import type { Call } from '@quorate/grpc-server';
import type { PutRequest, RangeRequest, RequestOp, TxnRequest } from '@quorate/protocol';
import { prefixLength } from '@quorate/protocol/conventions';

/** Statistics keep this many bytes of a key. The prefixes of Kubernetes' objects nearly always fit. */
export const keyBytesMax = 128;

export const noKey: Uint8Array = new Uint8Array(0);

/** What a request does, and to which keys. One instance reads all requests in turn, so that none allocates. */
export class RequestKeys {
  /** `get`, `list`, `put`, `delete`, `txn`, `watch`, or the name of another method. */
  operation = '';
  /** Undefined if it neither reads nor writes keys. */
  access: 'read' | 'write' | undefined = undefined;
  key: Uint8Array = noKey;
  /** The bytes at the start of `key` that all its keys share. */
  length = 0;
  /** The bytes of them that are its outermost prefix. */
  prefixLength = 0;

  /** `request` is undefined if it was refused before it was decoded. */
  read({ method }: Call['method'], request: unknown): this {
    this.operation = method;
    this.access = undefined;
    this.key = noKey;
    this.length = 0;
    this.prefixLength = 0;
    if (method === 'Watch') this.operation = 'watch';
    else if (request !== undefined) this.#readRequest(method, request);
    return this;
  }

  #readRequest(method: string, request: unknown): void {
    switch (method) {
      case 'Put':
        this.operation = 'put';
        this.#set('write', (request as PutRequest).key, noKey);
        break;
      case 'Txn':
        this.operation = 'txn';
        this.#readTxn(request as TxnRequest);
        break;
      case 'Range':
      case 'RangeStream':
      case 'DeleteRange': {
        const { key, rangeEnd } = request as RangeRequest;
        const isDelete = method === 'DeleteRange';
        this.operation = isDelete ? 'delete' : rangeEnd.length === 0 ? 'get' : 'list';
        this.#set(isDelete ? 'write' : 'read', key, rangeEnd);
      }
    }
  }

  /** A transaction counts for its first write, or else its first key. */
  #readTxn({ compare, success, failure }: TxnRequest): void {
    this.#readOperations(success);
    this.#readOperations(failure);
    const first = compare[0];
    if (this.access === undefined && first !== undefined) this.#set('read', first.key, first.rangeEnd);
  }

  #readOperations(operations: readonly RequestOp[]): void {
    for (let i = 0; i < operations.length && this.access !== 'write'; i++) {
      const { request } = operations[i] as RequestOp;
      if (request === undefined) continue;
      if (request.case === 'requestPut') this.#set('write', request.value.key, noKey);
      else if (request.case === 'requestTxn') this.#readTxn(request.value);
      else if (request.case === 'requestDeleteRange') this.#set('write', request.value.key, request.value.rangeEnd);
      else if (this.access === undefined) this.#set('read', request.value.key, request.value.rangeEnd);
    }
  }

  #set(access: 'read' | 'write', key: Uint8Array, rangeEnd: Uint8Array): void {
    this.access = access;
    this.key = key;
    this.length = Math.min(keyBytesMax, rangeEnd.length === 0 ? key.length : sharedLength(key, rangeEnd));
    this.prefixLength = prefixLength(key, 0, this.length, 0);
  }
}

/** The length of the start that all keys of a range share. For every page of a list, that is the listed prefix. */
function sharedLength(key: Uint8Array, rangeEnd: Uint8Array): number {
  let length = 0;
  while (length < key.length && key[length] === rangeEnd[length]) length++;
  const isPrefixEnd = length === rangeEnd.length - 1 && (key[length] ?? -2) + 1 === rangeEnd[length];
  return isPrefixEnd ? length + 1 : length;
}
