import { PutRequest } from '@quorate/protocol';
import { validSnapshotRecords } from '@quorate/wal';
import { expect, it } from 'vitest';
import { TestCluster, type TestMember } from './testdata/test-cluster.ts';

it('entries that a former leader has replaced do not make it vote for a member that lacks acknowledged writes', async () => {
  const cluster = new TestCluster(3, { snapshotEntries: 50 });
  const { clock, network } = cluster;
  const awaitLeader = () => clock.runUntil(() => cluster.running.length > cluster.followers.length, 30_000);
  await cluster.start();
  await clock.advance(1_000);

  const a = cluster.leader;
  network.isolate(a.id);
  const lost = PutRequest.create({ key: Buffer.from('lost') });
  for (let i = 0; i < 100; i++) a.member.propose('put', lost, PutRequest.encode(lost)).catch(() => {});
  await clock.advance(50);
  a.crash('all');
  network.heal();
  await awaitLeader();
  await clock.advance(500);
  const [b, c] = [cluster.leader, cluster.followers[0] as TestMember];
  c.crash('all');
  await a.start();

  // Writes until the last one has triggered a snapshot, so that no entry follows it in the log.
  const keys: string[] = [];
  for (let snapshotIndex = 0; snapshotIndex === 0;) {
    keys.push(`key${keys.length}`);
    await b.put(keys.at(-1) as string, 'acknowledged');
    await clock.advance(300);
    snapshotIndex = Math.max(...(await validSnapshotRecords(a.disk, '/data/member/wal')).map(({ index }) => index));
  }
  expect(keys.length).toBeLessThan(50);
  a.crash('all');
  b.crash('all');
  await c.start();
  await a.start();
  await awaitLeader();

  for (const key of keys) expect(await c.get(key), key).toBe('acknowledged');
  expect(await c.get('lost')).toBeUndefined();
});
