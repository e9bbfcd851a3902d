import { MessageType, PutRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';

async function setUp(priorities = [0, 0, 0]) {
  const cluster = new TestCluster(priorities.length);
  for (const [at, member] of cluster.members.entries()) member.leaderPriority = priorities[at] ?? 0;
  await cluster.start();
  await cluster.clock.advance(500);
  const [first, second] = cluster.followers as [TestMember, TestMember];
  /** Writes a few times a second; returns the number of elections in that time. */
  const writeFor = async (seconds: number) => {
    const { term } = first.member;
    for (const untilMs = cluster.clock.monotonicMs() + seconds * 1000; cluster.clock.monotonicMs() < untilMs;) {
      await first.put('a', '1');
      await cluster.clock.advance(400);
    }
    return first.member.term - term;
  };
  const slowDown = ({ disk }: TestMember, delayMs: () => number) => {
    disk.hangs = ({ kind }) =>
      kind === 'sync' ? new Promise((resolve) => cluster.clock.setTimer(delayMs(), resolve)) : undefined;
  };
  return { cluster, leader: cluster.leader, first, second, writeFor, slowDown };
}

it.each([
  { priorities: [0, 5, 1], leaders: [2n] },
  { priorities: [1, 0, 0], leaders: [1n] },
  { priorities: [-1, -2, 0], leaders: [3n] },
  { priorities: [0, 0, -1, -1, -1], leaders: [1n, 2n] },
])('with the priorities $priorities, the highest leads and stays', async ({ priorities, leaders }) => {
  const { cluster, writeFor } = await setUp(priorities);
  expect(await writeFor(15)).toBeLessThanOrEqual(1);
  expect(leaders).toContain(cluster.leader.id);
  expect(await writeFor(30)).toBe(0);
});

it('a preferred member takes over under constant writes, although it is always a few entries behind', async () => {
  const { cluster, first, second, slowDown } = await setUp();
  await second.stop();
  second.leaderPriority = 9;
  await second.start();
  slowDown(second, () => 200);
  const request = PutRequest.create({ key: Buffer.from('a') });
  for (let beat = 0; beat < 300 && !second.member.leadership.isLeader; beat++) {
    first.member.propose('put', request, PutRequest.encode(request)).catch(() => {});
    await cluster.clock.advance(50);
  }
  expect(second.member.leadership.isLeader).toBe(true);
});

it('a preferred member that keeps failing gets leadership ever more rarely', async () => {
  const { cluster } = await setUp([9, 0, 0]);
  const [preferred] = cluster.members as [TestMember];
  let terms = 0;
  for (let second = 0; second < 400; second++) {
    await cluster.clock.advance(1000);
    if (!preferred.member.leadership.isLeader) continue;
    terms++;
    cluster.network.isolate(preferred.id);
    await cluster.clock.advance(3000);
    cluster.network.heal();
  }
  expect(terms).toBeGreaterThan(2);
  expect(terms).toBeLessThan(13);
});

it.each(['is cut off again and again', 'gets no entries'])('a preferred member that %s does not lead', async (how) => {
  const { cluster, leader, second, writeFor } = await setUp();
  await second.stop();
  second.leaderPriority = 9;
  await second.start();
  let handovers = 0;
  cluster.network.intercept = ({ type, to }) => {
    if (leader.member.raftStatus().transfereeId !== 0n) handovers++;
    const isAway = how === 'gets no entries' ? type === MessageType.MsgApp : cluster.clock.monotonicMs() % 8000 < 1500;
    return to === second.id && isAway;
  };
  expect([await writeFor(30), handovers]).toEqual([0, 0]);
});

it.each([20, 200, 700])('a leader whose syncs take %i ms longer hands over, once', async (delayMs) => {
  const { cluster, leader, writeFor, slowDown } = await setUp();
  slowDown(leader, () => delayMs);
  expect(await writeFor(20)).toBe(1);
  expect(await writeFor(30)).toBe(0);
  expect(cluster.leader).not.toBe(leader);
});

it('a leader stays if a follower is as slow, or if its disk stalls only now and then', async () => {
  const { leader, second, writeFor, slowDown } = await setUp();
  let syncs = 0;
  slowDown(leader, () => (++syncs % 5 === 0 ? 300 : 0));
  expect(await writeFor(30)).toBe(0);
  for (const member of [leader, second]) slowDown(member, () => 100);
  expect(await writeFor(30)).toBe(0);
});

it('a slow disk outweighs a priority, and the member is tried again ever more rarely', async () => {
  const { cluster, writeFor, slowDown } = await setUp([9, 0, 0]);
  const [preferred] = cluster.members as [TestMember];
  await writeFor(15);
  slowDown(preferred, () => 100);
  expect(await writeFor(60)).toBe(1);
  expect(await writeFor(60)).toBe(2);
  expect(await writeFor(60)).toBe(0);
});

it('an unfit member hands over at once and is not handed leadership, until it is fit again', async () => {
  const { cluster, leader, first, second } = await setUp();
  first.member.declareUnfitToLead('test');
  await cluster.clock.advance(200);
  const withdraw = leader.member.declareUnfitToLead('test');
  await cluster.clock.advance(200);
  expect(cluster.leader).toBe(second);
  await expect(second.member.moveLeader(leader.id)).rejects.toThrow('bad leader transferee');
  withdraw();
  await cluster.clock.advance(200);
  await cluster.finish(second.member.moveLeader(leader.id));
});

it('an unfit member that alone can win the election does so, and passes its entries and leadership on', async () => {
  const { cluster, leader, first, second } = await setUp();
  first.member.declareUnfitToLead('test');
  cluster.network.isolate(second.id);
  await leader.put('a', '1');
  leader.crash();
  cluster.network.heal();
  await cluster.clock.advance(5000);
  expect([cluster.leader.id, await second.get('a')]).toEqual([second.id, '1']);
});

it('a leader that stops tries another successor if the best does not take over', async () => {
  const { cluster, leader, first, second } = await setUp();
  let deaf: bigint | undefined;
  cluster.network.intercept = ({ type, to }) => {
    if (type === MessageType.MsgTimeoutNow) deaf ??= to;
    return type === MessageType.MsgTimeoutNow && to === deaf;
  };
  await leader.stop();
  expect(cluster.leader).toBe(deaf === first.id ? second : first);
});

it('members expect a leader all through a transfer, but not once they are cut off', async () => {
  const { cluster, leader, first, second } = await setUp();
  const seen = new Set<string>();
  const look = ({ member: { leadership } }: TestMember) =>
    seen.add(leadership.hasLeader ? 'leader' : leadership.isElecting ? 'electing' : 'none');
  cluster.network.intercept = () => cluster.members.map(look).length === 0;
  await cluster.finish(leader.member.moveLeader(first.id));
  expect([...seen]).toEqual(['leader', 'electing']);
  cluster.network.isolate(second.id);
  await cluster.clock.runUntil(() => !second.member.leadership.hasLeader, 5000);
  expect(second.member.leadership.isElecting).toBe(false);
});

it.each([
  { delayMs: 110, termsMax: 2 },
  { delayMs: 2000, termsMax: 12 },
])('two unfit members whose reports take $delayMs ms do not keep handing over', async ({ delayMs, termsMax }) => {
  const { cluster, leader, first, second } = await setUp();
  const { term } = leader.member;
  // Only the two are connected, so each is the other's only successor.
  await second.stop();
  cluster.network.intercept = (message) => {
    if (message.type !== MessageType.MsgHeartbeatResp) return false;
    cluster.clock.setTimer(2 * delayMs, () => cluster.network.release(message));
    return true;
  };
  for (const { member } of [leader, first]) member.declareUnfitToLead('test');
  const request = PutRequest.create({ key: Buffer.from('a') });
  for (let beat = 0; beat < 200; beat++) {
    first.member.propose('put', request, PutRequest.encode(request)).catch(() => {});
    await cluster.clock.advance(300);
  }
  expect(first.member.term - term).toBeLessThanOrEqual(termsMax);
});

it.each([true, false])(
  'a member that has lost the leader waits for one election (connected: %s)',
  async (isConnected) => {
    const { cluster, leader, first, second } = await setUp();
    if (isConnected) leader.crash();
    else for (const { id } of [first, second]) cluster.network.isolate(id);
    const leaderless = () => [first, second].find(({ member }) => !member.leadership.hasLeader)?.member.leadership;
    await cluster.clock.runUntil(() => leaderless() !== undefined, 5000);
    const leadership = leaderless();
    expect(await cluster.finish(Promise.resolve(leadership?.nextLeader()))).toBe(isConnected);
    if (!isConnected) expect(leadership?.nextLeader()).toBeUndefined();
  },
);
