import type { Member } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import { type Entry, EntryType, MessageType, type RaftMessage } from '@quorate/protocol';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import type { DiskPromises } from './disk-promises.ts';
import type { LogPosition, RaftSafety } from './raft-safety.ts';
import type { Violations } from './violation.ts';

const { MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp, MsgReadIndex, MsgSnap } = MessageType;
const { MsgVote, MsgVoteResp, MsgPreVoteResp } = MessageType;

/** A leader notices within two election timeouts that no quorum responds. Its clock may be slow. */
const unheardElectionsMax = 3.5;

type Voters = readonly bigint[];

/** What the leader of a term has been told. */
interface Office {
  readonly leader: bigint;
  /** Its commit index at its election, or the last one that was checked. */
  commit: number;
  /** The last of them is its current configuration. Commits have been checked against those before `checkedConfigs`. */
  readonly configs: Voters[];
  checkedConfigs: number;
  /** The last true time at which it may have been the only voter. */
  aloneUntilMs: number;
  /** For each follower: the last entry that it was sent, and that it has acknowledged. */
  readonly offered: Map<bigint, number>;
  readonly matched: Map<bigint, number>;
  /** For each follower, the true time of its last response to a heartbeat. */
  readonly confirmedMs: Map<bigint, number>;
  /** For how long the leader had run when it last heard from each follower, and has run by now, in milliseconds. */
  readonly heardMs: Map<bigint, number>;
  ranMs: number;
}

interface RuledCluster {
  readonly clock: Clock;
  readonly members: readonly SimulatedMember[];
  readonly settings: { readonly preVote: boolean; readonly electionMs: number };
  readonly violations: Violations;
  readonly safety: RaftSafety;
  readonly promises: DiskPromises;
}

const votersOf = (member: Member | undefined): Voters | undefined => member?.state.consistentIndex.confState?.voters;

const isQuorum = (voters: Voters, agrees: (id: bigint) => boolean) => 2 * voters.filter(agrees).length > voters.length;

/**
 * Checks raft's rules at each message, so that a broken one shows at once and not only in the rare run where it loses a
 * write. Sections are those of the paper.
 */
export class RaftRules {
  readonly #cluster: RuledCluster;
  readonly #offices = new Map<number, Office>();
  /** For each candidate and term: the end of its log, and who has granted it a vote or a pre-vote. */
  readonly #candidates = new Map<string, LogPosition>();
  readonly #grants = new Set<string>();
  readonly #confChanges: LogPosition[] = [];
  /** The highest commit index that a leader has had a quorum for. */
  #committed = 0;

  constructor(cluster: RuledCluster) {
    this.#cluster = cluster;
  }

