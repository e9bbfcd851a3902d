import { assert, type Disk, DiskError, type DiskFile, parentOf } from '@quorate/ports';
import type { Entry, HardState } from '@quorate/protocol';
import type { LogPosition } from './append/encoder.ts';
import { keepBroken, type WalRepair } from './repair.ts';
import { LogContents, type SnapshotPosition } from './replay/log-contents.ts';
import { type LogEnd, replaySegments } from './replay/segment-replay.ts';
import { findLogFiles, listSegments, segmentsFrom } from './segment/segment-list.ts';
import type { SyncedEnd } from './segment/synced-end.ts';
import { corrupt, WalError } from './wal-error.ts';

/** A log that is locked and ready for appending. */
export interface OpenedLog {
  readonly metadata: Uint8Array;
  /** Closing it releases the lock. */
  readonly lock: DiskFile;
  /** The file of the last segment. */
  readonly tail: DiskFile;
  readonly position: LogPosition;
}

interface ReadLog {
  readonly log: OpenedLog;
  readonly hardState: HardState;
  readonly entries: Entry[];
  readonly repaired: WalRepair | undefined;
  readonly isRetouched: boolean;
}

interface OpenLogOptions {
  readonly disk: Disk;
  readonly directory: string;
  readonly from: SnapshotPosition;
  readonly noSync?: boolean;
  readonly onDoubt?: (doubt: 'torn' | 'copied', metadata: Uint8Array) => Promise<void>;
}

/** Locks a log, reads it from a snapshot on, and prepares its end for appending. */
export async function openLog(
  { disk, directory, from, noSync, onDoubt }: OpenLogOptions,
  segmentBytes: number,
  onShort: ((problem: string) => void) | undefined,
): Promise<ReadLog> {
  // Check this before locking, which would create the lock file even if there is no log.
  segmentsFrom(directory, await listSegments(disk, directory), from.index);
  const opened = [await lockLog(disk, directory)];
  try {
    const [lock] = opened;
    const files = { ...(await findLogFiles(disk, directory, from.index)), onShort };
    const contents = new LogContents(directory, from);
    const end = contents.endOf(await replaySegments(disk, files, (reader) => contents.visit(reader)));
    contents.checkSnapshotFound();
    const { metadata, hardState, entries, lastIndex } = contents;
    assert(lock !== undefined, 'a log that was read is locked');
    assert(
      entries.every(({ index }, at) => index === from.index + 1 + at),
      'the entries that were read follow the snapshot without a gap',
    );
    if (metadata === undefined) throw corrupt(end.segment.path, 0, 'it does not say which member it belongs to');
    const tail = await (disk.urgent ?? disk).open(end.segment.path, 'read-write');
    opened.push(tail);
    // Whoever marks its writes also records how far they are synced.
    const isRecordLost = files.provenance === 'missing' && contents.hasMarks && !noSync;
    const isInDoubt = files.provenance === 'copied' || isRecordLost || end.isPartialCopy;
    if (isInDoubt) await onDoubt?.('copied', metadata);
    else if (end.torn) await onDoubt?.('torn', metadata);
    const repaired = end.torn ? await keepBroken(disk, end) : undefined;
    const syncedBytes = isInDoubt ? 0 : syncedBytesOf(end, files.synced);
    await settleTail(tail, { syncedBytes, endBytes: end.offset, segmentBytes });
    await disk.syncDirectory(directory);
    await disk.syncDirectory(parentOf(directory));
    const { offset, crc } = end;
    const position = { sequence: end.segment.sequence, offset, crc, lastIndex, hardState };
    const isRetouched = files.provenance === 'retouched';
    return { log: { metadata, lock, tail, position }, hardState, entries, repaired, isRetouched };
  } catch (error) {
    for (const file of opened) await file.close();
    throw error;
  }
}

/** How much of the last segment is known to be on disk. Without a birth, it may be a copy that never got there. */
function syncedBytesOf({ segment, offset }: LogEnd, synced: SyncedEnd | undefined): number {
  return synced?.birth && synced.sequence === segment.sequence && synced.offset <= offset ? synced.offset : 0;
}

/** Bytes rewritten per write. */
const chunkBytes = 1024 * 1024;

/**
 * Makes sure that exactly what was read is on disk before the member relies on it.
 *
 * When a sync fails, the operating system forgets which pages did not reach the disk, but still returns them to
 * readers. A member that stopped because of the failure and was restarted would then assume that these pages are
 * stored. Only the last segment can have such pages, so its records are written again, unless they are known to be
 * synced. Everything after them is zeroed, because the remains of a torn write could otherwise follow later records and
 * look like damage.
 */
async function settleTail(
  tail: DiskFile,
  { syncedBytes, endBytes, segmentBytes }: Record<'syncedBytes' | 'endBytes' | 'segmentBytes', number>,
): Promise<void> {
  await tail.truncate(endBytes);
  const chunk = new Uint8Array(Math.min(chunkBytes, endBytes));
  for (let at = syncedBytes; at < endBytes; at += chunk.length) {
    const part = chunk.subarray(0, endBytes - at);
    assert((await tail.read(part, at)) === part.length, 'the last segment is as long as when it was read');
    await tail.write(part, at);
  }
  await tail.truncate(Math.max(segmentBytes, endBytes));
  await tail.sync();
}

/** etcd silently ignores names that end like this. */
export const lockName = 'lock.tmp';

/**
 * Locks a log against other processes until the returned file is closed. There is one lock for the whole log, whereas
 * etcd has one per segment. Taking a lock requires starting a program, which on Linux blocks the event loop for 40 ms
 * per GB of the process's memory, so this is done only once, at the start.
 */
export async function lockLog(disk: Disk, directory: string): Promise<DiskFile> {
  const file = await disk.open(`${directory}/${lockName}`, 'create');
  try {
    await file.lock();
    return file;
  } catch (error) {
    await file.close();
    if (error instanceof DiskError && error.code === 'locked') {
      const message = `another process has the log in ${directory} open (${file.path} is locked): stop it first`;
      throw new WalError('locked', directory, message, { cause: error });
    }
    throw error;
  }
}
