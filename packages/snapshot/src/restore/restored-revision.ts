import type { ReadTransaction, WriteTransaction } from '@quorate/bbolt';
import {
  clockedRevisionMin,
  mainOf,
  readCompactMarks,
  restoredRevisionMax,
  revisionAfterRestore,
  revisionJump,
  revisionKey,
  scheduledCompactionKey,
} from '@quorate/protocol/conventions';
import { SnapshotError } from '../snapshot-error.ts';
import type { NewMemberOptions } from './restore-options.ts';

/** The clocks of the members may differ by an hour. */
const clockDoubtMs = 3_600_000;

/** What a restore has done to the revision. */
export interface RestoredRevision {
  /** That of the snapshot. */
  readonly from: number;
  /** That of the restored database. */
  readonly to: number;
  /** Whether everything before `to` is marked as compacted. */
  readonly isCompacted: boolean;
  /** Whether the cluster raises it further, by its clock, before it first serves. */
  readonly awaitsRaise: boolean;
}

/** A compaction may have removed the newest record, if that was a tombstone. 0 if nothing was ever written. */
export function latestRevision(transaction: ReadTransaction | WriteTransaction): number {
  const cursor = transaction.bucket('key')?.cursor();
  const { scheduled = 0, finished = 0 } = readCompactMarks({ get: (name, key) => transaction.bucket(name)?.get(key) });
  return Math.max(cursor?.last() ? mainOf(cursor.key) : 0, scheduled, finished);
}

/**
 * What each of several members adds by default. They must agree, so none may read a clock. The jump is for members of
 * etcd, which take no further step. A revision that came from the clock gets none, or it would run ahead of the clock.
 */
export function commonRaise(revision: number): number {
  return revision < clockedRevisionMin ? revisionJump : 1;
}

export interface RevisionFacts {
  /** Shown in errors. */
  readonly name: string;
  readonly isAlone: boolean;
  /** The highest revision that the old cluster is known to have given out. */
  readonly highestRevision: number;
}

/** Undefined for the default, which is above 0. */
function chosenRaise({ bumpRevision, isTemporary }: NewMemberOptions): number | undefined {
  return bumpRevision ?? (isTemporary ? 0 : undefined);
}

/** Whether `raiseRevision` marks all records as compacted. */
export function compactsAll(options: NewMemberOptions): boolean {
  return chosenRaise(options) !== 0 || options.markCompacted === true;
}

/** Adds an empty record at a higher revision, and schedules a compaction of everything before it. */
export function raiseRevision(
  transaction: WriteTransaction,
  options: NewMemberOptions,
  facts: RevisionFacts,
): RestoredRevision {
  const latest = latestRevision(transaction);
  const raise = chosenRaise(options);
  const to = raise === undefined ? defaultRevision(latest, options, facts) : latest + raise;
  if (to > restoredRevisionMax) {
    throw new SnapshotError(
      'invalid-option',
      latest > restoredRevisionMax
        ? `${facts.name} has a revision of about ${latest}, and Quorate restores at most ${restoredRevisionMax}`
        : `--bump-revision must not raise the revision above ${restoredRevisionMax}: choose a smaller one`,
    );
  }
  const isCompacted = to > latest || (options.markCompacted === true && latest > 0);
  if (to > latest) transaction.createBucketIfMissing('key').put(revisionKey(to, 0), new Uint8Array(0));
  if (isCompacted) transaction.createBucketIfMissing('meta').put(scheduledCompactionKey, revisionKey(to, 0));
  // Also a member that is alone: another restore may be started, and serve, before this one.
  const awaitsRaise = raise === undefined;
  return { from: Math.max(1, latest), to: Math.max(1, to), isCompacted, awaitsRaise };
}

function defaultRevision(latest: number, options: NewMemberOptions, facts: RevisionFacts): number {
  const { nowMs } = options;
  const { isAlone, highestRevision } = facts;
  const base = isAlone ? Math.max(latest, highestRevision) : latest;
  const to = base + commonRaise(base);
  if (nowMs === undefined) return to;
  if (isAlone) return revisionAfterRestore(base, nowMs);
  // Only this machine may know that revision, so it cannot pass it by itself.
  if (highestRevision < revisionAfterRestore(to, nowMs + clockDoubtMs)) return to;
  const raise = revisionJump * (Math.ceil((highestRevision - latest) / revisionJump) + 1);
  throw new SnapshotError(
    'invalid-option',
    `the old cluster has reached revision ${highestRevision}, which is ahead of this machine's clock. ` +
      `Set the clock if it is wrong. Otherwise restore every member with --bump-revision ${raise}`,
  );
}
