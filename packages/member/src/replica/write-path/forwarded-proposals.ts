import { mark } from '@quorate/ports';
import type { RaftMessage } from '@quorate/protocol';
import { type ProposalId, proposalIdIn } from '@quorate/protocol/conventions';
import { isConfChange, RaftError, type RawNode } from '@quorate/raft';
import type { MemberOptions } from '../member-options.ts';
import { isTooEarlyForConfChange } from './conf-change-turn.ts';

/** Bytes of proposals that may wait: about a second of a busy cluster's writes, which is what a transfer may take. */
const waitingBytesMax = 16 * 1024 * 1024;

/** Approximate memory of a waiting entry besides its data. */
const entryOverheadBytes = 256;

/** A message that so many later ones have overtaken cannot be told from a duplicate, and may be dropped. */
const overtakenMax = 1024;

/** Processes whose messages are remembered. No message stays in the network while members start this often. */
const sendersMax = 256;

interface Sender {
  /** The highest message number that fell on each of `overtakenMax` slots. */
  readonly seen: Float64Array;
  heardMs: number;
}

interface Waiting {
  readonly message: RaftMessage;
  readonly arrivedMs: number;
  /** The term in which a membership change began to wait for its turn. It is not passed on to a later leader. */
  readonly heldInTerm?: number;
}

export type ForwardedProposalsOptions = Pick<MemberOptions, 'clock' | 'electionMs'>;

/**
 * Proposals that other members have forwarded. Each reaches raft at most once. They wait while raft refuses them, as it
 * does during a transfer of leadership: if the transfer fails, no new term tells their senders to propose them again.
 * If it succeeds, raft drops those that carry a term, and forwards those of etcd.
 */
export class ForwardedProposals {
  readonly #options: ForwardedProposalsOptions;
  readonly #senders = new Map<number, Sender>();
  #waiting: Waiting[] = [];

  constructor(options: ForwardedProposalsOptions) {
    this.#options = options;
  }

  add(message: RaftMessage): void {
    const arrivedMs = this.#options.clock.monotonicMs();
    const id = proposalIdIn(message);
    if (!id || !this.#isDuplicate(id, arrivedMs)) this.#waiting.push({ message, arrivedMs });
  }

  /** Hands raft as many proposals as it accepts. */
  flush(node: RawNode): void {
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    const early: Waiting[] = [];
    let done = 0;
    try {
      for (const each of waiting) {
        const { message, heldInTerm } = each;
        if (heldInTerm === undefined || heldInTerm === node.term) {
          const isEarly = message.entries.some(isConfChange) && isTooEarlyForConfChange(node, 'forwarded');
          if (isEarly && heldInTerm === undefined) mark('a forwarded change of members waits');
          if (!isEarly && early.length > 0) mark('a forwarded write passes a change of members');
          if (isEarly) early.push({ ...each, heldInTerm: node.term });
          else node.step(message);
        }
        done++;
      }
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
    }
    this.#waiting = early.length === 0 && done === waiting.length ? [] : this.#kept([...early, ...waiting.slice(done)]);
  }

  /** Raft gives up a transfer after one election timeout, and a leader may try two successors in a row. */
  #kept(waiting: readonly Waiting[]): Waiting[] {
    const { clock, electionMs } = this.#options;
    const sinceMs = clock.monotonicMs() - 3 * electionMs;
    let bytes = 0;
    return waiting.filter(({ message, arrivedMs }) => {
      if (arrivedMs < sinceMs) return false;
      for (const { data } of message.entries) bytes += data.length + entryOverheadBytes;
      return bytes <= waitingBytesMax;
    });
  }

  #isDuplicate({ sender: id, number }: ProposalId, nowMs: number): boolean {
    const sender = this.#senders.get(id) ?? this.#addSender(id);
    sender.heardMs = nowMs;
    const slot = number % overtakenMax;
    if ((sender.seen[slot] as number) >= number) return true;
    sender.seen[slot] = number;
    return false;
  }

  #addSender(id: number): Sender {
    if (this.#senders.size >= sendersMax) {
      const [quietest] = [...this.#senders].reduce((a, b) => (b[1].heardMs < a[1].heardMs ? b : a));
      this.#senders.delete(quietest);
    }
    const sender = { seen: new Float64Array(overtakenMax), heardMs: 0 };
    this.#senders.set(id, sender);
    return sender;
  }
}
