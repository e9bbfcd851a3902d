import { Compare, PutRequest, type RequestOp, services, TxnRequest } from '@quorate/protocol';
import { rowOf } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import { subjectOf } from './request-subject.ts';

const { Txn, Put } = services['etcdserverpb.KV'];
const put = (key: string): RequestOp => ({
  request: { case: 'requestPut', value: PutRequest.create({ key: Buffer.from(key) }) },
});

it('names the keys and the moment of a backup, but no values', () => {
  const keys = { key: Buffer.from('a'), rangeEnd: Buffer.from('b') };
  const request = { ...keys, value: Buffer.from('secret'), moment: { revision: 5500 } };
  const row = rowOf(services['quoratepb.Backup'].Range);
  expect(subjectOf({ row, request })).toEqual({ key: 'a', rangeEnd: 'b', moment: 5500 });
});

it('tells apart keys that are not UTF-8', () => {
  const request = PutRequest.create({ key: Uint8Array.of(0xff) });
  expect(subjectOf({ row: rowOf(Put), request })).toEqual({ key: '\ufffd', keyHex: 'ff' });
});

it('lists every change of the branches that ran, however many comparisons come first', () => {
  const compare = Array.from({ length: 30 }, () => Compare.create({ key: Buffer.from('c') }));
  const nested = TxnRequest.create({ success: [put('inner')], failure: [put('never')] });
  const many = Array.from({ length: 25 }, (_, index) => `k${index}`);
  const failure: RequestOp[] = [{ request: { case: 'requestTxn', value: nested } }, ...many.map(put)];
  const request = TxnRequest.create({ compare, success: [put('never')], failure });
  const result = { succeeded: false, responses: [{ case: 'txn', value: { succeeded: true, responses: [] } }] };
  expect(subjectOf({ row: rowOf(Txn), request, result })).toEqual({
    ranges: [
      ...Array(20).fill({ does: 'compare', key: 'c' }),
      ...['inner', ...many].map((key) => ({ does: 'put', key })),
    ],
    rangeCount: 56,
  });
  expect(subjectOf({ row: rowOf(Txn), request }).ranges).toHaveLength(40);
});
