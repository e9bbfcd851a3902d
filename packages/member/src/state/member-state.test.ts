import { Database, type DatabaseCopy } from '@quorate/bbolt';
import { RestoredKeys } from '@quorate/mvcc-store';
import { type Disk, pause } from '@quorate/ports';
import { AlarmType } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import { TestCluster, type TestMember } from '../testdata/test-cluster.ts';
import { ConsistentIndex } from './consistent-index.ts';
import { Lessor } from './lease/lessor/lessor.ts';

const path = '/data/member/snap/db';

/** Writes a copy to a file, and closes it. */
async function save(copy: DatabaseCopy, disk: Disk, to: string): Promise<void> {
  const file = await disk.open(to, 'create');
  let offset = 0;
  for await (const chunk of copy.chunks()) {
    await file.write(chunk, offset);
    offset += chunk.length;
  }
  await file.close();
  copy.close();
}

it('a defragmentation waits while the database is being replaced, and uses the new one', async () => {
  const cluster = await TestCluster.started(1);
  const [only] = cluster.members as [TestMember];
  await only.put('a', 'copied');
  const { state } = only.member;
  const { database: copy } = await cluster.finish(state.copy());
  await only.put('a', 'replaced');
  await save(copy, only.disk, '/data/received');

  const events: string[] = [];
  const defragment = (name: string) => state.defragment(`${path}.tmp.${name}`).then(() => events.push(name));
  const before = defragment('begun before');
  const replacing = state
    .replace(path, () => only.disk.rename('/data/received', path))
    .then(() => events.push('replaced'));
  const during = defragment('begun meanwhile');
  await cluster.finish(Promise.all([before, replacing, during]));
  expect(events[0]).toBe('replaced');
  expect(events).toHaveLength(3);
  expect(only.peek('a')).toBe('copied');
  expect((await only.disk.list('/data/member/snap')).filter((name) => name.includes('tmp'))).toEqual([]);
  await cluster.finish(Promise.all([defragment('one'), defragment('another')]));
});

it('a copy that waits for a hung disk contains the entries that it says, even if the database is replaced meanwhile', async () => {
  const cluster = await TestCluster.started(1);
  const [only] = cluster.members as [TestMember];
  const { state } = only.member;
  await save((await cluster.finish(state.copy())).database, only.disk, '/data/received');
  const released = Promise.withResolvers<void>();
  only.disk.hangs = ({ kind, path: at }) => (kind === 'sync' && at === path ? released.promise : undefined);
  while (state.backend.database.canCommit) {
    await only.put('a', '1');
    await cluster.clock.advance(100);
  }
  // The switch to the other database waits until the compaction has stopped.
  state.store.compact(state.store.revision);
  await cluster.clock.advance(10);
  const copying = state.copy();
  const replacing = state.replace(path, () => only.disk.rename('/data/received', path));
  await cluster.clock.advance(1_000);
  released.resolve();
  const copy = await cluster.finish(copying);
  await save(copy.database, only.disk, '/data/copy');
  await cluster.finish(replacing);
  const database = await Database.open({ disk: only.disk, path: '/data/copy' });
  const inside = new ConsistentIndex();
  using transaction = database.beginRead();
  inside.restore(transaction);
  expect(inside.index).toBe(copy.index);
});

it('a received database keeps its own index while its leases are read', async () => {
  const cluster = await TestCluster.started(1);
  const [only] = cluster.members as [TestMember];
  const { state } = only.member;
  const copy = await cluster.finish(state.copy());
  await save(copy.database, only.disk, '/data/received');
  // A missing bucket is created at once, which makes a commit due.
  const received = await Database.open({ disk: only.disk, path: '/data/received' });
  const change = received.beginWrite();
  change.deleteBucket('alarm');
  await cluster.finish(change.commit());
  await cluster.finish(received.close());
  await only.put('a', '1');

  const { read } = Lessor;
  const inside = new ConsistentIndex();
  using _slowly = vi.spyOn(Lessor, 'read').mockImplementation(async (backend, ...rest) => {
    await pause(cluster.clock, 1_000);
    inside.restore(backend);
    return read(backend, ...rest);
  });
  await cluster.finish(state.replace(path, () => only.disk.rename('/data/received', path)));
  expect(inside.index).toBe(copy.index);
  await cluster.finish(state.backend.forceCommit());
});

it('keys, leases, users and alarms switch to a received database at the same moment', async () => {
  const [cluster, other] = [await TestCluster.started(1), await TestCluster.started(1)];
  const [[only], [donor]] = [cluster.members, other.members] as [[TestMember], [TestMember]];
  await only.put('deleted', 'secret');
  await donor.grant(7n, 1000);
  await donor.put('leased', '1', 7n);
  const given = donor.member.state;
  given.auth.apply({ kind: 'authRoleAdd', request: { name: 'late' } }, 0);
  given.alarms.activate(1n, AlarmType.Nospace);
  await other.finish(save((await other.finish(given.copy())).database, only.disk, '/data/received'));
  const { state } = only.member;
  const look = () => {
    const { lessor, auth, alarms } = state;
    return [only.peek('deleted'), lessor.keyCount(7n), auth.revision, alarms.isActive(AlarmType.Nospace)].join();
  };
  const before = look();
  const seen = new Set<string>();
  const { buildIndex } = RestoredKeys.prototype;
  using _looking = vi.spyOn(RestoredKeys.prototype, 'buildIndex').mockImplementation(function (
    this: RestoredKeys,
    pace,
  ) {
    seen.add(look());
    return buildIndex.call(this, pace);
  });
  state.store.onRestore(() => seen.add(look()));
  await cluster.finish(state.replace(path, () => only.disk.rename('/data/received', path)));
  expect([...seen]).toEqual([before, `,1,${given.auth.revision},true`]);
  expect(state.lessor.leaseOf('leased')).toBe(7n);
});

it('a database that was replaced keeps its own index if it commits once more', async () => {
  const cluster = await TestCluster.started(1);
  const [only] = cluster.members as [TestMember];
  const { state } = only.member;
  await save((await cluster.finish(state.copy())).database, only.disk, '/data/received');
  await only.put('a', '1');
  const { backend: old, consistentIndex } = state;
  const { index } = consistentIndex;
  const inside = new ConsistentIndex();
  state.store.onRestore(() => {
    old.put('meta', Buffer.from('late'), Buffer.from('change'));
    void old.forceCommit();
    inside.restore(old);
  });
  await cluster.finish(state.replace(path, () => only.disk.rename('/data/received', path)));
  expect([inside.index, consistentIndex.index]).toEqual([index, index - 1]);
});

it('nothing switches to a database of a newer cluster', async () => {
  const cluster = await TestCluster.started(1);
  const [only] = cluster.members as [TestMember];
  const { state } = only.member;
  state.backend.put('cluster', Buffer.from('clusterVersion'), Buffer.from('9.0.0'));
  await save((await cluster.finish(state.copy())).database, only.disk, '/data/received');
  await only.grant(7n, 1000);
  const { backend } = state;
  const replacing = state.replace(path, () => only.disk.rename('/data/received', path));
  await expect(cluster.finish(replacing)).rejects.toThrow('9.0');
  expect([state.backend === backend, state.lessor.has(7n)]).toEqual([true, true]);
});
