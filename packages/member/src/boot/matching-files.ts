import type { Disk } from '@quorate/ports';
import { ConfChange, ConfState, EntryType } from '@quorate/protocol';
import { foundingTerm } from '@quorate/protocol/conventions';
import { clusterIdFromMemberIds, consumeRestoreMarker, revisionOfFingerprint } from '@quorate/snapshot/cluster';
import { unfinishedRestorePath } from '@quorate/snapshot/files';
import { FatalMemberError } from '../state/member-error.ts';
import type { MemberState } from '../state/member-state.ts';
import type { BootedLog } from './boot-log.ts';
import type { DataLayout } from './data-layout.ts';
import { readPosition } from './repair/fetch-database.ts';

/** A restore that was interrupted while it exchanged the directories may have left old files, new ones or none. */
export async function requireFinishedRestore(disk: Disk, { dataDirectory }: DataLayout): Promise<void> {
  const path = unfinishedRestorePath(dataDirectory);
  if (!(await disk.kind(path))) return;
  throw new FatalMemberError(`a restore into ${dataDirectory} has not finished (${path} exists): run it again`);
}

/**
 * At the first start after a restore, requires the log that the restore wrote. Nothing else tells it from the log of
 * an earlier restore of the same snapshot, whose entries would bring back what was written since. Call it before the
 * database is opened for writing.
 */
export function requireLogOfRestore(disk: Disk, layout: DataLayout, log: BootedLog): Promise<void> {
  return consumeRestoreMarker(disk, layout.memberDirectory, async ({ transactionId, fingerprint, walDirectory }) => {
    const isUnused = log.snapshot.term === foundingTerm && log.entries.length === 0;
    // A server that ignores `member/restored` may have used the right log, and crashed before its first commit.
    const isInPlace = [walDirectory, `${layout.memberDirectory}/wal`].includes(layout.walDirectory);
    if (log.fingerprint === fingerprint && (isUnused || isInPlace)) return;
    const path = layout.databasePath;
    if (!(await disk.kind(path)) || transactionId !== (await readPosition(disk, path)).transactionId) return;
    throw new FatalMemberError(
      `${layout.databasePath} and the log in ${layout.walDirectory} do not belong together: the database was just ` +
        `restored, and its log was written to ${walDirectory}. Start with that log, or move the old one away and ` +
        'restore again with the same --wal-dir as the member has',
    );
  });
}

/**
 * The restore of etcdctl 3.4 sets only the index in the database, and leaves the old cluster's term, configuration and
 * members there. Corrects the first two. Throws a FatalMemberError if the members have changed too.
 */
export function completeOldRestore({ databasePath }: DataLayout, log: BootedLog, state: MemberState): void {
  const { consistentIndex } = state;
  const isRestored = log.snapshot.term === foundingTerm && log.snapshot.index === consistentIndex.index;
  if (!isRestored || consistentIndex.term === foundingTerm) return;
  const voters = state.membership.voters().map(({ id }) => id);
  // Its log does not record the configuration, but the id of a new cluster follows from those of its members.
  if (voters.length < state.membership.list().length || clusterIdFromMemberIds(voters) !== log.clusterId) {
    throw new FatalMemberError(
      `${databasePath} still has the members of the old cluster, as after a restore by etcdctl 3.4 or older: restore the ` +
        'snapshot again with `quoratectl snapshot restore`, or with etcdutl',
    );
  }
  consistentIndex.term = foundingTerm;
  consistentIndex.confState = ConfState.create({ voters });
}

/**
 * Says why the log's entries cannot have led to the database, if they cannot. The log must include the entry at
 * which the database stands. Only facts count that are committed together with that entry, so no crash causes this.
 */
export function contradiction(layout: DataLayout, log: BootedLog, state: MemberState): string | undefined {
  const why = otherTerm(log, state) ?? otherData(log, state) ?? otherMembers(log, state);
  const advice = 'After a restore, start with the log that the restore wrote (see its --wal-dir)';
  return (
    why && `${layout.databasePath} and the log in ${layout.walDirectory} do not belong together: ${why}. ${advice}`
  );
}

function otherTerm({ snapshot, entries }: BootedLog, { consistentIndex }: MemberState): string | undefined {
  const { index, term } = consistentIndex;
  const logged = entries[index - snapshot.index - 1]?.term ?? snapshot.term;
  // etcd 3.4 stores no term.
  if (term === 0 || index === 0 || term === logged) return undefined;
  return `entry ${index} has term ${term} in the database and term ${logged} in the log`;
}

function otherData(log: BootedLog, { consistentIndex, store, lessor, auth }: MemberState): string | undefined {
  const { index } = consistentIndex;
  if (log.snapshot.term === foundingTerm && log.snapshot.index === index && log.fingerprint !== undefined) {
    const revision = revisionOfFingerprint(log.fingerprint);
    if (revision === store.revision) return undefined;
    return `the database is at revision ${store.revision}, but the log begins with a restore of revision ${revision}`;
  }
  const hasData = store.revision > 1 || lessor.count > 0 || auth.revision > 1;
  if (!hasData || log.snapshot.index > 0 || index === 0) return undefined;
  const hasWrites = log.entries.some(
    (entry) => entry.index <= index && entry.type === EntryType.EntryNormal && entry.data.length > 0,
  );
  return hasWrites ? undefined : `the database has data at entry ${index}, but the log has no write up to there`;
}

/** One member in common is enough, because old releases of etcd did not keep all members in the database. */
function otherMembers(log: BootedLog, { consistentIndex, membership }: MemberState): string | undefined {
  const added = log.entries
    .filter(({ index, type }) => index <= consistentIndex.index && type === EntryType.EntryConfChange)
    .map(({ data }) => ConfChange.decode(data).nodeId);
  const ids = [...(log.snapshot.confState?.voters ?? []), ...added];
  if (ids.length === 0 || membership.list().length === 0) return undefined;
  const isKnown = (id: bigint) => membership.get(id) !== undefined || membership.isRemoved(id);
  return [log.memberId, ...ids].some(isKnown) ? undefined : 'they have no member in common';
}
