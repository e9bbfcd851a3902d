import { StoreError } from '@quorate/mvcc-store';
import { ConfChange, ConfChangeV2, type Entry, EntryType, RequestError } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { none, type RawNode } from '@quorate/raft';
import { limits } from '@quorate/scheduler';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { appliedRequestText, appliedResponseText } from '../../state/apply/applied-text.ts';
import type { Applier } from '../../state/apply/applier.ts';
import type { SlowApplies } from '../../state/apply/slow-applies.ts';
import { applyV2Request } from '../../state/apply/v2-request.ts';
import { type MembershipChange, membershipChangeOf } from '../../state/cluster/membership.ts';
import { trackMisfiled } from '../../state/cluster/misfiled-roles.ts';
import { hasRun } from '../../state/cluster/successor.ts';
import type { AppliedEntry, AppliedResults } from '../../state/entry/applied-results.ts';
import {
  type LoggedRequest,
  type RequestKind,
  requestIdOf,
  unwrapRequest,
} from '../../state/entry/request-envelope.ts';
import { FatalMemberError, MemberError } from '../../state/member-error.ts';
import type { MemberState } from '../../state/member-state.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PendingWrites } from '../write-path/pending-writes.ts';
import type { AppliedProgress } from '../write-path/proposal-fence.ts';
import type { Write } from '../write-path/write.ts';

/** Entries that had to wait get this many times as long as everything else took, so that a busy member keeps up. */
const catchUpFactor = 2;

/**
 * Whether an error counts as a result: it is the same on every member, so the member continues. Damage to this member's
 * own files is not, because the other members apply the entry.
 */
function isResponse(error: unknown): error is Error {
  return error instanceof RequestError && !(error instanceof StoreError && error.code === 'corrupt');
}

export interface EntryApplierOptions extends Pick<MemberOptions, 'clock' | 'logger' | 'measures'> {
  readonly memberId: bigint;
  /** At a member's first start, the members of the running cluster that it joins. */
  readonly joinedIds: readonly bigint[];
  readonly node: RawNode;
  readonly state: MemberState;
  readonly applier: Pick<Applier, 'apply' | 'wait'>;
  /** This member's pending writes. */
  readonly writes: Pick<PendingWrites, 'find' | 'findConfChange' | 'applied' | 'failed'>;
  readonly slowApplies: SlowApplies;
  readonly onApplied: ((kind: string, applied: AppliedEntry) => void) | undefined;
  /** Called for the first entry of a term, which is empty: all entries of earlier terms have been applied. */
  readonly onTermBegun: (term: number) => void;
  /** Called with the entry in which the first member of the cluster publishes itself. */
  readonly onFirstRun?: (entry: Uint8Array) => void;
  readonly onMemberChanged: (change: MembershipChange, member: ClusterMember) => void;
  readonly onClusterVersion: (version: string) => void;
}

/** Applies log entries and answers the pending writes they belong to. */
export class EntryApplier {
  readonly #options: EntryApplierOptions;
  /** An entry that takes several turns, and when it was begun. */
  #unfinished: { readonly entry: Entry; readonly startedMs: number } | undefined;
  /** When entries were last left for a later turn; undefined if none are left. */
  #pausedMs: number | undefined;
  /** The last entry that was applied here. */
  #lastIndex = 0;
  #lastTerm = 0;
  #skippedIndex = 0;
  #writeNumber = 0;

  constructor(options: EntryApplierOptions) {
    this.#options = options;
  }

  /** Set while an entry that has been begun waits for the disk. */
  get wait(): Promise<void> | undefined {
    return this.#options.applier.wait;
  }

