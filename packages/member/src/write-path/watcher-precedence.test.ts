import { PutRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster } from '../testdata/test-cluster.ts';

const value = new Uint8Array(10_000);

/** Twenty clients write as fast as they can for a second, while one reads the events at a limited rate. */
async function writeBeside(readBytesPerMs: number) {
  const cluster = new TestCluster(1);
  await cluster.start();
  const { clock } = cluster;
  const { member } = cluster.leader;
  const { store, watchHub } = member.state;
  let heardRevision = store.revision;
  const source = watchHub.open({
    events: (_id, _revision, events) => {
      clock.setTimer((events.length * value.length) / readBytesPerMs, () => {
        heardRevision += events.length;
        source.resume();
      });
      return false;
    },
    compacted: () => expect.unreachable(),
    failed: () => expect.unreachable(),
  });
  const options = { startRevision: 0, withoutPuts: false, withoutDeletes: false, prevKv: false };
  source.add({ watchId: 1n, key: Buffer.from('key'), rangeEnd: new Uint8Array(0), ...options });
  const endMs = clock.monotonicMs() + 1_000;
  const seen = { lag: 0, latencyMs: 0 };
  const write = async () => {
    const put = PutRequest.create({ key: Buffer.from('key'), value });
    while (clock.monotonicMs() < endMs) {
      const startedMs = clock.monotonicMs();
      await member.propose('put', put, PutRequest.encode(put));
      seen.latencyMs = Math.max(seen.latencyMs, clock.monotonicMs() - startedMs);
      seen.lag = Math.max(seen.lag, store.revision - heardRevision);
      await new Promise((resolve) => clock.setTimer(5, () => resolve(undefined)));
    }
  };
  await cluster.finish(Promise.all(Array.from({ length: 20 }, write)));
  return seen;
}

it('writers wait for a watcher that reads promptly, so that it stays close', async () => {
  const { lag, latencyMs } = await writeBeside(20_000);
  expect(lag).toBeLessThan(600);
  expect(latencyMs).toBeLessThanOrEqual(260);
});

it('writers do not wait for a slow one', async () => {
  const { lag, latencyMs } = await writeBeside(2_000);
  expect(lag).toBeGreaterThan(3_000);
  expect(latencyMs).toBeLessThan(5);
});
