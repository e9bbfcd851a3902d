import { assert, mark } from '@quorate/ports';
import { MessageType, RaftMessage } from '@quorate/protocol';
import { announcedLogEnd, foundingTerm, type LogEnd, logEndAnnouncement } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import type { BootedMember } from '../../boot/open-state.ts';
import { hasRun } from '../../state/cluster/successor.ts';
import type { RaftLoop } from '../loop/raft-loop.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';
import type { AwaitedVoters } from './awaited-voters.ts';
import type { LogGuard } from './log-guard.ts';
import { PeerViews } from './peer-views.ts';
import type { PositionExchange } from './position-exchange.ts';
import { endOf, isBehind, overrulingTerms, type Verdict, verdictOn } from './voting-rule.ts';

/** A disk that was rolled back looks like a restart. So any member waits this many timeouts for reachable voters. */
const patienceElections = 3;

/** A leader without a quorum steps down within two election timeouts. */
const probationElections = 2.5;

/** The response to a read is among them, because the request may have been all that confirmed the leader. */
const fromLeader: readonly MessageType[] = [
  MessageType.MsgHeartbeat,
  MessageType.MsgApp,
  MessageType.MsgSnap,
  MessageType.MsgReadIndexResp,
];

export interface AbstentionOptions extends Pick<MemberOptions, 'clock' | 'logger' | 'electionMs'> {
  readonly membersOf: MemberOptions['membersOf'];
  readonly booted: BootedMember;
  readonly node: RawNode;
  readonly loop: Pick<RaftLoop, 'receive' | 'skipTicks'>;
  readonly transport: Pick<PeerTransport, 'send' | 'urlsOf' | 'activeSinceMs'>;
  readonly guard: LogGuard;
  readonly awaited: AwaitedVoters;
  readonly positions: Pick<PositionExchange, 'hasHeard' | 'onResponse'>;
}

/**
 * Keeps a restarted member, whose log may lack entries that it acknowledged, from electing a leader without them.
 * It collects what `verdictOn` needs. Each voter names the end of its log when it asks for votes, also etcd. So that
 * this does not take several elections, one that abstains tells it at once, and keeps the messages that it holds back.
 */
export class Abstention {
  readonly #options: AbstentionOptions;
  readonly #views: PeerViews;
  readonly #logEnds = new Map<bigint, LogEnd>();
  /** The last message of each peer in an election that raft has not seen. */
  readonly #held = new Map<bigint, { readonly message: RaftMessage; readonly atMs: number }>();
  #hasOverruled = false;
  #untilMs: number | undefined;
  /** By term, from when on a member in doubt follows its leader. */
  readonly #followsFromMs = new Map<number, number>();

  constructor(options: AbstentionOptions) {
    const { clock, logger, booted, transport } = options;
    this.#options = options;
    const membersOf = async (id: bigint) => {
      const listed = booted.state.membership.get(id) ?? booted.bootstrap.members.find((each) => each.id === id);
      return options.membersOf(transport.urlsOf(id) ?? listed?.peerUrls ?? []);
    };
    this.#views = new PeerViews({ clock, logger, membersOf, onResponse: () => this.#release() });
    options.positions.onResponse = () => this.#release();
    if (!booted.isRestart) this.endPatience();
  }

  /** Call it when the member has caught up. */
  endPatience(): void {
    this.#untilMs = Number.NEGATIVE_INFINITY;
  }

  /** Whether raft may see this message now. */
  admits(message: RaftMessage): boolean {
    const { type, from, term, reject } = message;
    const { clock, booted, guard } = this.#options;
    if (!guard.admits(message)) return false;
    if (booted.recovery.log.doubt) {
      if (fromLeader.includes(type)) return this.#mayFollow(term);
      if (type === MessageType.MsgVote) this.#followsFromMs.set(term, Number.NEGATIVE_INFINITY);
    }
    const isGrant = !reject && (type === MessageType.MsgVoteResp || type === MessageType.MsgPreVoteResp);
    const announced = announcedLogEnd(message);
    if (!isGrant && !isRequest(message) && !announced) return true;
    // Whoever grants a vote has no more than the candidate.
    if (!isGrant) this.#logEnds.set(from, announced ?? message);
    else if (!this.#logEnds.has(from)) this.#logEnds.set(from, endOf(booted.storage));
    if (!announced) this.#held.delete(from);
    this.#release();
    if (announced) return false;
    if (this.#mayElect(message)) return true;
    this.#held.set(from, { message, atMs: clock.monotonicMs() });
    if (isRequest(message)) this.#announce();
    return false;
  }

  #announce(): void {
    const { node, transport, booted } = this.#options;
    const others = node.status().confState.voters.filter((id) => id !== node.id);
    transport.send(others.map((to) => logEndAnnouncement(node.id, to, endOf(booted.storage))));
  }

  /** Passes on what was held back and may now be seen. For raft, the network has delayed it. */
  #release(): void {
    const { clock, electionMs, loop } = this.#options;
    for (const [from, { message, atMs }] of this.#held) {
      const isStale = clock.monotonicMs() - atMs > electionMs;
      if (!isStale && !this.#mayElect(message)) continue;
      this.#held.delete(from);
      if (!isStale) loop.receive(message);
    }
  }

  /**
   * A member in doubt may have forgotten a later term, and must not give a quorum to a leader that was deposed while it
   * stood still. So it follows only one whose election it has seen, or who has kept a quorum without it.
   */
  #mayFollow(term: number): boolean {
    const { clock, electionMs, node, loop } = this.#options;
    const nowMs = clock.monotonicMs();
    const fromMs = this.#followsFromMs.get(term) ?? nowMs + probationElections * electionMs;
    this.#followsFromMs.set(term, fromMs);
    // Raft tells the leader of an earlier term to step down.
    if (nowMs >= fromMs || term < node.term) return true;
    // Without pre-vote, its campaign would depose the leader.
    loop.skipTicks();
    return false;
  }

