import { type Entry, type HardState, MessageType } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { bytes, entry, Group, Member, members, message, snapshotOf } from '../testing/group.ts';

const { MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp, MsgSnap } = MessageType;

/** The first member of a group of three, which has stored these entries. */
function withLog(log: readonly Entry[], state?: HardState): Member {
  return new Member(1, snapshotOf(members([1, 2, 3])), {}, log, state);
}

/** Lets the first member campaign, and win `term` with the vote of the second. */
function elect(one: Member, term: number): void {
  one.raw.campaign();
  one.work();
  one.raw.step(message(MessageType.MsgVoteResp, 2, 1, { term }));
  one.work();
}

/** The leader of a group of three in term 1. Its followers have not answered yet. */
function freshLeader(options = {}): Member {
  const one = new Member(1, snapshotOf(members([1, 2, 3])), options);
  elect(one, 1);
  return one;
}

/** The same leader, with followers that have every entry. */
function leaderOfThree(options = {}): Member {
  const one = freshLeader(options);
  for (const from of [2, 3]) one.raw.step(message(MsgAppResp, from, 1, { term: 1, index: 2 }));
  one.work();
  return one;
}

function appendsTo(to: number, one: Member) {
  return one.work().filter((sent) => sent.type === MsgApp && sent.to === BigInt(to));
}

function progressOf(one: Member, id: number) {
  return one.raw.status().progress.find((progress) => progress.id === BigInt(id));
}

