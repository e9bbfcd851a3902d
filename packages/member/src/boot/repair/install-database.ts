import { adviceOf } from '@quorate/diagnosis/conditions';
import { DiskError, mark } from '@quorate/ports';
import { RaftSnapshot } from '@quorate/protocol';
import { saveSnapFile } from '@quorate/snapshot';
import { encodeMembershipStore } from '@quorate/snapshot/cluster';
import { FatalMemberError, mismatchAdvice } from '../../state/member-error.ts';
import type { MemberFiles } from '../boot-log.ts';
import type { BootOptions } from '../boot-options.ts';
import { readUsable, removeSetAside } from './fetch-database.ts';
import { fetchedMembership } from './fetched-members.ts';
import { setDatabaseAside } from './set-database-aside.ts';

/**
 * Puts the fetched database in the place of the member's own. Resolves with false, and removes it, if it is of no use.
 * Afterwards the log must be opened again.
 *
 * The database holds the committed entries up to some index. The member's term, its vote and every entry that may still
 * be committed stay in the log, so it keeps what it has promised to the others:
 *
 *     the log begins after that index   the entries in between are lost, so the database is of no use
 *     the log has that entry            the log stays as it is, and the entries after it are applied again
 *     it ends earlier, or has another   the database becomes the log's snapshot, like one from a leader
 *
 * The fetched file is renamed last. Until then a crash makes the next start repeat all steps.
 */
export async function installDatabase(files: BootOptions & MemberFiles, isContinued: boolean) {
  const { disk, logger, layout, log, recovery } = files;
  const { databasePath, snapDirectory } = layout;
  const { snapshot, hardState } = log;
  const fetched = await readUsable(disk, layout.fetchedPath, log.memberId, snapshot.index).catch(unlessDiskFails);
  if (!fetched) return disk.remove(layout.fetchedPath).then(() => false);
  const { index, term } = fetched;
  const loggedTerm = index === snapshot.index ? snapshot.term : log.entries[index - snapshot.index - 1]?.term;
  if (loggedTerm !== term && index <= hardState.commit) {
    await disk.remove(layout.fetchedPath);
    throw new FatalMemberError(
      `the database of another member and the log in ${layout.walDirectory} do not belong together: the committed ` +
        `entry ${index} has term ${term} there and term ${loggedTerm} here; ${mismatchAdvice}`,
    );
  }
  mark('a fetched database is installed');
  await recovery.countRepairs(index, isContinued);
  await removeSetAside(disk, files);
  await recovery.noteCopy();
  const names = await disk.list(snapDirectory);
  if (loggedTerm !== term) mark('a fetched database is ahead of the log');
  // etcd finds the beginning of a purged log only through a `.snap` file.
  const isRecorded = loggedTerm === term && (snapshot.index === 0 || names.some((name) => name.endsWith('.snap')));
  if (!isRecorded) await recordAsSnapshot(files, fetched);
  const file = await setDatabaseAside(disk, layout);
  await recovery.forgetDamage();
  await disk.rename(layout.fetchedPath, databasePath);
  await disk.syncDirectory(snapDirectory);
  const advice = adviceOf({ key: 'database-repaired/check', file });
  logger.warn('replaced the damaged database with that of another member', { index, 'what-to-do': advice });
  return true;
}

/** Makes a database the beginning of the log, like a leader's snapshot. */
export async function recordAsSnapshot(
  { disk, layout, log: { wal, hardState } }: Pick<BootOptions, 'disk'> & MemberFiles,
  database: Awaited<ReturnType<typeof readUsable>>,
): Promise<void> {
  const { index, term } = database;
  const { confState, members } = fetchedMembership(database);
  const metadata = { index, term, confState };
  const data = encodeMembershipStore({ members });
  await saveSnapFile(disk, layout.snapDirectory, RaftSnapshot.create({ data, metadata }));
  await wal.saveSnapshot(metadata);
  // The record counts once the commit index has reached it. A vote belongs to its term.
  const ballot = term > hardState.term ? { term, vote: 0n } : hardState;
  await wal.append({ ...ballot, commit: Math.max(index, hardState.commit) }, []);
}

export function unlessDiskFails(error: unknown): undefined {
  if (error instanceof DiskError) throw error;
}
