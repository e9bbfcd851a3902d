import { mark, recoveryAdvice } from '@quorate/ports';
import { foundingTerm, hexId, MessageType, type RaftMessage } from '@quorate/protocol';
import type { RawNode } from '@quorate/raft';
import { FatalMemberError, IncompleteLogError } from '../member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import type { BootedMember } from './boot-member.ts';
import { hasRun } from './successor.ts';

/**
 * For how many election timeouts a member holds out. A crash and damage look alike in the last write, and waiting for
 * ever would let a power cut and one dead member stop the cluster. An older copy of all files looks like any restart.
 */
const patience = { none: 3, torn: 60, unchecked: Number.POSITIVE_INFINITY };

interface Parts {
  readonly node: RawNode;
  readonly isReachable: (id: bigint) => boolean;
  readonly onFailure: (error: unknown) => void;
}

/**
 * Keeps a restarted member, whose log may lack entries that it acknowledged, from electing a leader without them.
 * Until it has caught up, it helps to elect only the most recent log of all voters. Each names the end of its log when
 * it asks for votes, also etcd. Without a doubt about its log, it does not wait for voters that are unreachable.
 */
export class Abstention {
  readonly #options: MemberOptions;
  readonly #booted: BootedMember;
  readonly #parts: Parts;
  readonly #logEnds = new Map<bigint, Pick<RaftMessage, 'logTerm' | 'index'>>();
  #untilMs: number | undefined;
  #toldMs = Number.NEGATIVE_INFINITY;
  #isOutdated = false;
  #isCaughtUp = false;
  /** While no leader has written to its log: whether a leader was heard, and what the others know about this member. */
  #hasHeardLeader = false;
  #isKnownToHaveRun = false;
  readonly #candidates = new Map<bigint, 'asked' | 'cleared'>();

  constructor(options: MemberOptions, booted: BootedMember, parts: Parts) {
    this.#options = options;
    this.#booted = booted;
    this.#parts = parts;
    if (!booted.isRestart) this.#untilMs = Number.NEGATIVE_INFINITY;
  }

