import { Database, DatabaseError } from '@quorate/bbolt';
import { shellWord } from '@quorate/go-text';
import { type Disk, DiskError, type DiskFile } from '@quorate/ports';
import { restoredRevisionMax } from '@quorate/protocol/conventions';
import { lockName, metadataOf } from '@quorate/wal/segments';
import { decodeLogIdentity } from '../cluster/log-identity.ts';
import { SnapshotError } from '../snapshot-error.ts';
import { readRestoreMarker } from './restore-marker.ts';
import type { MemberDirectories } from './restore-options.ts';
import { latestRevision } from './restored-revision.ts';
import { readStoredMembers, type StoredMembers } from './stored-members.ts';

/** What the files that a restore replaces say. */
export interface OldMember {
  readonly directory: string;
  /** Undefined if its log is lost. */
  readonly name: string | undefined;
  readonly revision: number;
  readonly members: StoredMembers;
}

/** Keeps members and etcd off the old files until the returned ones are closed. Rejects with `in-use`. */
export async function lockOldMember(disk: Disk, directories: MemberDirectories): Promise<DiskFile[]> {
  const { dataDirectory, snapDirectory, walDirectory } = directories;
  const files: DiskFile[] = [];
  try {
    // A member that is fetching a database has only the second lock, and etcd only the first.
    for (const path of [`${snapDirectory}/db`, `${walDirectory}/${lockName}`]) {
      if ((await disk.kind(path)) !== 'file') continue;
      const file = await disk.open(path, 'read-write');
      files.push(file);
      await file.lock();
    }
    return files;
  } catch (cause) {
    for (const file of files) await file.close();
    if (!(cause instanceof DiskError) || cause.code !== 'locked') throw cause;
    throw inUse(dataDirectory, cause);
  }
}

function inUse(dataDirectory: string, cause: unknown): SnapshotError {
  const message = `a member is running on ${dataDirectory}. Stop all members of the cluster, and then restore`;
  return new SnapshotError('in-use', message, { cause });
}

/** Undefined if there are no files, if they are too damaged, or if no member has run on them. */
export async function readOldMember(disk: Disk, directories: MemberDirectories): Promise<OldMember | undefined> {
  const { memberDirectory: directory, snapDirectory, walDirectory } = directories;
  if ((await disk.kind(directory)) === undefined) return requireNoMemberNearby(disk, directories.dataDirectory);
  try {
    const metadata = await metadataOf(disk, walDirectory).catch(() => undefined);
    const id = metadata && decodeLogIdentity(metadata).nodeId;
    const marker = await readRestoreMarker(disk, directory);
    const database = await Database.open({ disk, path: `${snapDirectory}/db`, readOnly: true });
    try {
      using transaction = database.beginRead();
      if (marker?.transactionId === transaction.transactionId) return undefined;
      const members = readStoredMembers(transaction);
      const revision = latestRevision(transaction);
      const name = [...members.voters, ...members.others].find((member) => member.id === id)?.name;
      return { directory, name, revision: revision < restoredRevisionMax ? revision : 0, members };
    } finally {
      await database.close();
    }
  } catch (error) {
    if (error instanceof DatabaseError && error.code === 'locked') throw inUse(directories.dataDirectory, error);
    // Damage is the usual reason for a restore.
    return undefined;
  }
}

/** After a restore into the directory above or below its own, the member would start on its old data. */
async function requireNoMemberNearby(disk: Disk, dataDirectory: string): Promise<undefined> {
  if ((await disk.kind(dataDirectory)) !== 'directory') return;
  const below = (await disk.list(dataDirectory)).map((name) => `${dataDirectory}/${name}`);
  const above = dataDirectory.endsWith('/member') ? [dataDirectory.slice(0, -'/member'.length)] : [];
  for (const path of [...above, ...below]) {
    if ((await disk.kind(`${path}/member/snap/db`).catch(() => undefined)) === undefined) continue;
    throw new SnapshotError(
      'invalid-option',
      `there is no member in ${dataDirectory}, but there is one in ${path}. Use --data-dir ${shellWord(path)}`,
    );
  }
}
