import { MessageType, PutRequest, type RaftMessage } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { memberOf, TestCluster, type TestMember } from '../../testdata/test-cluster.ts';

/** A cluster just after a busy tick, whose leader has chosen one follower for its quorum. */
async function setUp(options = {}, writesBefore = 40) {
  const cluster = await TestCluster.started(3, { batchIntervalMs: 500, ...options });
  const { leader, network, clock } = cluster;
  const untilTick = () => {
    let hasTicked = false;
    network.intercept = ({ type }) => {
      hasTicked ||= type === MessageType.MsgHeartbeat;
      return false;
    };
    return clock.runUntil(() => hasTicked, 1000);
  };
  await untilTick();
  for (let count = 0; count < writesBefore; count++) await leader.put('before', '0');
  await clock.advance(5);
  await untilTick();
  await leader.put('first', '1');
  await clock.advance(1);
  const receivers: bigint[] = [];
  network.intercept = ({ type, to, entries }) => {
    if (type === MessageType.MsgApp && entries.length > 0) receivers.push(to);
    return false;
  };
  await leader.put('second', '2');
  await clock.advance(1);
  const [chosen, reserve] = receivers.map((id) => cluster.members.find((member) => member.id === id));
  return { cluster, leader, chosen: chosen as TestMember, reserve: reserve as TestMember };
}

it('a write takes four messages, and no write to the disk of the third member', async () => {
  const { cluster, leader, reserve } = await setUp();
  await cluster.clock.advance(20);
  const sent: MessageType[] = [];
  cluster.network.intercept = ({ type }) => !sent.push(type);
  const operations = reserve.disk.operationCount;
  await leader.put('key', 'value');
  await cluster.clock.advance(5);
  expect(sent).toEqual([MessageType.MsgApp, MessageType.MsgAppResp, MessageType.MsgApp, MessageType.MsgApp]);
  expect(reserve.peek('key')).toBe('value');
  expect(reserve.disk.operationCount).toBe(operations);
});

it('in a quiet cluster, a write does not wait for one follower at all', async () => {
  const { cluster, leader, chosen } = await setUp({}, 5);
  cluster.network.intercept = ({ to }) => to === chosen.id;
  const startedMs = cluster.clock.monotonicMs();
  await leader.put('key', 'value');
  expect(cluster.clock.monotonicMs() - startedMs).toBeLessThan(5);
});

it('a write waits only briefly for a follower that has gone silent', async () => {
  const { cluster, leader, chosen } = await setUp();
  cluster.network.intercept = ({ to }) => to === chosen.id;
  const startedMs = cluster.clock.monotonicMs();
  await leader.put('key', 'value');
  expect(cluster.clock.monotonicMs() - startedMs).toBeLessThanOrEqual(20);
});

it('the third member has a write on disk within a heartbeat, even if the others are gone', async () => {
  const { cluster, leader, chosen, reserve } = await setUp();
  await leader.put('key', 'value');
  await cluster.clock.advance(1);
  for (const member of [leader, chosen]) member.crash();
  await cluster.clock.advance(100);
  reserve.crash();
  await reserve.start();
  await cluster.clock.advance(1);
  expect(reserve.peek('key')).toBe('value');
});

it.each<[string, (reserve: TestMember) => Promise<unknown>]>([
  ['a commit', ({ member }) => member.state.flush()],
  ['a defragmentation', ({ member: { state } }) => Promise.all([state.flush(), state.defragment('/data/db.tmp')])],
])('%s does not put the database ahead of a log that hangs', async (_, store) => {
  const { cluster, leader, reserve } = await setUp();
  let hangs = false;
  reserve.disk.hangs = ({ path }) => {
    if (!path.endsWith('.wal')) return undefined;
    hangs = true;
    return new Promise(() => {});
  };
  await leader.put('key', 'value');
  await cluster.clock.advance(1);
  expect(reserve.peek('key')).toBe('value');
  // Begins the write that hangs, so that the next one does not reach the disk.
  await cluster.clock.runUntil(() => hangs, 200);
  await reserve.put('later', 'value');
  store(reserve).catch(() => {});
  await cluster.clock.advance(2000);
  reserve.crash('all');
  reserve.disk.hangs = undefined;
  await reserve.start();
  expect(await reserve.get('later')).toBe('value');
});

it('the request of an applied entry is known while the disk still has the entry that it replaces', async () => {
  const { cluster, leader: deposed } = await setUp();
  cluster.network.isolate(deposed.id);
  const lost = PutRequest.create({ key: Buffer.from('lost') });
  for (let count = 0; count < 5; count++) deposed.member.propose('put', lost, PutRequest.encode(lost)).catch(() => {});
  await cluster.clock.advance(10_000);
  await cluster.leader.put('key', 'value');
  deposed.disk.hangs = () => new Promise(() => {});
  cluster.network.heal();
  await cluster.clock.runUntil(() => deposed.peek('key') === 'value', 1000);
  const index = cluster.leader.member.appliedIndex;
  expect(deposed.member.requestAt(index)).toEqual(cluster.leader.member.requestAt(index));
});

it("reads between writes cause no writes to the third member's disk", async () => {
  const { cluster, leader, reserve } = await setUp();
  await cluster.clock.advance(20);
  const operations = reserve.disk.operationCount;
  for (const value of ['a', 'b', 'c']) {
    await leader.put('key', value);
    expect(await leader.get('key')).toBe(value);
  }
  expect(reserve.disk.operationCount).toBe(operations);
});

it('leadership passes to the third member at once, even if the request arrives together with a write', async () => {
  const { cluster, leader, reserve } = await setUp();
  const { clock, network } = cluster;
  await clock.advance(20);
  const held: RaftMessage[] = [];
  network.intercept = (message) => message.to === reserve.id && held.push(message) > 0;
  await leader.put('key', 'value');
  const startedMs = clock.monotonicMs();
  const moved = leader.member.moveLeader(reserve.id);
  await clock.advance(0.5);
  network.intercept = undefined;
  for (const message of held) network.release(message);
  await cluster.finish(moved);
  expect(clock.monotonicMs() - startedMs).toBeLessThan(10);
});

it('the third member stops cleanly while it creates a snapshot of entries that it has not written', async () => {
  const { cluster, leader, reserve } = await setUp({ snapshotEntries: 12 });
  await cluster.clock.advance(10);
  const resumed = Promise.withResolvers<void>();
  let isCommitting = false;
  reserve.disk.hangs = ({ path }) => {
    isCommitting ||= path.endsWith('/db');
    return path.endsWith('/db') ? resumed.promise : undefined;
  };
  while (!isCommitting) {
    await leader.put('key', 'value');
    await cluster.clock.advance(1);
  }
  cluster.clock.setTimer(2, resumed.resolve);
  await reserve.stop();
  expect(reserve.end).toBeUndefined();
});

it('a learner can be promoted right after some writes', async () => {
  const { cluster, leader } = await setUp({ strictReconfigCheck: false });
  const { membershipRequests } = leader.member;
  await cluster.finish(membershipRequests.add({ ...memberOf(4n), isLearner: true }));
  await cluster.addJoining(4n).start();
  await cluster.clock.advance(3000);
  for (let count = 0; count < 8; count++) await leader.put('key', 'value');
  await cluster.clock.advance(3);
  await cluster.finish(membershipRequests.promoteHere(4n));
  expect(leader.member.state.membership.get(4n)?.isLearner).toBe(false);
});
