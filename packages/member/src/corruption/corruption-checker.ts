import type { HashKvResult, Store } from '@quorate/mvcc-store';
import type { Logger } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import type { Membership } from '../cluster/membership.ts';
import { FatalMemberError } from '../member-error.ts';
import {
  type CompactionVerdict,
  judgeCompaction,
  type MemberHash,
  type PeerHash,
  type Suspicion,
  suspectsOf,
} from './hash-comparison.ts';

/** Time for a hash while nobody waits for it, in milliseconds: enough for 30 GB on a busy member. */
export const backgroundHashMsMax = 600_000;

export interface CorruptionCheckerOptions {
  readonly memberId: bigint;
  readonly store: Store;
  readonly membership: Membership;
  readonly hashOf: (urls: readonly string[], revision: number, timeoutMs?: number) => Promise<MemberHash>;
  readonly logger: Logger;
  /** Whether this member's database is an unconfirmed copy. */
  readonly isCopy?: () => boolean;
  /** Resolves when a quorum has confirmed that this member's state is up to date. */
  readonly confirm: () => Promise<void>;
  /** Raises the CORRUPT alarm through the log, for one member or, with id 0, for the whole cluster. */
  readonly raiseAlarm: (memberId: bigint) => void;
  /** Returns true if a majority agrees on another hash than this member's, and this member will repair itself. */
  readonly repairIfOutvoted?: (own: HashKvResult, peers: readonly PeerHash[]) => boolean;
}

/** Compares the members' keys by their hashes (HashKV). Also works with etcd members. */
export class CorruptionChecker {
  readonly #options: CorruptionCheckerOptions;
  #hasDifferedInitially = false;
  /** Compactions up to this revision have been compared with all members. */
  #compared = 0;

  constructor(options: CorruptionCheckerOptions) {
    this.#options = options;
  }

