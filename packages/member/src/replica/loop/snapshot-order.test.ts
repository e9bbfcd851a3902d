import { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { ConfState, Entry, MessageType, RaftMessage, RaftSnapshot, SnapshotMetadata } from '@quorate/protocol';
import { MemoryStorage, RawNode } from '@quorate/raft';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { RaftLoop } from './raft-loop.ts';

function snapshotAt(index: number): RaftSnapshot {
  const confState = ConfState.create({ voters: [1n, 2n, 3n] });
  return RaftSnapshot.create({ metadata: SnapshotMetadata.create({ index, term: 1, confState }) });
}

it.each([
  { last: 'repeats them', indexes: [11, 12] },
  { last: 'adds another', indexes: [11, 12, 13] },
])(
  'entries behind a snapshot are written in order and synced first, if the next message $last',
  async ({ indexes }) => {
    const clock = new VirtualClock();
    const storage = new MemoryStorage();
    storage.applySnapshot(snapshotAt(1));
    const node = new RawNode({
      id: 1n,
      electionTicks: 10,
      heartbeatTicks: 1,
      storage,
      random: new SeededRandom(1),
      appliedIndex: 1,
      asyncStorageWrites: true,
      inflightMessagesMax: 64,
      messageBytesMax: 1e6,
    });
    const written: number[] = [];
    const acknowledged: { index: number; syncedIndex: number }[] = [];
    const failures: unknown[] = [];
    let syncedIndex = 10;
    const append = async (_: unknown, entries: readonly Entry[]) => {
      written.push(...entries.map(({ index }) => index));
      await new Promise<void>((resolve) => clock.setTimer(2, resolve));
      syncedIndex = entries.at(-1)?.index ?? syncedIndex;
    };
    const installed = Promise.withResolvers<void>();
    const loop = new RaftLoop({ node, storage, log: { append }, clock, sharing: new Sharing({ clock }), tickMs: 100 });
    loop.start({
      gather() {},
      applyEntries: () => true,
      roomToApply: () => undefined,
      recordSnapshot: async () => {},
      installSnapshot: () => installed.promise,
      readState() {},
      softStateChanged() {},
      send: (messages) => void acknowledged.push(...messages.map(({ index }) => ({ index, syncedIndex }))),
      sendSnapshot() {},
      fail: (error) => void failures.push(error),
    });
    const fromLeader = { from: 2n, to: 1n, term: 1 };
    const receive = (all: number[]) => {
      const entries = all.map((index) => Entry.create({ term: 1, index, data: Uint8Array.of(1) }));
      const type = MessageType.MsgApp;
      loop.receive(RaftMessage.create({ ...fromLeader, type, index: 10, logTerm: 1, commit: 10, entries }));
    };

    loop.receive(RaftMessage.create({ ...fromLeader, type: MessageType.MsgSnap, snapshot: snapshotAt(10) }));
    await clock.advance(5);
    receive([11, 12]);
    await clock.advance(5);
    // The installation ends before the turn that this message has scheduled.
    receive(indexes);
    installed.resolve();
    for (let hop = 0; hop < 20; hop++) await Promise.resolve();
    await clock.advance(10);

    expect([failures, written, acknowledged.at(-1)?.index]).toEqual([[], indexes, indexes.at(-1)]);
    expect(acknowledged.filter((ack) => ack.index > ack.syncedIndex)).toEqual([]);
  },
);
