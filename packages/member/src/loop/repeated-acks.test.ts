import { MessageType } from '@quorate/protocol';
import { limits } from '@quorate/sharing';
import { expect, it, vi } from 'vitest';
import { TestCluster, type TestMember } from '../testdata/test-cluster.ts';

it('a follower catches up after the acknowledgements of a whole window of appends were lost', async () => {
  const cluster = new TestCluster(3);
  await cluster.start();
  const { leader, network, clock } = cluster;
  const [follower] = cluster.followers as [TestMember];
  const deliver = network.deliver.bind(network);
  const lossy = vi.spyOn(network, 'deliver').mockImplementation((from, message) => {
    if (from !== follower.id || message.type !== MessageType.MsgAppResp) deliver(from, message);
  });
  for (let put = 0; put < limits.appends.max + 5; put++) await leader.put('key', 'early');
  await leader.put('key', 'last');
  expect(follower.peek('key')).toBe('early');
  lossy.mockRestore();
  await clock.advance(1000);
  expect(follower.peek('key')).toBe('last');
});
