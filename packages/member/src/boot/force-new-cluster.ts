import { shellWord } from '@quorate/ports/internal';
import { ConfChange, ConfChangeType, Entry, EntryType, type HardState, hexId } from '@quorate/protocol';
import { encodeConfigChangeContext } from '@quorate/snapshot';
import { Membership, membershipChangeOf } from '../state/cluster/membership.ts';
import { FatalMemberError, MemberError } from '../state/member-error.ts';
import type { MemberState } from '../state/member-state.ts';
import type { BootedLog } from './boot-log.ts';
import type { BootOptions } from './boot-options.ts';

/**
 * Makes this member the only one of its cluster (`--force-new-cluster`): commits its whole log, and entries that make
 * it a voter and remove all other members. Use it for disaster recovery only, because entries that this member does not
 * have are lost. Rejects with a FatalMemberError, before it writes anything, if the log does not list it as a member.
 *
 * etcd drops the entries that the member does not know to be committed. The lost members may have acknowledged them,
 * though, because a follower learns of a commit only with the next message.
 */
export async function forceNewCluster(
  log: BootedLog,
  state: MemberState,
  options: BootOptions,
): Promise<{ hardState: HardState; entries: Entry[] }> {
  const lastIndex = log.snapshot.index + log.entries.length;
  const membership = membershipAtEnd(log, state, options);
  const changes = changesToBeAlone(log.memberId, membership, options);
  const { term } = log.hardState;
  const added = changes.map((change, position) =>
    Entry.create({
      type: EntryType.EntryConfChange,
      term,
      index: lastIndex + 1 + position,
      data: ConfChange.encode(change),
    }),
  );
  const hardState = { ...log.hardState, commit: lastIndex + added.length };
  await log.wal.append(hardState, added);
  const removed = membership.list().length - 1;
  options.logger.warn('forced a new cluster of this member alone', { removed, commit: lastIndex });
  return { hardState, entries: [...log.entries, ...added] };
}

/** The members once all entries of the log are applied. */
function membershipAtEnd(log: BootedLog, state: MemberState, { learnersMax }: BootOptions): Membership {
  const membership = new Membership(learnersMax);
  membership.restore(state.membership.list(), state.membership.removedIds());
  for (const entry of log.entries) {
    if (entry.index <= state.consistentIndex.index || entry.type !== EntryType.EntryConfChange) continue;
    try {
      const change = membershipChangeOf(ConfChange.decode(entry.data));
      membership.validate(change);
      membership.apply(change);
    } catch (error) {
      // The change is going to be refused in the same way when its entry is applied.
      if (!(error instanceof MemberError)) throw error;
    }
  }
  return membership;
}

/** A learner is promoted first, because a cluster must have a voter after every change. */
function changesToBeAlone(nodeId: bigint, membership: Membership, { dataDirectory }: BootOptions): ConfChange[] {
  const self = membership.get(nodeId);
  if (!self) {
    const why = membership.isRemoved(nodeId) ? 'was removed from its cluster' : 'has not caught up with its cluster';
    throw new FatalMemberError(
      `cannot force a new cluster: member ${hexId(nodeId)} ${why}. Its data is unchanged. Use another member, or make ` +
        `a new cluster of this one's data with \`quoratectl snapshot restore --skip-hash-check ${shellWord(`${dataDirectory}/member/snap/db`)}\``,
    );
  }
  const removals = membership
    .list()
    .filter(({ id }) => id !== nodeId)
    .map(({ id }) => ConfChange.create({ type: ConfChangeType.ConfChangeRemoveNode, nodeId: id }));
  if (!self.isLearner) return removals;
  const context = new TextEncoder().encode(encodeConfigChangeContext({ member: self, isPromote: true }));
  return [ConfChange.create({ type: ConfChangeType.ConfChangeAddNode, nodeId, context }), ...removals];
}
