import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { snapshotMessage } from '../testdata/messages.ts';
import { SnapshotSender } from './snapshot-sender.ts';

it.each([
  [0, 300],
  [20, 1300],
])('a peer that has received %i GB gets %i s to check them', async (gigabytes, seconds) => {
  const clock = new VirtualClock();
  const http = {
    async send({ body, signal }: { body: { chunks: AsyncIterable<Uint8Array> }; signal: AbortSignal }) {
      for await (const chunk of body.chunks) expect(chunk).not.toHaveLength(0);
      await new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
    },
  };
  const urls = { current: 'http://peer', unreachable() {} };
  const identity = { memberId: 1n, clusterId: 1n, peerUrls: [] };
  const options = {
    peerId: 2n,
    identity,
    urls,
    http,
    clock,
    logger: silentLogger,
    activity: { failed() {} },
    counters: {},
  };
  let isDelivered: boolean | undefined;
  const body = { sizeBytes: gigabytes * 1e9, chunks: (async function* () {})(), close() {} };
  void new SnapshotSender(options as never).send(snapshotMessage(1n, 2n), body).then((result) => {
    isDelivered = result;
  });
  await clock.advance((seconds - 1) * 1000);
  expect(isDelivered).toBeUndefined();
  await clock.advance(2000);
  expect(isDelivered).toBe(false);
});
