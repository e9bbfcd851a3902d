import { DeleteRangeRequest, PutRequest, RangeRequest, type RequestOp, TxnRequest } from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { StatusCode } from '../../status/status-code.ts';
import { KeyRanges } from './key-ranges.ts';
import { checkDeleteRange, checkPut, checkRange, checkTxn, txnOpsTotalMax } from './request-checks.ts';

const key = (text: string) => Buffer.from(text, 'latin1');
const put = (text: string): RequestOp => ({
  request: { case: 'requestPut', value: PutRequest.create({ key: key(text) }) },
});
const remove = (text: string, end = ''): RequestOp => ({
  request: { case: 'requestDeleteRange', value: DeleteRangeRequest.create({ key: key(text), rangeEnd: key(end) }) },
});
const nested = (success: RequestOp[], failure: RequestOp[] = []): RequestOp => ({
  request: { case: 'requestTxn', value: TxnRequest.create({ success, failure }) },
});
const check = (success: RequestOp[], failure: RequestOp[] = [], opsMax = 128) =>
  checkTxn(TxnRequest.create({ success, failure }), opsMax);
const invalid = (message: string) => expect.objectContaining({ code: StatusCode.InvalidArgument, message });

const emptyKey = invalid('etcdserver: key is not provided');
const duplicate = invalid('etcdserver: duplicate key given in txn request');
const tooMany = invalid('etcdserver: too many operations in txn request');

it('a request without a key is refused', () => {
  expect(() => checkRange(RangeRequest.create())).toThrow(emptyKey);
  expect(() => checkPut(PutRequest.create())).toThrow(emptyKey);
  expect(() => checkDeleteRange(DeleteRangeRequest.create())).toThrow(emptyKey);
  expect(() => check([put('')])).toThrow(emptyKey);
  expect(() => check([], [remove('')])).toThrow(emptyKey);
});

it('an order that does not exist is refused, inside a transaction too', () => {
  const sortedBy = (sortOrder: number, sortTarget: number) =>
    RangeRequest.create({ key: key('a'), sortOrder, sortTarget } as Partial<RangeRequest>);
  expect(() => checkRange(sortedBy(2, 4))).not.toThrow();
  const error = invalid('etcdserver: invalid sort option');
  expect(() => checkRange(sortedBy(3, 0))).toThrow(error);
  expect(() => checkRange(sortedBy(0, 5))).toThrow(error);
  expect(() => check([{ request: { case: 'requestRange', value: sortedBy(-1, 0) } }])).toThrow(error);
});

it('a value or lease to be ignored must not be given', () => {
  expect(() => checkPut(PutRequest.create({ key: key('a'), value: key('b'), ignoreValue: true }))).toThrow(
    invalid('etcdserver: value is provided'),
  );
  expect(() => checkPut(PutRequest.create({ key: key('a'), lease: 1n, ignoreLease: true }))).toThrow(
    invalid('etcdserver: lease is provided'),
  );
});

it('an operation without content is key not found', () => {
  expect(() => check([{ request: undefined }])).toThrow(invalid('etcdserver: key not found'));
});

it('every list counts against the limit, and a nested transaction gets the rest of its parent', () => {
  const puts = (count: number, prefix: string) => Array.from({ length: count }, (_, i) => put(`${prefix}${i}`));
  expect(() => check(puts(4, 'a'), puts(4, 'a'), 4)).not.toThrow();
  expect(() => check(puts(5, 'a'), [], 4)).toThrow(tooMany);
  expect(() => check([nested(puts(3, 'a'))], [], 4)).not.toThrow();
  expect(() => check([nested(puts(4, 'a'))], [], 4)).toThrow(tooMany);
  expect(() => check([nested(puts(3, 'a')), put('b')], [], 4)).toThrow(tooMany);
});

it('transactions in transactions are bounded altogether', () => {
  const wide = Array.from({ length: 120 }, (_, i) => nested(Array.from({ length: 8 }, (_, j) => put(`${i}/${j}`))));
  expect(() => check(wide)).not.toThrow();
  let tower = [put('leaf')];
  let operations = 1;
  while (operations <= txnOpsTotalMax) {
    tower = [nested(tower, tower)];
    operations = operations * 2 + 1;
  }
  expect(() => check(tower)).toThrow(tooMany);
});

