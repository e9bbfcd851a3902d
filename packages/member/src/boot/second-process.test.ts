import { Database } from '@quorate/bbolt';
import type { DiskOperation } from '@quorate/ports/simulated';
import { Wal } from '@quorate/wal';
import { expect, it } from 'vitest';
import { Member } from '../assembly/member.ts';
import { TestCluster } from '../testdata/test-cluster.ts';

it.each([
  { holder: 'a member', stops: false, lock: undefined },
  { holder: 'etcd, which has only the lock on the database in common with a member', stops: true, lock: 'database' },
  { holder: 'a member that fetches a database, and has only its log open', stops: true, lock: 'log' },
])('a second process changes nothing in the directory of $holder', async ({ stops, lock }) => {
  const cluster = await TestCluster.started(1);
  const { leader } = cluster;
  const { disk } = leader;
  await leader.put('a', '1');
  await cluster.clock.advance(2_000);
  if (stops) await leader.stop();
  if (lock === 'database') await Database.open({ disk, path: '/data/member/snap/db' });
  if (lock === 'log') await Wal.open({ disk, directory: '/data/member/wal', from: { index: 0, term: 0 } });
  for (const name of ['db.tmp.1', 'tmp-1.snap.db']) disk.place(`/data/member/snap/${name}`, Uint8Array.of(1));
  await cluster.clock.advance(1);
  const changes: DiskOperation[] = [];
  disk.faults = (operation) => {
    if (!['open', 'read', 'lock', 'sync-directory'].includes(operation.kind)) changes.push(operation);
    return undefined;
  };
  const second = cluster.finish(Member.open(cluster.optionsOf(leader), () => {}));
  await expect(second).rejects.toMatchObject({ code: 'locked' });
  expect(changes).toEqual([]);
});

it('the incomplete files that a crash has left are removed', async () => {
  const cluster = await TestCluster.started(1);
  const { leader } = cluster;
  leader.crash();
  for (const name of ['db.tmp.1', 'tmp-1.snap.db']) leader.disk.place(`/data/member/snap/${name}`, Uint8Array.of(1));
  await leader.start();
  expect(await leader.disk.list('/data/member/snap')).toEqual(['db']);
});
