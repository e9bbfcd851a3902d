import { DeleteRangeResponse, PutResponse, services, TxnResponse, WatchCreateRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { FakeBackend } from '../testdata/fake-backend/fake-backend.ts';
import { LocalClient } from '../testdata/local-client.ts';
import type { KvBackend } from './backend.ts';

const { Put, DeleteRange, Txn } = services['etcdserverpb.KV'];

it('a backend may return its answers to writes, at once or later, and need not check permissions for watches', async () => {
  const backend = new FakeBackend();
  const { kv } = backend;
  const returning: KvBackend = {
    range: (request, raw, call) => kv.range(request, raw, call),
    compact: (request, raw, call) => kv.compact(request, raw, call),
    put: () => PutResponse.encode(PutResponse.create()),
    deleteRange: async () => DeleteRangeResponse.encode(DeleteRangeResponse.create({ deleted: 3 })),
    txn: async () => TxnResponse.encode(TxnResponse.create({ succeeded: true })),
  };
  const { open } = backend.watch;
  Object.assign(backend, { kv: returning, watch: { open: open.bind(backend.watch) } });
  const client = new LocalClient({}, backend);
  const key = Buffer.from('k');
  expect(await client.call(Put, { key })).toMatchObject({ prevKv: undefined });
  expect(await client.call(DeleteRange, { key })).toMatchObject({ deleted: 3 });
  expect(await client.call(Txn, {})).toMatchObject({ succeeded: true });
  // Locks and elections are clients of the backend, too.
  await client.call(services['v3lockpb.Lock'].Unlock, { key });
  const watch = client.open(services['etcdserverpb.Watch'].Watch);
  watch.send({ requestUnion: { case: 'createRequest', value: WatchCreateRequest.create({ key }) } });
  expect(await watch.next()).toMatchObject({ created: true, canceled: false });
  watch.call.halfClose();
});
