import {
  DeleteRangeResponse,
  KeyValue,
  PutResponse,
  RangeResponse,
  type ResponseOp,
  TxnResponse,
} from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  deleteRangeResponse,
  encodeDeleteRangeResponse,
  encodePutResponse,
  encodeRangeResponse,
  encodeTxnResponse,
  rangeResponseParts,
  responseSize,
  txnPrintout,
} from './encode-response.ts';
import type { OperationResult, TxnResult } from './results.ts';

const header = { clusterId: 0xdead_beef_cafe_baben, memberId: 7n, raftTerm: 3 };

const kv = fc
  .record({
    key: fc.uint8Array({ minLength: 1, maxLength: 10 }),
    value: fc.uint8Array({ maxLength: 200 }),
    modRevision: fc.nat(),
    version: fc.nat(300),
  })
  .map((fields) => KeyValue.encode(KeyValue.create(fields)));
const kvs = fc.array(kv, { maxLength: 5 });
const revision = fc.integer({ min: 1, max: 2 ** 40 });
const rangeResult = fc.record({ kvs, more: fc.boolean(), count: fc.nat(1_000), revision });
const putResult = fc.record({ revision, prevKv: fc.option(kv, { nil: undefined }) });
const deleteResult = fc.record({ revision, deleted: fc.nat(500), prevKvs: kvs });

const { txn } = fc.letrec<{ txn: TxnResult; operation: OperationResult }>((tie) => ({
  operation: fc.oneof(
    { maxDepth: 3, depthSize: 'small' },
    rangeResult.map((value): OperationResult => ({ case: 'range', value })),
    putResult.map((value): OperationResult => ({ case: 'put', value })),
    deleteResult.map((value): OperationResult => ({ case: 'deleteRange', value })),
    tie('txn').map((value): OperationResult => ({ case: 'txn', value })),
  ),
  txn: fc.record({ revision, succeeded: fc.boolean(), responses: fc.array(tie('operation'), { maxLength: 4 }) }),
}));

const decoded = (encoded: readonly Uint8Array[]) => encoded.map((each) => KeyValue.decode(each));
const inner = (at: number) => ({ clusterId: 0n, memberId: 0n, raftTerm: 0, revision: at });

/** The response as a message, for the protocol's own codec to encode. */
function message({ succeeded, responses }: TxnResult, outer: TxnResponse['header']): TxnResponse {
  return { header: outer, succeeded, responses: responses.map((operation) => ({ response: inTxn(operation) })) };
}

function inTxn(operation: OperationResult): ResponseOp['response'] {
  switch (operation.case) {
    case 'range': {
      const { kvs: found, more, count, revision: at } = operation.value;
      return { case: 'responseRange', value: { header: inner(at), kvs: decoded(found), more, count } };
    }
    case 'put': {
      const { prevKv, revision: at } = operation.value;
      return { case: 'responsePut', value: { header: inner(at), prevKv: prevKv && KeyValue.decode(prevKv) } };
    }
    case 'deleteRange': {
      const { deleted, prevKvs, revision: at } = operation.value;
      return { case: 'responseDeleteRange', value: { header: inner(at), deleted, prevKvs: decoded(prevKvs) } };
    }
    case 'txn':
      return { case: 'responseTxn', value: message(operation.value, inner(0)) };
  }
}

it('responses are the same bytes as from the codecs', async () => {
  await fc.assert(
    fc.property(rangeResult, putResult, deleteResult, (range, put, remove) => {
      const { more, count } = range;
      const expected = { header: { ...header, revision: range.revision }, kvs: decoded(range.kvs), more, count };
      expect(encodeRangeResponse(header, range)).toEqual(RangeResponse.encode(expected));
      expect(encodePutResponse(header, put)).toEqual(
        PutResponse.encode({
          header: { ...header, revision: put.revision },
          prevKv: put.prevKv && KeyValue.decode(put.prevKv),
        }),
      );
      expect(encodeDeleteRangeResponse(header, remove)).toEqual(
        DeleteRangeResponse.encode({
          header: { ...header, revision: remove.revision },
          deleted: remove.deleted,
          prevKvs: decoded(remove.prevKvs),
        }),
      );
    }),
  );
});

it('txns in txns too', async () => {
  await fc.assert(
    fc.property(txn, (result) => {
      const expected = TxnResponse.encode(message(result, { ...header, revision: result.revision }));
      expect(encodeTxnResponse(header, result)).toEqual(expected);
      const nobody = { clusterId: 0n, memberId: 0n, raftTerm: 0 };
      expect(responseSize({ case: 'txn', value: result })).toBe(encodeTxnResponse(nobody, result).length);
    }),
  );
});

it('large answers of txns and deletions are the same bytes in small parts', async () => {
  const kvs = [100, 20_000].map((bytes) => KeyValue.encode(KeyValue.create({ value: new Uint8Array(bytes) })));
  const remove = { revision: 5, deleted: 60, prevKvs: Array(30).fill(kvs).flat() };
  const expectParts = (response: Uint8Array | Uint8Array[], whole: Uint8Array) => {
    const parts = [response].flat();
    expect(Math.max(...parts.map(({ length }) => length))).toBeLessThan(whole.length / 2);
    expect(Buffer.compare(Buffer.concat(parts), whole)).toBe(0);
  };
  expectParts(deleteRangeResponse(header, remove), encodeDeleteRangeResponse(header, remove));
  await fc.assert(
    fc.property(txn, (small) => {
      const result = { ...small, responses: [...small.responses, { case: 'deleteRange' as const, value: remove }] };
      expectParts(txnPrintout(header, result), encodeTxnResponse(header, result));
    }),
  );
});

it('large values are returned as separate parts without a copy', () => {
  const value = (length: number) =>
    KeyValue.encode(KeyValue.create({ key: Buffer.from('k'), value: new Uint8Array(length).fill(length) }));
  for (const lengths of [[1], [50_000], [1, 50_000, 2, 3, 60_000, 70_000], [50_000, 1], []]) {
    const result = { kvs: lengths.map(value), more: true, count: 9, revision: 5 };
    const parts = rangeResponseParts(header, result);
    expect(Buffer.concat(parts)).toEqual(Buffer.from(encodeRangeResponse(header, result)));
    for (const large of result.kvs.filter(({ length }) => length >= 50_000)) expect(parts).toContain(large);
  }
});
