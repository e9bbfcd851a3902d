import { type LogFields, mark, recoveryAdvice } from '@quorate/ports';
import { foundingTerm, hexId, MessageType, type RaftMessage } from '@quorate/protocol';
import type { RawNode } from '@quorate/raft';
import { FatalMemberError, IncompleteLogError, MemberError } from '../member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import type { BootedMember } from './boot-member.ts';
import type { RecoveryState } from './recovery-state.ts';
import { hasRun } from './successor.ts';

/** For how many election timeouts a member without a doubt holds out: a disk's older snapshot looks like a restart. */
const patienceElections = 3;

/** A leader without a quorum steps down within two election timeouts. */
const probationElections = 2.5;

const fromLeader: readonly MessageType[] = [MessageType.MsgHeartbeat, MessageType.MsgApp, MessageType.MsgSnap];

const doubts = {
  torn: 'its last write was incomplete',
  copied: 'its log is a copy, which may be an old one, or the record of its end is lost',
  unchecked: 'it has lost files since it last caught up',
};

interface Parts {
  readonly node: RawNode;
  readonly isReachable: (id: bigint) => boolean;
  readonly urlsOf: (id: bigint) => readonly string[] | undefined;
  readonly holdElectionTimer: () => void;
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
  readonly #toldMs = new Map<string, number>();
  #isOutdated = false;
  #isNew: boolean;
  /** The voters that each peer in an election lists; undefined while it is being asked. */
  readonly #votersOf = new Map<bigint, readonly bigint[] | undefined>();
  #wasSeenToRun = false;
  /** By term, from when on a member in doubt follows its leader. */
  readonly #followsFromMs = new Map<number, number>();

