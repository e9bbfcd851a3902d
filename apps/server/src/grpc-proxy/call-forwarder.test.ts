import { RangeRequest, RangeResponse, RequestOp, services, TxnRequest, TxnResponse } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { thisProcess, type Upstream } from '../upstream/upstream.ts';
import { CallForwarder } from './call-forwarder.ts';
import { ClusterView } from './cluster-view.ts';

const { Range, Txn } = services['etcdserverpb.KV'];
const range = RangeRequest.create({ key: Buffer.from('k'), serializable: true });
const txn = TxnRequest.create({ success: [RequestOp.create({ request: { case: 'requestRange', value: range } })] });

/** Reads from three members that answer from these revisions in turn. Returns the last request and answer. */
async function read(path: string, request: Uint8Array, ...revisions: number[]) {
  const header = (revision: number) => ({ clusterId: 1n, memberId: 1n, raftTerm: 1, revision });
  const asked: Uint8Array[] = [];
  const upstream: Partial<Upstream> = {
    addresses: [1, 2, 3] as unknown as Upstream['addresses'],
    unary: async (_method, sent) => {
      asked.push(sent as Uint8Array);
      const message = { header: header(revisions[asked.length - 1] ?? 0) };
      return path === Txn.path
        ? TxnResponse.encode(TxnResponse.create(message))
        : RangeResponse.encode(RangeResponse.create(message));
    },
  };
  const view = new ClusterView();
  view.learn(RangeResponse.encode(RangeResponse.create({ header: header(7) })));
  const response = await new CallForwarder(upstream as Upstream, view, {} as never, new Map()).ordered(
    path,
    request,
    thisProcess,
  );
  return { asked, revision: RangeResponse.decode(response).header?.revision };
}

it('a read is repeated until a member is as recent as earlier answers', async () => {
  const { asked, revision } = await read(Range.path, RangeRequest.encode(range), 5, 8);
  expect([asked.length, revision]).toEqual([2, 8]);
});

it('the last attempt is linearizable, in transactions too', async () => {
  const ofRange = await read(Range.path, RangeRequest.encode(range), 5, 6, 5, 7);
  expect(ofRange.asked.map((raw) => RangeRequest.decode(raw).serializable)).toEqual([true, true, true, false]);
  const ofTxn = await read(Txn.path, TxnRequest.encode(txn), 5, 6, 5, 7);
  const last = TxnRequest.decode(ofTxn.asked.at(-1) ?? new Uint8Array());
  expect(last.success[0]?.request?.value).toMatchObject({ serializable: false });
});

it('a cluster that has gone back in time is reported', async () => {
  await expect(read(Range.path, RangeRequest.encode(range), 5, 5, 5, 5)).rejects.toThrow('older than revision 7');
});
