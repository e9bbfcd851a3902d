import { SeededRandom } from '@quorate/ports/simulated';
import { MessageType, PutRequest, type RaftMessage } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import type { MemberOptions } from '../member-options.ts';

const { MsgApp, MsgProp, MsgTimeoutNow } = MessageType;

async function setUp(overrides: Partial<MemberOptions> = {}) {
  const cluster = await TestCluster.started(3, overrides);
  await cluster.clock.advance(500);
  const [follower, other] = cluster.followers as [TestMember, TestMember];
  /** Keeps forwarded proposals back, until `intercept` is replaced. */
  const holdProposals = () => {
    const held: RaftMessage[] = [];
    cluster.network.intercept = (message) => message.type === MsgProp && held.push(message) > 0;
    return held;
  };
  /** The number of writes that took effect, once the cluster is quiet. */
  const applied = async () => {
    await cluster.clock.advance(10_000);
    return other.member.state.store.revision - 1;
  };
  return { cluster, leader: cluster.leader, follower, other, holdProposals, applied };
}

/** Starts a put without advancing the time. Resolves with its revision, or the code of its error. */
function put({ member }: TestMember, key: string, call?: { cancelled: boolean }): Promise<number | string> {
  const request = PutRequest.create({ key: Buffer.from(key) });
  return member.propose('put', request, PutRequest.encode(request), undefined, call).then(
    ({ revision }) => revision,
    (error) => error.code,
  );
}

it('writes that were lost with the leader are applied in their order, before later ones', async () => {
  const { cluster, leader, follower, applied } = await setUp();
  leader.crash();
  const puts: Promise<number | string>[] = [];
  for (let at = 0; at < 1500; at++) {
    puts.push(put(follower, `key${at}`));
    await cluster.clock.advance(2);
  }
  expect(await cluster.finish(Promise.all(puts))).toEqual(puts.map((_, at) => at + 2));
  expect(await applied()).toBe(1500);
});

it('a write that the next leader has in its log is not proposed again', async () => {
  const { cluster, leader, follower, applied } = await setUp();
  cluster.network.intercept = ({ type, to }) => to === leader.id && type !== MsgProp;
  const result = put(follower, 'a');
  await cluster.clock.advance(20);
  leader.crash();
  expect([await cluster.finish(result), await applied()]).toEqual([2, 1]);
});

it.each(['follows', 'leads again', 'has restarted'])('a late proposal is void at a leader that %s', async (state) => {
  const { cluster, leader, follower, other, holdProposals, applied } = await setUp();
  const held = holdProposals();
  const result = put(follower, 'a');
  await cluster.clock.advance(10);
  cluster.network.intercept = undefined;
  await cluster.finish(leader.member.moveLeader(other.id));
  expect(await cluster.finish(result)).toBe(2);
  if (state === 'leads again') await cluster.finish(other.member.moveLeader(leader.id));
  if (state === 'has restarted') await leader.stop().then(() => leader.start());
  await cluster.clock.advance(500);
  expect(held).toHaveLength(1);
  for (const message of held) cluster.network.release(message);
  expect(await applied()).toBe(1);
});

it('proposals that arrive twice and in reverse are applied once each, also from a member that restarted', async () => {
  const { cluster, follower, holdProposals, applied } = await setUp();
  const held = holdProposals();
  for (const key of ['a', 'b', 'restart', 'c', 'd']) {
    if (key === 'restart') await follower.stop().then(() => follower.start());
    else void put(follower, key);
    await cluster.clock.advance(300);
  }
  for (const message of [...held.toReversed(), ...held]) cluster.network.release(message);
  expect(await applied()).toBe(4);
});

it('a member that restarts with the same random numbers writes at once, and gets no answer of its last start', async () => {
  const { cluster, follower, other, holdProposals, applied } = await setUp();
  const held = holdProposals();
  void put(follower, 'before');
  await cluster.clock.advance(10);
  cluster.network.intercept = undefined;
  follower.crash();
  await follower.start();
  await cluster.clock.advance(500);
  const lost = holdProposals();
  const results = ['a', 'b', 'c', 'd'].map((key) => put(follower, key));
  await cluster.clock.advance(10);
  for (const message of [...held, ...held, ...lost, ...lost]) cluster.network.release(message);
  expect(await cluster.finish(Promise.all(results))).toEqual([3, 4, 5, 6]);
  expect([await applied(), other.peek('before')]).toEqual([5, '']);
});

it('members that have the same random numbers all write', async () => {
  const elections = new SeededRandom(1);
  const random = { below: (bound: number) => elections.below(bound), bytes: (size: number) => new Uint8Array(size) };
  const { follower, other } = await setUp({ random });
  for (const member of [follower, other, follower, other]) await member.put('a', '');
  expect(other.member.state.store.revision).toBe(5);
});

