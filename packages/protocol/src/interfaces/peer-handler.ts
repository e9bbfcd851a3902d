import type { RaftMessage } from '../gen/raftpb.ts';

/** A copy of the database, to be sent after a MsgSnap. */
export interface SnapshotBody {
  /** The exact number of bytes that `chunks` yields. */
  readonly sizeBytes: number;
  readonly chunks: AsyncIterable<Uint8Array>;
  /** May be called with a chunk that has been sent. Its memory is then used again, which saves garbage collections. */
  recycle?(chunk: Uint8Array): void;
  /** Releases the copy; called once, after the last chunk or a failure. */
  close(): void;
}

/** What a member does with messages and events from the others. Called by the transport between them. */
export interface PeerHandler {
  /** A message arrived for this member. */
  receive(message: RaftMessage): void;
  /**
   * A MsgSnap arrived with a database; resolves when the database is on disk and the message has been passed to raft.
   */
  receiveSnapshot(message: RaftMessage, body: AsyncIterable<Uint8Array>): Promise<void>;
  /** Whether a member was removed permanently. It is told so, and its messages are dropped. */
  isRemoved(id: bigint): boolean;
  /** A message could not be delivered. */
  reportUnreachable(id: bigint): void;
  reportSnapshot(id: bigint, delivered: boolean): void;
  /**
   * Another server reports that this member was removed from the cluster. `from` may be an unknown sender that this
   * member only answered. If it is a member, this one must stop; reports from other servers are ignored.
   */
  removedFromCluster(from: bigint): void;
}
