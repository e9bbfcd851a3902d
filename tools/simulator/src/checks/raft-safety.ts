import { type Entry, EntryType, MessageType, RaftMessage } from '@quorate/protocol';
import type { Violations } from './violation.ts';

export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/**
 * Checks the safety properties of Raft that are visible in messages. A term has one leader (election safety), no voter
 * votes twice in a term, and entries with the same index and term are equal (log matching). `AgreedHistory` checks that
 * members apply the same entries.
 */
export class RaftSafety {
  readonly #violations: Violations;
  readonly #leaders = new Map<number, bigint>();
  readonly #votes = new Map<string, bigint>();
  readonly #entries = new Map<string, { readonly entry: Entry; readonly previousTerm: number }>();
  /** For the leader of each term, the terms of the entries that it has sent or named, by index. */
  readonly #logs = new Map<number, Map<number, number>>();
  readonly #changes = new Set<string>();
  readonly #committedTerms = new Map<number, number>();

  constructor(violations: Violations) {
    this.#violations = violations;
  }

  /** The number of terms that had a leader. */
  get terms(): number {
    return this.#leaders.size;
  }

  /** Call this for every message that a member sends. */
  see(message: RaftMessage): void {
    switch (message.type) {
      case MessageType.MsgApp:
        this.leads(message.from, message.term);
        this.#seeAppend(message);
        return;
      case MessageType.MsgHeartbeat:
      case MessageType.MsgSnap:
        this.leads(message.from, message.term);
        if (message.snapshot)
          this.#logOf(message.term).set(message.snapshot.metadata.index, message.snapshot.metadata.term);
        return;
      case MessageType.MsgVoteResp:
        if (!message.reject) this.#votesFor(message.from, message.to, message.term);
        return;
      default:
    }
  }

  /** Call this when a member leads in a term. */
  leads(id: bigint, term: number): void {
    const known = this.#leaders.get(term);
    if (known === undefined) this.#leaders.set(term, id);
    else if (known !== id) this.#violations.add('election safety', `m${known} and m${id} both lead in term ${term}`);
  }

  #votesFor(voter: bigint, candidate: bigint, term: number): void {
    const key = `${voter}@${term}`;
    const known = this.#votes.get(key);
    if (known === undefined) this.#votes.set(key, candidate);
    else if (known !== candidate) {
      this.#violations.add('one vote a term', `m${voter} votes for m${known} and m${candidate} in term ${term}`);
    }
  }

  /** The term of an entry in the log of a term's leader; undefined if no message has shown it. */
  termInLogOf(leaderTerm: number, index: number): number | undefined {
    return this.#logs.get(leaderTerm)?.get(index);
  }

  /** The term of a committed entry; undefined if no message has shown it. */
  committedTerm(index: number): number | undefined {
    return this.#committedTerms.get(index);
  }

  /** Whether a log may have this entry after one of that term. Of an entry that was never sent, little is known. */
  mayFollow(entry: Entry, previousTerm: number): boolean {
    const known = this.#entries.get(`${entry.term}/${entry.index}`);
    return known ? known.previousTerm === previousTerm && isSame(known.entry, entry) : entry.term >= previousTerm;
  }

  /** An append that continues a leader's append or snapshot, with entries that this leader has sent to anybody. */
  appendAfter(
    { from, to, term, commit, snapshot, ...earlier }: RaftMessage,
    countMax: number,
  ): RaftMessage | undefined {
    const index = snapshot?.metadata.index ?? earlier.index + earlier.entries.length;
    const log = this.#logOf(term);
    const entries: Entry[] = [];
    for (let at = index + 1; entries.length < countMax; at++) {
      const known = this.#entries.get(`${log.get(at)}/${at}`);
      if (!known) break;
      entries.push(known.entry);
    }
    const logTerm = log.get(index);
    if (logTerm === undefined || entries.length === 0) return undefined;
    return RaftMessage.create({ type: MessageType.MsgApp, from, to, term, index, logTerm, entries, commit });
  }

  /** An empty append of the same leader at a committed entry, as if it looked for where the logs agree. */
  appendBefore({ from, to, term, commit }: RaftMessage, distance: number): RaftMessage | undefined {
    const index = commit - distance;
    const logTerm = this.#committedTerms.get(index);
    if (logTerm === undefined) return undefined;
    return RaftMessage.create({ type: MessageType.MsgApp, from, to, term, index, logTerm, commit });
  }

  #logOf(term: number): Map<number, number> {
    const log = this.#logs.get(term) ?? new Map<number, number>();
    this.#logs.set(term, log);
    return log;
  }

  #seeEntry(key: string, entry: Entry, previousTerm: number): void {
    this.#entries.set(key, { entry, previousTerm });
    if (entry.type !== EntryType.EntryConfChange) return;
    // Its id makes the data of each change unique. `OnceCheck` sees only requests.
    const change = `${entry.term} ${Buffer.from(entry.data).toString('latin1')}`;
    if (this.#changes.has(change)) this.#violations.add('at most once', `entry ${key} repeats a change of members`);
    this.#changes.add(change);
  }

  #seeAppend({ term, index, logTerm, entries, commit }: RaftMessage): void {
    const log = this.#logOf(term).set(index, logTerm);
    let previousTerm = logTerm;
    for (const entry of entries) {
      if (!this.mayFollow(entry, previousTerm)) {
        this.#violations.add('log matching', `two different logs end at term ${entry.term}, index ${entry.index}`);
      }
      const key = `${entry.term}/${entry.index}`;
      if (!this.#entries.has(key)) this.#seeEntry(key, entry, previousTerm);
      log.set(entry.index, entry.term);
      previousTerm = entry.term;
    }
    for (let at = commit; log.has(at) && !this.#committedTerms.has(at); at--)
      this.#committedTerms.set(at, log.get(at) ?? 0);
  }
}

function isSame(one: Entry, other: Entry): boolean {
  return one.type === other.type && Buffer.compare(one.data, other.data) === 0;
}
