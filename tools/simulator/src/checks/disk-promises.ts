import { MessageType, type RaftMessage } from '@quorate/protocol';
import type { LogPosition, RaftSafety } from './raft-safety.ts';

/** What a member has told others, and so must find on its disk after any crash. */
export interface Promised {
  readonly term: number;
  /** The candidate that it voted for in that term, or 0. */
  readonly vote: bigint;
  /** The last entry that it acknowledged, unless a later leader may have overwritten that. */
  readonly entry: LogPosition | undefined;
  /** Its log reaches at least this index, up to which it acknowledged entries that are committed. */
  readonly committedIndex: number;
}

interface Promises extends Promised {
  /** The term of the leader to which it acknowledged `entry`. */
  readonly leaderTerm: number;
  /** The highest term in which it was sent entries or a snapshot. */
  readonly offeredTerm: number;
}

const nothing: Promises = { term: 0, vote: 0n, entry: undefined, committedIndex: 0, leaderTerm: 0, offeredTerm: 0 };

/** Learns the members' promises from their messages alone, so that it depends on none of the code that stores them. */
export class DiskPromises {
  readonly #safety: RaftSafety;
  readonly #members = new Map<bigint, Promises>();
  /** The highest commit index that the leader of each term has sent. */
  readonly #commits = new Map<number, number>();

  constructor(safety: RaftSafety) {
    this.#safety = safety;
  }

  /** The result does not change with later messages. */
  of(id: bigint): Promised {
    return this.#members.get(id) ?? nothing;
  }

  /** Call this for every message that a member sends, after `RaftSafety` has seen it. */
  see(message: RaftMessage): void {
    const { type, from, to, term, commit, reject } = message;
    if (type === MessageType.MsgApp || type === MessageType.MsgSnap) {
      this.#commits.set(term, Math.max(commit, this.#commits.get(term) ?? 0));
      this.#votes(from, term, from);
      this.#offers(to, term);
    } else if (type === MessageType.MsgVoteResp && !reject) this.#votes(from, term, to);
    else if (type === MessageType.MsgAppResp && !reject) this.#acknowledges(message);
  }

  #votes(id: bigint, term: number, vote: bigint): void {
    const known = this.#members.get(id) ?? nothing;
    if (term > known.term || (term === known.term && known.vote === 0n))
      this.#members.set(id, { ...known, term, vote });
  }

  #offers(id: bigint, offeredTerm: number): void {
    const known = this.#members.get(id) ?? nothing;
    if (offeredTerm <= known.offeredTerm) return;
    const committed = Math.min(known.entry?.index ?? 0, this.#commits.get(known.leaderTerm) ?? 0);
    const committedIndex = Math.max(known.committedIndex, committed);
    this.#members.set(id, { ...known, offeredTerm, committedIndex, entry: undefined });
  }

  #acknowledges({ from, term: leaderTerm, index }: RaftMessage): void {
    // An outdated leader is told the current term with an acknowledgement of nothing.
    if (index === 0) return;
    this.#votes(from, leaderTerm, 0n);
    const known = this.#members.get(from) ?? nothing;
    const term = this.#safety.termInLogOf(leaderTerm, index);
    if (term === undefined || leaderTerm < known.offeredTerm || index <= (known.entry?.index ?? 0)) return;
    this.#members.set(from, { ...known, leaderTerm, entry: { index, term } });
  }
}
