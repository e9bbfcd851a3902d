import type { AgreedHistory } from './agreed-history.ts';
import type { Promised } from './disk-promises.ts';
import type { LogPosition, RaftSafety } from './raft-safety.ts';
import { describeLog, includes, type RecoveredDisk } from './recovered-disk.ts';
import { differenceOf, keyLinesAt } from './restored-content.ts';
import { Violation } from './violation.ts';

/** Nobody checks this key's version, which a fault changes: a member serves what it has until it knows better. */
export const decoyKey = 'decoy';

/** An entry that some member has applied, so that a client may have been told of it, and the voters at that entry. */
export interface Committed extends LogPosition {
  readonly voters: readonly bigint[];
}

/** Checks that a disk has the term, the vote and the entries that its member has promised. */
export function checkPromises(who: string, disk: RecoveredDisk, { term, vote, entry, committedIndex }: Promised): void {
  const broken = (promise: string, what: string) =>
    new Violation(promise, `${who} ${what}, but has ${describeLog(disk)}`);
  const { hardState } = disk;
  if (hardState.term < term || (hardState.term === term && vote !== 0n && hardState.vote !== vote)) {
    throw broken('a disk keeps term and vote', `was in term ${term} and voted for ${vote}`);
  }
  if (disk.last.index < committedIndex || (entry && !includes(disk, entry))) {
    const acknowledged = entry ? `${entry.term}/${entry.index}` : committedIndex;
    throw broken('a disk keeps what was acknowledged', `acknowledged entry ${acknowledged}`);
  }
}

/** Checks that the log is a part of one leader's log, and calls only those entries committed that are. */
export function checkLog(who: string, disk: RecoveredDisk, safety: RaftSafety): void {
  let previous = disk.snapshot;
  for (const entry of disk.entries) {
    if (!safety.mayFollow(entry, previous.term)) {
      const detail = `${who} has ${entry.term}/${entry.index} after ${previous.term}/${previous.index}`;
      throw new Violation('a log reads back as it was written', `${detail}; ${describeLog(disk)}`);
    }
    previous = entry;
  }
  const { snapshot, entries, hardState } = disk;
  const committed = entries[hardState.commit - snapshot.index - 1] ?? snapshot;
  if (
    committed.index !== hardState.commit ||
    (safety.committedTerm(committed.index) ?? committed.term) !== committed.term
  ) {
    throw new Violation('a log calls only committed entries committed', `${who} has ${describeLog(disk)}`);
  }
}

/** Checks that the database has exactly what the entries up to its index wrote. */
export function checkDatabase(who: string, disk: RecoveredDisk, history: AgreedHistory): void {
  const { revision, appliedIndex, keys } = disk;
  const isNoDecoy = (line: string) => !line.startsWith(`${decoyKey}=`);
  // The history has the index of the entry before the one that made a revision.
  const [after = -1, to = Number.POSITIVE_INFINITY] = [history.at(revision)?.index, history.at(revision + 1)?.index];
  const problem =
    revision > history.lastRevision || appliedIndex <= after || appliedIndex > to
      ? `belongs to the entries after ${after} up to ${to}, but the database is at ${appliedIndex}`
      : differenceOf(keyLinesAt(history, revision).filter(isNoDecoy), keys.filter(isNoDecoy));
  if (problem)
    throw new Violation('a database reads back as it was written', `${who} at revision ${revision} ${problem}`);
}

/** Checks that a start made durable what it read, since the member relies on that from then on. */
export function checkKept(who: string, read: RecoveredDisk, later: RecoveredDisk): void {
  const isKept =
    later.hardState.term >= read.hardState.term &&
    later.appliedIndex >= read.appliedIndex &&
    includes(later, read.last);
  if (isKept) return;
  throw new Violation(
    'what a start has read is durable',
    `${who} starts with ${describeLog(read)}, and after a power cut has ${describeLog(later)}`,
  );
}

/** Checks that no quorum of these disks would vote for a member that lacks a committed entry. */
export function checkElections(disks: readonly RecoveredDisk[], committed: Committed): void {
  const voters = disks.filter(({ memberId }) => committed.voters.includes(memberId));
  for (const candidate of voters) {
    if (includes(candidate, committed)) continue;
    const { term, index } = candidate.last;
    const votes = voters.filter(({ last }) => last.term < term || (last.term === term && last.index <= index));
    if (2 * votes.length <= committed.voters.length) continue;
    const logs = votes.map((disk) => `m${disk.memberId}: ${describeLog(disk)}`).join('; ');
    throw new Violation(
      'no quorum of disks loses a write',
      `m${candidate.memberId} lacks the committed entry ${committed.term}/${committed.index}, and can be elected by ${logs}`,
    );
  }
}
