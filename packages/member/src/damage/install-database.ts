import { assert, mark } from '@quorate/ports';
import { RaftSnapshot } from '@quorate/protocol';
import { encodeMembershipStore, saveSnapFile } from '@quorate/snapshot';
import type { BootedLog } from '../boot/boot-log.ts';
import { configurationOf } from '../boot/boot-member.ts';
import type { DataLayout } from '../boot/data-layout.ts';
import { FatalMemberError, mismatchAdvice } from '../member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import { RecoveryState } from '../recovery/recovery-state.ts';
import { type DatabasePosition, damagedPath, fetchedPath, readPosition, whyUnusable } from './fetch-database.ts';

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
export async function installDatabase(options: MemberOptions, layout: DataLayout, log: BootedLog): Promise<boolean> {
  const { disk, logger } = options;
  const { databasePath, snapDirectory } = layout;
  const position = await readPosition(disk, fetchedPath(layout));
  const { index, term } = position;
  const loggedTerm =
    index === log.snapshot.index ? log.snapshot.term : log.entries[index - log.snapshot.index - 1]?.term;
  const isUsable = whyUnusable(position, { memberId: log.memberId, indexMin: log.snapshot.index }) === undefined;
  const isInLog = loggedTerm === term;
  if (!isUsable || (!isInLog && index <= log.hardState.commit)) {
    await disk.remove(fetchedPath(layout));
    if (!isUsable) return false;
    throw new FatalMemberError(
      `the database of another member and the log in ${layout.walDirectory} do not belong together: the committed ` +
        `entry ${index} has term ${term} there and term ${loggedTerm} here; ${mismatchAdvice}`,
    );
  }
  mark('a fetched database is installed');
  const recovery = await new RecoveryState(options, layout).load(log);
  await recovery.countRepairs(index);
  if (!isInLog) await recordSnapshot(options, layout, log, position);
  if ((await disk.kind(databasePath)) === 'file') {
    await disk.rename(databasePath, damagedPath(layout));
    await disk.syncDirectory(snapDirectory);
  }
  await recovery.note({ copy: { from: recovery.notes.donor }, donor: undefined, wrong: undefined });
  await disk.rename(fetchedPath(layout), databasePath);
  await disk.syncDirectory(snapDirectory);
  logger.warn('replaced the damaged database with that of another member', {
    index,
    'what-to-do': `check the disk, then delete ${damagedPath(layout)}`,
  });
  return true;
}

async function recordSnapshot(
  { disk }: MemberOptions,
  { snapDirectory }: DataLayout,
  { wal, hardState }: BootedLog,
  { index, term, confState: stored, members }: DatabasePosition,
): Promise<void> {
  mark('a fetched database is ahead of the log');
  assert(stored !== undefined, 'a usable database has a configuration');
  const metadata = { index, term, confState: configurationOf(stored, members) };
  await saveSnapFile(disk, snapDirectory, RaftSnapshot.create({ data: encodeMembershipStore({ members }), metadata }));
  await wal.saveSnapshot(metadata);
  // The record counts once the commit index has reached it. A vote belongs to its term.
  const ballot = term > hardState.term ? { term, vote: 0n } : hardState;
  await wal.append({ ...ballot, commit: index }, []);
}