  /** Whether raft may see this message. */
  admits(message: RaftMessage): boolean {
    const { type, from, term, commit, reject } = message;
    const { node } = this.#parts;
    // A heartbeat commits only what its receiver has acknowledged, in the same term.
    const commits = type === MessageType.MsgHeartbeat && term >= node.term && commit > node.committedIndex;
    if (commits && (term > node.term || commit > node.basicStatus().lastIndex)) {
      mark('a leader shows that the log is outdated');
      const files = `the files in ${this.#booted.layout.memberDirectory} may be an old copy, or the log lost its end`;
      this.#endOutdated(
        `this member has acknowledged the leader's entry ${commit}, but its log lacks it: ${files}`,
        commit,
      );
    }
    if (this.#isOutdated) return false;
    if (type === MessageType.MsgHeartbeat || type === MessageType.MsgApp) this.#hasHeardLeader = true;
    if (type === MessageType.MsgVote || type === MessageType.MsgPreVote) {
      this.#logEnds.set(from, message);
      return this.#isLogItsFirst(message) && this.#mayElect(message);
    }
    if (reject || (type !== MessageType.MsgVoteResp && type !== MessageType.MsgPreVoteResp)) return true;
    const index = this.#booted.storage.lastIndex();
    const own = { index, logTerm: this.#booted.storage.term(index) ?? 0 };
    // Whoever grants a vote has no more than the candidate.
    if (!this.#logEnds.has(from)) this.#logEnds.set(from, own);
    return this.#mayElect(own);
  }

  /** Call it when the member has applied an entry that it proposed after its start, and so all earlier ones. */
  async caughtUp(isStopped: () => boolean): Promise<void> {
    const { recovery, state } = this.#booted;
    this.#isCaughtUp = true;
    if (recovery.notes.doubt) {
      // A follower applies entries before its log has them, but a commit waits for the log.
      await state.flush();
      if (!isStopped() && !this.#isOutdated) await recovery.note({ doubt: undefined, acknowledged: undefined });
    }
    this.#untilMs = Number.NEGATIVE_INFINITY;
  }

  /**
   * A member that has lost its disk passes for new if it starts while the others are down. So a founder's new log
   * asks whether it has run before it votes in a cluster that has had a leader. The candidate repeats its request.
   */
  #isLogItsFirst({ from, logTerm }: RaftMessage): boolean {
    const { log, storage, isRestart, layout } = this.#booted;
    const { node } = this.#parts;
    // A member that joins has no entries yet, and has asked the cluster at its start.
    const isFounder = log.snapshot.index === 0 && node.basicStatus().lastIndex > 0;
    const isNew = isFounder && (storage.term(storage.lastIndex()) ?? 0) <= foundingTerm;
    if (!isNew || this.#isCaughtUp || logTerm <= foundingTerm || !this.#options.membersOf) return true;
    if (!this.#isKnownToHaveRun) {
      if (!this.#candidates.has(from)) void this.#askAround(from, this.#options.membersOf);
      return this.#candidates.get(from) === 'cleared';
    }
    // It may have published itself through a leader whose entries it never got. That is a doubt as after a torn write.
    if (isRestart || this.#hasHeardLeader) return true;
    this.#endOutdated(
      `member ${hexId(node.id)} has already been bootstrapped, but there was no log in ${layout.walDirectory}`,
    );
    return false;
  }

  async #askAround(candidateId: bigint, membersOf: NonNullable<MemberOptions['membersOf']>): Promise<void> {
    const { id: ownId } = this.#parts.node;
    const listed = this.#booted.state.membership.list();
    const others = (listed.length > 0 ? listed : this.#options.bootstrap.members).filter(({ id }) => id !== ownId);
    this.#candidates.set(candidateId, 'asked');
    const views = await Promise.all(others.map(({ peerUrls }) => membersOf(peerUrls).catch(() => undefined)));
    const wasSeen = views.flat().some((member) => member?.id === ownId && hasRun(member));
    if (wasSeen && !this.#isKnownToHaveRun && !this.#isCaughtUp) {
      this.#isKnownToHaveRun = true;
      this.#untilMs = undefined;
    }
    if (others.some(({ id }, at) => id === candidateId && !views[at])) this.#candidates.delete(candidateId);
    else this.#candidates.set(candidateId, 'cleared');
  }

  #mayElect({ logTerm, index }: Pick<RaftMessage, 'logTerm' | 'index'>): boolean {
    const { clock, electionMs, logger } = this.#options;
    const { node, isReachable } = this.#parts;
    const { doubt = this.#isKnownToHaveRun ? 'torn' : undefined, acknowledged } = this.#booted.recovery.notes;
    const nowMs = clock.monotonicMs();
    this.#untilMs ??= nowMs + patience[doubt ?? 'none'] * electionMs;
    if (nowMs >= this.#untilMs) return true;
    const { voters } = node.status().confState;
    // It has lost entries, and does not know whom to wait for.
    if (acknowledged && voters.length === 0) return false;
    const others = voters.filter((id) => id !== node.id && (doubt || isReachable(id)));
    const awaited = others.filter((id) => {
      const end = this.#logEnds.get(id);
      return !end || (logTerm - end.logTerm || index - end.index) < 0;
    });
    if (awaited.length === 0) return true;
    mark('a member that may have lost entries abstains');
    if (doubt && nowMs - this.#toldMs >= 10 * electionMs) {
      this.#toldMs = nowMs;
      logger.warn('this member may have lost the end of its log, and waits for all voters before it votes', {
        'waits-for': awaited.map(hexId),
        'what-to-do': 'start them; if they are lost, use --force-new-cluster on the member with the highest raft index',
      });
    }
    return false;
  }

  #endOutdated(evidence: string, commit = 0): void {
    if (this.#isOutdated) return;
    const { recovery, log } = this.#booted;
    const { node, onFailure } = this.#parts;
    this.#isOutdated = true;
    const acknowledged = Math.max(commit, node.basicStatus().lastIndex + 1);
    const problem = `${evidence}; ${recoveryAdvice}`;
    // A restore must not be undone because a member of the old cluster still runs.
    if (log.snapshot.term === foundingTerm && log.entries.length === 0) onFailure(new FatalMemberError(problem));
    else {
      recovery.note({ doubt: 'unchecked', acknowledged }).then(
        () => onFailure(new IncompleteLogError(problem)),
        (cause) => onFailure(new FatalMemberError(problem, { cause })),
      );
    }
  }
}
