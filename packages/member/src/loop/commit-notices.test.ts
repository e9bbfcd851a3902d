import { Entry, MessageType, RaftMessage } from '@quorate/protocol';
import { VirtualClock } from '@quorate/simulated-ports';
import { expect, it } from 'vitest';
import { CommitNotices } from './commit-notices.ts';

const entries = [Entry.create({ term: 1, index: 1 })];
const append = (to: bigint, commit: number) =>
  RaftMessage.create({ type: MessageType.MsgApp, from: 1n, to, commit, entries });
const notice = (to: bigint, commit: number) => RaftMessage.create({ type: MessageType.MsgApp, from: 1n, to, commit });

/** The commit notices of a leader that appends in quick succession. */
async function setUp() {
  const clock = new VirtualClock();
  const late: RaftMessage[] = [];
  const notices = new CommitNotices(clock, (messages) => late.push(...messages));
  for (let count = 0; count < 5; count++) {
    await clock.advance(1);
    notices.filter([append(2n, 0)]);
  }
  return { clock, late, notices };
}

it('the first commit index after a pause is sent immediately', async () => {
  const { clock, notices } = await setUp();
  await clock.advance(100);
  notices.filter([append(2n, 1)]);
  expect(notices.filter([notice(2n, 2)])).toHaveLength(1);
});

it('so is one after two appends that are close by chance', async () => {
  const { clock, notices } = await setUp();
  await clock.advance(100);
  notices.filter([append(2n, 1)]);
  notices.filter([append(2n, 1)]);
  expect(notices.filter([notice(2n, 2)])).toHaveLength(1);
});

it('under load, the commit index is sent with the next entries', async () => {
  const { clock, late, notices } = await setUp();
  expect(notices.filter([notice(2n, 1), notice(3n, 1)])).toEqual([]);
  const next = [append(2n, 1), append(3n, 1)];
  expect(notices.filter(next)).toEqual(next);
  await clock.advance(100);
  expect(late).toEqual([]);
});

it('a commit index without further entries is sent after a millisecond, only the latest', async () => {
  const { clock, late, notices } = await setUp();
  notices.filter([notice(2n, 1)]);
  notices.filter([notice(2n, 2)]);
  await clock.advance(1);
  expect(late).toEqual([notice(2n, 2)]);
});

it('a message of another kind never overtakes a commit index', async () => {
  const { notices } = await setUp();
  notices.filter([notice(2n, 1)]);
  const answer = RaftMessage.create({ type: MessageType.MsgReadIndexResp, from: 1n, to: 2n, index: 1 });
  expect(notices.filter([answer])).toEqual([notice(2n, 1), answer]);
});

it('held messages can be released before others', async () => {
  const { clock, late, notices } = await setUp();
  notices.filter([notice(2n, 1)]);
  expect(notices.release([append(3n, 1)])).toEqual([notice(2n, 1), append(3n, 1)]);
  await clock.advance(100);
  expect(late).toEqual([]);
});