  /**
   * Compares this member with the running ones before it joins them. Rejects with a FatalMemberError if one of them has
   * different data. Resolves with false if there are other members, but none could be compared.
   */
  async checkInitially(): Promise<boolean> {
    const { logger, memberId, membership } = this.#options;
    const local = hexId(memberId);
    logger.info('starting initial corruption check', { 'local-member-id': local });
    if (membership.list().every(({ id }) => id === memberId)) {
      logger.info('initial corruption check skipped; there is no other member', { 'local-member-id': local });
      return true;
    }
    const { own, peers } = await this.#currentHashes();
    const differing = peers.filter(({ answer }) => answer !== undefined && answer.hash !== own.hash);
    for (const { memberId: peerId, answer } of differing) {
      logger.warn('found different hash values from remote peer', {
        'local-member-id': local,
        'local-member-revision': own.revision,
        'local-member-compact-revision': own.compactRevision,
        'local-member-hash': own.hash,
        'remote-peer-id': hexId(peerId),
        'remote-peer-hash': answer?.hash,
      });
    }
    if (this.#options.repairIfOutvoted?.(own, peers)) return true;
    if (differing.length > 0) {
      const ids = differing.map((peer) => hexId(peer.memberId));
      throw new FatalMemberError(
        `${local} found data inconsistency with peers: at revision ${own.hashRevision} the keys of ${ids.join(' and ')} have a ` +
          'different hash. Find out which members differ with `etcdctl endpoint hashkv --cluster`; if it is this one, remove it from ' +
          'the cluster and add it again with an empty data directory',
      );
    }
    const compared = peers.filter(({ answer }) => answer !== undefined).length;
    if (compared > 0) this.#reportPassed(compared);
    else
      logger.warn('initial corruption check compared nothing; it continues in the background', {
        'local-member-id': local,
      });
    return compared > 0;
  }

  /**
   * Repeats the initial check on the running member. Resolves with whether it has come to a result. A difference
   * raises the alarm: if the member exited instead, it would serve the same data again after each restart.
   */
  async finishInitialCheck(isLastAttempt: boolean): Promise<boolean> {
    const { raiseAlarm } = this.#options;
    const { own, peers } = await this.#currentHashes(backgroundHashMsMax);
    const { suspects, compared } = this.#judge(own, peers);
    // If no key is left, the hashes of healthy members differ during a compaction. So a difference must show twice.
    if (suspects.length > 0 && !this.#hasDifferedInitially && !isLastAttempt) {
      this.#hasDifferedInitially = true;
      return false;
    }
    for (const suspicion of suspects) {
      this.#report({ ...suspicion, reason: 'initial corruption check found different hashes' }, own.hashRevision);
      raiseAlarm(suspicion.memberId);
    }
    if (compared > 0 && suspects.length === 0) this.#reportPassed(compared);
    return compared > 0;
  }

  /** Compares the current keys of all members. Called on the leader. Raises at most one alarm. */
  async checkPeriodically(): Promise<void> {
    const { store, logger, memberId, confirm } = this.#options;
    const before = await store.hashKv(0);
    const peers = await this.askPeers(before.hashRevision);
    await confirm();
    const after = await store.hashKv(0);
    const suspects = suspectsOf(memberId, before, after, peers);
    for (const suspicion of suspects) this.#report(suspicion, before.hashRevision);
    if (suspects[0]) this.#options.raiseAlarm(suspects[0].memberId);
    const answered = peers.filter(({ answer }) => answer !== undefined).length;
    logger.info('finished peer corruption check', { 'number-of-peers-checked': answered });
  }

  /** Compares the hashes of the latest compaction for which another member has a hash too. Called on the leader. */
  async checkCompaction(): Promise<void> {
    const { store, logger, raiseAlarm } = this.#options;
    for (const own of store.compactionHashes()) {
      if (own.hashRevision <= this.#compared) break;
      const peers = await this.askPeers(own.hashRevision);
      if (peers.length === 0) return;
      const { suspects, compared } = this.#judge(own, peers);
      for (const suspicion of suspects) {
        this.#report(suspicion, own.hashRevision);
        raiseAlarm(suspicion.memberId);
      }
      if (suspects.length === 0 && compared === peers.length) this.#compared = own.hashRevision;
      if (compared > 0) {
        logger.info('finished compaction hash check', {
          revision: own.hashRevision,
          'number-of-peers-checked': compared,
        });
        return;
      }
    }
  }

  /** Hashes all members at this one's revision, at the same time. Only hashes that can be compared count as answers. */
  async #currentHashes(timeoutMs?: number): Promise<{ own: HashKvResult; peers: PeerHash[] }> {
    const { store, logger, memberId } = this.#options;
    // For the revision of a compaction, members that ran it would answer with the hash from before it.
    const asked = store.revision === store.compactRevision ? 0 : store.revision;
    const [own, answers] = await Promise.all([store.hashKv(asked), this.askPeers(asked, timeoutMs)]);
    const peers = answers.map((peer): PeerHash => {
      const error = peer.answer ? whyIncomparable(own, peer.answer, asked) : peer.error;
      if (error === undefined) return peer;
      const ids = { 'local-member-id': hexId(memberId), 'remote-peer-id': hexId(peer.memberId) };
      logger.warn('cannot fetch hash from remote peer', { ...ids, error });
      return { memberId: peer.memberId, answer: undefined, error };
    });
    return { own, peers };
  }

  #judge(own: Omit<MemberHash, 'revision'>, peers: readonly PeerHash[]): CompactionVerdict {
    const { memberId, isCopy } = this.#options;
    return judgeCompaction(memberId, { ...own, isCopy: isCopy?.() ?? false }, peers);
  }

  #reportPassed(compared: number): void {
    const { logger, memberId } = this.#options;
    logger.info('initial corruption checking passed; no corruption', {
      'local-member-id': hexId(memberId),
      'number-of-peers-checked': compared,
    });
  }

  #report({ memberId, reason, hash, expected }: Suspicion, revision: number): void {
    this.#options.logger.error(reason, {
      'suspected-member-id': memberId === 0n ? 'unknown: no quorum agrees' : hexId(memberId),
      revision,
      hash,
      'expected-hash': expected,
    });
  }

  /** Gets the hashes of all other members at a revision. */
  askPeers(revision: number, timeoutMs?: number): Promise<PeerHash[]> {
    const { membership, memberId, hashOf } = this.#options;
    const others = membership.list().filter(({ id }) => id !== memberId);
    return Promise.all(
      others.map(async ({ id, peerUrls }): Promise<PeerHash> => {
        try {
          const answer = await hashOf(peerUrls, revision, timeoutMs);
          return { memberId: id, answer, error: undefined };
        } catch (error) {
          return { memberId: id, answer: undefined, error: error instanceof Error ? error.message : String(error) };
        }
      }),
    );
  }
}

export function whyIncomparable(own: HashKvResult, other: MemberHash, askedRevision: number): string | undefined {
  if (other.compactRevision !== own.compactRevision) {
    return `it is compacted at revision ${other.compactRevision}, and this member at ${own.compactRevision}`;
  }
  if (askedRevision === 0 && other.revision !== own.hashRevision) {
    return `it is at revision ${other.revision}, and this member at ${own.hashRevision}`;
  }
  return undefined;
}
