import { expect, it } from 'vitest';
import type { AnyMessageCodec } from './codec.ts';
import {
  AuthUserAddRequest,
  Compare,
  CompareResult,
  CompareTarget,
  PutRequest,
  RangeRequest,
  RequestOp,
  SortOrder,
  TxnRequest,
} from './gen/rpc.ts';
import { requestText } from './request-text.ts';

const bytes = (text: string) => Buffer.from(text, 'latin1');
const text = <T extends object>(codec: { create(init: Partial<T>): T }, init: Partial<T>) =>
  requestText(codec as unknown as AnyMessageCodec, codec.create(init));

// The expected texts come from the log of etcd 3.7.1.
it('ranges', () => {
  expect(text(RangeRequest, { key: bytes('foo') })).toBe('key:"foo"');
  expect(text(RangeRequest, { key: bytes('\0'), rangeEnd: bytes('\0'), limit: 3, serializable: true })).toBe(
    'key:"\\x00" range_end:"\\x00" limit:3 serializable:true',
  );
  expect(text(RangeRequest, { key: bytes('f\x01\xff"'), sortOrder: SortOrder.Descend, keysOnly: true })).toBe(
    'key:"f\\x01\\xff\\"" sort_order:DESCEND keys_only:true',
  );
});

it('puts and txns contain only the sizes of values', () => {
  const put = PutRequest.create({ key: bytes('foo'), value: bytes('secret'), prevKv: true });
  expect(text(PutRequest, put)).toBe('key:"foo" value_size:6 prev_kv:true ');
  const compare = (init: Partial<Compare>) =>
    Compare.create({ key: bytes('k'), result: CompareResult.Greater, ...init });
  expect(
    text(TxnRequest, {
      compare: [
        compare({ target: CompareTarget.Mod, targetUnion: { case: 'modRevision', value: 0 } }),
        compare({ target: CompareTarget.Value, targetUnion: { case: 'value', value: bytes('secret') } }),
      ],
      success: [
        RequestOp.create({ request: { case: 'requestRange', value: RangeRequest.create({ key: bytes('k') }) } }),
        RequestOp.create({ request: { case: 'requestPut', value: put } }),
      ],
    }),
  ).toBe(
    'compare:<result:GREATER target:MOD key:"k" mod_revision:0 result:GREATER target:VALUE key:"k" value_size:6 > ' +
      'success:<request_range:{key:"k"} request_put:<key:"foo" value_size:6 prev_kv:true >> failure:<>',
  );
});

it('passwords are left out, and long keys cut off', () => {
  expect(text(AuthUserAddRequest, { name: 'a', password: 'secret', hashedPassword: 'secret' })).toBe('name:"a"');
  expect(text(RangeRequest, { key: new Uint8Array(1_000_000) }).length).toBeLessThan(5000);
});

it('the operations of a txn beyond the cut are not formatted', () => {
  const range = RangeRequest.create({ key: new Uint8Array(3_000).fill(0x61) });
  const read: RequestOp = { request: { case: 'requestRange', value: range } };
  const unread = new Proxy(read, { get: () => expect.unreachable() });
  const inner = TxnRequest.create({ success: [read, unread], failure: [unread] });
  const shown = text(TxnRequest, { success: [read, { request: { case: 'requestTxn', value: inner } }, unread] });
  expect(shown).toMatch(/^compare:<> success:<request_range:\{key:"a+"\} request_txn:<compare:<> success:<[^>]+a…$/);
});
