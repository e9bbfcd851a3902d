import { VirtualClock } from '@quorate/ports/simulated';
import { Entry, type HardState, MessageType, RaftMessage } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { AppendQueue } from './append-queue.ts';

const ack = (index: number, reject = false) => RaftMessage.create({ type: MessageType.MsgAppResp, index, reject });

/** An append of one entry, which is committed. */
function committed(index: number, fields: Partial<RaftMessage> = {}): RaftMessage {
  const entries = [Entry.create({ term: 1, index, data: new Uint8Array(10) })];
  return RaftMessage.create({ term: 1, commit: index, entries, responses: [ack(index)], ...fields });
}

function setUp() {
  const clock = new VirtualClock();
  const written: string[] = [];
  const acknowledged: number[] = [];
  const ends: (() => void)[] = [];
  const append = (hardState: HardState | undefined, entries: readonly Entry[]) => {
    written.push(`[${entries.map(({ index }) => index)}] ${hardState?.commit}`);
    return new Promise<void>((resolve) => ends.push(resolve));
  };
  const queue = new AppendQueue({
    log: { append },
    clock,
    hardState: { term: 1, vote: 0n, commit: 0 },
    appended: ({ responses }) => acknowledged.push(...responses.map(({ index }) => index)),
    fail: (error) => expect.unreachable(String(error)),
  });
  const finish = async () => {
    for (const end of ends.splice(0)) end();
    await clock.runTurns();
  };
  return { queue, written, acknowledged, finish, clock };
}

/** A queue that has acknowledged entry 1, so that the leader has stopped probing. */
async function following() {
  const made = setUp();
  made.queue.add(committed(1));
  await made.finish();
  expect(made.acknowledged.splice(0)).toEqual([1]);
  made.written.length = 0;
  return made;
}

it('committed entries are written together, and acknowledged once they are durable', async () => {
  const { queue, written, acknowledged, finish, clock } = await following();
  queue.add(committed(2));
  queue.add(committed(3));
  await clock.advance(1000);
  expect([written, acknowledged, queue.stalledMs]).toEqual([[], [], 0]);
  void queue.flush();
  await clock.advance(5);
  expect([written, acknowledged, queue.stalledMs]).toEqual([['[2,3] 3'], [], 5]);
  await finish();
  expect(acknowledged).toEqual([3]);
});

it.each<[string, Partial<RaftMessage>, string]>([
  ['an entry that is not committed', { term: 0, commit: 0 }, '[2,3] 2'],
  ['an entry behind a new commit index', { commit: 2 }, '[2,3] 2'],
  ['a new term', { term: 2 }, '[2,3] 3'],
  ['a vote', { vote: 5n }, '[2,3] 3'],
  ['a rejection', { responses: [ack(3, true)] }, '[2,3] 3'],
  ['a response to a candidate', { responses: [RaftMessage.create({ type: MessageType.MsgPreVoteResp })] }, '[2,3] 3'],
  ['a response that needs no write', { term: 0, commit: 0, entries: [] }, '[2] 2'],
  ['a large entry', { entries: [Entry.create({ index: 3, data: new Uint8Array(300_000) })] }, '[2,3] 3'],
])('%s is written at once, with what was deferred', async (_, fields, expected) => {
  const { queue, written } = await following();
  queue.add(committed(2));
  queue.add(committed(3, fields));
  expect(written).toEqual([expected]);
});

it.each<[string, Partial<RaftMessage>, number]>([
  ['a commit notice', { commit: 2, index: 2 }, 0],
  ['an entry with its commit', { commit: 2, index: 1, entries: [Entry.create()] }, 0],
  ['a probe', { commit: 1, index: 2 }, 1],
  ['a probe beyond the entries that were sent', { commit: 3, index: 2 }, 1],
  ['a part of a catch-up', { commit: 9, index: 1, entries: [Entry.create()] }, 1],
])('the leader is acknowledged at once only if it waits for that: %s', async (_, fields, writes) => {
  const { queue, written } = await following();
  queue.received(RaftMessage.create({ type: MessageType.MsgApp, ...fields }), 1);
  queue.add(committed(2));
  expect(written).toHaveLength(writes);
});

it('the append after a rejection is acknowledged at once', async () => {
  const { queue, written } = await following();
  queue.add(RaftMessage.create({ responses: [ack(9, true)] }));
  queue.add(committed(2));
  expect(written).toEqual(['[2] 2']);
});

it("many small appends do not fill the leader's window", async () => {
  const { queue, written } = await following();
  for (let index = 2; index < 200; index++) queue.add(committed(index));
  expect(written).toHaveLength(3);
});

it('the database waits only for entries that it includes', async () => {
  const { queue, written, finish } = await following();
  queue.add(committed(2));
  expect(queue.flushThrough(1)).toBeUndefined();
  expect(written).toEqual(['[2] 2']);
  expect(queue.flushThrough(2)).toBeInstanceOf(Promise);
  await finish();
  expect(queue.flushThrough(2)).toBeUndefined();
});
