import { type Edit, fewClients, type Mutant } from './mutant.ts';

/** Freed memory throws or breaks an invariant where it is used, which stops the member or ends the call. */
const promises = ['a member goes on', 'no stray rejection', 'no exception'];

function mutant(name: string, bug: string, edit: Edit): Mutant {
  const settings = { ...fewClients, busy: 1, keyClients: 3, watchers: 4, txnClients: 2, readers: 2, knobPercent: 100 };
  return { name, bug, known: 'our own review', edits: [edit], scenario: { settings, promises } };
}

function leak(name: string, bug: string, edit: Edit): Mutant {
  const scenario = { settings: { workload: 'updates' }, promises: ['memory is freed'] } as const;
  return { name, bug, known: 'our own review', edits: [edit], scenario };
}

/** Bytes that are freed while somebody still needs them, or never. */
export const memoryMutants: readonly Mutant[] = [
  mutant('entry-freed-before-stored', 'an entry is freed once it is applied, although the log still needs it', {
    file: 'packages/member/src/replica/loop/raft-loop.ts',
    find: 'Math.min(this.#node.stableIndex, this.#storage.packedIndex)',
    replace: 'Number.POSITIVE_INFINITY',
  }),
  mutant('events-freed-while-kept', 'events that wait for a paused stream are freed', {
    file: 'packages/mvcc-store/src/watch/hub-stream.ts',
    find: '      memory.retain();\n',
    replace: '',
  }),
  mutant('chunk-freed-while-held', 'a chunk of events is freed while the connection still holds it', {
    file: 'packages/mvcc-store/src/watch/streamed-delivery.ts',
    find: 'takenBytes - heldBytes',
    replace: 'takenBytes',
  }),
  leak('entries-never-freed', 'the entries from other members are left to the collector', {
    file: 'packages/member/src/replica/loop/received-entries.ts',
    find: 'free(entry.data as OwnedBytes);',
    replace: '',
  }),
  leak('log-never-freed', 'the compacted log is left to the collector', {
    file: 'packages/raft/src/storage/packed-entries.ts',
    find: 'free(block);',
    replace: 'void block;',
  }),
  leak('records-never-freed', 'committed records are left to the collector', {
    file: 'packages/mvcc-store/src/backend/record-arena.ts',
    find: 'if (block !== undefined) free(block);',
    replace: '',
  }),
  leak('pages-never-freed', 'written pages are left to the collector', {
    file: 'packages/bbolt/src/pages/page-memory.ts',
    find: '++memory.pagesUnseen === memory.pages',
    replace: 'false',
  }),
  leak('events-never-freed', 'events that were sent are left to the collector', {
    file: 'packages/mvcc-store/src/watch/event-memory.ts',
    find: '--this.#holders === 0',
    replace: 'false',
  }),
];
