import type { ClientStream, Http2ClientConnection } from '@quorate/http2';
import { expect, it } from 'vitest';
import { frameMessage } from '../message/framing.ts';
import { UpstreamCall } from './upstream-call.ts';

const mebibyte = 1024 ** 2;

it('a large message takes few round trips, and leaves the window as it was', () => {
  const stream = {
    receiveWindow: mebibyte,
    stored() {},
    allow(bytes: number) {
      this.receiveWindow += bytes;
    },
  };
  const lengths: number[] = [];
  const call = new UpstreamCall(
    { request: () => stream } as unknown as Http2ClientConnection,
    [],
    { sendBytesMax: 0, receiveBytesMax: Number.POSITIVE_INFINITY },
    { message: ({ length }) => lengths.push(length), end() {} },
  );
  let unsent = Buffer.concat([frameMessage(new Uint8Array(20 * mebibyte))].flat());
  let roundTrips = 0;
  for (; unsent.length > 0; roundTrips++) {
    const sent = unsent.subarray(0, stream.receiveWindow);
    unsent = unsent.subarray(sent.length);
    stream.receiveWindow -= sent.length;
    call.onData(stream as unknown as ClientStream, sent, false);
  }
  expect([lengths, roundTrips, stream.receiveWindow]).toEqual([[20 * mebibyte], 3, mebibyte]);
});
