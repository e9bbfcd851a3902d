import type { Disk } from '@quorate/ports';
import { Entry, HardState, WalSnapshot } from '@quorate/protocol';
import { walWindowBytes } from './record/record-reader.ts';
import { RecordType } from './record/record-type.ts';
import { LogContents, type SnapshotPosition } from './replay/log-contents.ts';
import { type RecordVisitor, replaySegments } from './replay/segment-replay.ts';
import { findLogFiles, listSegments } from './segment/segment-list.ts';

/** The contents of a log, read without locking or changing it. */
export interface WalListing {
  readonly metadata: Uint8Array;
  readonly hardState: HardState;
  /** The entries after `from`, without gaps. Their data are views of the buffers that were read. */
  readonly entries: Entry[];
  /** All snapshot records that were read, in the order in which they were written. */
  readonly snapshots: WalSnapshot[];
  /** Where the log ends, and whether a torn write follows. */
  readonly end: { readonly path: string; readonly offset: number; readonly torn: boolean };
}

export interface ReadWalOptions {
  readonly disk: Disk;
  readonly directory: string;
  /** The snapshot after which to start reading; index 0 and term 0 for the whole log. */
  readonly from: SnapshotPosition;
  /** Accepts a log whose only fault is that it ends before what was synced, and is told so. */
  readonly onShort?: ((problem: string) => void) | undefined;
}

/** Reads a log, even while a member has it open. For tools. Rejects like `Wal.open`, but never with `locked`. */
export async function readWal({ disk, directory, from, onShort }: ReadWalOptions): Promise<WalListing> {
  const files = await findLogFiles(disk, directory, from.index);
  const contents = new LogContents(directory, from);
  const end = await replaySegments(disk, { ...files, onShort }, (reader) => contents.visit(reader));
  const { segment, offset, torn } = contents.endOf(end);
  contents.checkSnapshotFound();
  const { metadata, hardState, entries, snapshots } = contents;
  if (metadata === undefined) throw new Error('a log that was read has metadata');
  return { metadata, hardState, entries, snapshots, end: { path: segment.path, offset, torn } };
}

/**
 * The snapshot records from which a member may start, oldest first: those up to the last commit index in the log.
 * Leaves out a leader's snapshot that was never installed because of a crash. Checks the whole log. Rejects with
 * `not-found` or `corrupt`.
 */
export async function validSnapshotRecords(
  disk: Disk,
  directory: string,
  onShort?: ReadWalOptions['onShort'],
): Promise<WalSnapshot[]> {
  const files = await findLogFiles(disk, directory);
  let snapshots: WalSnapshot[] = [];
  let newestIndex = 0;
  let commit = 0;
  const visit: RecordVisitor = ({ type, bytes, dataStart, dataEnd }) => {
    if (type === RecordType.Snapshot) {
      const snapshot = WalSnapshot.decode(bytes, dataStart, dataEnd);
      snapshots.push(snapshot);
      newestIndex = Math.max(newestIndex, snapshot.index);
    } else if (type === RecordType.State) {
      commit = HardState.decode(bytes, dataStart, dataEnd).commit;
    } else if (type === RecordType.Entry && newestIndex > commit) {
      // The member received these entries instead of the snapshot, so its database may not have reached that yet.
      const { index: next } = Entry.decode(bytes, dataStart, dataEnd);
      snapshots = snapshots.filter(({ index }) => index < next);
      newestIndex = Math.min(newestIndex, next - 1);
    }
  };
  await replaySegments(disk, { ...files, onShort }, visit, new Uint8Array(walWindowBytes.max));
  return snapshots.filter(({ index }) => index <= commit);
}

/** Whether there is a log in the directory. */
export async function hasWal(disk: Disk, directory: string): Promise<boolean> {
  return (await listSegments(disk, directory)).length > 0;
}
