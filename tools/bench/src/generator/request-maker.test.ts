import { SeededRandom } from '@quorate/ports/simulated';
import { PutRequest, PutResponse, RangeRequest, RangeResponse, ResponseHeader, TxnRequest } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { keyOf, value } from './keys.ts';
import { checkResponse, FillMaker, RequestMaker } from './request-maker.ts';

const requests = 10_000;
const keyCount = 100_000;

function make(work: 'put-many' | 'mixed', seed: number) {
  const maker = new RequestMaker(work, keyCount, new SeededRandom(seed));
  return Array.from({ length: requests }, () => maker.next());
}

describe('requests', () => {
  it('are whole messages with the key that they name', () => {
    for (const { method, framed, key } of make('mixed', 1).slice(0, 500)) {
      const message =
        method === 'put' ? PutRequest.decode(framed.subarray(5)) : RangeRequest.decode(framed.subarray(5));
      expect(Buffer.from(message.key).toString()).toBe(Buffer.from(keyOf(key)).toString());
      if ('value' in message) expect(message.value).toHaveLength(256);
    }
  });

  it('of the mixed load are reads four times out of five', () => {
    const reads = make('mixed', 7).filter(({ method }) => method === 'range').length;
    expect(reads / requests).toBeGreaterThan(0.78);
    expect(reads / requests).toBeLessThan(0.82);
  });

  it('spread evenly over the keys, the same way for the same seed', () => {
    const keys = make('put-many', 3).map(({ key }) => key);
    expect(keys).toEqual(make('put-many', 3).map(({ key }) => key));
    expect(keys).not.toEqual(make('put-many', 4).map(({ key }) => key));
    for (let tenth = 0; tenth < 10; tenth++) {
      const share = keys.filter((key) => Math.floor((10 * key) / keyCount) === tenth).length / requests;
      expect(share).toBeGreaterThan(0.08);
      expect(share).toBeLessThan(0.12);
    }
  });
});

describe('filling', () => {
  it('writes every key, a hundred to a txn, in another order than theirs', () => {
    const maker = new FillMaker({ keys: 1_000, keyBytes: 64, valueBytes: 8 });
    const written: string[] = [];
    while (!maker.isDone) {
      const { success } = TxnRequest.decode(maker.next().framed.subarray(5));
      expect(success).toHaveLength(100);
      for (const { request } of success) {
        if (request?.case !== 'requestPut') throw new Error('a txn of something else than puts');
        written.push(Buffer.from(request.value.key).toString());
      }
    }
    const all = Array.from({ length: 1_000 }, (_, index) => Buffer.from(keyOf(index, 64)).toString());
    expect(written).not.toEqual(all);
    expect(written.toSorted()).toEqual(all);
  });

  it('has no key twice in a txn when there are fewer than a hundred', () => {
    const maker = new FillMaker({ keys: 7, keyBytes: 20, valueBytes: 8 });
    expect(TxnRequest.decode(maker.next().framed.subarray(5)).success).toHaveLength(7);
    expect(maker.isDone).toBe(true);
  });
});

describe('an answer', () => {
  const kv = { key: keyOf(5), value, createRevision: 2, modRevision: 2, version: 1, lease: 0n };
  const respond = (...kvs: (typeof kv)[]) => RangeResponse.encode(RangeResponse.create({ kvs, count: kvs.length }));

  it('to a range holds the key and its value', () => {
    const request = { method: 'range', key: 5 } as const;
    expect(() => checkResponse(request, respond(kv))).not.toThrow();
    expect(() => checkResponse(request, respond())).toThrow('holds 0 keys');
    expect(() => checkResponse(request, respond({ ...kv, key: keyOf(6) }))).toThrow('another value');
    expect(() => checkResponse(request, respond({ ...kv, value: value.subarray(1) }))).toThrow('another value');
    expect(() => checkResponse(request, respond(kv, kv))).toThrow('holds 2 keys');
  });

  it('to a put has a revision', () => {
    const responseAt = (revision: number) =>
      PutResponse.encode(PutResponse.create({ header: ResponseHeader.create({ revision }) }));
    expect(() => checkResponse({ method: 'put', key: 0 }, responseAt(2))).not.toThrow();
    expect(() => checkResponse({ method: 'put', key: 0 }, responseAt(0))).toThrow('no revision');
  });
});
