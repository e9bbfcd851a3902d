import { pause, silentLogger } from '@quorate/ports';
import { Sharing } from '@quorate/sharing';
import { expect, it, vi } from 'vitest';
import { TestCluster, type TestMember } from '../testdata/test-cluster.ts';

const value = 'v'.repeat(10_000);
const largeBytes = 20 * 2 ** 30;
const installMs = 150_000;

it.each([
  ['keeps probing during the slow installation of a large database', largeBytes, true],
  ['stops probing sooner for a small one', 2 ** 20, false],
])('a leader %s', async (_name, sizeBytes, waits) => {
  const lines: string[] = [];
  const cluster: TestCluster = new TestCluster(3, {
    logger: { ...silentLogger, info: (message) => lines.push(message) },
    // With so little memory the leader drops the entries that the member needs, and raft asks for a second database.
    get sharing() {
      return new Sharing({ clock: cluster.clock, processBytes: 3e6 });
    },
    failpoints: {
      hit: (name) => (name === 'raftBeforeApplySnap' ? pause(cluster.clock, installMs) : undefined),
      skips: () => false,
    },
  });
  await cluster.start();
  const { leader, network, clock } = cluster;
  const [absent] = cluster.followers as [TestMember];
  absent.crash();
  for (let key = 0; key < 25; key++) await leader.put(`old-${key}`, value);
  for (let entry = 0; entry < 60; entry++) await leader.delete(value);
  const deliver = network.deliverSnapshot.bind(network);
  const transfer = Promise.withResolvers<void>();
  const databases = vi.spyOn(network, 'deliverSnapshot');
  databases.mockImplementation((...sent) => transfer.promise.then(() => deliver(...sent)));
  const { state } = leader.member;
  const copy = state.copy.bind(state);
  // The log is kept equally long in both cases, so only the number of probes differs.
  vi.spyOn(state, 'copy').mockImplementation(async (options) => {
    const copied = await copy(options);
    return { ...copied, database: { ...copied.database, sizeBytes: largeBytes } };
  });
  await absent.start();
  await clock.runUntil(() => databases.mock.calls.length > 0, 10_000);
  for (let entry = 0; entry < 60; entry++) await leader.delete(value);
  await leader.put('last', 'there');
  vi.spyOn(state, 'sizeBytes', 'get').mockReturnValue(sizeBytes);
  transfer.resolve();
  await clock.advance(installMs - 10_000);
  expect(lines.some((line) => line.startsWith('sending entries'))).toBe(!waits);
  await clock.advance(30_000);
  expect(absent.peek('last')).toBe('there');
  expect(databases).toHaveBeenCalledTimes(1);
});
