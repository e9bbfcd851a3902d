import { systemClock } from '@quorate/http2';
import { KeyValue, PutRequest, RangeResponse, TxnRequest } from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import type { Call } from '../rpc/call.ts';
import { JsonConversion } from './json-conversion.ts';

const call = { peer: {}, cancelled: false } as Call;

it('requests that are complete at the same moment are converted in several turns of the event loop', async () => {
  let turns = 0;
  const count = () => {
    turns++;
    next = setImmediate(count);
  };
  let next = setImmediate(count);
  const conversion = new JsonConversion(new Sharing({ clock: systemClock }));
  const slowly = {
    ...PutRequest,
    encode: () => {
      const startMs = performance.now();
      while (performance.now() - startMs < 15);
      return new Uint8Array(1);
    },
  };
  const large = `{"value":"${'0'.repeat(100_000)}"}`;
  await Promise.all(Array.from({ length: 10 }, () => conversion.toMessage(slowly, large, call)));
  clearImmediate(next);
  expect(turns).toBeGreaterThanOrEqual(8);
});

it('a request with many operations is converted in many slices, and not beside another one', async () => {
  const sharing = new Sharing({ clock: systemClock });
  const run = sharing.turns.run.bind(sharing.turns);
  const order: unknown[] = [];
  sharing.turns.run = (account, slices, requireWanted) => {
    const next = slices.next.bind(slices);
    slices.next = () => {
      order.push(slices);
      return next();
    };
    return run(account, slices, requireWanted);
  };
  const conversion = new JsonConversion(sharing);
  const text = JSON.stringify({ success: Array(40_000).fill({ requestRange: { key: 'YQ==' } }) });
  const encoded = await Promise.all([0, 1].map(() => conversion.toMessage(TxnRequest, text, call)));
  expect(encoded.map((each) => TxnRequest.decode(each).success.length)).toEqual([40_000, 40_000]);
  expect(order.length).toBeGreaterThan(100);
  expect(order.lastIndexOf(order[0])).toBe(order.length / 2 - 1);
});

it('large requests are refused while too many wait, and small ones are not', async () => {
  const sharing = new Sharing({ clock: systemClock, processBytes: 100e6 });
  const conversion = new JsonConversion(sharing);
  const large = `{"value":"${'0'.repeat(3_000_000)}"}`;
  const waiting = [0, 1].map(() => conversion.toMessage(PutRequest, large, call));
  expect(() => conversion.toMessage(PutRequest, large, call)).toThrow('too many requests');
  await Promise.all([conversion.toMessage(PutRequest, '{}', call), ...waiting]);
  expect(sharing.clients.bytes).toBe(0);
});

it('an error reaches the caller', () => {
  const conversion = new JsonConversion(new Sharing({ clock: systemClock }));
  expect(() => conversion.toMessage(PutRequest, '{', call)).toThrow('not valid JSON');
});

it('a large answer is converted in parts, and counts as unread until then', async () => {
  const sharing = new Sharing({ clock: systemClock, processBytes: 20e6 });
  const conversion = new JsonConversion(sharing);
  const responseOf = (keys: number) =>
    RangeResponse.encode(
      RangeResponse.create({ kvs: Array(keys).fill(KeyValue.create({ value: new Uint8Array(1e5) })) }),
    );
  const parts = [];
  const held = [];
  for await (const part of await conversion.toJson(RangeResponse, responseOf(10), call)) {
    parts.push(Buffer.from(part));
    held.push(sharing.clients.bytes);
  }
  expect(parts.length).toBeGreaterThan(3);
  expect(JSON.parse(Buffer.concat(parts).toString()).kvs).toHaveLength(10);
  expect(held[0]).toBeGreaterThan(7e5);
  expect(held.at(-1)).toBeLessThan(4e5);
  expect(sharing.clients.bytes).toBe(0);
});