describe('log replication (paper, section 5.3)', () => {
  it('replicates proposals to all nodes, which apply them in order', () => {
    const group = new Group(3);
    group.elect(1);
    for (const data of ['a', 'b', 'c']) group.propose(1, data);
    for (const one of group.members) {
      expect(one.logText()).toEqual(['1:', '1:a', '1:b', '1:c']);
      expect(one.applied.map(({ index }) => index)).toEqual([2, 3, 4, 5]);
    }
  });

  it('continues with a majority, but not with less', () => {
    const group = new Group(5);
    group.elect(1);
    group.isolate(4, 5);
    group.propose(1, 'a');
    expect(group.member(1).raw.basicStatus().hardState.commit).toBe(3);
    group.isolate(3, 4, 5);
    group.propose(1, 'b');
    expect(group.member(1).raw.basicStatus()).toMatchObject({ lastIndex: 4, hardState: { commit: 3 } });
  });

  it('makes a follower drop conflicting entries, and keep matching ones', () => {
    const one = withLog([entry(1, 2), entry(1, 3, 'x'), entry(1, 4, 'y')]);
    one.raw.step(message(MsgApp, 2, 1, { term: 2, index: 2, logTerm: 1, entries: [entry(2, 3, 'a')] }));
    expect(one.logText()).toEqual(['1:', '2:a']);
    expect(one.work()).toMatchObject([{ type: MsgAppResp, reject: false, index: 3 }]);
    expect(one.storage.lastIndex()).toBe(3);
  });

  it('keeps entries after those of a late append, because they may be newer', () => {
    const one = withLog([entry(1, 2), entry(1, 3), entry(1, 4)]);
    one.raw.step(message(MsgApp, 2, 1, { term: 1, index: 1, logTerm: 1, entries: [entry(1, 2)] }));
    expect(one.raw.basicStatus().lastIndex).toBe(4);
    expect(one.work()).toMatchObject([{ index: 2 }]);
  });

  it('rejects an append that does not match, with a hint where the logs may agree', () => {
    const log = [entry(1, 2), entry(2, 3), entry(2, 4), entry(5, 5), entry(5, 6)];
    const one = withLog(log);
    one.raw.step(message(MsgApp, 2, 1, { term: 6, index: 6, logTerm: 4, entries: [entry(6, 7)] }));
    expect(one.work()).toMatchObject([{ reject: true, index: 6, rejectHint: 4, logTerm: 2 }]);
    one.raw.step(message(MsgApp, 2, 1, { term: 6, index: 20, logTerm: 6 }));
    expect(one.work()).toMatchObject([{ reject: true, index: 20, rejectHint: 6, logTerm: 5 }]);
    expect(one.raw.basicStatus().lastIndex).toBe(6);
  });

  it('answers an append from before the commit index with the commit index', () => {
    const one = withLog([entry(1, 2), entry(1, 3)], { term: 1, vote: 0n, commit: 3 });
    one.raw.step(message(MsgApp, 2, 1, { term: 1, index: 1, logTerm: 1, entries: [entry(1, 2)] }));
    expect(one.work()).toMatchObject([{ reject: false, index: 3 }]);
  });

  it('never overwrites what is committed', () => {
    const one = withLog([entry(1, 2)], { term: 1, vote: 0n, commit: 2 });
    const bad = message(MsgApp, 2, 1, { term: 3, index: 2, logTerm: 1, entries: [entry(3, 3)], commit: 3 });
    one.raw.step(bad);
    expect(() => one.raft.log.tryAppend(1, 1, [entry(3, 2)], 2)).toThrow('committed entries are never overwritten');
  });

  it('commits on a follower only entries that match the leader', () => {
    const one = withLog([entry(1, 2), entry(1, 3, 'x')]);
    one.raw.step(message(MsgApp, 2, 1, { term: 2, index: 1, logTerm: 1, entries: [entry(1, 2)], commit: 9 }));
    expect(one.raw.basicStatus().hardState.commit).toBe(2);
  });

  it('finds the place where logs agree by terms, not entry by entry', () => {
    const one = freshLeader();
    // The follower has entries of an older term at indexes where the leader has none.
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, reject: true, index: 1, rejectHint: 1, logTerm: 0 }));
    expect(progressOf(one, 2)?.nextIndex).toBe(2);
    const log = Array.from({ length: 50 }, (_, at) => entry(at < 10 ? 1 : 3, at + 2));
    const long = withLog(log, { term: 3, vote: 0n, commit: 1 });
    elect(long, 4);
    long.raw.step(message(MsgAppResp, 2, 1, { term: 4, reject: true, index: 51, rejectHint: 40, logTerm: 2 }));
    expect(appendsTo(2, long)).toMatchObject([{ index: 11, logTerm: 1 }]);
  });

  it('sends one append to a probed follower, and streams once it has responded', () => {
    const one = freshLeader();
    one.raw.propose(bytes('a'));
    one.raw.propose(bytes('b'));
    expect(appendsTo(2, one)).toEqual([]);
    expect(progressOf(one, 2)).toMatchObject({ state: 'probe', isPaused: true });
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 2 }));
    expect(appendsTo(2, one).flatMap(({ entries }) => entries.map(({ index }) => index))).toEqual([3, 4]);
    one.raw.propose(bytes('c'));
    expect(progressOf(one, 2)).toMatchObject({ state: 'replicate', nextIndex: 6 });
  });

  it('sends a lost append again after the heartbeat', () => {
    const group = new Group(3);
    group.elect(1);
    group.isLost = ({ type, to }) => type === MsgApp && to === 3n;
    group.propose(1, 'a');
    group.heal();
    group.tick(1);
    expect(group.member(3).logText()).toEqual(['1:', '1:a']);
    expect(group.member(3).raw.basicStatus().hardState.commit).toBe(3);
  });

  it('sends no commit index beyond the follower’s log in heartbeats', () => {
    const one = leaderOfThree();
    one.raw.propose(bytes('a'));
    one.work();
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 3 }));
    one.work();
    one.raw.tick();
    const heartbeats = one.work().filter(({ type }) => type === MsgHeartbeat);
    expect(heartbeats).toMatchObject([
      { to: 2n, commit: 3 },
      { to: 3n, commit: 2 },
    ]);
  });

  it('sends the same entries array to followers at the same index', () => {
    const one = leaderOfThree();
    one.raw.proposeBatch([bytes('a'), bytes('b')]);
    const [first, second] = one.work().filter(({ type }) => type === MsgApp);
    expect(first?.entries).toHaveLength(2);
    expect(first?.entries).toBe(second?.entries);
  });

  it('does not modify received entries, because the message may arrive again', () => {
    const one = leaderOfThree();
    const forwarded = message(MessageType.MsgProp, 2, 1, { entries: [entry(0, 0, 'a')] });
    one.raw.step(forwarded);
    one.raw.step(forwarded);
    expect(one.logText()).toEqual(['1:', '1:a', '1:a']);
    expect(forwarded.entries).toEqual([entry(0, 0, 'a')]);
  });
});

