import { ConfChange, ConfChangeType, Entry, EntryType } from './gen/raftpb.ts';

/** A founding member of a cluster. */
export interface Founder {
  readonly id: bigint;
  /**
   * Passed to the application with the configuration change that adds the member. etcd stores the member here, as JSON.
   */
  readonly context: Uint8Array;
}

/** The term of the first entries. They count as committed without an election. */
export const foundingTerm = 1;

/** An encoded change begins with its id, `08 00`. etcd 3.7 leaves that out, and tools compare logs byte for byte. */
const zeroIdBytes = 2;

/**
 * The first entries in the log of every founding member: one configuration change for each founder. All members must
 * write the same entries, so the founders must be in the same order everywhere.
 */
export function foundingEntries(founders: readonly Founder[]): Entry[] {
  return founders.map(({ id, context }, at) =>
    Entry.create({
      type: EntryType.EntryConfChange,
      term: foundingTerm,
      index: at + 1,
      data: ConfChange.encode(ConfChange.create({ type: ConfChangeType.ConfChangeAddNode, nodeId: id, context })).slice(
        zeroIdBytes,
      ),
    }),
  );
}
