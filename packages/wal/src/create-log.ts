import { type Disk, type DiskFile, parentOf } from '@quorate/ports';
import { HardState, WalSnapshot } from '@quorate/protocol';
import { lockLog, lockName, type OpenedLog } from './open-log.ts';
import { RecordBuffer } from './record/record-buffer.ts';
import { RecordType } from './record/record-type.ts';
import { formatSegmentName, listSegments } from './segment/segment-list.ts';
import { WalError } from './wal-error.ts';

/** Creates the first segment in `<directory>.tmp`, syncs it, and renames the directory. */
export async function createLog(
  disk: Disk,
  directory: string,
  metadata: Uint8Array,
  segmentBytes: number,
): Promise<OpenedLog> {
  await checkFree(disk, directory);
  const temporary = `${directory}.tmp`;
  await disk.makeDirectory(temporary);
  const opened: DiskFile[] = [];
  try {
    const lock = await lockLog(disk, temporary);
    opened.push(lock);
    // Only the lock shows that these were left by a crash, and do not belong to another process that is starting.
    for (const name of await disk.list(temporary)) {
      if (!name.startsWith(lockName)) await disk.removeTree(`${temporary}/${name}`);
    }
    const tailPath = `${temporary}/${formatSegmentName({ sequence: 0, firstIndex: 0 })}`;
    const tail = await (disk.urgent ?? disk).open(tailPath, 'create-new');
    opened.push(tail);
    await tail.truncate(segmentBytes);
    const records = new RecordBuffer();
    let crc = records.addCrc(0);
    crc = records.addData(RecordType.Metadata, metadata, crc);
    crc = records.addData(RecordType.Snapshot, WalSnapshot.encode(WalSnapshot.create()), crc);
    await tail.write(records.content, 0);
    await tail.sync();
    await disk.syncDirectory(temporary);
    await disk.rename(temporary, directory);
    await disk.syncDirectory(parentOf(directory));
    const position = { sequence: 0, offset: records.length, crc, lastIndex: 0, hardState: HardState.create() };
    return { metadata: metadata.slice(), lock, tail, position };
  } catch (error) {
    for (const file of opened) await file.close();
    throw error;
  }
}

/** Checks that the directory contains no log. If it is empty or contains only prepared segments, it is removed. */
async function checkFree(disk: Disk, directory: string): Promise<void> {
  if ((await listSegments(disk, directory)).length > 0) {
    throw new WalError('exists', directory, `there is already a log in ${directory}`);
  }
  const kind = await disk.kind(directory);
  if (kind === undefined) return;
  const names = kind === 'directory' ? await disk.list(directory) : [directory];
  if (!names.every((name) => name.endsWith('.tmp'))) {
    throw new WalError(
      'exists',
      directory,
      `${directory} contains files that do not belong to a log: ${names.join(', ')}`,
    );
  }
  await disk.removeTree(directory);
}