  /**
   * A member that has lost its disk passes for new if it starts while the others are down, and an older log may lack
   * voters. So both ask before they take part in an election in a cluster that has had a leader. It is then repeated.
   */
  #hasAsked(peerId: bigint, logTerm: number): boolean {
    const { booted, node, guard } = this.#options;
    if (!(guard.isNew || booted.recovery.log.doubt) || logTerm <= foundingTerm) return true;
    const known = guard.isNew ? [...booted.bootstrap.members, ...booted.state.membership.list()] : [];
    const otherIds = known.map(({ id }) => id).filter((id) => id !== node.id);
    void this.#views.ask(peerId, otherIds);
    if (guard.isNew && this.#views.haveRun.get(node.id)) guard.lostEarlierLog();
    return !guard.hasEnded && this.#views.of(peerId) !== undefined;
  }

  /** `message` asks for a vote, or grants one. */
  #mayElect(message: RaftMessage): boolean {
    const { booted, guard, awaited, positions } = this.#options;
    const candidate = isRequest(message) ? message : endOf(booted.storage);
    if (guard.hasEnded || !positions.hasHeard(message.from, this.#isPatient())) return false;
    if (!this.#hasAsked(message.from, candidate.logTerm)) return false;
    const verdict = this.#verdictOn(candidate, message.from);
    if (verdict.kind === 'overrule') return this.#overrule(message);
    if (verdict.kind === 'vote') return true;
    mark('a member that may have lost entries abstains');
    // Those that respond are only ahead of this candidate, and will be elected themselves.
    awaited.waitFor(verdict.awaited.filter((id) => !this.#logEnds.has(id) || !this.#isReachable(id)));
    return false;
  }

  #verdictOn(candidate: LogEnd, peerId: bigint): Verdict {
    const { node, booted, awaited } = this.#options;
    const { membership } = booted.state;
    const { name, doubt } = booted.recovery.log;
    const view = this.#views.of(peerId) ?? [];
    const listed = view.flatMap(({ id, isLearner }) => (isLearner ? [] : [id]));
    // No id is used twice, so a list with an unknown one is the later list, and those that it lacks were removed.
    const isListed = (id: bigint) => view.some((each) => each.id === id);
    const isLater = isListed(node.id) && view.some(({ id }) => !membership.get(id) && !membership.isRemoved(id));
    const ids = new Set([...node.status().confState.voters.filter((id) => !isLater || isListed(id)), ...listed]);
    const voters = [...ids]
      .filter((id) => id !== node.id && !membership.isRemoved(id))
      .map((id) => {
        const [own, told] = [membership.get(id), this.#views.haveRun.get(id)];
        const mayHaveRun = told === true || (own ? hasRun(own) : told === undefined);
        const [end, isGivenUp] = [this.#logEnds.get(id), awaited.givenUpIds.has(id)];
        return { id, end, isReachable: this.#isReachable(id), hasRun: mayHaveRun, isGivenUp };
      });
    const log = { isInDoubt: doubt !== undefined, isOutdated: name === 'outdated', knowsVoters: ids.size > 0 };
    const verdict = verdictOn({ candidate, voters, ...log, isPatient: this.#isPatient() });
    const isBest = voters.every(({ end, hasRun }) => (end ? !isBehind(candidate, end) : !hasRun));
    assert(!doubt || verdict.kind !== 'vote' || isBest, 'no blind vote: no voter may be ahead of the candidate');
    return verdict;
  }

  /** The patience begins with the first election. */
  #isPatient(): boolean {
    const { clock, electionMs } = this.#options;
    this.#untilMs ??= clock.monotonicMs() + patienceElections * electionMs;
    return clock.monotonicMs() < this.#untilMs;
  }

  #isReachable(id: bigint): boolean {
    return this.#options.transport.activeSinceMs(id) !== undefined;
  }

  /**
   * Raft adopts the term of a request for its vote, from whomever, and tells it to the sender when it refuses. Returns
   * whether the term has leapt, which it does not while there is a leader.
   */
  #overrule({ from, to, term }: RaftMessage): boolean {
    if (this.#hasOverruled) return true;
    mark('a voter is given up');
    const { node, loop } = this.#options;
    const later = Math.max(term, node.term) + overrulingTerms;
    loop.receive(RaftMessage.create({ type: MessageType.MsgVote, from, to, term: later }));
    this.#hasOverruled = node.term >= later;
    return this.#hasOverruled;
  }
}

function isRequest({ type }: RaftMessage): boolean {
  return type === MessageType.MsgVote || type === MessageType.MsgPreVote;
}