  get progress(): AppliedProgress {
    return { term: this.#lastTerm, skippedIndex: this.skippedIndex, writeNumber: this.#writeNumber };
  }

  /** The last entry that the state includes without having passed through here, as after a snapshot or a restart. */
  get skippedIndex(): number {
    const { index } = this.#options.state.consistentIndex;
    return index === this.#lastIndex ? this.#skippedIndex : Math.max(index, this.#skippedIndex);
  }

  /**
   * Applies committed entries in order. Entries that the database already includes are skipped. Returns false if some
   * are left for a later turn: then call it again with the same entries, after `wait`.
   */
  apply(entries: readonly Entry[]): boolean {
    const { clock } = this.#options;
    const nowMs = clock.monotonicMs();
    const waitedMs = nowMs - (this.#pausedMs ?? nowMs);
    const turnMs = Math.min(limits.applyTurn.max, Math.max(limits.applyBatch.max, catchUpFactor * waitedMs));
    const isDone = this.#applyUntil(entries, nowMs + turnMs);
    this.#pausedMs = isDone ? undefined : clock.monotonicMs();
    return isDone;
  }

  #applyUntil(entries: readonly Entry[], untilMs: number): boolean {
    const { clock, state } = this.#options;
    const { consistentIndex } = state;
    const before = consistentIndex.index;
    this.#skippedIndex = this.skippedIndex;
    // Raft drops a change of members until the whole batch with the previous one is applied. A client that has its
    // response may send the next change at once, so that batch gets no pause.
    let mayPause = true;
    for (const entry of entries) {
      if (entry.index <= consistentIndex.index) continue;
      const mayStop = mayPause && consistentIndex.index > before;
      if (mayStop && (state.watchHub.room() || clock.monotonicMs() > untilMs)) return false;
      mayPause &&= entry.type === EntryType.EntryNormal;
      if (entry.type !== EntryType.EntryNormal) this.#applyConfChange(entry);
      else if (!this.#applyNormal(entry)) return false;
      // Set last, so that an entry that could not be applied is applied again after a restart.
      consistentIndex.index = entry.index;
      consistentIndex.term = entry.term;
      this.#lastIndex = entry.index;
      this.#lastTerm = entry.term;
    }
    return true;
  }

  /** Completes an entry that has been begun, so that the state can be closed. */
  async finish(): Promise<void> {
    while (this.#unfinished) {
      if (this.wait) await this.wait;
      else this.apply([this.#unfinished.entry]);
    }
  }

  /** Returns false if the entry is not complete. */
  #applyNormal(entry: Entry): boolean {
    if (entry.data.length === 0) {
      // Raft also leaves an empty entry in place of a change of members that it refuses.
      if (entry.term !== this.#lastTerm) this.#options.onTermBegun(entry.term);
      return true;
    }
    const { writes, state, onClusterVersion } = this.#options;
    // This member still has its own proposals in decoded form.
    const own = writes.find(entry.data);
    const logged = own ? (own as unknown as LoggedRequest) : unwrapRequest(entry.data);
    if (logged.kind === 'v2' || logged.kind === 'clusterMemberAttrSet') {
      const hadRun = state.membership.list().some(hasRun);
      if (logged.kind === 'v2') applyV2Request(logged.request, state, onClusterVersion);
      else this.#respond(own, logged, entry);
      if (!hadRun && state.membership.list().some(hasRun)) this.#options.onFirstRun?.(entry.data);
    } else if (logged.kind === 'unsupported') {
      // Skipping it would make this member's state differ from that of the others.
      throw new FatalMemberError(
        `log entry ${entry.index} contains a request that this version does not support; start a newer version on the ` +
          'same data directory',
      );
    } else if (logged.kind !== 'nothing') {
      return this.#respond(own, logged, entry);
    }
    return true;
  }

  /**
   * Executes a request and answers the pending write, if the request came from this member. Returns false if the
   * request is not complete.
   */
  #respond(own: Write | undefined, logged: LoggedRequest, entry: Entry): boolean {
    const { writes, applier, measures, slowApplies, clock, onApplied } = this.#options;
    const startedMs = this.#unfinished?.startedMs ?? clock.monotonicMs();
    let result: AppliedResults[RequestKind] | undefined;
    let error: Error | undefined;
    try {
      result = applier.apply(logged, entry.index, own !== undefined);
      if (result === undefined) {
        this.#unfinished ??= { entry, startedMs };
        return false;
      }
    } catch (thrown) {
      if (!isResponse(thrown)) throw thrown;
      error = thrown;
    }
    this.#unfinished = undefined;
    const tookMs = clock.monotonicMs() - startedMs;
    measures.applies.observe(logged.kind, error === undefined, tookMs / 1000);
    if (tookMs > slowApplies.limitMs) {
      const response = result ? appliedResponseText(logged.kind, result) : '';
      slowApplies.report(tookMs, {
        prefix: '',
        request: appliedRequestText(requestIdOf(entry.data), logged),
        response,
        error,
      });
    }
    const call = own?.listener?.call;
    if (own) {
      if (own.number > this.#writeNumber) this.#writeNumber = own.number;
      // Not charged: the scheduler has no say in when an entry is applied.
      own.listener?.account?.meter?.addTime(tookMs);
      if (error) writes.failed(own, error);
      else writes.applied(own, result);
    }
    onApplied?.(logged.kind, { entry, error, call });
    return true;
  }

  #applyConfChange(entry: Entry): void {
    const { node, state, writes } = this.#options;
    if (entry.type === EntryType.EntryConfChangeV2) {
      // etcd members never propose this type, but raft still has to apply it.
      state.consistentIndex.confState = node.applyConfChange(ConfChangeV2.decode(entry.data));
      return;
    }
    const confChange = ConfChange.decode(entry.data);
    const own = writes.findConfChange(confChange.id, entry.data);
    try {
      const change = membershipChangeOf(confChange);
      // Whatever the limit on learners is here, the cluster that this member joins has accepted its members.
      const isAccepted = change.kind === 'add' && this.#options.joinedIds.includes(confChange.nodeId);
      state.membership.validate(isAccepted ? { ...change, learnersMax: Number.POSITIVE_INFINITY } : change);
      state.consistentIndex.confState = node.applyConfChange(confChange);
      this.#trackRole(confChange);
      this.#changeMembership(change);
      if (own) writes.applied(own, state.membership.list());
    } catch (error) {
      if (!(error instanceof MemberError)) throw error;
      if (error.code === 'member-not-learner') this.#trackRole(confChange);
      // Every member refuses it in the same way, and raft must be told that the change is finished.
      node.applyConfChange({ ...confChange, nodeId: none });
      if (own) writes.failed(own, error);
    }
  }

  /** etcd 3.7 keeps a member's role, but what was misfiled before it is still corrected. */
  #trackRole(change: ConfChange): void {
    const { membership, clusterStore, consistentIndex } = this.#options.state;
    if (!clusterStore.isBefore('3.7') && !membership.misfiled.has(change.nodeId)) return;
    trackMisfiled(membership.misfiled, change, consistentIndex.confState?.learners.includes(change.nodeId) === true);
  }

  #changeMembership(change: MembershipChange): void {
    const { state, logger, memberId, onMemberChanged } = this.#options;
    const member = state.membership.apply(change);
    if (change.kind === 'remove') state.clusterStore.removeMember(member.id);
    else state.clusterStore.saveMember(member);
    logger.info(`${messages[change.kind]}`, {
      'local-member-id': hexId(memberId),
      'member-id': hexId(member.id),
      'peer-urls': member.peerUrls,
      'is-learner': member.isLearner,
    });
    onMemberChanged(change, member);
  }
}

const messages: Readonly<Record<MembershipChange['kind'], string>> = {
  add: 'added member',
  promote: 'promote member',
  remove: 'removed member',
  update: 'updated member',
};
