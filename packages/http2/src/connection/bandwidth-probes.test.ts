import { expect, it } from 'vitest';
import { Flag, FrameType } from '../frame/frame.ts';
import { ErrorCode } from '../frame/http2-error.ts';
import { RawClient } from '../scripted/raw-client.ts';
import { frame } from '../scripted/raw-frames.ts';

const payload = Buffer.of(2, 4, 16, 16, 9, 14, 7, 7);
const probe = frame(FrameType.Ping, 0, 0, payload);
const response = { type: FrameType.Ping, flags: Flag.Ack, payload };

it('each bandwidth probe gets one response, within 50 ms', () => {
  const client = RawClient.ready();
  for (let round = 0; round < 2; round++) {
    expect(client.exchange(probe)).toEqual([]);
    client.clock.advance(50);
    expect(client.exchange()).toMatchObject([response]);
  }
  client.clock.advance(500);
  expect(client.exchange()).toEqual([]);
});

it('other PINGs do not wait behind a probe, and neither do further probes', () => {
  const client = RawClient.ready();
  const keepalive = Buffer.alloc(8);
  client.exchange(probe);
  expect(client.exchange(frame(FrameType.Ping, 0, 0, keepalive))).toMatchObject([{ ...response, payload: keepalive }]);
  expect(client.exchange(probe)).toMatchObject([response]);
});

it('a connection that has closed meanwhile sends no response', () => {
  const client = RawClient.ready();
  client.exchange(probe);
  client.connection.close(ErrorCode.NoError, 'bye');
  client.clock.advance(50);
  expect(client.exchange().map(({ type }) => type)).toEqual([FrameType.GoAway]);
});
