import { knob } from '@quorate/ports';
import type { ConfChange, HardState } from '@quorate/protocol';
import { type BasicStatus, none, RaftError, type RawNode } from '@quorate/raft';
import { isTooEarlyForConfChange } from './conf-change-turn.ts';
import type { ProposalFence } from './proposal-fence.ts';
import type { Write } from './write.ts';

/**
 * Bytes of proposals in one batch. A follower forwards a batch to the leader as one message, and peers buffer whole
 * messages.
 */
const proposalBatchBytes = knob('proposalBatchBytes', 1024 * 1024, 100);

/** Fails a write: its client has given up, or it was only for the leader of a term, and this member is not that. */
type Refuse = (write: Write, code: 'not-proposed' | 'not-leader') => void;

/**
 * Writes waiting to be proposed: those of this turn, those that were lost with a leader, and those that raft could not
 * accept because there is no leader or leadership is being transferred. A write that has been answered in the meantime,
 * for example with a timeout, is dropped instead of being committed anyway. So is one whose client has given up: it
 * could overwrite what that client has written since.
 */
export class ProposalQueue {
  readonly #fence: Pick<ProposalFence, 'propose' | 'settle'>;
  readonly #refuse: Refuse;
  #queue: Write[] = [];

  constructor(fence: Pick<ProposalFence, 'propose' | 'settle'>, refuse: Refuse) {
    this.#fence = fence;
    this.#refuse = refuse;
  }

  get length(): number {
    return this.#queue.length;
  }

  get writes(): readonly Write[] {
    return this.#queue;
  }

  add(write: Write): void {
    this.#queue.push(write);
  }

  /** Proposes as many writes as raft accepts; the rest stay queued for the next turn. */
  flush(node: RawNode): void {
    const lost = this.#fence.settle(node.term);
    if (lost !== undefined && lost.length > 0) this.#queue = [...lost, ...this.#queue];
    if (this.#queue.length === 0) return;
    for (const write of this.#queue) if (write.listener?.call?.cancelled) this.#refuse(write, 'not-proposed');
    const status = node.basicStatus();
    if (status.leaderId === none || lost === undefined) {
      this.#forgetAnswered();
      return;
    }
    for (const write of this.#queue) if (isTooLate(write, status)) this.#refuse(write, 'not-leader');
    this.#forgetAnswered();
    const queue = this.#queue;
    let done = 0;
    try {
      while (done < queue.length && !(queue[done]?.kind === 'confChange' && isTooEarlyForConfChange(node, 'own'))) {
        done += proposeSome(node, this.#fence, queue, done, status.hardState);
      }
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== 'PROPOSAL_DROPPED') throw error;
    }
    this.#queue = done === queue.length ? [] : queue.slice(done);
  }

  #forgetAnswered(): void {
    if (this.#queue.some(isAnswered)) this.#queue = this.#queue.filter((write) => !isAnswered(write));
  }
}

function isAnswered({ listener }: Write): boolean {
  return listener === undefined;
}

function isTooLate({ term }: Write, { role, hardState }: BasicStatus): boolean {
  return term !== undefined && (role !== 'leader' || hardState.term !== term);
}

/** Proposes the next batch, or the next configuration change; returns the number of writes proposed. */
function proposeSome(
  node: RawNode,
  fence: Pick<ProposalFence, 'propose'>,
  queue: readonly Write[],
  from: number,
  { term, commit }: HardState,
): number {
  const first = queue[from] as Write;
  if (first.kind === 'confChange') {
    node.proposeConfChange(first.request as ConfChange);
    first.proposedTerm = term;
    return 1;
  }
  const batch: Uint8Array[] = [];
  let bytes = 0;
  let to = from;
  for (; to < queue.length; to++) {
    const { kind, data } = queue[to] as Write;
    if (kind === 'confChange' || (bytes > 0 && bytes + data.length > proposalBatchBytes.max)) break;
    batch.push(data);
    bytes += data.length;
  }
  fence.propose(node, batch);
  for (let at = from; at < to; at++) {
    const write = queue[at] as Write;
    write.proposedTerm = term;
    write.proposedAfterIndex = commit;
  }
  return to - from;
}
