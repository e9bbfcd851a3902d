import {
  type Compare,
  type KeyValue,
  KeyValue as KeyValues,
  type RangeRequest,
  RangeResponse,
  type RequestOp,
  ResponseHeader,
  type ResponseOp,
  type TxnRequest,
  TxnResponse,
} from '@quorate/protocol';

const text = (bytes: Uint8Array) => Buffer.from(bytes).toString();

/** A store of single keys with transactions and news, as far as leasing needs them. */
export class FakeStore {
  readonly pairs = new Map<string, KeyValue>();
  readonly onPut = new Set<(pair: KeyValue) => void>();
  readonly onDelete = new Set<(key: Uint8Array) => void>();
  revision = 1;
  txns = 0;

  range({ key, rangeEnd }: Pick<RangeRequest, 'key' | 'rangeEnd'>): RangeResponse {
    const isIn = (pair: KeyValue) =>
      rangeEnd.length === 0
        ? text(pair.key) === text(key)
        : text(pair.key) >= text(key) && text(pair.key) < text(rangeEnd);
    // Answers are decoded from bytes, so nobody shares them with the store.
    const kvs = [...this.pairs.values()].filter(isIn).map((pair) => ({ ...pair }));
    return RangeResponse.create({ kvs, count: kvs.length, header: ResponseHeader.create({ revision: this.revision }) });
  }

  txn({ compare, success, failure }: TxnRequest): TxnResponse {
    this.txns++;
    const succeeded = compare.every((condition) => this.#holds(condition));
    const responses = (succeeded ? success : failure).map((step) => this.#apply(step));
    return TxnResponse.create({ succeeded, responses, header: ResponseHeader.create({ revision: this.revision }) });
  }

  #holds({ key, rangeEnd, targetUnion }: Compare): boolean {
    const { kvs } = this.range({ key, rangeEnd });
    if (targetUnion?.case === 'lease') return (kvs[0]?.lease ?? 0n) === targetUnion.value;
    if (targetUnion?.case !== 'createRevision') throw new Error('not a condition of leasing');
    if (kvs.length === 0) return targetUnion.value === 0;
    return kvs.every(({ createRevision }) => createRevision === targetUnion.value);
  }

  #apply({ request }: RequestOp): ResponseOp {
    switch (request?.case) {
      case 'requestRange':
        return { response: { case: 'responseRange', value: this.range(request.value) } };
      case 'requestPut': {
        const { key, value, lease, ignoreLease } = request.value;
        const old = this.pairs.get(text(key));
        const modRevision = ++this.revision;
        const createRevision = old?.createRevision ?? modRevision;
        const kept = ignoreLease ? (old?.lease ?? 0n) : lease;
        const pair = KeyValues.create({ key, value, lease: kept, createRevision, modRevision });
        this.pairs.set(text(key), pair);
        for (const tell of this.onPut) tell({ ...pair });
        return { response: { case: 'responsePut', value: { header: undefined, prevKv: undefined } } };
      }
      case 'requestDeleteRange': {
        const found = this.range(request.value).kvs;
        if (found.length > 0) this.revision++;
        for (const { key } of found) this.pairs.delete(text(key));
        for (const { key } of found) for (const tell of this.onDelete) tell(key);
        const value = { header: undefined, deleted: found.length, prevKvs: [] };
        return { response: { case: 'responseDeleteRange', value } };
      }
      case 'requestTxn':
        return { response: { case: 'responseTxn', value: this.txn(request.value) } };
      default:
        throw new Error('an empty step');
    }
  }
}
