import { describe, expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';

/** Leaves the database as etcd 3.5.16 does: without the client URLs, and without the names of added members. */
function forgetPublished({ member }: TestMember): void {
  const { clusterStore, membership } = member.state;
  for (const known of membership.list()) clusterStore.saveMember({ ...known, name: '', clientUrls: [] });
}

const published = [1, 2, 3].map((n) => [`m${n}`, [`http://m${n}:2379`]]);

function publishedAt({ member }: TestMember) {
  return member.state.membership.list().map(({ name, clientUrls }) => [name, clientUrls]);
}

async function startedCluster(options: ConstructorParameters<typeof TestCluster>[1] = {}): Promise<TestCluster> {
  const cluster = await TestCluster.started(3, options);
  const isPublished = (member: TestMember) => publishedAt(member).every(([name]) => name);
  await cluster.clock.runUntil(() => cluster.running.every(isPublished), 10_000);
  return cluster;
}

describe('a member on a database in which the names and client URLs are missing', () => {
  it.each([
    { source: 'the log', options: {} },
    { source: 'the .snap file', options: { snapshotEntries: 20, catchUpEntries: 1 } },
  ])('finds them in $source', async ({ options }) => {
    const cluster = await startedCluster(options);
    for (let i = 0; i < 50; i++) await cluster.leader.put('key', `${i}`);
    const [follower] = cluster.followers as [TestMember];
    forgetPublished(follower);
    await follower.stop();
    await follower.start();
    expect(publishedAt(follower)).toEqual(published);
  });

  it("finds them in the leader's snapshot", async () => {
    const cluster = await startedCluster({ snapshotEntries: 20, catchUpEntries: 1 });
    const [slow] = cluster.followers as [TestMember];
    forgetPublished(slow);
    await slow.stop();
    forgetPublished(cluster.leader);
    for (let i = 0; i < 50; i++) await cluster.leader.put('key', `${i}`);
    await slow.start();
    expect(await slow.get('key')).toBe('49');
    expect(publishedAt(slow)).toEqual(published);
  });
});
