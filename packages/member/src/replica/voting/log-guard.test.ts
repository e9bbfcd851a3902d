import { SeededRandom } from '@quorate/ports/simulated';
import { ConfState, Entry, MessageType, RaftMessage, RaftSnapshot, SnapshotMetadata } from '@quorate/protocol';
import { MemoryStorage, RawNode } from '@quorate/raft';
import { expect, it } from 'vitest';
import { LogGuard } from './log-guard.ts';

const confState = ConfState.create({ voters: [1n, 2n, 3n] });
const snapshotAt = (index: number, term: number) =>
  RaftSnapshot.create({ metadata: SnapshotMetadata.create({ index, term, confState }) });
const fromLeader = (fields: Partial<RaftMessage>) => RaftMessage.create({ from: 2n, to: 1n, term: 4, ...fields });

it.for([
  { index: 5, logTerm: 3, isAdmitted: true },
  { index: 4, logTerm: 3, isAdmitted: true },
  { index: 5, logTerm: 2, isAdmitted: false },
  { index: 4, logTerm: 4, isAdmitted: false },
])('a snapshot that is not stored yet counts in place of the longer log: %o', ({ index, logTerm, isAdmitted }) => {
  const storage = new MemoryStorage();
  storage.applySnapshot(snapshotAt(1, 1));
  storage.append([2, 3, 4, 5, 6, 7].map((at) => Entry.create({ index: at, term: 2 })));
  storage.setHardState({ term: 2, vote: 1n, commit: 1 });
  const random = new SeededRandom(1);
  const node = new RawNode({ id: 1n, storage, random, electionTicks: 10, heartbeatTicks: 1, inflightMessagesMax: 8 });
  node.step(fromLeader({ type: MessageType.MsgSnap, snapshot: snapshotAt(5, 3) }));
  const recovery = { log: {}, notes: {}, changeLog: async () => {} };
  const guard = new LogGuard({ storage, recovery, layout: {}, log: { snapshot: {} } } as never, node, () => {});
  expect(guard.admits(fromLeader({ type: MessageType.MsgApp, index, logTerm, commit: 5 }))).toBe(isAdmitted);
});
