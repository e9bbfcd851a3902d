import { KeyValue, PutRequest, RangeRequest, RangeResponse, type RequestOp, TxnRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { onlyReads, overlap, writtenRanges } from './key-range.ts';
import { KeySpace } from './key-space.ts';
import { kvInKeySpace } from './kv-in-key-space.ts';

const bytes = (text: string) => Buffer.from(text);
const space = new KeySpace(bytes('p/'), () => new Error('key is not provided'));
const { range, txn } = kvInKeySpace(space);
const put = (key: string): RequestOp => ({
  request: { case: 'requestPut', value: PutRequest.create({ key: bytes(key) }) },
});
const get: RequestOp = { request: { case: 'requestRange', value: RangeRequest.create({ key: bytes('k') }) } };

it.each([
  ['a', '', 'p/a', ''],
  ['a', 'c', 'p/a', 'p/c'],
  ['\0', '\0', 'p/\0', 'p0'],
])('the range %j to %j is %j to %j in the store', (key, rangeEnd, storedKey, storedEnd) => {
  const request = RangeRequest.create({ key: bytes(key), rangeEnd: bytes(rangeEnd) });
  const entered = range.enter(request);
  expect([entered.key, entered.rangeEnd].map((part) => Buffer.from(part).toString())).toEqual([storedKey, storedEnd]);
  expect(String(request.key)).toBe(key);
});

it('the prefix alone is not a key, but may be a name', () => {
  expect(() => range.enter(RangeRequest.create())).toThrow('key is not provided');
  expect(String(space.enterName(bytes('')))).toBe('p/');
});

it('a transaction can be sent again, because it stays as it is', () => {
  const inner = TxnRequest.create({ success: [put('deep')] });
  const request = TxnRequest.create({ success: [put('a'), { request: { case: 'requestTxn', value: inner } }] });
  const encoded = () => Buffer.from(TxnRequest.encode(txn.enter(request))).toString('latin1');
  expect(encoded()).toContain('p/deep');
  expect(encoded()).not.toContain('p/p/');
});

it('answers lose the prefix', () => {
  const response = RangeResponse.create({ kvs: [KeyValue.create({ key: bytes('p/a') })] });
  expect(range.leave(response).kvs.map(({ key }) => String(key))).toEqual(['a']);
  expect([space.has(bytes('p/a')), space.has(bytes('p'))]).toEqual([true, false]);
});

it('says what a transaction may write', () => {
  const inner = TxnRequest.create({ failure: [put('b')] });
  const step: RequestOp = {
    request: {
      case: 'requestTxn',
      value: TxnRequest.create({ success: [get, put('a'), { request: { case: 'requestTxn', value: inner } }] }),
    },
  };
  expect(writtenRanges(step).map(({ key }) => String(key))).toEqual(['a', 'b']);
  expect([onlyReads(TxnRequest.create({ success: [get] })), onlyReads(inner)]).toEqual([true, false]);
});

it.each([
  [['a', ''], ['a', ''], true],
  [['a', ''], ['b', ''], false],
  [['a', 'c'], ['b', ''], true],
  [['a', 'c'], ['c', ''], false],
  [['a', 'c'], ['c', 'd'], false],
  [['d', '\0'], ['z', ''], true],
  [['d', '\0'], ['a', 'd'], false],
] as const)('%j and %j have a key in common: %j', (one, other, expected) => {
  const of = ([key, rangeEnd]: readonly [string, string]) => ({ key: bytes(key), rangeEnd: bytes(rangeEnd) });
  expect([overlap(of(one), of(other)), overlap(of(other), of(one))]).toEqual([expected, expected]);
});
