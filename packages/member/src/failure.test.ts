import { DatabaseError } from '@quorate/bbolt';
import { expect, it, vi } from 'vitest';
import { TestCluster } from './testdata/test-cluster.ts';

it.each(['before it has changed anything', 'after it has written'])(
  'an entry that fails %s is applied when the member is started again in the same process',
  async (moment) => {
    const cluster = await TestCluster.started(1);
    const only = cluster.leader;
    await only.put('a', '1');
    const { store } = only.member.state;
    const put = store.put.bind(store);
    store.put = (request) => {
      if (moment === 'after it has written') put(request);
      throw new DatabaseError('corrupt', 'd/db: page 7 is damaged');
    };
    const failed = only.put('b', '2').catch((error: Error) => error.message);
    await cluster.clock.runUntil(() => only.end !== undefined, 1000);
    expect(only.end).toMatchObject({ kind: 'failed', error: { message: 'd/db: page 7 is damaged' } });
    // The caller gets the error at once instead of a timeout.
    expect(await failed).toBe('etcdserver: server stopped');
    // Long enough for the periodic commit to save the write.
    await cluster.clock.advance(500);
    await only.restart();
    await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5000);
    expect(await only.get('b')).toBe('2');
    expect(only.member.state.store.revision).toBe(3);
    await only.stop();
  },
);

it('a read error does not affect the regular version check, but a failure to store a new version stops the member', async () => {
  const cluster = await TestCluster.started(1);
  const only = cluster.leader;
  const { backend, clusterStore } = only.member.state;
  const fail = () => {
    throw new DatabaseError('corrupt', 'd/db: page 7 is damaged');
  };
  const get = vi.spyOn(backend, 'get').mockImplementation(fail);
  await cluster.clock.advance(5000);
  expect(only.end).toBeUndefined();
  get.mockRestore();
  clusterStore.setStorageVersion('3.6.0');
  vi.spyOn(backend, 'put').mockImplementationOnce(fail);
  await cluster.clock.advance(5000);
  expect(only.end).toMatchObject({ kind: 'failed', error: { message: 'd/db: page 7 is damaged' } });
  await only.stop();
});

it('a member that has failed outside its raft loop does not campaign while it waits to be stopped', async () => {
  const cluster = await TestCluster.started(3, { preVote: false });
  const { follower } = cluster;
  const { term } = follower.member.status();
  follower.member.lifecycle.fail(new Error('the log was deleted'));
  await cluster.clock.advance(5000);
  expect(follower.member.status().term).toBe(term);
});