  constructor(options: MemberOptions, booted: BootedMember, parts: Parts) {
    this.#options = options;
    this.#booted = booted;
    this.#parts = parts;
    this.#isNew = booted.recovery.notes.isNew === true;
    const unknown = options.lostMemberIds?.filter((id) => id === parts.node.id || !booted.state.membership.get(id));
    if (unknown?.length) {
      options.logger.warn('--lost-members has ids that are not those of other members', { ids: unknown.map(hexId) });
    }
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
    if (this.#booted.recovery.notes.doubt) {
      if (fromLeader.includes(type)) return this.#mayFollow(term);
      if (type === MessageType.MsgVote) this.#followsFromMs.set(term, Number.NEGATIVE_INFINITY);
    }
    if (type === MessageType.MsgVote || type === MessageType.MsgPreVote) {
      this.#logEnds.set(from, message);
      return this.#hasAsked(from, message.logTerm) && this.#mayElect(from, message);
    }
    if (reject || (type !== MessageType.MsgVoteResp && type !== MessageType.MsgPreVoteResp)) return true;
    const index = this.#booted.storage.lastIndex();
    const own = { index, logTerm: this.#booted.storage.term(index) ?? 0 };
    // Whoever grants a vote has no more than the candidate.
    if (!this.#logEnds.has(from)) this.#logEnds.set(from, own);
    return this.#hasAsked(from, own.logTerm) && this.#mayElect(from, own);
  }

  /**
   * Call it before the member publishes itself. A new log first gets all that is committed. So if the others have seen
   * this member run while its log is new, it has lost an earlier one.
   */
  async fillNewLog(catchUp: () => Promise<void>, isStopped: () => boolean): Promise<void> {
    if (!this.#isNew) return;
    await catchUp();
    await this.#noteOnceLogged({ isNew: undefined }, isStopped);
    this.#isNew = false;
  }

  /** Call it when the member has applied an entry that it proposed after its start, and so all earlier ones. */
  async caughtUp(isStopped: () => boolean): Promise<void> {
    const { doubt } = this.#booted.recovery.notes;
    if (doubt) await this.#noteOnceLogged({ doubt: undefined, acknowledged: undefined }, isStopped);
    this.#untilMs = Number.NEGATIVE_INFINITY;
  }

  async #noteOnceLogged(changes: RecoveryState['notes'], isStopped: () => boolean): Promise<void> {
    // A follower applies entries before its log has them, but a commit waits for the log.
    await this.#booted.state.flush();
    if (isStopped() || this.#isOutdated) throw new MemberError('stopped');
    await this.#booted.recovery.note(changes);
  }

  /**
   * A member in doubt may have forgotten a later term, and must not give a quorum to a leader that was deposed while it
   * stood still. So it follows only one whose election it has seen, or who has kept a quorum without it.
   */
  #mayFollow(term: number): boolean {
    const { clock, electionMs } = this.#options;
    const nowMs = clock.monotonicMs();
    const fromMs = this.#followsFromMs.get(term) ?? nowMs + probationElections * electionMs;
    this.#followsFromMs.set(term, fromMs);
    // Raft tells the leader of an earlier term to step down.
    if (nowMs >= fromMs || term < this.#parts.node.term) return true;
    // Without pre-vote, its campaign would depose the leader.
    this.#parts.holdElectionTimer();
    return false;
  }

  /**
   * A member that has lost its disk passes for new if it starts while the others are down, and an older log may lack
   * voters. So both ask before they take part in an election in a cluster that has had a leader. It is then repeated.
   */
  #hasAsked(peerId: bigint, logTerm: number): boolean {
    const { membersOf } = this.#options;
    const { recovery } = this.#booted;
    if (!(this.#isNew || recovery.notes.doubt) || logTerm <= foundingTerm || !membersOf) return true;
    if (!this.#votersOf.has(peerId)) void this.#askAround(peerId, membersOf);
    if (this.#isNew && this.#wasSeenToRun && !recovery.notes.doubt) this.#noteLostLog();
    return !this.#isOutdated && this.#votersOf.get(peerId) !== undefined;
  }

  async #askAround(peerId: bigint, membersOf: NonNullable<MemberOptions['membersOf']>): Promise<void> {
    const { node, urlsOf } = this.#parts;
    const known = this.#isNew ? [...this.#options.bootstrap.members, ...this.#booted.state.membership.list()] : [];
    const ids = new Set([peerId, ...known.map(({ id }) => id).filter((id) => id !== node.id)]);
    const listed = (id: bigint) => this.#booted.state.membership.get(id) ?? known.find((each) => each.id === id);
    const errors = new Map<bigint, unknown>();
    this.#votersOf.set(peerId, undefined);
    const views = await Promise.all(
      [...ids].map((id) =>
        membersOf(urlsOf(id) ?? listed(id)?.peerUrls ?? []).catch((error) => void errors.set(id, error)),
      ),
    );
    this.#wasSeenToRun ||= views.flat().some((member) => member?.id === node.id && hasRun(member));
    const voters = views[0]?.filter(({ isLearner }) => !isLearner).map(({ id }) => id);
    if (voters) this.#votersOf.set(peerId, voters);
    else {
      this.#votersOf.delete(peerId);
      this.#tell('this member does not vote until a peer has told it who the members are', {
        'remote-peer-id': hexId(peerId),
        error: String(errors.get(peerId)),
      });
    }
  }

  #noteLostLog(): void {
    const { storage, recovery, layout } = this.#booted;
    const { node, onFailure } = this.#parts;
    // Entries of a leader may also mean that etcd has run on this log, and has published the member.
    if ((storage.term(storage.lastIndex()) ?? 0) > foundingTerm) recovery.note({ doubt: 'unchecked' }).catch(onFailure);
    else {
      this.#endOutdated(
        `member ${hexId(node.id)} has already been bootstrapped, but there was no log in ${layout.walDirectory}`,
      );
    }
  }

  #mayElect(peerId: bigint, { logTerm, index }: Pick<RaftMessage, 'logTerm' | 'index'>): boolean {
    const { clock, electionMs, lostMemberIds = [] } = this.#options;
    const { node, isReachable } = this.#parts;
    const { recovery, state } = this.#booted;
    const { doubt, acknowledged } = recovery.notes;
    const nowMs = clock.monotonicMs();
    this.#untilMs ??= nowMs + patienceElections * electionMs;
    if (!doubt && nowMs >= this.#untilMs) return true;
    const voters = [...new Set([...node.status().confState.voters, ...(this.#votersOf.get(peerId) ?? [])])];
    // It has lost entries, and does not know whom to wait for.
    if (acknowledged && voters.length === 0) return false;
    const isGone = (id: bigint) => lostMemberIds.includes(id) || state.membership.isRemoved(id);
    const others = voters.filter((id) => id !== node.id && !isGone(id) && (doubt || isReachable(id)));
    const awaited = others.filter((id) => {
      const end = this.#logEnds.get(id);
      return !end || (logTerm - end.logTerm || index - end.index) < 0;
    });
    if (awaited.length === 0) return true;
    mark('a member that may have lost entries abstains');
    if (doubt) {
      this.#tell('this member may have lost the end of its log, and waits for all voters before it votes', {
        reason: doubts[doubt],
        'waits-for': awaited.map(hexId),
        'what-to-do':
          `start them; if they are removed or lost for good, restart this member with --lost-members=${awaited.map(hexId)}, ` +
          'which gives up the writes that only they had',
      });
    }
    return false;
  }

  #tell(message: string, fields: LogFields): void {
    const { clock, electionMs, logger } = this.#options;
    if (clock.monotonicMs() - (this.#toldMs.get(message) ?? -Infinity) < 10 * electionMs) return;
    this.#toldMs.set(message, clock.monotonicMs());
    logger.warn(message, fields);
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