describe('committing (paper, section 5.4.2)', () => {
  it('of an entry from an older term waits for one of the current term: figure 8', () => {
    const log = [entry(2, 2, 'old')];
    const one = withLog(log, { term: 3, vote: 0n, commit: 1 });
    elect(one, 4);
    one.raw.step(message(MsgAppResp, 2, 1, { term: 4, index: 2 }));
    expect(one.raw.basicStatus().hardState.commit).toBe(1);
    one.raw.step(message(MsgAppResp, 2, 1, { term: 4, index: 3 }));
    expect(one.raw.basicStatus().hardState.commit).toBe(3);
  });

  it('counts the leader itself only when its own entry is on disk', () => {
    const one = leaderOfThree();
    one.raw.propose(bytes('a'));
    one.raw.ready();
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 3 }));
    expect(one.raw.basicStatus().hardState.commit).toBe(2);
    one.raw.advance();
    expect(one.raw.basicStatus().hardState.commit).toBe(3);
  });

  it('does not count learners', () => {
    const one = new Member(1, snapshotOf(members([1, 2, 3], [4, 5])), {});
    elect(one, 1);
    for (const from of [4, 5]) one.raw.step(message(MsgAppResp, from, 1, { term: 1, index: 2 }));
    expect(one.raw.basicStatus().hardState.commit).toBe(1);
  });

  it('never goes back', () => {
    const one = new Member(1, snapshotOf(members([1, 2])), {}, [entry(1, 2), entry(1, 3)], {
      term: 1,
      vote: 0n,
      commit: 3,
    });
    one.raw.step(message(MsgHeartbeat, 2, 1, { term: 1, commit: 2 }));
    expect(one.raw.basicStatus().hardState.commit).toBe(3);
    expect(() => one.raw.step(message(MsgHeartbeat, 2, 1, { term: 1, commit: 4 }))).toThrow('beyond the log');
  });
});

describe('flow control', () => {
  it('limits the number of appends in flight', () => {
    const one = leaderOfThree({ inflightMessagesMax: 2 });
    for (const data of ['a', 'b', 'c']) one.raw.propose(bytes(data));
    expect(appendsTo(2, one)).toHaveLength(2);
    expect(progressOf(one, 2)).toMatchObject({ isPaused: true, inflightMessages: 2, isInflightFull: true });
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 3 }));
    expect(
      appendsTo(2, one)
        .at(-1)
        ?.entries.map(({ index }) => index),
    ).toEqual([5]);
  });

  it('limits the bytes in flight', () => {
    const one = leaderOfThree({ inflightBytesMax: 10, messageBytesMax: 10 });
    one.raw.propose(bytes('12345678'));
    one.raw.propose(bytes('12345678'));
    one.raw.propose(bytes('12345678'));
    expect(appendsTo(2, one)).toHaveLength(2);
  });

  it('sends an empty append after a heartbeat if a full window may be lost', () => {
    const one = leaderOfThree({ inflightMessagesMax: 1 });
    one.raw.propose(bytes('a'));
    one.raw.propose(bytes('b'));
    expect(appendsTo(2, one)).toHaveLength(1);
    one.raw.step(message(MsgHeartbeatResp, 2, 1, { term: 1 }));
    expect(appendsTo(2, one)).toMatchObject([{ entries: [], index: 3 }]);
  });

  it('splits entries by size, with at least one per message', () => {
    const one = leaderOfThree({ messageBytesMax: 40 });
    one.raw.proposeBatch([bytes('x'.repeat(100)), bytes('a'), bytes('b'), bytes('c'), bytes('d')]);
    const sizes = appendsTo(2, one).map(({ entries }) => entries.length);
    expect(sizes).toEqual([1]);
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 3 }));
    expect(
      appendsTo(2, one)
        .map(({ entries }) => entries.length)
        .filter((count) => count > 0),
    ).toEqual([4]);
  });

  it('drops proposals if too much is uncommitted, but accepts one of any size and empty ones', () => {
    const one = leaderOfThree({ uncommittedBytesMax: 10 });
    one.raw.propose(bytes('x'.repeat(100)));
    expect(() => one.raw.propose(bytes('a'))).toThrow('raft proposal dropped');
    one.raw.propose(bytes(''));
    one.work();
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 4 }));
    one.work();
    one.raw.propose(bytes('12345'));
    one.raw.propose(bytes('12345'));
    expect(() => one.raw.propose(bytes('1'))).toThrow('raft proposal dropped');
  });

  it('limits the entries being applied', () => {
    const one = leaderOfThree({ committedBytesPerReadyMax: 35 });
    one.raw.proposeBatch(Array.from({ length: 6 }, () => bytes('12345678')));
    one.work();
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 8 }));
    const counts: number[] = [];
    while (one.raw.hasReady()) {
      counts.push(one.raw.ready().committedEntries.length);
      one.raw.advance();
    }
    expect(counts.reduce((sum, count) => sum + count)).toBe(6);
    expect(Math.max(...counts)).toBe(2);
  });
});

