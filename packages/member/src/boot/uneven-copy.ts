import { mark } from '@quorate/ports';
import { foundingTerm } from '@quorate/protocol/conventions';
import { readWal } from '@quorate/wal';
import { loggedMembers } from '../state/cluster/logged-members.ts';
import type { BootedLog, MemberFiles } from './boot-log.ts';
import { loggedPast } from './boot-members.ts';
import type { BootOptions } from './boot-options.ts';
import { readPosition, readUsable } from './repair/fetch-database.ts';
import { withListed } from './repair/fetched-members.ts';
import { recordAsSnapshot, unlessDiskFails } from './repair/install-database.ts';

// A backup of a running member reads the database and the log at different times. The later one has all that the
// earlier one has, so the member continues from that. It is in doubt either way, because its files are copies.

type Files = BootOptions & MemberFiles;

/**
 * The database is older. Reads the log from a snapshot that it has reached; undefined if entries in between are gone.
 */
export async function logFromDatabase({ disk, layout, log }: Files): Promise<BootedLog | undefined> {
  const { index } = await readPosition(disk, layout.databasePath);
  const reading = { disk, directory: layout.walDirectory, onShort() {} };
  const snapshot = log.snapshots.findLast((record) => record.index <= index);
  const { entries = [] } = (snapshot && (await readWal({ ...reading, from: snapshot }).catch(unlessDiskFails))) ?? {};
  const hasNoGap = entries.at(-1)?.index === log.snapshot.index + log.entries.length;
  if (!snapshot || !hasNoGap || entries[log.snapshot.index - snapshot.index - 1]?.term !== log.snapshot.term) return;
  mark('a copied database is behind the snapshot of its log');
  return { ...log, snapshot: { index: snapshot.index, term: snapshot.term, confState: snapshot.confState }, entries };
}

/** The database is newer, and becomes the log's snapshot. Resolves with false if it cannot have come from this log. */
export async function adoptDatabase(files: Files): Promise<boolean> {
  const { disk, logger, layout, log } = files;
  const { commit } = log.hardState;
  const database = await readUsable(disk, layout.databasePath, log.memberId, commit, true).catch(unlessDiskFails);
  const committedTerm = (log.entries[commit - log.snapshot.index - 1] ?? log.snapshot).term;
  // A restored log begins with other data than the database that was there before.
  if (!database || committedTerm <= foundingTerm || database.term < committedTerm) return false;
  mark('a copied database is ahead of its log');
  // The log that is given up may be all that has the right members of etcd 3.5.
  const past = database.isVersioned ? undefined : await loggedPast(disk, files, commit);
  const logged =
    past && withListed(database, loggedMembers(past, { ...database, removedIds: [], isBucketInForce: false }).members);
  await recordAsSnapshot(files, { ...database, members: logged ?? database.members });
  logger.warn('the log is an older copy than the database, and continues from there', { index: database.index });
  return true;
}
