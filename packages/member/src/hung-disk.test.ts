import type { DiskOperation } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { TestCluster, type TestMember } from './testdata/test-cluster.ts';

/** Makes all writes of a member to files with this path prefix hang. The returned function releases them. */
function hang({ disk }: TestMember, prefix: string): () => void {
  const released = Promise.withResolvers<void>();
  disk.hangs = ({ kind, path }: DiskOperation) =>
    path.includes(prefix) && kind !== 'read' ? released.promise : undefined;
  return () => {
    disk.hangs = undefined;
    released.resolve();
  };
}

it('a leader whose log cannot be written steps down, and follows the next one once its disk recovers', async () => {
  const cluster = await TestCluster.started(3);
  const old = cluster.leader;
  const { follower } = cluster;
  const release = hang(old, '/member/wal');
  const stuck = old.put('a', '1').catch((error: Error) => error.message);
  const others = () => cluster.members.filter((member) => member !== old);
  await cluster.clock.runUntil(() => others().some(({ member }) => member.leadership.isLeader), 5_000);
  await follower.put('b', '2');
  // It does not start an election either: the other members keep their leader.
  const { term } = follower.member;
  await cluster.clock.advance(30_000);
  expect(follower.member.term).toBe(term);
  expect(await follower.get('a')).toBe('1');
  release();
  await stuck;
  expect(await old.get('b')).toBe('2');
});

it('a leader whose log hangs after its last entry still confirms reads and renews leases', async () => {
  const cluster = await TestCluster.started(3);
  const old = cluster.leader;
  await old.grant(7n, 20);
  await old.put('a', '1');
  await cluster.clock.advance(1_000);
  // The second write records only that the entry is committed.
  const released = Promise.withResolvers<void>();
  let writes = 0;
  old.disk.hangs = ({ kind, path }: DiskOperation) =>
    path.includes('/member/wal') && kind === 'write' && ++writes > 1 ? released.promise : undefined;
  await old.put('a', '2');
  const { follower } = cluster;
  await cluster.clock.advance(2_000);
  expect(writes).toBe(2);
  for (let seconds = 0; seconds < 40; seconds += 5) {
    await cluster.clock.advance(5_000);
    expect(await cluster.finish(follower.member.leases.renew(7n))).toBe(20);
  }
  expect(await follower.get('a')).toBe('2');
  released.resolve();
  await old.stop();
});

it('the only member fails linearizable reads while its log cannot be written, so that health checks notice', async () => {
  const cluster = await TestCluster.started(1);
  const { leader } = cluster;
  await leader.put('a', '1');
  const release = hang(leader, '/member/wal');
  const stuck = leader.put('a', '2').catch((error: Error) => error.message);
  expect(await leader.get('a')).toBe('1');
  await cluster.clock.advance(1_000);
  const read = leader.get('a').catch((error: Error) => error.message);
  await cluster.clock.advance(10_000);
  expect(await read).toBe('etcdserver: request timed out');
  release();
  await stuck;
  expect(await leader.get('a')).toBe('2');
});

it('a member that installs a snapshot slowly needs no second one, however busy the cluster is', async () => {
  const cluster = await TestCluster.started(3, { snapshotEntries: 30, catchUpEntries: 5 });
  const { leader } = cluster;
  const slow = cluster.follower;
  slow.crash();
  const write = async (from: number) => {
    for (let at = from; at < from + 100; at++) await leader.put(`k${at}`, `v${at}`);
  };
  await write(0);
  let snapshots = 0;
  const deliver = cluster.network.deliverSnapshot.bind(cluster.network);
  cluster.network.deliverSnapshot = (...delivery) => {
    snapshots++;
    return deliver(...delivery);
  };
  const released = Promise.withResolvers<void>();
  slow.disk.hangs = ({ kind, path }) => (kind === 'rename' && path.endsWith('.snap.db') ? released.promise : undefined);
  await slow.start();
  await cluster.clock.runUntil(() => snapshots > 0, 5_000);
  await cluster.clock.advance(1_000);
  await write(100);
  released.resolve();
  await write(200);
  expect(await slow.get('k299')).toBe('v299');
  expect(snapshots).toBe(1);
  // Once it has caught up, nothing more is kept for it.
  slow.crash();
  await write(300);
  await slow.start();
  expect(await slow.get('k399')).toBe('v399');
  expect(snapshots).toBe(2);
});

it('a member that is stopped while it installs a snapshot can start again in the same process', async () => {
  const cluster = await TestCluster.started(3, { snapshotEntries: 30, catchUpEntries: 5 });
  const slow = cluster.follower;
  await slow.stop();
  for (let at = 0; at < 100; at++) await cluster.leader.put(`k${at}`, `v${at}`);
  const released = Promise.withResolvers<void>();
  let isInstalling = false;
  slow.disk.hangs = ({ kind, path }) => {
    if (kind !== 'rename' || !path.endsWith('.snap.db') || path.includes('tmp-')) return undefined;
    isInstalling = true;
    return released.promise;
  };
  await slow.start();
  await cluster.clock.runUntil(() => isInstalling, 5_000);
  const stopping = slow.member.stop();
  await cluster.clock.advance(1_000);
  released.resolve();
  await cluster.finish(stopping);
  expect(slow.disk.openFiles).toBe(0);
  await slow.start();
  expect(await slow.get('k99')).toBe('v99');
});

it('a new leader renews no lease that an earlier leader has revoked, however far its database is behind', async () => {
  const cluster = await TestCluster.started(3, { batchOperationsMax: 2 });
  const [next, slow] = cluster.followers;
  if (!next || !slow) throw new Error('no followers');
  await next.grant(7n, 5);
  await cluster.clock.advance(500);
  const hung: (() => void)[] = [];
  slow.disk.hangs = ({ kind, path }) => {
    if (!path.endsWith('/snap/db') || kind === 'read') return undefined;
    const { promise, resolve } = Promise.withResolvers<void>();
    hung.push(resolve);
    return promise;
  };
  for (let at = 0; at < 80; at++) await next.put(`a${at}`, '1');
  await cluster.finish(cluster.leader.member.moveLeader(next.id));
  for (let at = 0; at < 80; at++) await next.put(`b${at}`, '1');
  await cluster.clock.runUntil(() => next.member.state.lessor.count === 0, 30_000);
  await cluster.finish(next.member.moveLeader(slow.id));
  const { lessor } = slow.member.state;
  expect([lessor.count, lessor.isPrimary]).toEqual([1, false]);
  // The database advances write by write.
  while (!lessor.isPrimary) {
    hung.shift()?.();
    await cluster.clock.advance(1);
  }
  expect(lessor.count).toBe(0);
});

it('a follower whose log hangs applies and counts the writes of one heartbeat at most', async () => {
  const cluster = await TestCluster.started(3);
  const { leader } = cluster;
  const hung = cluster.follower;
  await leader.put('before', 'v');
  await cluster.clock.advance(1_000);
  const before = hung.member.status().committedIndex;
  const release = hang(hung, '/member/wal');
  // Ten writes in a heartbeat.
  for (let at = 0; at < 100; at++) {
    await leader.put(`k${at}`, 'v');
    await cluster.clock.advance(10);
  }
  const { committedIndex, appliedIndex } = hung.member.status();
  expect(appliedIndex - before).toBeLessThanOrEqual(11);
  expect(committedIndex).toBe(appliedIndex);
  await expect(hung.put('own', 'v')).rejects.toThrow('timed out');
  release();
  expect(await hung.get('k99')).toBe('v');
  expect(hung.member.status().committedIndex).toBe(leader.member.status().committedIndex);
});