describe('a follower that is out of reach', () => {
  it('is probed from its last known index', () => {
    const one = leaderOfThree();
    one.raw.propose(bytes('a'));
    one.work();
    one.raw.reportUnreachable(2n);
    expect(progressOf(one, 2)).toMatchObject({ state: 'probe', nextIndex: 3, inflightMessages: 0 });
    one.raw.reportUnreachable(9n);
    expect(progressOf(one, 3)?.state).toBe('replicate');
  });

  it('returns to streaming after a rejection as well', () => {
    const one = leaderOfThree();
    one.raw.propose(bytes('a'));
    one.work();
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, reject: true, index: 3, rejectHint: 2, logTerm: 1 }));
    expect(progressOf(one, 2)).toMatchObject({ state: 'probe', nextIndex: 3 });
    one.work();
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, reject: true, index: 1, rejectHint: 1, logTerm: 1 }));
    expect(progressOf(one, 2)).toMatchObject({ nextIndex: 3 });
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 3 }));
    expect(progressOf(one, 2)).toMatchObject({ state: 'replicate', matchIndex: 3 });
  });
});

describe('snapshots (paper, section 7)', () => {
  function leaderWithCompactedLog(): Member {
    const one = leaderOfThree();
    one.raw.proposeBatch([bytes('a'), bytes('b')]);
    one.work();
    one.raw.step(message(MsgAppResp, 2, 1, { term: 1, index: 4 }));
    one.work();
    one.storage.createSnapshot(4, one.confState, bytes('state'));
    one.storage.compact(4);
    return one;
  }

  it('are sent once to a follower that needs compacted entries', () => {
    const one = leaderWithCompactedLog();
    one.raw.reportUnreachable(3n);
    one.raw.step(message(MsgHeartbeatResp, 3, 1, { term: 1 }));
    expect(one.work()).toMatchObject([{ type: MsgSnap, to: 3n, snapshot: { metadata: { index: 4 } } }]);
    expect(progressOf(one, 3)).toMatchObject({ state: 'snapshot', pendingSnapshotIndex: 4, isPaused: true });
    one.raw.step(message(MsgHeartbeatResp, 3, 1, { term: 1 }));
    expect(one.work()).toEqual([]);
  });

  it('are not sent to an inactive follower', () => {
    const one = leaderWithCompactedLog();
    one.raw.reportUnreachable(3n);
    const progress = one.raft.tracker.get(3n);
    if (progress) progress.isRecentlyActive = false;
    one.raw.propose(bytes('c'));
    expect(one.work().filter(({ to }) => to === 3n)).toEqual([]);
  });

  it('are retried while one is being created', () => {
    const one = leaderWithCompactedLog();
    Object.assign(one.storage, { snapshot: () => undefined });
    one.raw.reportUnreachable(3n);
    one.raw.step(message(MsgHeartbeatResp, 3, 1, { term: 1 }));
    expect(one.work()).toEqual([]);
    expect(progressOf(one, 3)?.state).toBe('probe');
  });

  it.each([
    ['finished', 5],
    ['failed', 3],
  ] as const)('that %s have the follower probed from %i, after a word from it', (status, nextIndex) => {
    const one = leaderWithCompactedLog();
    one.raw.reportUnreachable(3n);
    one.raw.step(message(MsgHeartbeatResp, 3, 1, { term: 1 }));
    one.raw.reportSnapshot(3n, status);
    expect(progressOf(one, 3)).toMatchObject({ state: 'probe', nextIndex, isPaused: true });
    one.raw.step(message(MsgHeartbeatResp, 3, 1, { term: 1 }));
    expect(one.work().length).toBeGreaterThan(0);
  });

  it('are not sent again because of a delayed older response', () => {
    const one = leaderWithCompactedLog();
    one.raw.reportUnreachable(3n);
    one.raw.step(message(MsgHeartbeatResp, 3, 1, { term: 1 }));
    one.work();
    one.raw.reportSnapshot(3n, 'finished');
    for (const index of [2, 3]) {
      one.raw.step(message(MsgAppResp, 3, 1, { term: 1, index }));
      expect(one.work().filter(({ type }) => type === MsgSnap)).toEqual([]);
      expect(progressOf(one, 3)).toMatchObject({ state: 'probe', matchIndex: index, nextIndex: 5 });
    }
    one.raw.step(message(MsgAppResp, 3, 1, { term: 1, index: 4 }));
    expect(progressOf(one, 3)).toMatchObject({ state: 'replicate', matchIndex: 4 });
  });

  it('return a follower to streaming once it has installed any snapshot', () => {
    const one = leaderWithCompactedLog();
    one.raw.propose(bytes('c'));
    one.raw.reportUnreachable(3n);
    one.raw.step(message(MsgHeartbeatResp, 3, 1, { term: 1 }));
    one.work();
    one.raw.step(message(MsgAppResp, 3, 1, { term: 1, index: 4 }));
    expect(progressOf(one, 3)).toMatchObject({ state: 'replicate', matchIndex: 4, nextIndex: 6 });
  });
});
