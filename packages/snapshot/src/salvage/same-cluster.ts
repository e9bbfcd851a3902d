import { SnapshotError } from '../snapshot-error.ts';
import { readBucket } from './find-commits.ts';
import { byPosition } from './merge-histories.ts';
import type { FoundRecord, History } from './read-history.ts';

/**
 * Throws `invalid-option` unless the commits are of one cluster. A database does not have its cluster's id, and
 * clusters with the same flags even have the same members. So everything that two files both know has to agree.
 * `records` must be in order.
 */
export function requireSameCluster(histories: readonly History[], records: readonly FoundRecord[]): void {
  const sharesRecords = new Set<unknown>();
  for (const found of byPosition(records)) {
    const intact = found.filter(({ origin }) => origin.kind === 'intact');
    const [first] = intact;
    if (first === undefined) continue;
    const files = new Set(intact.map(({ origin }) => origin.file));
    const lacking = histories.find(
      ({ file, scheduled, intact }) => !files.has(file) && first.revision > scheduled && intact.has(first.position),
    );
    const other = lacking ?? intact.find(({ checksum }) => checksum !== first.checksum)?.origin;
    if (other) throw different(first.origin, other, `they differ at revision ${first.revision}`);
    if (files.size > 1) for (const file of files) sharesRecords.add(file);
  }
  const members = new Map(histories.map((history) => [history, membersEver(history)]));
  for (const earlier of histories) {
    for (const later of histories.filter(({ file, index }) => file !== earlier.file && index >= earlier.index)) {
      if (earlier.end !== undefined && later.end !== undefined && earlier.end > later.end) {
        throw different(earlier, later, 'the first has a higher revision, but has not applied more log entries');
      }
      const [before, after] = [members.get(earlier), members.get(later)];
      if (before && after) {
        const stranger = before.find((id) => !after.includes(id));
        if (stranger !== undefined) throw different(earlier, later, `the second has never had the member ${stranger}`);
      } else if (!sharesRecords.has(earlier.file) || !sharesRecords.has(later.file)) {
        throw different(earlier, later, 'they have no record in common, and their members cannot be compared');
      }
    }
  }
}

/** The ids of all members, past ones included; undefined if some cannot be read. */
function membersEver(history: History): string[] | undefined {
  const buckets = ['members', 'members_removed'].map((name) => readBucket(history, name));
  return buckets.some(({ damaged }) => damaged.ranges.length > 0)
    ? undefined
    : buckets.flatMap(({ entries }) => [...entries.keys()]);
}

function different(one: Pick<History, 'file'>, other: Pick<History, 'file'>, reason: string): SnapshotError {
  return new SnapshotError(
    'invalid-option',
    `${one.file.path} and ${other.file.path} are not of the same cluster, or one has diverged: ${reason}; salvage each by itself`,
  );
}
