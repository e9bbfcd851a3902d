import { expect, it } from 'vitest';
import { methods, PutRequest, RangeRequest, RangeStreamResponse, services } from './index.ts';
import { reflection } from './testing/reflection.ts';

const all = [...methods.values()];

it('every rpc is there as the .proto files have it', () => {
  expect(Object.keys(services)).toHaveLength(15);
  expect(all).toHaveLength(65);
  for (const method of all) {
    const declared = reflection.lookupService(method.service).methods[method.name];
    declared?.resolve();
    expect(method.path).toBe(`/${method.service}/${method.name}`);
    expect(declared?.resolvedRequestType?.fullName).toBe(`.${method.request.typeName}`);
    expect(declared?.resolvedResponseType?.fullName).toBe(`.${method.response.typeName}`);
    expect(declared?.requestStream ?? false).toBe(method.clientStreaming);
    expect(declared?.responseStream ?? false).toBe(method.serverStreaming);
  }
});

it('a method knows its codecs, with their types', () => {
  const { Range, RangeStream } = services['etcdserverpb.KV'];
  const range: RangeRequest = Range.request.create({ limit: 1 });
  expect(Range.path).toBe('/etcdserverpb.KV/Range');
  expect(range).toEqual(RangeRequest.create({ limit: 1 }));
  expect(RangeStream.response).toBe(RangeStreamResponse);
  expect(services['etcdserverpb.KV'].Put.request).toBe(PutRequest);
});

it('streams are those of etcd', () => {
  const streaming = all.filter((method) => method.clientStreaming || method.serverStreaming);
  expect(streaming.map(({ path, clientStreaming }) => `${path}${clientStreaming ? ' both ways' : ''}`).sort()).toEqual([
    '/etcdserverpb.KV/RangeStream',
    '/etcdserverpb.Lease/LeaseKeepAlive both ways',
    '/etcdserverpb.Maintenance/Snapshot',
    '/etcdserverpb.Watch/Watch both ways',
    '/grpc.health.v1.Health/Watch',
    '/v3electionpb.Election/Observe',
  ]);
});

it('encodes a message that a program wrote before it had more fields', () => {
  const { request, response } = services['quoratepb.Activity'].Status;
  expect(request.encode({})).toHaveLength(0);
  const { holders: _holders, endMs: _endMs, ...earlier } = response.create({ windowMs: 5 });
  expect(response.decode(response.encode(earlier))).toEqual({ ...earlier, holders: [], endMs: 0 });
});