it('a write that may be in a snapshot fails instead of being applied twice, and later ones are safe again', async () => {
  const { cluster, leader, follower, other, applied } = await setUp({
    snapshotEntries: 10,
    catchUpEntries: 2,
    walSegmentBytes: 4096,
    walSegmentsMax: 1,
  });
  const result = put(follower, 'a');
  await cluster.clock.runUntil(
    () => leader.member.raftStatus().lastIndex > follower.member.raftStatus().lastIndex,
    100,
  );
  cluster.network.isolate(follower.id);
  await cluster.finish(leader.member.moveLeader(other.id));
  for (let at = 0; at < 100; at++) await other.put('b', 'x'.repeat(1000));
  cluster.network.heal();
  expect([await cluster.finish(result), await applied()]).toEqual(['timeout-leader-failed', 101]);
  await cluster.finish(other.member.moveLeader(leader.id));
  await cluster.clock.advance(100);
  leader.crash();
  expect(await cluster.finish(put(follower, 'c'))).toBe(103);
});

it('a membership change is not proposed again, because the leader’s failure may have made it unsafe', async () => {
  const { cluster, leader, follower, other } = await setUp();
  const removal = follower.member.membershipRequests.remove(other.id);
  leader.crash();
  await expect(cluster.finish(removal)).rejects.toThrow('possibly due to previous leader failure');
  expect(follower.member.state.membership.list()).toHaveLength(3);
});

it('a write that a deposed leader could not replicate is proposed to the next one', async () => {
  const { cluster, leader, applied } = await setUp();
  cluster.network.isolate(leader.id);
  const result = put(leader, 'a');
  await cluster.clock.advance(3000);
  cluster.network.heal();
  expect([await cluster.finish(result), await applied()]).toEqual([2, 1]);
});

it('a write that is forwarded during a transfer that fails is applied by the same leader', async () => {
  const { cluster, leader, follower, other, applied } = await setUp();
  cluster.network.intercept = ({ type }) => type === MsgTimeoutNow;
  leader.member.moveLeader(other.id).catch(() => {});
  expect([await cluster.finish(put(follower, 'a')), await applied(), cluster.leader.id]).toEqual([2, 1, leader.id]);
});

it('a leader that stops passes on the proposals of members that send no term', async () => {
  const { cluster, leader, follower, holdProposals, applied } = await setUp();
  const held = holdProposals();
  // Its sender gives up, and so does not propose it again.
  await cluster.finish(put(follower, 'a'));
  cluster.network.intercept = undefined;
  const stopping = leader.member.stop();
  for (const message of held) cluster.network.release({ ...message, term: 0, logTerm: 0, index: 0 });
  await cluster.finish(stopping);
  expect(await applied()).toBe(1);
});

it('a write is not proposed again after its client was told that it timed out', async () => {
  const { cluster, leader, follower, applied } = await setUp();
  leader.crash();
  cluster.network.intercept = ({ type }) => type === MsgApp;
  expect(await cluster.finish(put(follower, 'a'))).toMatch(/^timeout/);
  cluster.network.intercept = undefined;
  expect(await applied()).toBe(0);
});

it.each(['was lost with the leader', 'waits for a leader'])(
  'a write that %s ends when its client gives up',
  async (how) => {
    const { cluster, leader, follower, applied } = await setUp();
    cluster.network.isolate(leader.id);
    cluster.network.isolate(follower.id);
    if (how === 'waits for a leader') await cluster.clock.advance(2500);
    const call = { cancelled: false };
    const result = put(follower, 'a', call);
    await cluster.clock.advance(100);
    call.cancelled = true;
    leader.crash();
    cluster.network.heal();
    expect([await cluster.finish(result), await applied()]).toEqual(['not-proposed', 0]);
  },
);

it('a lost write is not proposed again once a later write of the same member has been applied', async () => {
  const { cluster, leader, follower, other, holdProposals, applied } = await setUp();
  holdProposals();
  const result = put(follower, 'a');
  await cluster.clock.advance(10);
  cluster.network.intercept = undefined;
  await follower.put('a', 'later');
  await cluster.finish(leader.member.moveLeader(other.id));
  expect([await cluster.finish(result), await applied(), other.peek('a')]).toEqual([
    'timeout-leader-failed',
    1,
    'later',
  ]);
});

it('a higher term in the database does not make a write count as lost', async () => {
  const { cluster, leader, follower, other, applied } = await setUp();
  cluster.network.intercept = ({ type, to }) => type === MsgApp && to === follower.id;
  follower.member.state.consistentIndex.term = 100;
  const result = put(follower, 'a');
  await cluster.clock.advance(20);
  await cluster.finish(leader.member.moveLeader(other.id));
  await cluster.clock.advance(200);
  cluster.network.intercept = undefined;
  expect([await cluster.finish(result), await applied()]).toEqual([2, 1]);
});

it('a write that is forwarded during several transfers that fail is applied', async () => {
  const { cluster, leader, follower, other, applied } = await setUp();
  cluster.network.intercept = ({ type }) => type === MsgTimeoutNow;
  const result = put(follower, 'a');
  for (const { id } of [other, follower, other]) {
    leader.member.moveLeader(id).catch(() => {});
    await cluster.clock.advance(700);
  }
  expect([await cluster.finish(result), await applied()]).toEqual([2, 1]);
});
