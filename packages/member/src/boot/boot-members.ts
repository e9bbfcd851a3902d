import { adviceOf } from '@quorate/diagnosis/conditions';
import type { Disk } from '@quorate/ports';
import { ConfChange, ConfChangeType, ConfState, EntryType } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { loadNewestSnapFile } from '@quorate/snapshot';
import { decodeMembershipStore } from '@quorate/snapshot/cluster';
import { committedEntries, listSegments } from '@quorate/wal/segments';
import { addPublished } from '../state/apply/published-attributes.ts';
import { confStateOf, correctMembers, isJoint, storedMembers } from '../state/cluster/correct-members.ts';
import { type LoggedPast, loggedMembers } from '../state/cluster/logged-members.ts';
import { membershipChangeOf } from '../state/cluster/membership.ts';
import { type Misfiling, trackMisfiled } from '../state/cluster/misfiled-roles.ts';
import type { MemberState } from '../state/member-state.ts';
import type { BootedLog, MemberFiles } from './boot-log.ts';
import type { BootOptions } from './boot-options.ts';

/**
 * Sets the members and raft's configuration, at the entry where the database stands, from the log. Resolves with the
 * voters that an earlier release has run with as learners, because it trusted the `members` bucket. Other members may
 * still do so, and `RoleCorrections` corrects them.
 */
export async function bootMembers(
  { disk, logger }: BootOptions,
  { layout, log }: MemberFiles,
  state: MemberState,
): Promise<readonly bigint[]> {
  const { consistentIndex } = state;
  const stored = storedMembers(state);
  // etcd 3.4 stores no term, and its index is not exact.
  const isOfOldEtcd = consistentIndex.term === 0 && !stored.confState && !log.snapshot.confState;
  if (consistentIndex.index === 0 || isOfOldEtcd) return [];
  const past = await loggedPast(disk, { layout, log }, consistentIndex.index);
  if (!past) return [];
  const logged = loggedMembers(past, stored);

  const hasLearners = logged.members.some(({ isLearner }) => isLearner);
  const promotedIds = hasLearners ? await promotedBefore(disk, layout.walDirectory, log) : new Set<bigint>();
  const voterIds = logged.members.flatMap(({ id, isLearner }) => (!isLearner || promotedIds.has(id) ? [id] : []));
  const demotedIds = voterIds.filter((id) => stored.confState?.learners.includes(id));
  if (demotedIds.length > 0) {
    logger.error('an earlier release has run with voters as learners; promoting them again', {
      'member-ids': demotedIds.map(hexId),
      'what-to-do': adviceOf('members-differ/two-quorums'),
    });
  }
  // The others may still commit without this member. If it counted itself, it could form a quorum beside them.
  const waits = demotedIds.includes(log.memberId) && demotedIds.length < voterIds.length;
  const voters = voterIds.filter((id) => !(waits && demotedIds.includes(id)));
  const members = logged.members.map((member) => ({ ...member, isLearner: !voters.includes(member.id) }));
  correctMembers(state, { ...logged, members }, logger);
  addPublished(state, past.listed, past.entries);
  consistentIndex.confState = confStateOf(members);
  return demotedIds;
}

/** Undefined if the log's snapshot has no configuration, or if several voters were changed at once. */
export async function loggedPast(
  disk: Disk,
  { layout, log }: Pick<MemberFiles, 'layout' | 'log'>,
  lastIndex: number,
): Promise<LoggedPast | undefined> {
  const { index } = log.snapshot;
  const entries = log.entries.slice(0, Math.max(0, lastIndex - index));
  const { snapshot } = await loadNewestSnapFile(disk, layout.snapDirectory, (file) => file.index === index);
  const confState = index === 0 ? ConfState.create() : (log.snapshot.confState ?? snapshot?.metadata.confState);
  if (!confState || isJoint(confState) || entries.some(({ type }) => type === EntryType.EntryConfChangeV2)) return;
  const listed = index === 0 ? { members: [], removedIds: [] } : snapshot && decodeMembershipStore(snapshot.data);
  return { confState, listed, entries };
}

/** The members that have been voters at some entry up to the log's snapshot, as far as the segments reach back. */
async function promotedBefore(disk: Disk, directory: string, log: BootedLog): Promise<Set<bigint>> {
  const [records, { index }] = [log.snapshots, log.snapshot];
  const promotedIds = new Set(records.flatMap(({ confState }) => confState?.voters ?? []));
  const misfiled = new Map<bigint, Misfiling>();
  const [oldest] = await listSegments(disk, directory);
  let next = 1;
  // A leader's snapshot leaves a gap in the entries.
  for (const start of [Math.max(1, oldest?.firstIndex ?? 0), ...records.map((record) => record.index + 1)]) {
    if (start < next || start > index) continue;
    for await (const entries of committedEntries(disk, directory, start)) {
      for (const entry of entries) {
        next = entry.index + 1;
        if (entry.index > index) return promotedIds;
        if (entry.type !== EntryType.EntryConfChange) continue;
        const change = ConfChange.decode(entry.data);
        trackMisfiled(misfiled, change, true);
        if (change.type !== ConfChangeType.ConfChangeAddNode || misfiled.has(change.nodeId)) continue;
        if (membershipChangeOf(change).kind === 'promote') promotedIds.add(change.nodeId);
      }
    }
  }
  return promotedIds;
}
