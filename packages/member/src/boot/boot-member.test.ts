import { clusterMember } from '@quorate/snapshot';
import { expect, it } from 'vitest';
import { TestCluster } from '../testdata/test-cluster.ts';
import type { MemberBootstrap } from './join/joiner.ts';

it('a member that was added to a cluster does not found another one if its flags change before a leader reaches it', async () => {
  const options: { bootstrap?: MemberBootstrap } = {};
  const cluster = new TestCluster(0, options);
  const added = cluster.addJoining(9n);
  await added.start();
  await added.stop();
  const founder = clusterMember({ id: 5n, name: 'm9', peerUrls: ['http://m9:2380'] });
  options.bootstrap = { state: 'new', memberId: 5n, clusterId: 1n, members: [founder] };
  await added.start();
  await cluster.clock.advance(5_000);
  expect(added.member.state.membership.list()).toEqual([]);
  await added.stop();
});

it('a member whose log is gone refuses to start each time, and leaves the place of the log free', async () => {
  const cluster = await TestCluster.started(1);
  const { leader } = cluster;
  await leader.put('a', '1');
  await leader.stop();
  await leader.disk.rename('/data/member/wal', '/data/wal');
  for (let attempt = 0; attempt < 2; attempt++) {
    await expect(leader.start()).rejects.toThrow('there is no log in /data/member/wal: put the log back');
  }
  await leader.disk.rename('/data/wal', '/data/member/wal');
  await leader.start();
  expect(await leader.get('a')).toBe('1');
});

it('a member that is killed at any point of its first start keeps later writes through a power cut', async () => {
  for (let killedAt = 1; ; killedAt++) {
    const cluster = new TestCluster(1);
    const [member] = cluster.members;
    if (!member) throw new Error('no member');
    member.disk.faults = ({ number }) => (number === killedAt ? { kind: 'power-cut-after' } : undefined);
    if (
      await member.start().then(
        () => true,
        () => false,
      )
    )
      return;
    member.disk.kill();
    await cluster.start();
    await member.put('a', '1');
    member.crash();
    await member.start();
    expect(await member.get('a'), `killed at operation ${killedAt}`).toBe('1');
    await member.stop();
  }
});

it.each([false, true])('writes wait for a sync unless unsafeNoFsync is set: %s', async (unsafeNoFsync) => {
  const cluster = await TestCluster.started(1, { unsafeNoFsync });
  const { leader } = cluster;
  const operations: string[] = [];
  leader.disk.faults = ({ kind, path }) => void (path.endsWith('.wal') && operations.push(kind));
  await leader.put('a', '1');
  expect(operations.length).toBeGreaterThan(0);
  expect(operations.every((kind) => kind === 'write')).toBe(unsafeNoFsync);
  await leader.stop();
  await leader.start();
  expect(await leader.get('a')).toBe('1');
});
