import {
  KeyValue,
  RangeRequest,
  RangeResponse,
  ResponseHeader,
  services,
  TxnRequest,
  TxnResponse,
} from '@quorate/protocol';
import { allAtOnce } from '@quorate/scheduler';
import { describe, expect, it } from 'vitest';
import { keySpace } from './key-space.ts';
import { translations } from './translations.ts';

const bytes = (text: string) => new Uint8Array(Buffer.from(text));
const pair = (key: string) => KeyValue.create({ key: bytes(key), value: bytes('v'), modRevision: 7 });
const all = translations(keySpace('p/'));
const { Range, Txn } = services['etcdserverpb.KV'];

function of(path: string) {
  const translation = all.get(path);
  if (translation === undefined) throw new Error(`${path} has no translation`);
  return translation;
}

describe('in a namespace', () => {
  it.each([
    ['a', '', 'p/a', ''],
    ['a', 'c', 'p/a', 'p/c'],
    ['\0', '\0', 'p/\0', 'p0'],
  ])('the range %j to %j is %j to %j', (key, rangeEnd, innerKey, innerEnd) => {
    const request = RangeRequest.encode(RangeRequest.create({ key: bytes(key), rangeEnd: bytes(rangeEnd) }));
    const { key: start, rangeEnd: end } = RangeRequest.decode(of(Range.path).enter(request));
    expect([Buffer.from(start).toString(), Buffer.from(end).toString()]).toEqual([innerKey, innerEnd]);
  });

  it.each([
    ['p/a', '', [['a', '']]],
    ['p/a', 'p/c', [['a', 'c']]],
    ['p/', 'p0', [['\0', '\0']]],
    ['', '\0', [['\0', '\0']]],
    ['a', 'p/c', [['\0', 'c']]],
    ['p/c', 'z', [['c', '\0']]],
    ['p/', '', []],
    ['a', '', []],
    ['q', '', []],
    ['a', 'p/\0', []],
    ['p0', '\0', []],
  ])('a permission from %j to %j shows as %j', (key, rangeEnd, shown) => {
    const { path, response } = services['etcdserverpb.Auth'].RoleGet;
    const reply = response.create({ perm: [{ permType: 0, key: bytes(key), rangeEnd: bytes(rangeEnd) }] });
    const { perm } = response.decode(of(path).leave(response.encode(reply)));
    expect(perm.map((each) => [each.key, each.rangeEnd].map((name) => Buffer.from(name).toString()))).toEqual(shown);
  });

  it('the prefix alone is not a key', () => {
    expect(() => of(Range.path).enter(RangeRequest.encode(RangeRequest.create()))).toThrow('key is not provided');
  });

  it('transactions are translated at every depth', () => {
    const put = (key: string) => ({
      request: { case: 'requestPut' as const, value: { ...emptyPut, key: bytes(key) } },
    });
    const emptyPut = services['etcdserverpb.KV'].Put.request.create();
    const inner = TxnRequest.create({ success: [put('deep')] });
    const request = TxnRequest.create({ success: [put('a'), { request: { case: 'requestTxn', value: inner } }] });
    const entered = Buffer.from(of(Txn.path).enter(TxnRequest.encode(request))).toString('latin1');
    expect(entered).toContain('p/a');
    expect(entered).toContain('p/deep');
    const range = RangeResponse.create({ kvs: [pair('p/a')] });
    const response = TxnResponse.create({ responses: [{ response: { case: 'responseRange', value: range } }] });
    const left = Buffer.from(of(Txn.path).leave(TxnResponse.encode(response))).toString('latin1');
    expect(left).not.toContain('p/');
  });

  it('a long answer translated in slices is the same', async () => {
    const kvs = Array.from({ length: 20_000 }, (_, index) => pair(`p/${'k'.repeat(index % 200)}${index}`));
    const header = ResponseHeader.create({ revision: 9 });
    const response = RangeResponse.encode(RangeResponse.create({ header, kvs, more: true, count: 30_000 }));
    const { leave, leaveInSlices } = of(Range.path);
    expect(
      Buffer.compare(leaveInSlices ? allAtOnce(leaveInSlices(response)) : new Uint8Array(0), leave(response)),
    ).toBe(0);
  });
});
