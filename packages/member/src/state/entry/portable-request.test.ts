import { Compare, DeleteRangeRequest, PutRequest, RangeRequest, type RequestOp, TxnRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { nobody } from '../auth/caller.ts';
import { portableRequest } from './portable-request.ts';
import { unwrapRequest, wrapRequest } from './request-envelope.ts';

const key = Buffer.from('k');
const txn = (success: RequestOp[], failure: RequestOp[] = []) => TxnRequest.create({ success, failure });
const nest = (value: TxnRequest): RequestOp => ({ request: { case: 'requestTxn', value } });
const remove: RequestOp = { request: { case: 'requestDeleteRange', value: DeleteRangeRequest.create({ key }) } };
const put = (value: string): RequestOp => ({
  request: { case: 'requestPut', value: PutRequest.create({ key, value: Buffer.from(value) }) },
});
const range = (revision: number): RequestOp => ({
  request: { case: 'requestRange', value: RangeRequest.create({ key, revision }) },
});

function nested(levels: number): TxnRequest {
  return levels === 0 ? txn([put('v')]) : txn([nest(nested(levels - 1))]);
}

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

it.each([
  ['an ordinary txn', txn([put('v')], [range(0)])],
  ['a txn that writes nothing', txn([nest(txn([range(5)]))])],
  ['a txn that could not be decoded with another level', nested(99)],
])("%s is logged in the client's bytes", (_, request) => {
  const raw = TxnRequest.encode(request);
  expect(portableRequest('txn', request, raw)).toBe(raw);
});

it.each([
  ['reads at a revision', txn([remove], [range(-1)]), remove],
  ['has a nested put', txn([remove], [nest(txn([], [put('v')]))]), put('')],
  ['is nested 98 times', nested(98), put('')],
])('a txn that %s is enclosed, beside a write that never runs', (_, request, write) => {
  const logged = portableRequest('txn', request, TxnRequest.encode(request));
  expect(hex(TxnRequest.encode(TxnRequest.decode(logged)))).toBe(hex(TxnRequest.encode(txn([nest(request)], [write]))));
});

it('a nested txn is logged as its own codec encodes it, whatever its lengths', () => {
  for (const length of [0, 100, 110, 120, 16_360, 16_370, 20_000]) {
    const inner = { ...txn([put('v'.repeat(length))], [nest(txn([])), range(0)]), compare: [Compare.create({ key })] };
    const request = txn([range(0), nest(inner), remove], [nest(txn([nest(inner)])), put('w')]);
    const logged = portableRequest('txn', request, TxnRequest.encode(request));
    expect(hex(logged)).toBe(hex(TxnRequest.encode(txn([nest(request)], [put('')]))));
  }
});

it('an empty range_end is left out', () => {
  const deletion = Uint8Array.of(0x0a, 1, 0x6b, 0x12, 0);
  expect(hex(portableRequest('deleteRange', DeleteRangeRequest.decode(deletion), deletion))).toBe('0a016b');
  const inTxn = Uint8Array.of(0x12, 7, 0x1a, 5, ...deletion);
  expect(hex(portableRequest('txn', TxnRequest.decode(inTxn), inTxn))).toBe('12051a030a016b');
});

it('a txn from etcd is read with its caller if it is nested deeply, and stops the member beyond that', () => {
  const caller = { name: 'user', revision: 7 };
  const raw = TxnRequest.encode(nested(127));
  const logged = unwrapRequest(wrapRequest('txn', raw, 1, 1, caller));
  expect(logged).toMatchObject({ kind: 'txn', caller });
  expect(logged.kind === 'txn' && hex(TxnRequest.encode(logged.request))).toBe(hex(raw));
  expect(unwrapRequest(wrapRequest('txn', TxnRequest.encode(nested(501)), 1, 1, nobody)).kind).toBe('unsupported');
});
