import type { FailpointName, Failpoints } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { Entry, type HardState, MessageType, RaftMessage } from '@quorate/protocol';
import { localAppendThread, localApplyThread, MemoryStorage, type RawNode, type Ready } from '@quorate/raft';
import { Sharing } from '@quorate/scheduler';
import { describe, expect, it } from 'vitest';
import { RaftLoop, type RaftLoopDelegate } from './raft-loop.ts';

/**
 * A log whose writes finish when the test says so. An append with nothing to write finishes at once, as in
 * `@quorate/wal`.
 */
class HandLog {
  readonly written: { readonly commit: number | undefined; readonly entries: number }[] = [];
  readonly #ends: (() => void)[] = [];

  append(hardState: HardState | undefined, entries: readonly Entry[]): Promise<void> {
    if (hardState === undefined && entries.length === 0) return Promise.resolve();
    this.written.push({ commit: hardState?.commit, entries: entries.length });
    return new Promise((resolve) => this.#ends.push(resolve));
  }

  endNext(): void {
    this.#ends.shift()?.();
  }
}

/** A node that returns the work prepared by the test. */
function scriptedNode(readies: Ready[], taken: RaftMessage[], leaderId: bigint): RawNode {
  const node = {
    hasReady: () => readies.length > 0,
    ready: () => readies.shift(),
    step: (message: RaftMessage) => taken.push(message),
    tick() {},
    basicStatus: () => ({ id: 1n, leaderId, appliedIndex: 0, hardState: { commit: 1 } }),
  };
  return node as unknown as RawNode;
}

function appendWork(entries: Entry[], response: RaftMessage): Ready {
  const message = RaftMessage.create({
    type: MessageType.MsgStorageAppend,
    to: localAppendThread,
    from: 1n,
    entries,
    responses: [response],
  });
  return {
    softState: undefined,
    hardState: undefined,
    readStates: [],
    entries,
    snapshot: undefined,
    committedEntries: [],
    messages: [message],
    mustSync: true,
  };
}

const respond = (index: number) => RaftMessage.create({ type: MessageType.MsgAppResp, from: 1n, to: 2n, index });

const confState = { voters: [1n], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
const snapshot = { data: new Uint8Array(0), metadata: { index: 9, term: 1, confState } };

function setUp(readies: Ready[], leaderId = 2n, failpoints?: Failpoints, processBytes = Infinity) {
  const clock = new VirtualClock();
  const log = new HandLog();
  const sent: RaftMessage[] = [];
  const steps: string[] = [];
  const delegate: RaftLoopDelegate = {
    gather() {},
    applyEntries: () => true,
    roomToApply: () => undefined,
    recordSnapshot: async () => void steps.push('record'),
    installSnapshot: async () => void steps.push('install'),
    readState: (_context, index) => void steps.push(`read at ${index}`),
    softStateChanged() {},
    send: (messages) => sent.push(...messages),
    sendSnapshot() {},
    fail(error) {
      throw error;
    },
  };
  const storage = new MemoryStorage();
  const taken: RaftMessage[] = [];
  const node = scriptedNode(readies, taken, leaderId);
  const sharing = new Sharing({ clock, processBytes });
  const loop = new RaftLoop({ node, storage, log, clock, sharing, tickMs: 100, failpoints });
  loop.start(delegate);
  const turn = async () => {
    loop.turn();
    await clock.runTurns();
  };
  const finishWrite = async () => {
    log.endNext();
    await clock.runTurns();
  };
  return { clock, log, sent, steps, taken, loop, storage, delegate, turn, finishWrite };
}

describe('the raft loop', () => {
  it('sends no response before earlier appends are durable, even if the response needs no write', async () => {
    const entry = Entry.create({ term: 1, index: 1, data: Uint8Array.of(1) });
    const { sent, storage, turn, finishWrite } = setUp([appendWork([entry], respond(1)), appendWork([], respond(2))]);
    await turn();
    expect(sent).toEqual([]);
    expect(storage.lastIndex()).toBe(0);
    await finishWrite();
    expect(sent.map(({ index }) => index)).toEqual([1, 2]);
    expect(storage.lastIndex()).toBe(1);
  });

  it('refuses entries while too many wait for the log, and takes them again once those are written', async () => {
    const entries = [Entry.create({ term: 1, index: 1, data: new Uint8Array(100_000) })];
    const { taken, loop, finishWrite } = setUp([appendWork(entries, respond(1))], 2n, undefined, 1_000_000);
    const append = RaftMessage.create({ type: MessageType.MsgApp, entries });
    const heartbeat = RaftMessage.create({ type: MessageType.MsgHeartbeat });
    loop.turn();
    loop.receive(append);
    loop.receive(heartbeat);
    await finishWrite();
    loop.receive(append);
    expect(taken).toEqual([heartbeat, append]);
  });

  it('sends an answer that needs no write at once when no append is under way', async () => {
    const { sent, turn } = setUp([appendWork([], respond(7))]);
    await turn();
    expect(sent.map(({ index }) => index)).toEqual([7]);
  });

  it('reaches all failpoints of a leader that has nobody to send to and nothing to append', async () => {
    const reached: FailpointName[] = [];
    const failpoints: Failpoints = {
      hit: (name) => void reached.push(name),
      skips: () => false,
      passes() {},
    };
    const { turn } = setUp([{ ...appendWork([], respond(1)), messages: [] }], 1n, failpoints);
    await turn();
    expect(reached).toEqual(['raftBeforeLeaderSend', 'raftBeforeSave', 'raftAfterSave', 'raftBeforeAdvance']);
  });

  it.each(['raftBeforeSave', 'raftAfterSave', 'raftBeforeAdvance'])(
    'neither sends nor confirms reads on a leader that waits at %s',
    async (point) => {
      const continued = Promise.withResolvers<void>();
      const failpoints: Failpoints = {
        hit: (name) => (name === point ? continued.promise : undefined),
        skips: () => false,
        passes() {},
      };
      const heartbeat = (index: number) => ({ ...appendWork([], respond(index)), messages: [respond(index)] });
      const readies = [heartbeat(1)];
      const { clock, sent, steps, turn } = setUp(readies, 1n, failpoints);
      await turn();
      readies.push({ ...heartbeat(2), readStates: [{ index: 7, context: new Uint8Array(0) }] });
      await turn();
      expect(sent.map(({ index }) => index)).toEqual([1]);
      expect(steps).toEqual([]);
      continued.resolve();
      await clock.runTurns();
      expect(sent.map(({ index }) => index)).toEqual([1, 2]);
      expect(steps).toEqual(['read at 7']);
    },
  );

  it('puts a snapshot in place once its record and the commit index that reaches it are in the log', async () => {
    const work = appendWork([], respond(9));
    const [message] = work.messages;
    if (message) Object.assign(message, { snapshot, term: 1, commit: 9 });
    const { sent, steps, storage, turn, finishWrite } = setUp([work]);
    await turn();
    expect(steps).toEqual(['record']);
    await finishWrite();
    expect(steps).toEqual(['record', 'install']);
    expect(storage.lastIndex()).toBe(9);
    expect(sent.map(({ index }) => index)).toEqual([9]);
  });

  it('installs a snapshot step by step, after earlier appends and before later ones', async () => {
    const [before, work, after] = [1, 10, 11].map((index) =>
      appendWork([Entry.create({ term: 1, index })], respond(index)),
    );
    Object.assign(work?.messages[0] ?? {}, { snapshot, term: 1, commit: 10 });
    const { clock, log, sent, loop, delegate } = setUp([before, work, after] as Ready[]);
    const steps: string[] = [];
    const step = (name: string) => {
      steps.push(`${name} at ${clock.monotonicMs()}, ${sent.length} sent`);
      return new Promise<void>((resolve) => clock.setTimer(1, resolve));
    };
    log.append = (_, [entry]) => step(entry ? `entry ${entry.index}` : 'commit');
    delegate.recordSnapshot = () => step('record');
    delegate.installSnapshot = () => step('install');
    loop.turn();
    await clock.advance(10);
    expect(steps).toEqual([
      'entry 1 at 0, 0 sent',
      'record at 1, 1 sent',
      'commit at 2, 1 sent',
      'entry 10 at 3, 1 sent',
      'install at 4, 1 sent',
      'entry 11 at 5, 1 sent',
    ]);
    expect(sent.map(({ index }) => index)).toEqual([1, 10, 11]);
  });

  it('installs no snapshot while entries before it wait to be applied', async () => {
    const work = appendWork([], respond(9));
    Object.assign(work.messages[0] ?? {}, { snapshot, term: 1, commit: 9 });
    work.messages.unshift(RaftMessage.create({ to: localApplyThread, entries: [Entry.create({ term: 1, index: 1 })] }));
    const { clock, log, steps, delegate, turn } = setUp([work]);
    const room = new Promise<void>((resolve) => clock.setTimer(5, resolve));
    delegate.roomToApply = () => (clock.monotonicMs() < 5 ? room : undefined);
    delegate.applyEntries = () => steps.push('apply') > 0;
    await turn();
    log.endNext();
    await clock.advance(10);
    expect(steps).toEqual(['record', 'apply', 'install']);
  });

  it('lets the storage pack committed entries only once they are applied', async () => {
    const entries = [1, 2].map((index) => Entry.create({ term: 1, index, data: new Uint8Array(100_000) }));
    const messages = [RaftMessage.create({ to: localApplyThread, entries: entries.slice(0, 1) })];
    const work = { ...appendWork([], respond(2)), messages };
    const { clock, storage, delegate, turn } = setUp([work]);
    const room = new Promise<void>((resolve) => clock.setTimer(5, resolve));
    delegate.roomToApply = () => (clock.monotonicMs() < 5 ? room : undefined);
    const packedIndex = () => {
      storage.setHardState({ term: 1, vote: 0n, commit: 2 });
      return storage.packedIndex;
    };
    storage.append(entries);
    await turn();
    expect(packedIndex()).toBe(0);
    await clock.advance(10);
    expect(packedIndex()).toBe(1);
  });

  it('stops rather than send an acknowledgement that has not waited for its append', () => {
    const work = appendWork([Entry.create({ term: 1, index: 1 })], respond(1));
    const { sent, loop } = setUp([{ ...work, messages: [...work.messages, { ...respond(1), term: 1 }] }]);
    expect(() => loop.turn()).toThrow('entries are durable before they are acknowledged');
    expect([sent, loop.isStopped]).toEqual([[], true]);
  });

  it('writes the commit index that makes a snapshot count before the entries that came with it', async () => {
    const work = appendWork([Entry.create({ term: 1, index: 10 })], respond(10));
    Object.assign(work.messages[0] ?? {}, { snapshot, term: 1, commit: 10 });
    const { log, turn, finishWrite } = setUp([work]);
    await turn();
    await finishWrite();
    expect(log.written).toEqual([
      { commit: 9, entries: 0 },
      { commit: 10, entries: 1 },
    ]);
  });

  it('accepts no entries while too many bytes of committed ones wait to be applied', () => {
    const { loop, storage, taken } = setUp([]);
    const append = RaftMessage.create({
      type: MessageType.MsgApp,
      from: 2n,
      entries: [Entry.create({ term: 1, index: 3, data: Uint8Array.of(1) })],
    });
    const heartbeat = RaftMessage.create({ type: MessageType.MsgHeartbeat, from: 2n });
    const large = new Uint8Array(300 * 2 ** 20);
    // Only the first entry is committed. Uncommitted entries do not count, because committing them may require more
    // entries.
    storage.append([
      Entry.create({ term: 1, index: 1, data: Uint8Array.of(1) }),
      Entry.create({ term: 1, index: 2, data: large }),
    ]);
    loop.receive(append);
    expect(taken).toEqual([append]);
    storage.append([Entry.create({ term: 1, index: 1, data: large })]);
    loop.receive(append);
    loop.receive(heartbeat);
    expect(taken).toEqual([append, heartbeat]);
  });
});
