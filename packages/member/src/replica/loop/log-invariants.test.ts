import { Entry, type HardState, MessageType, RaftMessage } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster } from '../../testdata/test-cluster.ts';
import { LogInvariants } from './log-invariants.ts';

const state = (term: number, vote: bigint, commit: number): HardState => ({ term, vote, commit });
const entries = (...indexes: number[]) => indexes.map((index) => Entry.create({ term: 2, index }));

/** A log with 5 entries, of which 3 are committed, whose writes finish when the test says so. */
function setUp() {
  const ends: (() => void)[] = [];
  const append = () => new Promise<void>((resolve) => ends.push(resolve));
  return { log: new LogInvariants({ append }, state(2, 7n, 3), 5), ends };
}

it.each([
  ['the term never goes back', state(1, 7n, 3), []],
  ['a member votes once in a term', state(2, 8n, 3), []],
  ['the commit index never goes back', state(2, 7n, 2), []],
  ['the log has no gap', undefined, [7]],
  ['a committed entry is never replaced', undefined, [3]],
  ['the log has all committed entries', state(2, 7n, 5), [4]],
])('%s: neither an append that breaks this nor a later one is written', async (invariant, hardState, indexes) => {
  const { log, ends } = setUp();
  await expect(log.append(hardState, entries(...indexes))).rejects.toThrow(invariant);
  await expect(log.append(undefined, entries(6))).rejects.toThrow(invariant);
  expect(ends).toEqual([]);
});

it.each([
  ['a vote is durable', { type: MessageType.MsgVoteResp, term: 3, to: 8n }],
  ['entries are durable', { type: MessageType.MsgAppResp, term: 3, index: 6 }],
])('%s before the response, not only handed to the log', async (invariant, fields) => {
  const { log, ends } = setUp();
  const check = (other = {}) => log.checkPromises([RaftMessage.create({ ...fields, ...other })]);
  const written = log.append(state(3, 8n, 3), entries(6));
  expect(check).toThrow(invariant);
  check({ reject: true });
  ends[0]?.();
  await written;
  check();
  check({ term: 2, to: 9n, index: 7 });
  expect(() => check({ to: 9n, index: 7 })).toThrow(invariant);
});

it('a snapshot must be beyond the commit index, and the log continues from it', async () => {
  const { log } = setUp();
  expect(() => log.replaceWithSnapshot(3)).toThrow('replaces no newer committed entries');
  log.replaceWithSnapshot(4);
  await expect(log.append(undefined, entries(6))).rejects.toThrow('the log has no gap');
});

it('a member whose raft would write a gap stops, and acknowledges nothing', async () => {
  const cluster = await TestCluster.started(3);
  await cluster.clock.advance(1_000);
  const [follower] = cluster.followers;
  let gapIndex = Number.POSITIVE_INFINITY;
  const acknowledged: number[] = [];
  cluster.network.intercept = (message) => {
    if (message.from === follower?.id && message.type === MessageType.MsgAppResp) acknowledged.push(message.index);
    const [entry] = message.entries;
    if (message.to !== follower?.id || entry === undefined) return false;
    gapIndex = Math.min(gapIndex, entry.index);
    cluster.network.release({ ...message, entries: [entry, { ...entry, index: entry.index + 2 }] });
    return true;
  };
  await cluster.leader.put('a', '1');
  await cluster.clock.advance(1_000);
  expect(follower?.end).toMatchObject({ error: { message: expect.stringContaining('broken invariant') } });
  expect(acknowledged.filter((index) => index >= gapIndex)).toEqual([]);
});
