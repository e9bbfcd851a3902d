import {
  AuthEnableRequest,
  InternalRaftRequest,
  PutRequest,
  RangeRequest,
  RequestHeader,
  V2Request,
} from '@quorate/protocol';
import { ByteQueue } from '@quorate/protocol/wire';
import { describe, expect, it } from 'vitest';
import { nobody } from '../auth/caller.ts';
import { requestIdOf, unwrapRequest, wrapRequest } from './request-envelope.ts';

const put = PutRequest.create({ key: Buffer.from('k'), value: Buffer.from('v'.repeat(300)), lease: 7n });
const id = 0xfedc_ba98_7654_3210n;
const halves = [0x7654_3210, 0xfedc_ba98 | 0] as const;

describe('a request in the log', () => {
  it('is the encoding of an InternalRaftRequest, byte for byte', () => {
    const wrapped = wrapRequest('put', PutRequest.encode(put), ...halves, nobody);
    const whole = InternalRaftRequest.create({ put, header: RequestHeader.create({ id }) });
    expect(Buffer.from(wrapped).toString('hex')).toBe(Buffer.from(InternalRaftRequest.encode(whole)).toString('hex'));
  });

  it('comes after the header when its field number is higher', () => {
    const version = { ver: '3.7.0' };
    const whole = InternalRaftRequest.create({ clusterVersionSet: version, header: RequestHeader.create({ id }) });
    const raw = Uint8Array.of(10, 5, ...Buffer.from('3.7.0'));
    expect([...wrapRequest('clusterVersionSet', raw, ...halves, nobody)]).toEqual([
      ...InternalRaftRequest.encode(whole),
    ]);
  });

  it('is found by its id', () => {
    const wrapped = wrapRequest('put', PutRequest.encode(put), ...halves, nobody);
    expect(requestIdOf(wrapped)).toBe(id);
    const unwrapped = unwrapRequest(wrapped);
    if (unwrapped.kind !== 'put') throw new Error(unwrapped.kind);
    expect(Buffer.from(unwrapped.request.value).toString()).toBe('v'.repeat(300));
    expect(requestIdOf(InternalRaftRequest.encode(InternalRaftRequest.create({ id: 5n, put })))).toBe(5n);
    expect(requestIdOf(new Uint8Array(0))).toBe(0n);
  });

  it('is wrapped within the buffer that received it, once, if it arrived in pieces', () => {
    const raw = PutRequest.encode({ ...put, value: Buffer.alloc(50_000, 'v') });
    const whole = Buffer.concat([Buffer.alloc(5), raw]);
    const queue = new ByteQueue();
    queue.expect(whole.length);
    for (let at = 0; at < whole.length; at += 16_000) queue.push(whole.subarray(at, at + 16_000));
    const received = (queue.take(whole.length) as Uint8Array).subarray(5);
    const wrapped = wrapRequest('put', received, ...halves, nobody);
    const again = wrapRequest('put', received, 1, 0, nobody);
    expect(wrapped.buffer).toBe(received.buffer);
    expect(again.buffer).not.toBe(received.buffer);
    expect(Buffer.compare(received, raw)).toBe(0);
    expect(Buffer.compare(wrapped, wrapRequest('put', raw, ...halves, nobody))).toBe(0);
    expect([wrapped, again].map(requestIdOf)).toEqual([id, 1n]);
  });

  it('may have no effect, or be unsupported by this version', () => {
    const range = RangeRequest.create({ key: Buffer.from('k') });
    expect(unwrapRequest(InternalRaftRequest.encode(InternalRaftRequest.create({ id: 1n, range })))).toEqual({
      kind: 'nothing',
    });
    expect(unwrapRequest(Uint8Array.of(8, 1)).kind).toBe('unsupported');
  });

  it('contains its sender', () => {
    const caller = { name: 'root', revision: 7 };
    const request = AuthEnableRequest.create();
    const wrapped = wrapRequest('authEnable', AuthEnableRequest.encode(request), ...halves, caller);
    const header = RequestHeader.create({ id, username: 'root', authRevision: 7 });
    const whole = InternalRaftRequest.create({ authEnable: request, header });
    expect([...wrapped]).toEqual([...InternalRaftRequest.encode(whole)]);
    expect(unwrapRequest(wrapped)).toEqual({ kind: 'authEnable', request, caller });
    expect(unwrapRequest(InternalRaftRequest.encode(InternalRaftRequest.create({ id, put })))).toMatchObject({
      caller: nobody,
    });
  });

  it('may have the format of etcd 3.5', () => {
    const request = V2Request.create({ id: 9n, method: 'PUT', path: '/0/members/1/attributes', val: '{}' });
    const unwrapped = unwrapRequest(V2Request.encode(request));
    expect(unwrapped.kind).toBe('v2');
  });
});
