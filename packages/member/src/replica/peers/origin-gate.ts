import { createHash } from 'node:crypto';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { foundingTerm } from '@quorate/protocol/conventions';
import { revisionOfFingerprint } from '@quorate/snapshot/cluster';
import { isUnused } from '../../boot/boot-log.ts';
import type { BootedMember } from '../../boot/open-state.ts';
import {
  dataDiffers,
  decodeOrigin,
  describeOrigin,
  encodeOrigin,
  type Origin,
  type OriginTexts,
  originsDiffer,
  type ShownOrigin,
} from '../../boot/origin.ts';
import { originOf } from '../../boot/settle-origin.ts';
import { hasRun, isMarkedForPromotion } from '../../state/cluster/successor.ts';
import type { PeerGate } from './peer-transport.ts';

/** Of how many unknown senders the origin is remembered: more than a cluster has members. */
const shownMax = 64;

const unasked = 'this member has not yet asked the sender whether they are of the same origin';

/**
 * Keeps members of different origins apart: the transport asks it about every connection. Where the origins do not
 * settle that, `OriginCheck` asks the other member, and leaves its verdict here.
 */
export class OriginGate implements PeerGate {
  /** By member, the last answer to `needsAsking`: why it is refused, or undefined if it is not. */
  readonly verdicts = new Map<bigint, string | undefined>();
  /** The members that are refused until they have been asked. */
  readonly toAsk = new Set<bigint>();
  /** If set, why this member must not found a cluster with other new ones. It may still join one. */
  foundingRefusal: string | undefined;
  readonly #booted: BootedMember;
  readonly #isServing: () => boolean;
  readonly #shownBy = new Map<bigint, ShownOrigin>();
  #isFresh: boolean;

  /** `isServing`: whether the member serves clients, and has a leader. */
  constructor(booted: BootedMember, isServing: () => boolean) {
    this.#booted = booted;
    this.#isServing = isServing;
    this.#isFresh = isUnused(booted.log);
  }

