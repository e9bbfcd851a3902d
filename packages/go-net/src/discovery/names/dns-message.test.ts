import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeResponse, encodeQuery } from './dns-message.ts';

const question = { name: 'db.test', type: 'PTR' } as const;

/** A response with one record, whose data begins at byte 37. */
function response(data: readonly number[], name = 'DB.test'): Buffer {
  const message = Buffer.from([
    ...encodeQuery(7, { ...question, name }, false),
    ...[0xc0, 12, 0, 12, 0, 1, 0, 0, 0, 0, 0, data.length, ...data],
  ]);
  message.writeUInt16BE(0x8180, 2);
  message.writeUInt16BE(1, 6);
  return message;
}

it('follows pointers, and ignores the case of the question', () => {
  expect(decodeResponse(response([1, 0x61, 0xc0, 15]), 7, question)).toEqual({ kind: 'found', records: ['a.test'] });
});

it('ignores responses to other queries, and queries', () => {
  expect(decodeResponse(response([0]), 8, question)).toBeUndefined();
  expect(decodeResponse(response([0], 'dc.test'), 7, question)).toBeUndefined();
  expect(decodeResponse(encodeQuery(7, question, true), 7, question)).toBeUndefined();
});

it.each([
  ['a loop of pointers', [0xc0, 37]],
  ['a dot in a label', [3, 0x61, 0x2e, 0x62, 0]],
  ['a name without an end', [5, 0x61]],
])('takes %s for a failure of the server', (_, data) => {
  expect(decodeResponse(response(data), 7, question)).toMatchObject({ kind: 'failed' });
});

it('never throws, whatever is damaged', async () => {
  await fc.assert(
    fc.property(fc.nat(40), fc.nat(255), fc.nat(60), (at, byte, length) => {
      const message = response([1, 0x61, 0xc0, 15]).fill(byte, at, at + 1);
      decodeResponse(message.subarray(0, length), 7, question);
    }),
  );
});