  /** The latest term that has had a leader. */
  get latestTerm(): number {
    return Math.max(0, ...this.#offices.keys());
  }

  /** Call it when a member becomes the leader, before it sends anything. */
  elected(member: Member): void {
    const { id, term } = member;
    const voters = votersOf(member);
    if (
      voters &&
      !isQuorum(voters, (voter) => voter === id || this.#grants.has(`${MsgVoteResp} ${voter} ${id} ${term}`))
    ) {
      this.#fail('a leader has the votes of a quorum', `m${id} leads in term ${term} among ${voters}`);
    }
    const maps = { offered: new Map(), matched: new Map(), confirmedMs: new Map(), heardMs: new Map() };
    const { commit } = member.raftStatus().hardState;
    const office = { leader: id, commit, configs: [], checkedConfigs: 0, aloneUntilMs: -Infinity, ranMs: 0, ...maps };
    if (!this.#offices.has(term)) this.#offices.set(term, office);
    this.#committed = Math.max(this.#committed, commit);
    this.#noteConfig(term, member);
  }

  /** Call it for every message that a member sends, after `RaftSafety` and before `DiskPromises` see it. */
  sent(message: RaftMessage): void {
    const { type, from, to, term, index, reject } = message;
    const office = this.#offices.get(term);
    if (type === MsgApp || type === MsgHeartbeat) {
      this.#noteConfig(term, this.#memberOf(from));
      if (office) this.#checkCommit(office, message);
      if (type === MsgApp) this.#checkConfChanges(message);
    } else if (type === MsgSnap) {
      this.#committed = Math.max(this.#committed, message.snapshot?.metadata.index ?? 0);
    } else if (type === MsgHeartbeatResp) office?.confirmedMs.set(from, this.#cluster.clock.monotonicMs());
    else if (type === MsgReadIndex) this.#sentRead(message);
    else if (type === MsgVote) this.#checkCandidate(message);
    else if (type === MsgVoteResp && !reject) this.#checkLog(from, this.#candidates.get(`${to} ${term}`), `m${to}`);
    else if (
      type === MsgAppResp &&
      !reject &&
      office &&
      index > (office.offered.get(from) ?? 0) &&
      !this.#mayBeCommitted(index)
    ) {
      this.#fail('a follower acknowledges only what it was sent', `m${from} acknowledges ${index} in term ${term}`);
    }
  }

  /** Call it for every message before its receiver gets it. */
  arrived({ type, from, to, term, index, entries, reject }: RaftMessage): void {
    const office = this.#offices.get(term);
    const raise = (map: Map<bigint, number> | undefined, id: bigint, value: number) =>
      map?.set(id, Math.max(value, map.get(id) ?? 0));
    if (type === MsgApp) raise(office?.offered, to, index + entries.length);
    if (type === MsgAppResp && !reject) raise(office?.matched, from, index);
    if (type === MsgAppResp || type === MsgHeartbeatResp) office?.heardMs.set(from, office.ranMs);
    if ((type === MsgVoteResp || type === MsgPreVoteResp) && !reject) this.#grants.add(`${type} ${from} ${to} ${term}`);
  }

  /** A member forwards a question about a lease. Like a response to a heartbeat, that shows which term it is in. */
  asks(id: bigint): void {
    this.#offices.get(this.#memberOf(id)?.term ?? 0)?.confirmedMs.set(id, this.#cluster.clock.monotonicMs());
  }

  /** A request for a read index shows the term of its sender too, unless a former leader only passes it on. */
  #sentRead({ from, logTerm }: RaftMessage): void {
    if (this.#memberOf(from)?.term === logTerm) this.asks(from);
  }

  /** Call it when a member has applied an entry. */
  applied(member: Member, { index, term }: Entry): void {
    this.#noteConfig(member.term, member);
    if ((votersOf(member)?.length ?? 0) <= 1) this.#committed = Math.max(this.#committed, index);
    if (!this.#mayBeCommitted(index) || (this.#cluster.safety.committedTerm(index) ?? term) !== term) {
      this.#fail('only committed entries are applied', `m${member.id} applies ${term}/${index}`);
    }
  }

  /** A member has served a read or a renewal, for which a quorum must have followed a leader since then (section 8). */
  checkConfirmed(member: Member, sinceMs: number): void {
    // The only voter answers a forwarded call about a lease without any message of raft.
    for (const each of [member, this.#memberOf(this.#offices.get(member.term)?.leader ?? 0n)]) {
      if (each) this.#noteConfig(each.term, each);
    }
    for (const { leader, configs, confirmedMs, aloneUntilMs } of this.#offices.values()) {
      const confirms = (id: bigint) => id === leader || (confirmedMs.get(id) ?? -Infinity) >= sinceMs;
      if (aloneUntilMs >= sinceMs || configs.some((voters) => voters.length > 1 && isQuorum(voters, confirms))) return;
    }
    this.#fail('a read waits for a quorum', `m${member.id} serves one that no quorum has confirmed`);
  }

  /** Call it regularly. A leader that no quorum responds to must step down (thesis, section 6.2). */
  look(sinceMs: number): void {
    for (const { id, member, isRunning } of this.#cluster.members) {
      const office = member?.leadership.isLeader && isRunning && this.#offices.get(member.term);
      if (!office || !member) continue;
      office.ranMs += sinceMs;
      const msMax = unheardElectionsMax * this.#cluster.settings.electionMs + 2 * sinceMs;
      const isHeard = (voter: bigint) => voter === id || office.ranMs - (office.heardMs.get(voter) ?? 0) < msMax;
      if (office.configs.length === 0 || office.configs.some((voters) => isQuorum(voters, isHeard))) continue;
      this.#fail('a leader without a quorum steps down', `m${id} has not heard from one for ${msMax} ms`);
    }
  }

  /** A leader does not tell of a commit while its followers' windows are full. */
  #mayBeCommitted(index: number): boolean {
    const hasQuorum = ({ configs, leader, matched }: Office) =>
      configs.some(
        (voters) => voters.length > 1 && isQuorum(voters, (id) => id === leader || (matched.get(id) ?? 0) >= index),
      );
    return index <= this.#committed || [...this.#offices.values()].some(hasQuorum);
  }

  #noteConfig(term: number, member: Member | undefined): void {
    const [office, voters] = [this.#offices.get(term), votersOf(member)];
    if (!voters || !office || office.leader !== member?.id) return;
    if (voters.length === 1 || office.configs.at(-1)?.length === 1)
      office.aloneUntilMs = this.#cluster.clock.monotonicMs();
    if (office.configs.at(-1) !== voters) office.configs.push(voters);
  }

  /** An entry is committed by a quorum's acknowledgements, and only in the term in which it was created (5.4.2). */
  #checkCommit(office: Office, { type, from, to, term, commit }: RaftMessage): void {
    const matchOf = (id: bigint) => office.matched.get(id) ?? 0;
    if (type === MsgHeartbeat && commit > matchOf(to)) {
      this.#fail('a heartbeat commits only what was acknowledged', `m${from} tells m${to} ${commit} in term ${term}`);
    }
    this.#committed = Math.max(this.#committed, commit);
    if (type === MsgHeartbeat || commit <= office.commit) return;
    const configs = office.configs.slice(office.checkedConfigs);
    const hasQuorum = configs.some((voters) => isQuorum(voters, (id) => id === from || matchOf(id) >= commit));
    if (configs.length > 0 && (!hasQuorum || (this.#cluster.safety.termInLogOf(term, commit) ?? term) !== term)) {
      const detail = `m${from} commits ${commit} in term ${term} among ${configs.at(-1)} with ${[...office.matched].join(' ')}`;
      this.#fail('a commit has a quorum in its term', detail);
    }
    office.commit = commit;
    office.checkedConfigs = Math.max(0, office.configs.length - 1);
  }

  /** A leader begins a change of members only when it has applied the one before (thesis, section 4.1). */
  #checkConfChanges({ from, term, entries }: RaftMessage): void {
    for (const entry of entries) {
      if (entry.type === EntryType.EntryNormal) continue;
      const isOpen = (earlier: LogPosition) =>
        earlier.index > (this.#memberOf(from)?.state.consistentIndex.index ?? Infinity) &&
        earlier.index < entry.index &&
        this.#cluster.safety.termInLogOf(term, earlier.index) === earlier.term;
      if (entry.term === term && this.#confChanges.some(isOpen)) {
        this.#fail('one change of members at a time', `m${from} sends entry ${entry.index} too early`);
      }
      const isKnown = this.#confChanges.some((each) => each.index === entry.index && each.term === entry.term);
      if (!isKnown) this.#confChanges.push(entry);
    }
  }

  #checkCandidate({ from, term, index, logTerm, context }: RaftMessage): void {
    this.#candidates.set(`${from} ${term}`, { index, term: logTerm });
    this.#checkLog(from, { index, term: logTerm }, 'itself');
    const member = this.#memberOf(from);
    const voters = votersOf(member);
    const isUnapplied = (change: LogPosition) =>
      member &&
      change.index > member.state.consistentIndex.index &&
      change.index <= member.raftStatus().hardState.commit &&
      this.#cluster.safety.committedTerm(change.index) === change.term;
    if (member?.term === term && !member.leadership.hasLeader && this.#confChanges.some(isUnapplied)) {
      this.#fail('one change of members at a time', `m${from} campaigns in term ${term} before it has applied one`);
    }
    const agrees = (id: bigint) => id === from || this.#grants.has(`${MsgPreVoteResp} ${id} ${from} ${term}`);
    const needsPreVotes = this.#cluster.settings.preVote && context.length === 0;
    if (voters && (!voters.includes(from) || (needsPreVotes && !isQuorum(voters, agrees)))) {
      this.#fail('a candidate is a voter with pre-votes', `m${from} campaigns in term ${term} among ${voters}`);
    }
  }

  /** A vote goes only to a log that is at least as up to date as what the voter has acknowledged (5.4.1). */
  #checkLog(voter: bigint, last: LogPosition | undefined, whom: string): void {
    const machine = this.#cluster.members.find(({ id }) => id === voter);
    if (!last || !machine || machine.mayLackData) return;
    // While its log is in doubt, a member campaigns with it, but holds back the votes that would elect it.
    if (whom === 'itself' && machine.hasOlderLog && machine.member?.databaseNotes.log.doubt) return;
    const { entry, committedIndex } = this.#cluster.promises.of(voter);
    const own = entry ?? { index: committedIndex, term: this.#cluster.safety.committedTerm(committedIndex) ?? 0 };
    if (last.term > own.term || (last.term === own.term && last.index >= own.index)) return;
    const detail = `m${voter} has acknowledged ${own.term}/${own.index}, and votes for ${whom} with ${last.term}/${last.index}`;
    this.#fail('a vote needs an up-to-date log', detail);
  }

  #memberOf(id: bigint): Member | undefined {
    const life = this.#cluster.members.find((machine) => machine.id === id)?.life;
    return life?.member ?? life?.stopping;
  }

  #fail(promise: string, detail: string): void {
    this.#cluster.violations.add(promise, detail);
  }
}