it('a branch may not write a key twice', () => {
  expect(() => check([put('a'), put('a')])).toThrow(duplicate);
  expect(() => check([put('b'), remove('a', 'c')])).toThrow(duplicate);
  expect(() => check([remove('a'), put('a')])).toThrow(duplicate);
  expect(() => check([], [put('a'), nested([put('a')])])).toThrow(duplicate);
  expect(() => check([nested([put('a')]), nested([put('a')])])).toThrow(duplicate);
  expect(() => check([nested([remove('a')]), put('a')])).toThrow(duplicate);
  expect(() => check([nested([remove('a')]), nested([put('a')])])).toThrow(duplicate);
});

it('many puts may not write a key twice either, and may write keys that end alike', () => {
  const keys = Array.from({ length: 100 }, (_, index) => `${index}/with/an/end/that/is/the/same/for/all/of/them`);
  expect(() => check(keys.map((key) => put(key)))).not.toThrow();
  expect(() => check(keys.map((_, index) => put(`k${index}`)))).not.toThrow();
  expect(() => check([...keys.map((_, index) => put(`k${index}`)), put('k57')])).toThrow(duplicate);
});

it('beside etcd, a put may not overlap the deletes that etcd overlooks either', () => {
  const checkStrictly = (success: RequestOp[]) => checkTxn(TxnRequest.create({ success }), 128, () => true);
  for (const overlapping of [
    [remove('cfg/', '\0'), put('cfg/a')],
    [put('\xff\xff'), remove('\0', '\0')],
    [nested([], [remove('cfg/', '\0')]), put('z')],
    [nested([put('a')]), nested([remove('a')])],
    [nested([nested([], [put('b')]), nested([remove('a', 'c')])])],
  ]) {
    expect(() => check(overlapping)).not.toThrow();
    expect(() => checkStrictly(overlapping)).toThrow(duplicate);
  }
  expect(() => checkStrictly([remove('cfg/', '\0'), put('cfg')])).not.toThrow();
  expect(() => checkStrictly([nested([put('a')], [remove('a', '\0')])])).not.toThrow();
});

it('requests that etcd accepts are accepted', () => {
  expect(() => check([put('a')], [put('a')])).not.toThrow();
  expect(() => check([put('c'), remove('a', 'c')])).not.toThrow();
  expect(() => check([remove('a'), remove('a', 'c')])).not.toThrow();
  expect(() => check([nested([put('a')], [put('a')])])).not.toThrow();
  expect(() => check([nested([put('a')], [remove('a')])])).not.toThrow();
  expect(() => check([nested([put('a')]), nested([remove('a')])])).not.toThrow();
  expect(() => check([put('b'), remove('a', '\0')])).not.toThrow();
  expect(() => check([put('b'), remove('c', 'a')])).not.toThrow();
});

it('ranges cover the same keys as a linear search', async () => {
  const letter = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f', 'g');
  await fc.assert(
    fc.property(fc.array(fc.tuple(letter, letter), { maxLength: 6 }), letter, (ranges, asked) => {
      const keyRanges = new KeyRanges();
      for (const [start, end] of ranges) keyRanges.add(start, end);
      expect(keyRanges.covers(asked)).toBe(ranges.some(([start, end]) => asked >= start && asked < end));
    }),
  );
});

it('a large nested transaction is checked in slices, up to its last put', () => {
  const group = (first: number) => nested(Array.from({ length: 50 }, (_, at) => put(`k${first * 50 + at}`)));
  let deep = Array.from({ length: 20 }, (_, first) => group(first));
  for (let depth = 0; depth < 50; depth++) deep = [nested(deep)];
  expect([...(check(deep) ?? [])].length).toBeGreaterThan(10);
  expect(() => [...(check([...deep, put('k7')]) ?? [])]).toThrow(duplicate);
  expect(() => [...(check([], [...deep, remove('k7')]) ?? [])]).toThrow(duplicate);
});