  get origin(): Origin {
    return originOf(this.#booted);
  }

  /** Whether no leader had written to its log at the start, and it has not served since. */
  get isFresh(): boolean {
    return this.#isFresh;
  }

  get own(): ShownOrigin {
    const { store, lessor, auth, membership } = this.#booted.state;
    const self = membership.get(this.#booted.log.memberId);
    const isNew = this.#isFresh && !(self && hasRun(self));
    const isBlank = store.revision === 1 && lessor.count === 0 && auth.revision <= 1;
    return { ...this.origin, status: isNew ? 'new' : this.#isServing() ? 'serving' : 'starting', isBlank };
  }

  get shown(): string {
    return encodeOrigin(this.own);
  }

  /**
   * Whether another member is known to be of another origin. A cluster that etcd or an earlier release has founded may
   * know nothing of its own. But no member of a restored cluster has data from before the revision of the restore.
   */
  differsFrom(theirs: Origin): boolean {
    const [own, { revision }] = [this.origin, this.#booted.state.store];
    const isEarlier = !own.id && revision > 1 && revision < revisionOfFingerprint(theirs.data ?? '');
    // A leader that runs etcd gives the same id to members with any data. Once both serve, comparing them decides.
    const isOtherRestore = this.#isFresh && own.kind === 'restored' && theirs.kind === 'restored';
    return isEarlier || originsDiffer(own, theirs) || (isOtherRestore && dataDiffers(own, theirs));
  }

  refusal(id: bigint | undefined, texts: OriginTexts): string | undefined {
    const [own, theirs] = [this.origin, decodeOrigin(texts)];
    if (this.differsFrom(theirs)) return mismatch(own, theirs);
    if (id === undefined) return undefined;
    // A member that was added knows no others yet when its leader connects.
    if (this.#booted.state.membership.get(id) || this.#shownBy.size < shownMax) this.#shownBy.set(id, theirs);
    if (own.id && theirs.id) return undefined;
    if (this.#isLeftBehind(id, theirs)) return mismatch(own, theirs);
    if (this.foundingRefusal && theirs.status === 'new' && !own.id) return this.foundingRefusal;
    if (!this.needsAsking(id, theirs)) return undefined;
    this.toAsk.add(id);
    return this.verdicts.has(id) ? this.verdicts.get(id) : unasked;
  }

  /**
   * Without both ids, a member of the cluster from before a restore looks like one that was restored with this one. It
   * differs in whom it has seen run: this member, which is new, or itself, which is new to this member's cluster.
   */
  needsAsking(id: bigint, theirs: ShownOrigin): boolean {
    const own = this.origin;
    if (theirs.status === 'new' && !theirs.id) return false;
    if (this.#isFresh && !own.id) return own.kind === 'restored';
    if (theirs.id) return false;
    // In a cluster that was founded empty, etcd's founders are not asked, so that they start as they always did.
    return this.isUnstartedFounder(id) && (own.kind === 'restored' || (!!own.id && !!theirs.status));
  }

  /** An added member has no name before it runs, and a successor has a marked id. */
  isUnstartedFounder(id: bigint): boolean {
    const member = this.#booted.state.membership.get(id);
    return !!member?.name && !hasRun(member) && !member.isLearner && !isMarkedForPromotion(id);
  }

  /** A member from before a forced start. Only etcd and Quorate 0.4 are told that they were removed, and exit. */
  #isLeftBehind(id: bigint, { status }: ShownOrigin): boolean {
    const { membership } = this.#booted.state;
    if (this.origin.kind !== 'forced' || membership.get(id)) return false;
    return membership.isRemoved(id) ? status !== undefined && status !== 'new' : membership.list().length === 1;
  }

  /** Call it with the entry that has made the first member of the cluster count as one that has run. */
  onFirstRun(entry: Uint8Array): void {
    const { log, recovery, state } = this.#booted;
    // etcd 3.5 does not keep in its database who has run, so this holds for one that was built from the log.
    const isFromLog = log.snapshot.term <= foundingTerm && !recovery.copy;
    // It also holds for that of a restored leader, unless that may be etcd, or those who ran have been removed.
    const isFromRestore =
      this.#isFresh && this.origin.kind === 'restored' && state.membership.removedIds().length === 0;
    const hasSeenAll = isFromLog || (isFromRestore && this.#shownBy.values().every(({ status }) => status));
    // A member that was added later replays that entry too, and may have been added after a forced start.
    if (this.origin.id || !hasSeenAll || !state.membership.get(log.memberId)) return;
    const id = createHash('sha256').update(entry).digest('hex').slice(0, 16);
    // `settle` writes it again.
    recovery.note({ origin: { ...this.origin, id } }).catch(() => {});
  }

  /**
   * Call it when the member has caught up, before it serves. One that has no id yet takes the origin that a member of
   * its quorum has just shown, or else the one that its leader has shown when they connected.
   */
  async settle(leaderId: bigint, ofQuorum?: Origin): Promise<void> {
    const { kind, data, id } = [this.origin, ofQuorum, this.#shownBy.get(leaderId)].find((each) => each?.id) ?? {};
    const isNews = id !== undefined && (this.#isFresh || !this.origin.id);
    if (isNews) await this.#booted.recovery.note({ origin: { kind, data, id } });
    this.#isFresh = false;
  }
}

function mismatch(own: Origin, theirs: Origin): string {
  const restored = own.kind === 'restored' || theirs.kind === 'restored';
  const problem = restored && dataDiffers(own, theirs) ? 'were restored from different data' : 'have different origins';
  const found = `the cluster of one ${describeOrigin(own)}, and that of the other ${describeOrigin(theirs)}`;
  return `the members ${problem}: ${found}. ${adviceOf('two-clusters/origins')}`;
}
