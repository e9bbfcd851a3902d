import { LeaseTimeToLiveResponse, ResponseHeader } from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { decodeLongList, encodeLongList } from './long-list.ts';

function finish<Result>(slices: Computation<Result>): [Result, number] {
  for (let count = 1; ; count++) {
    const { done, value } = slices.next();
    if (done) return [value, count];
  }
}

it.each([
  [0, 1],
  [4_000, 1],
  [12_000, 3],
])('a list of %i items is converted in %i slices, to the same bytes', (length, slices) => {
  const keys = Array.from({ length }, (_, index) => Buffer.from(`key${index}`));
  const message = { header: ResponseHeader.create({ revision: 5 }), id: 7n, ttl: 8, grantedTtl: 9, keys };
  const bytes = LeaseTimeToLiveResponse.encode(message);
  const [parts, encodings] = finish(encodeLongList(LeaseTimeToLiveResponse, message, 'keys'));
  const [decoded, decodings] = finish(decodeLongList(LeaseTimeToLiveResponse, bytes, 'keys'));
  expect(Buffer.concat(parts).equals(bytes)).toBe(true);
  expect(Buffer.from(LeaseTimeToLiveResponse.encode(decoded)).equals(bytes)).toBe(true);
  expect([encodings, decodings]).toEqual([slices, slices]);
});
