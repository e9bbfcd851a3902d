import { pause } from '@quorate/ports';
import { type Entry, EntryType, MessageType, type RaftMessage, RevisionRaiseRequest } from '@quorate/protocol';
import {
  clockedRevisionMin,
  foundingTerm,
  hexId,
  revisionAfterRestore,
  revisionJump,
} from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import { awaitsRaise, revisionOfFingerprint } from '@quorate/snapshot/cluster';
import type { BootedMember } from '../../boot/open-state.ts';
import { hasRun } from '../../state/cluster/successor.ts';
import { isRaise } from '../../state/entry/request-envelope.ts';
import { FatalMemberError, MemberError } from '../../state/member-error.ts';
import type { Leadership } from '../leadership/leadership.ts';
import type { Lifecycle } from '../lifecycle.ts';
import type { MemberOptions } from '../member-options.ts';
import type { LogSnapshots } from '../snapshots/log-snapshots.ts';
import type { EntrySupport } from './entry-support.ts';

/** How often a follower looks whether its leader has decided, in milliseconds. */
const lookMs = 20;

export interface RevisionRaiseOptions extends Pick<MemberOptions, 'clock' | 'logger'> {
  readonly booted: BootedMember;
  readonly lifecycle: Lifecycle;
  readonly leadership: Leadership;
  readonly support: EntrySupport;
  readonly node: Pick<RawNode, 'entryAt'>;
  readonly snapshots: Pick<LogSnapshots, 'dropThrough' | 'force' | 'snapshotIndex'>;
  readonly proposeAsLeader: (request: RevisionRaiseRequest, raw: Uint8Array) => Promise<unknown>;
}

/**
 * The last step of a restore of several members. Each was restored alone, and their clocks differ, so only their leader
 * can move the revision to the clock's. It does so before it publishes itself, and followers publish themselves only
 * after somebody else, also those that have joined without data. The entry has no effect once a member is published.
 * So no client sees a revision before the raise, and no raise happens under a client.
 *
 * etcd and earlier releases cannot apply the entry. The leader omits it if it knows of such a member. One that turns
 * up later gets the database instead.
 */
export class RevisionRaise {
  readonly #options: RevisionRaiseOptions;
  /** Whether the cluster's log may have the entry. */
  readonly #isExpected: boolean;

  constructor(options: RevisionRaiseOptions) {
    this.#options = options;
    this.#isExpected = awaitsRaise(options.booted.log.fingerprint);
  }

  /** Call it before the member publishes itself. Ends the member if it would give out revisions a second time. */
  async complete(catchUp: () => Promise<void>): Promise<void> {
    const { clock, booted, lifecycle, leadership, proposeAsLeader } = this.#options;
    const { log, state } = booted;
    const published = () => state.membership.list().filter(hasRun);
    if (!this.#isExpected || published().some(({ id }) => id === log.memberId)) return;
    await catchUp();
    while (published().length === 0 && !leadership.isLeader) {
      if (lifecycle.isAt('stopped')) throw new MemberError('stopped');
      await pause(clock, lookMs);
    }
    const restored = revisionOfFingerprint(log.fingerprint ?? '');
    const isFirst = published().length === 0;
    if (isFirst && this.#olderMembers().length === 0) {
      const request = RevisionRaiseRequest.create({ revision: revisionAfterRestore(restored, clock.wallMs()) });
      await proposeAsLeader(request, RevisionRaiseRequest.encode(request));
    }
    // A member that has joined has the fingerprint too, but need not judge a cluster that already serves.
    const isRestored = log.snapshots.some(({ index, term }) => index > 0 && term === foundingTerm);
    if ((isFirst || isRestored) && state.store.compactRevision <= restored) this.#doWithout(restored);
  }

  /**
   * Call it before the member serves. It puts the entry behind a snapshot, where etcd and earlier releases do not read
   * it when they start on these files. The only member also drops it, so no member that is added after a forced start
   * gets it.
   */
  async cover(): Promise<void> {
    const { booted, node, snapshots } = this.#options;
    if (!this.#isExpected && booted.recovery.notes.origin?.kind !== 'forced') return;
    for (let index = snapshots.snapshotIndex + 1; index <= booted.state.consistentIndex.index; index++) {
      const entry = node.entryAt(index);
      if (entry?.type === EntryType.EntryNormal && isRaise(entry.data)) return void (await snapshots.force());
    }
  }

  #doWithout(restored: number): void {
    const { logger, lifecycle } = this.#options;
    const older = this.#olderMembers();
    if (restored < clockedRevisionMin) {
      logger.info('the revision stays as the restore has raised it, because not all members can raise it further', {
        revision: restored,
        'older-members': older,
      });
      return;
    }
    const who = older.length > 0 ? `the member ${older.join(' and ')}` : 'a member';
    const error = new FatalMemberError(
      `the restored cluster would give out revisions a second time, because ${who} runs etcd or an earlier release, ` +
        `which cannot raise the revision after a restore. Stop all members, and restore each of them again with ` +
        `--bump-revision ${revisionJump}`,
    );
    lifecycle.fail(error);
    throw error;
  }

  #olderMembers(): string[] {
    const { booted, support } = this.#options;
    const older = booted.state.membership.list().filter(({ id }) => support.canApply(id, 'revisionRaise') === false);
    return older.map(({ id, name }) => (name ? `${name} (${hexId(id)})` : hexId(id)));
  }

  /** The index of an entry among these that the member is not known to be able to apply. */
  withheldFrom(id: bigint, entries: readonly Entry[]): number | undefined {
    if (!this.#isExpected || this.#options.support.canApply(id, 'revisionRaise')) return undefined;
    return entries.find(({ type, data }) => type === EntryType.EntryNormal && isRaise(data))?.index;
  }

  /**
   * Drops the appends with such an entry, as the network might. If the receiver turns out to be older, the entry leaves
   * the log in memory, so that raft sends a snapshot.
   */
  sendable(messages: readonly RaftMessage[]): readonly RaftMessage[] {
    if (!this.#isExpected) return messages;
    const { support, snapshots } = this.#options;
    return messages.filter(({ type, to, entries }) => {
      const index = type === MessageType.MsgApp ? this.withheldFrom(to, entries) : undefined;
      if (index !== undefined && support.canApply(to, 'revisionRaise') === false) void snapshots.dropThrough(index);
      return index === undefined;
    });
  }
}
