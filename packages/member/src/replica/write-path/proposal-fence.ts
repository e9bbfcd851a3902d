import { mark, type Random } from '@quorate/ports';
import { type Entry, EntryType, MessageType, RaftMessage } from '@quorate/protocol';
import { setProposalId } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import type { Write } from './write.ts';

/** How far this member has applied the log. */
export interface AppliedProgress {
  /** The term of the last entry that this process applied itself. A database may record a term of another cluster. */
  readonly term: number;
  /** The last entry that the state includes although this process never saw it, as after a snapshot. */
  readonly skippedIndex: number;
  /** The highest number among this member's writes that were applied. */
  readonly writeNumber: number;
}

export interface ProposalFenceOptions {
  readonly random: Pick<Random, 'bytes'>;
  /** Oldest first. */
  readonly pendingWrites: () => readonly Write[];
  readonly applied: () => AppliedProgress;
}

/**
 * Ties each proposal to one term, so that a write that was lost with a leader can be proposed again.
 *
 * 1. A forwarded proposal carries its term. Raft ignores messages of earlier terms (paper, section 5.1), and a deposed
 *    leader knows no other leader in its own term to forward it to. However late it arrives, it can therefore only
 *    become an entry of that term.
 * 2. Terms never decrease along the log. Once an entry of a later term is applied, all entries of the proposal's term
 *    that will ever be committed have been applied too.
 * 3. If this member applied each of them itself and the write is still pending, it was not among them.
 *
 * Every release of etcd and Quorate enforces the first rule, and the log holds nothing new. So the fence needs no entry
 * in `newerKinds`, and holds while members are upgraded, downgraded or added.
 */
export class ProposalFence {
  readonly #options: ProposalFenceOptions;
  /** Tells this process's messages from those of other members and of earlier starts. */
  readonly #sender: number;
  #forwarded = 0;
  /** The term of the proposals that may still be applied; 0 if there are none. */
  #openTerm = 0;
  /** The writes that were pending when that term was seen to be over. */
  #undecided: readonly Write[] | undefined;

  constructor(options: ProposalFenceOptions) {
    this.#options = options;
    this.#sender = options.random.bytes(6).reduce((value, byte) => value * 256 + byte, 0);
  }

  /**
   * Proposes entries for the node's current term only.
   *
   * @throws RaftError `PROPOSAL_DROPPED`
   */
  propose(node: RawNode, batch: readonly Uint8Array[]): void {
    const { term } = node;
    if (node.role === 'leader') node.proposeBatch(batch);
    else {
      const entries: Entry[] = [];
      for (const data of batch) entries.push({ type: EntryType.EntryNormal, term: 0, index: 0, data });
      const proposal = RaftMessage.create({ type: MessageType.MsgProp, from: node.id, term, entries });
      setProposalId(proposal, { sender: this.#sender, number: ++this.#forwarded });
      node.step(proposal);
    }
    this.#openTerm = term;
  }

  /**
   * Decides about the proposals of terms before `term`. Returns the writes to propose again, oldest first, or undefined
   * if it is too early to tell. Later writes must wait until then, so that they do not overtake these.
   */
  settle(term: number): readonly Write[] | undefined {
    if (this.#openTerm === 0 || this.#openTerm === term) return nothing;
    const { pendingWrites, applied } = this.#options;
    if (!this.#undecided) {
      this.#undecided = pendingWrites().filter(({ proposedTerm }) => proposedTerm === this.#openTerm);
      const { skippedIndex, writeNumber } = applied();
      if (this.#undecided.some((write) => write.number > writeNumber && write.proposedAfterIndex < skippedIndex)) {
        mark('a term ends after a snapshot that may include a pending write');
      }
    }
    const isOpen = (write: Write) => write.listener !== undefined && this.#isRepeatable(write);
    if (applied().term <= this.#openTerm && this.#undecided.some(isOpen)) return undefined;
    const lost = this.#undecided.filter((write) => isOpen(write) && this.isCertainlyLost(write));
    if (lost.length > 0) mark('a lost write is proposed again');
    for (const write of lost) write.proposedTerm = 0;
    this.#openTerm = 0;
    this.#undecided = undefined;
    return lost;
  }

  /** Whether the write may be proposed again. */
  isCertainlyLost(write: Write): boolean {
    const { proposedTerm } = write;
    const { term } = this.#options.applied();
    return proposedTerm < term && this.#isRepeatable(write);
  }

  /**
   * A membership change is not repeated: it was checked against members that have failed since, and could cost the
   * quorum. Nor is a write that a later one has overtaken, or that a snapshot may include.
   */
  #isRepeatable({ number, kind, proposedTerm, proposedAfterIndex }: Write): boolean {
    if (kind === 'confChange' || proposedTerm === 0) return false;
    const { skippedIndex, writeNumber } = this.#options.applied();
    return number > writeNumber && skippedIndex <= proposedAfterIndex;
  }
}

const nothing: readonly Write[] = [];
