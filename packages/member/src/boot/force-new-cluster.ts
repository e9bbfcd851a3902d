import { adviceOf } from '@quorate/diagnosis/conditions';
import { shellWord } from '@quorate/go-text';
import { ConfChange, ConfChangeType, Entry, EntryType, type HardState, RevisionRaiseRequest } from '@quorate/protocol';
import { foundingTerm, hexId, revisionAfterRestore } from '@quorate/protocol/conventions';
import { encodeConfigChangeContext, isStarted } from '@quorate/snapshot/cluster';
import { nobody } from '../state/auth/caller.ts';
import { Membership, membershipChangeOf } from '../state/cluster/membership.ts';
import { wrapRequest } from '../state/entry/request-envelope.ts';
import { FatalMemberError, MemberError } from '../state/member-error.ts';
import type { MemberState } from '../state/member-state.ts';
import { type BootedLog, isUnused, type MemberFiles } from './boot-log.ts';
import type { BootOptions } from './boot-options.ts';
import type { PeerAddress } from './join/joiner.ts';
import { originOf } from './settle-origin.ts';

/** Time for another member to show that it has a quorum, in milliseconds. */
const quorumTimeoutMs = 2000;

/**
 * Makes this member the only one of its cluster (`--force-new-cluster`): commits its whole log, and entries that make
 * it a voter and remove all other members. Use it for disaster recovery only, because entries that this member does not
 * have are lost. If there may be any, it raises the revision as a restore does, since clients may have seen theirs.
 * Rejects with a FatalMemberError, before it writes anything, if the log does not list it as a member, or if the others
 * still have a quorum.
 *
 * etcd drops the entries that the member does not know to be committed. The lost members may have acknowledged them,
 * though, because a follower learns of a commit only with the next message.
 */
export async function forceNewCluster(
  files: MemberFiles,
  state: MemberState,
  options: BootOptions,
): Promise<{ hardState: HardState; entries: Entry[]; formerPeers: PeerAddress[] }> {
  const { log, recovery } = files;
  const lastIndex = log.snapshot.index + log.entries.length;
  const membership = membershipAtEnd(log, state, options);
  const changes = changesToBeAlone(log.memberId, membership, options);
  if (isUnused(log) && log.snapshot.term === foundingTerm && changes.length > 0) {
    const found = 'cannot force a new cluster: this member was just restored with others, and would remove them';
    throw new FatalMemberError(`${found}. ${adviceOf('two-clusters/forced-after-restore')}`);
  }
  const formerPeers = formerPeersOf(files, membership, options);
  const urls = await urlsWithQuorum(formerPeers, options);
  if (urls) {
    const found = `cannot force a new cluster: the member at ${urls} has a quorum without this one, whose data is unchanged`;
    throw new FatalMemberError(`${found}. ${adviceOf('two-clusters/forced')}`);
  }
  const { term } = log.hardState;
  // The raise comes first, so that no crash leaves the member alone without it.
  const added = [
    ...(mayLackWrites(files, state.membership, membership) ? [raiseAfter(log, state, options)] : []),
    ...changes.map((change) => ({ type: EntryType.EntryConfChange, data: ConfChange.encode(change) })),
  ].map((entry, position) => Entry.create({ ...entry, term, index: lastIndex + 1 + position }));
  const hardState = { ...log.hardState, commit: lastIndex + added.length };
  await log.wal.append(hardState, added);
  // After a crash before this, the flag has not been noted either, and the next start forces again.
  const id = Buffer.from(options.random.bytes(8)).toString('hex');
  const leftBehind = Object.fromEntries(formerPeers.map((peer) => [hexId(peer.id), peer.urls]));
  await recovery.note({ origin: { kind: 'forced', data: originOf(files).data, id }, leftBehind });
  const removed = membership.list().length - 1;
  options.logger.warn('forced a new cluster of this member alone', { removed, commit: lastIndex });
  return { hardState, entries: [...log.entries, ...added], formerPeers };
}

/**
 * False only for a member on its own files that was alone, or beside one that never started. Even the other one of two
 * may have gone on, after a forced start of its own.
 */
function mayLackWrites({ log, recovery }: MemberFiles, ...memberships: readonly Membership[]): boolean {
  if (log.isRetouched || log.isShort || recovery.log.doubt || recovery.notes.yielded !== undefined) return true;
  return memberships.some((membership) => {
    const others = membership.list().filter(({ id }) => id !== log.memberId);
    return others.length > 1 || others.some(isStarted);
  });
}

function raiseAfter({ entries }: BootedLog, { store }: MemberState, { clock }: BootOptions) {
  // Some entries are not applied yet, and each may take a revision.
  const revision = revisionAfterRestore(store.revision + entries.length, clock.wallMs());
  const raw = RevisionRaiseRequest.encode({ revision, forced: true });
  return { type: EntryType.EntryNormal, data: wrapRequest('revisionRaise', raw, 0, 0, nobody) };
}

/**
 * For a start without the flag. A member that is still alone since a forced start needs no vote, so nothing else would
 * keep it from serving beside those that it left behind. Resolves with them, or rejects if they have a quorum again.
 */
export async function checkLeftBehind(files: MemberFiles, state: MemberState, options: BootOptions) {
  const { log, recovery } = files;
  if (!recovery.notes.leftBehind) return [];
  const membership = membershipAtEnd(log, state, options);
  if (membership.voters().length > 1) return recovery.note({ leftBehind: undefined }).then(() => []);
  // Their machines may have joined an unrelated cluster since.
  const isRelated = async ({ id, urls }: PeerAddress) => {
    const view = await options.joiner.peers.view(urls, quorumTimeoutMs).catch(() => undefined);
    return !membership.get(id) && typeof view === 'object' && view.clusterId === log.clusterId;
  };
  const removed = formerPeersOf(files, membership, options);
  const related = await Promise.all(removed.map(isRelated));
  const formerPeers = removed.filter((_, at) => related[at]);
  const urls = await urlsWithQuorum(formerPeers, options);
  if (urls === undefined) return formerPeers;
  const found = `this member was forced into a cluster of its own, but the member at ${urls} has a quorum without it`;
  const advice = adviceOf({ key: 'two-clusters/left-behind', directory: options.dataDirectory });
  throw new FatalMemberError(`${found}, so both would take writes. ${advice}`);
}

/**
 * The other members, and those that an earlier forced start has removed. None for a clone: one that advertises other
 * peer URLs takes nobody's place, and leaves the original alone.
 */
function formerPeersOf({ log, recovery }: MemberFiles, membership: Membership, { joiner }: BootOptions): PeerAddress[] {
  if (!membership.get(log.memberId)?.peerUrls.some((url) => joiner.peerUrls.includes(url))) return [];
  const others = membership.list().flatMap(({ id, peerUrls }) => (id === log.memberId ? [] : [{ id, urls: peerUrls }]));
  const removed = Object.entries(recovery.notes.leftBehind ?? {}).map(([id, urls]) => ({
    id: BigInt(`0x${id}`),
    urls,
  }));
  return [...others, ...removed.filter(({ urls }) => !others.some((other) => `${other.urls}` === `${urls}`))];
}

async function urlsWithQuorum(peers: readonly PeerAddress[], { joiner }: BootOptions) {
  const asked = peers.map(({ urls }) => joiner.peers.catchUp(urls, quorumTimeoutMs).then(() => urls));
  return Promise.any(asked).catch(() => undefined);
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
