import { type Disk, DiskError, makeDurableDirectory, parentOf } from '@quorate/ports';
import { hasWal } from '@quorate/wal';
import { type ClusterMember, clusterIdFromMemberIds } from '../cluster/cluster-member.ts';
import { copyDatabaseSnapshot } from '../database/copy-database.ts';
import { SnapshotError } from '../snapshot-error.ts';
import { describedCluster } from './new-cluster.ts';
import { lockOldMember, type OldMember, readOldMember } from './old-member.ts';
import { keepAccess, replaceFiles, rootsOf, stagingOf } from './replace-files.ts';
import { restoreDatabase } from './restore-database.ts';
import { restoreLog } from './restore-log.ts';
import { writeRestoreMarker } from './restore-marker.ts';
import {
  checkOptions,
  type DatabaseOrigin,
  directoriesOf,
  type MemberDirectories,
  type NewMemberOptions,
  type RestoreOptions,
} from './restore-options.ts';
import type { RestoredRevision } from './restored-revision.ts';

/** The directories and ids of a restored member. */
export interface RestoredMember {
  readonly dataDirectory: string;
  readonly walDirectory: string;
  readonly snapDirectory: string;
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** The members of the new cluster, in ascending order of their ids. */
  readonly members: readonly ClusterMember[];
  /** The snapshot's members that the new cluster lacks. */
  readonly leftOut: readonly ClusterMember[];
  readonly revisions: RestoredRevision;
  /** Where the member's old files are. */
  readonly setAside: readonly string[];
}

/**
 * Creates the data directory for a member of a new cluster from a snapshot. Restore every member of the new cluster
 * from the same file, with the same options and its own name. Keys, leases, users and alarms come from the snapshot.
 *
 * Rejects with `invalid-option`, `not-empty`, `in-use`, `no-hash`, `hash-mismatch`, or errors of the database and the
 * disk. The new files are then removed, and the old ones are kept.
 */
export function restoreSnapshot(options: RestoreOptions): Promise<RestoredMember> {
  const { disk, snapshotPath, skipHashCheck = false, onProgress } = options;
  const verify = { skipHashCheck, ...(onProgress === undefined ? {} : { onProgress }) };
  return restoreMember(options, {
    name: snapshotPath,
    fill: async (file) => {
      await copyDatabaseSnapshot(disk, snapshotPath, file, verify);
    },
  });
}

/** The same from any other origin. */
export async function restoreMember(options: NewMemberOptions, origin: DatabaseOrigin): Promise<RestoredMember> {
  checkOptions(options);
  // Wrong flags are reported before anything is written.
  describedCluster(options);
  const { disk } = options;
  const directories = directoriesOf(options);
  if (options.member === undefined) {
    await checkFree(disk, directories);
    return writeMember(options, origin, directories);
  }
  await requireOnlyLog(disk, directories.walDirectory);
  const old = await readOldMember(disk, directories);
  const locks = await lockOldMember(disk, directories);
  const staging = stagingOf(directories);
  const removeStaging = async () => {
    for (const root of rootsOf(staging)) if (await disk.kind(root)) await disk.removeTree(root);
  };
  try {
    await removeStaging();
    const restored = await writeMember(options, origin, staging, old);
    return { ...restored, setAside: await replaceFiles(disk, directories) };
  } catch (error) {
    await removeStaging().catch(() => {});
    throw error;
  } finally {
    for (const lock of locks) await lock.close();
  }
}

/** Writes all files to `target`, or none. */
async function writeMember(
  options: NewMemberOptions,
  origin: DatabaseOrigin,
  target: MemberDirectories,
  old?: OldMember,
): Promise<RestoredMember> {
  const { disk, isUnattended } = options;
  const directories = directoriesOf(options);
  const { dataDirectory, walDirectory, snapDirectory } = directories;
  const hadDirectory = (await disk.kind(dataDirectory)) !== undefined;
  let isLogBegun = false;
  try {
    await makeDurableDirectory(disk, target.snapDirectory);
    await makeDurableDirectory(disk, parentOf(target.walDirectory));
    const database = await restoreDatabase(options, origin, `${target.snapDirectory}/db`, old);
    const { transactionId, fingerprint, members, local, revisions, leftOut } = database;
    if (fingerprint !== undefined) {
      const marker = { transactionId, fingerprint, walDirectory, ...(isUnattended && { isUnattended }) };
      await writeRestoreMarker(disk, target.memberDirectory, marker);
    }
    isLogBegun = true;
    await restoreLog(disk, target, database);
    if (!options.isTemporary) await keepAccess(disk, target, directories);
    const ids = { memberId: local.id, clusterId: clusterIdFromMemberIds(members.map(({ id }) => id)) };
    return { dataDirectory, walDirectory, snapDirectory, ...ids, members, leftOut, revisions, setAside: [] };
  } catch (error) {
    if (isLogBegun) await disk.removeTree(target.walDirectory).catch(() => {});
    await disk.removeTree(hadDirectory ? target.memberDirectory : dataDirectory).catch(() => {});
    throw error;
  }
}

/** Whether there is a member where a restore would create one. Only a log shows that: a directory may be empty. */
export function hasMember(options: NewMemberOptions): Promise<boolean> {
  return hasWal(options.disk, directoriesOf(options).walDirectory);
}

async function checkFree(disk: Disk, { dataDirectory, walDirectory }: MemberDirectories): Promise<void> {
  if (!(await isMissingOrEmpty(disk, dataDirectory))) {
    throw new SnapshotError('not-empty', `data-dir "${dataDirectory}" not empty or could not be read`);
  }
  if (!(await isMissingOrEmpty(disk, walDirectory))) {
    throw new SnapshotError('not-empty', `wal-dir "${walDirectory}" exists`);
  }
}

/** The whole directory is set aside, so it must have no other use. */
async function requireOnlyLog(disk: Disk, walDirectory: string): Promise<void> {
  if (walDirectory.endsWith('/member/wal') || (await disk.kind(walDirectory)) === undefined) return;
  const other = (await disk.list(walDirectory)).find((name) => !/\.(wal|tmp|broken)\b/.test(name));
  if (other === undefined) return;
  throw new SnapshotError('invalid-option', `--wal-dir ${walDirectory} contains ${other}, which is not part of a log`);
}

async function isMissingOrEmpty(disk: Disk, path: string): Promise<boolean> {
  const kind = await disk.kind(path);
  if (kind === undefined) return true;
  try {
    return (await disk.list(path)).length === 0;
  } catch (error) {
    if (error instanceof DiskError) return false;
    throw error;
  }
}
