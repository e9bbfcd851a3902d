import { expect, it, vi } from 'vitest';
import { RepairingCluster } from '../../testdata/repairing-cluster.ts';
import type { TestMember } from '../../testdata/test-cluster.ts';

const path = '/data/member/positions';
const hasLeader = ({ running }: RepairingCluster) => running.some(({ member }) => member.leadership.isLeader);
const doubtOf = ({ member }: TestMember) => member.databaseNotes.log.doubt;

/**
 * Two members have acknowledged a write, and one of them is back on an older image of its disk. The third lacks the
 * write, but ran when the victim was further on than that image. All are down.
 */
async function rolledBack(leaderIs: 'complete' | 'victim' | 'witness', ending: 'stops' | 'is killed') {
  const cluster = await RepairingCluster.started(3);
  const others = cluster.followers;
  const [complete, victim, witness] = ['complete', 'victim', 'witness'].map((role) =>
    role === leaderIs ? cluster.leader : others.pop(),
  ) as [TestMember, TestMember, TestMember];
  const image = victim.disk.copy();
  await cluster.clock.advance(2000);
  await cluster.leader.put('seen', 'by all');
  await cluster.clock.advance(ending === 'stops' ? 200 : 1300);
  if (ending === 'stops') await witness.stop();
  else {
    // The stop that ends the simulated process must not get its last update.
    const disk = witness.disk.copy();
    witness.crash('all');
    await cluster.clock.advance(500);
    witness.disk.revertTo(disk);
  }
  await cluster.clock.runUntil(() => hasLeader(cluster), 10_000);
  await cluster.leader.put('acknowledged', 'by two');
  for (const member of [complete, victim]) member.crash();
  await cluster.clock.advance(10_000);
  victim.disk.revertTo(image);
  victim.starts += 10;
  return { cluster, complete, victim, witness };
}

it.each([
  ['complete', 'stops'],
  ['complete', 'is killed'],
  ['victim', 'stops'],
  ['victim', 'is killed'],
  ['witness', 'stops'],
  ['witness', 'is killed'],
] as const)(
  'a member that was seen further on waits for all voters (%s led, the witness %s)',
  async (leaderIs, ending) => {
    const { cluster, complete, victim, witness } = await rolledBack(leaderIs, ending);
    await victim.start();
    // Longer than its patience.
    await cluster.clock.advance(10_000);
    await witness.start();
    await cluster.clock.advance(20_000);
    expect(hasLeader(cluster)).toBe(false);
    expect(victim.member.withheldVote).toEqual({ doubt: 'copied', awaited: [complete.id] });
    await complete.start();
    await cluster.clock.advance(8000);
    for (const member of cluster.members) expect(await member.get('acknowledged')).toBe('by two');
    expect(doubtOf(victim)).toBeUndefined();
  },
);

it('it does not vote while the witness is slow to respond', async () => {
  const { cluster, victim, witness } = await rolledBack('complete', 'stops');
  cluster.silent.add(witness.id);
  await witness.start();
  await victim.start();
  await cluster.clock.advance(3500);
  cluster.silent.clear();
  await cluster.clock.advance(20_000);
  expect([hasLeader(cluster), doubtOf(victim)]).toEqual([false, 'copied']);
});

it.each([
  ['is damaged', ({ disk }: TestMember) => disk.flipBit(path, 30, 0)],
  ['is missing', ({ disk }: TestMember) => disk.remove(path)],
])('a witness whose file %s starts, and has nothing to tell', async (_name, damage) => {
  const { witness } = await rolledBack('complete', 'stops');
  await damage(witness);
  await witness.start();
  expect(witness.member.positions).toMatch(/^history=[^&]+$/);
});

it.each([
  ['never responds', () => Promise.reject(new Error('refused'))],
  ['tells nothing', async () => undefined],
  ['has another history', async () => 'history=c1a5-0&1=9-9999&2=9-9999&3=9-9999'],
])('two members restart although the other one %s', async (_name, positionsOf) => {
  const cluster = await RepairingCluster.started(3, { positionsOf });
  for (const member of cluster.members) member.crash();
  for (const member of cluster.members.slice(1)) await member.start();
  await cluster.clock.runUntil(() => cluster.running.every(({ isPublished }) => isPublished), 10_000);
  expect(cluster.running.map(doubtOf)).toEqual([undefined, undefined]);
});

it('power cuts under load never put a log in doubt', async () => {
  const cluster = await RepairingCluster.started(3);
  for (let round = 0; round < 6; round++) {
    for (let at = 0; at < 20 + round; at++) {
      cluster.leader.put(`key ${at}`, 'value').catch(() => {});
      await cluster.clock.advance(50);
    }
    for (const member of cluster.members) member.crash();
    await cluster.clock.advance(100);
    const absent = cluster.members[round % 3] as TestMember;
    for (const member of cluster.members) if (member !== absent) await member.start();
    await cluster.clock.runUntil(() => cluster.running.every(({ isPublished }) => isPublished), 10_000);
    await absent.start();
    await cluster.clock.runUntil(() => absent.isPublished, 10_000);
  }
});

it('an idle cluster neither asks nor writes', async () => {
  const positionsOf = vi.fn(async ([url]: readonly string[]): Promise<string | undefined> => {
    return cluster.running.find(({ id }) => url === `http://m${id}:2380`)?.member.positions;
  });
  const cluster = new RepairingCluster(3, { positionsOf });
  await cluster.start();
  await cluster.clock.advance(3000);
  positionsOf.mockClear();
  await cluster.leader.put('a', '1');
  await cluster.clock.advance(3000);
  // Each follower asks the leader, twice if that has not logged the commit index yet.
  expect(new Set(positionsOf.mock.calls.flat(2).filter((it) => typeof it === 'string')).size).toBe(1);
  positionsOf.mockClear();
  for (const { disk } of cluster.members) await disk.remove(path);
  await cluster.clock.advance(10_000);
  expect(positionsOf).not.toHaveBeenCalled();
  expect(cluster.members.filter(({ disk }) => disk.paths().includes(path))).toEqual([]);
});
