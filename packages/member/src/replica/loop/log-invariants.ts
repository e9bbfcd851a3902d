import { assert } from '@quorate/ports';
import { type Entry, type HardState, MessageType, type RaftMessage } from '@quorate/protocol';
import { none } from '@quorate/raft';
import type { RaftLogWriter } from './raft-log-writer.ts';
import { requireUnfreed } from './received-entries.ts';

interface LogState extends HardState {
  readonly lastIndex: number;
}

/**
 * Stands between the loop and its log, and keeps its own account of what the log has. Checks each append before it is
 * written, and each vote and acknowledgement against what is durable before it is sent.
 */
export class LogInvariants implements RaftLogWriter {
  readonly #log: RaftLogWriter;
  /** With the appends that are still being written. */
  #handedOver: LogState;
  #durable: LogState;
  #broken: Promise<never> | undefined;

  /** `hardState` and `lastIndex` are what was read at the start. */
  constructor(log: RaftLogWriter, { term, vote, commit }: HardState, lastIndex: number) {
    assert(commit <= lastIndex, 'the log that was read has all committed entries');
    this.#log = log;
    this.#handedOver = { term, vote, commit, lastIndex };
    this.#durable = this.#handedOver;
  }

  /** Rejects with an `InvariantError`, and so does every later call, if the append would make the log wrong. */
  append(hardState: HardState | undefined, entries: readonly Entry[]): Promise<void> {
    if (this.#broken) return this.#broken;
    try {
      requireUnfreed(entries);
      this.#handedOver = stateAfter(this.#handedOver, hardState, entries);
    } catch (error) {
      this.#broken = Promise.reject(error);
      return this.#broken;
    }
    const state = this.#handedOver;
    const written = this.#log.append(hardState, entries);
    written.then(() => {
      this.#durable = state;
    }, ignore);
    return written;
  }

  /** Call it before a leader's snapshot is recorded. */
  replaceWithSnapshot(index: number): void {
    assert(index > this.#handedOver.commit, "a leader's snapshot replaces no newer committed entries");
    this.#handedOver = { ...this.#handedOver, lastIndex: index };
  }

  /** Throws an `InvariantError` if a message promises something that a crash could make this member forget. */
  checkPromises(messages: readonly RaftMessage[]): void {
    const durable = this.#durable;
    for (const { type, reject, term, to, index } of messages) {
      // In a later term the member may have changed its vote and its log. Messages without a term take part in neither.
      if (reject || term < durable.term || term === 0) continue;
      if (type === MessageType.MsgVoteResp) {
        assert(term === durable.term && to === durable.vote, 'a vote is durable before it is sent');
      } else if (type === MessageType.MsgAppResp) {
        assert(term === durable.term && index <= durable.lastIndex, 'entries are durable before they are acknowledged');
      }
    }
  }
}

/** The caller of `append` gets the error. */
function ignore(): void {}

function stateAfter(before: LogState, hardState: HardState | undefined, entries: readonly Entry[]): LogState {
  const { term, vote, commit } = hardState ?? before;
  assert(term >= before.term, 'the term never goes back');
  assert(term > before.term || before.vote === none || vote === before.vote, 'a member votes once in a term');
  assert(commit >= before.commit, 'the commit index never goes back');
  const [first] = entries;
  if (first !== undefined) {
    assert(first.index <= before.lastIndex + 1, 'the log has no gap');
    assert(first.index > before.commit, 'a committed entry is never replaced');
  }
  const lastIndex = entries.at(-1)?.index ?? before.lastIndex;
  assert(commit <= lastIndex, 'the log has all committed entries');
  return { term, vote, commit, lastIndex };
}
