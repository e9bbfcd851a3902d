import { type Disk, DiskError, makeDurableDirectory, parentOf } from '@quorate/ports';
import { hasWal } from '@quorate/wal';
import { type ClusterMember, clusterIdFromMemberIds } from '../cluster/cluster-member.ts';
import { copyDatabaseSnapshot } from '../database/copy-database.ts';
import { SnapshotError } from '../snapshot-error.ts';
import { restoreDatabase } from './restore-database.ts';
import { restoreLog } from './restore-log.ts';
import { writeRestoreMarker } from './restore-marker.ts';
import {
  type DatabaseOrigin,
  directoriesOf,
  type NewMemberOptions,
  planRestore,
  type RestoreOptions,
  type RestorePlan,
} from './restore-options.ts';

/** The directories and ids of a restored member. */
export interface RestoredMember {
  readonly dataDirectory: string;
  readonly walDirectory: string;
  readonly snapDirectory: string;
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** The members of the new cluster, in ascending order of their ids. */
  readonly members: readonly ClusterMember[];
}

/**
 * Creates the data directory for a member of a new cluster from a snapshot, as `etcdutl snapshot restore` does. Restore
 * every member of the new cluster from the same file, with the same initial cluster and its own name. Keys, leases,
 * users and alarms come from the snapshot, the members from the initial cluster.
 *
 * Rejects with `invalid-option` or `not-empty` before anything is written. Later it can reject with `no-hash`,
 * `hash-mismatch`, or errors of the database and the disk; the new directories are then removed.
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
  const plan = planRestore(options);
  const { disk, dataDirectory, walDirectory, snapDirectory, local, members } = plan;
  await checkFree(plan);
  const hadDirectory = (await disk.kind(dataDirectory)) !== undefined;
  let isLogBegun = false;
  try {
    await makeDurableDirectory(disk, snapDirectory);
    await makeDurableDirectory(disk, parentOf(walDirectory));
    const { transactionId, fingerprint } = await restoreDatabase(plan, origin, `${snapDirectory}/db`);
    if (fingerprint !== undefined) {
      const marker = {
        transactionId,
        fingerprint,
        walDirectory,
        ...(options.isUnattended && { isUnattended: true as const }),
      };
      await writeRestoreMarker(disk, parentOf(snapDirectory), marker);
    }
    isLogBegun = true;
    await restoreLog(plan, fingerprint);
  } catch (error) {
    if (isLogBegun) await disk.removeTree(walDirectory).catch(() => {});
    await disk.removeTree(hadDirectory ? `${dataDirectory}/member` : dataDirectory).catch(() => {});
    throw error;
  }
  const clusterId = clusterIdFromMemberIds(members.map(({ id }) => id));
  return { dataDirectory, walDirectory, snapDirectory, memberId: local.id, clusterId, members };
}

/** Whether there is a member where a restore would create one. Only a log shows that: a directory may be empty. */
export function hasMember(options: NewMemberOptions): Promise<boolean> {
  return hasWal(options.disk, directoriesOf(options).walDirectory);
}

async function checkFree({ disk, dataDirectory, walDirectory }: RestorePlan): Promise<void> {
  if (!(await isMissingOrEmpty(disk, dataDirectory))) {
    throw new SnapshotError('not-empty', `data-dir "${dataDirectory}" not empty or could not be read`);
  }
  if (!(await isMissingOrEmpty(disk, walDirectory))) {
    throw new SnapshotError('not-empty', `wal-dir "${walDirectory}" exists`);
  }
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
