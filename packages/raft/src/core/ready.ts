import type { Entry, HardState, RaftMessage, RaftSnapshot } from '@quorate/protocol';

/** The role of a node in its term (paper, section 5.1; for the pre-candidate: thesis, section 9.6). */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** State for observers, which need not survive a crash. */
export interface SoftState {
  /** The leader of the current term; `0n` if this node does not know it. */
  readonly leaderId: bigint;
  readonly role: Role;
}

/**
 * The response to {@link RawNode.readIndex}. The read with this `context` may proceed once the state machine has
 * applied `index`.
 */
export interface ReadState {
  readonly index: number;
  /** The bytes passed to `readIndex`. */
  readonly context: Uint8Array;
}

/**
 * All the work since the last Ready. Without asynchronous storage writes, do it in this order:
 *
 * 1. store `snapshot`, `entries` and `hardState`, in this order, and sync them to disk when `mustSync`. After a crash,
 *    ignore a stored snapshot whose index is beyond the stored commit index;
 * 2. send `messages` (a leader may send its MsgApp while it stores: thesis, section 10.2.1; everything else must wait);
 * 3. apply `snapshot`, then `committedEntries`, in order, and call `applyConfChange` for each configuration change;
 * 4. call {@link RawNode.advance}.
 *
 * With asynchronous storage writes, `messages` contains the work for disk and state machine (MsgStorageAppend,
 * MsgStorageApply). The other fields are for information only, and `advance` is not called.
 *
 * Raft and the caller share the arrays and entries, so neither may modify them.
 */
export interface Ready {
  /** Undefined if it has not changed. */
  readonly softState: SoftState | undefined;
  /** Term, vote and commit index to store. Undefined if none of them has changed. */
  readonly hardState: HardState | undefined;
  /** Reads that may proceed once their index is applied. */
  readonly readStates: readonly ReadState[];
  /** Entries to append to the log. They replace any entry with the same index and all entries after it. */
  readonly entries: Entry[];
  /** A snapshot from the leader, which replaces log and state machine. */
  readonly snapshot: RaftSnapshot | undefined;
  /** Committed entries to apply. */
  readonly committedEntries: Entry[];
  /** Messages to send, in this order. */
  readonly messages: RaftMessage[];
  /** Whether the stored data must be on disk before the messages are sent (paper, figure 2: persistent state). */
  readonly mustSync: boolean;
}
