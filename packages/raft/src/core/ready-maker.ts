import { assert } from '@quorate/ports';
import { type Entry, type HardState, MessageType, type RaftMessage } from '@quorate/protocol';
import { localAppendThread, localApplyThread, newMessage } from '../message/message.ts';
import type { Raft } from './raft.ts';
import type { Ready, SoftState } from './ready.ts';

/** Collects the work since the last Ready, and keeps track of what was already returned. */
export class ReadyMaker {
  readonly #raft: Raft;
  readonly #isAsync: boolean;
  #softState: SoftState;
  #hardState: HardState;
  /** Messages to this node, to be stepped once the work of the last Ready is done. */
  #advanceSteps: RaftMessage[] = [];

  constructor(raft: Raft) {
    this.#raft = raft;
    this.#isAsync = raft.config.asyncStorageWrites;
    this.#softState = { leaderId: raft.leaderId, role: raft.role };
    this.#hardState = this.#currentHardState();
  }

  hasReady(): boolean {
    const { outbox, log } = this.#raft;
    return (
      !outbox.isEmpty ||
      this.#isSoftStateChanged() ||
      this.#isHardStateChanged() ||
      log.unstable.hasNextEntries() ||
      log.unstable.nextSnapshot() !== undefined ||
      log.hasNextCommitted(this.#allowsUnstable)
    );
  }

  ready(): Ready {
    assert(this.#advanceSteps.length === 0, 'a Ready is advanced before the next one is taken');
    const raft = this.#raft;
    const { log, outbox } = raft;
    const entries = log.unstable.nextEntries();
    const hardState = this.#isHardStateChanged() ? this.#currentHardState() : undefined;
    const ready: Ready = {
      softState: this.#isSoftStateChanged() ? { leaderId: raft.leaderId, role: raft.role } : undefined,
      hardState,
      readStates: outbox.takeReadStates(),
      entries,
      snapshot: log.unstable.nextSnapshot(),
      committedEntries: log.nextCommitted(this.#allowsUnstable),
      messages: outbox.takeMessages(),
      mustSync: entries.length > 0 || this.#isPromiseChanged(),
    };
    const promises = outbox.takePromises();
    if (this.#isAsync) this.#queueStorageWork(ready, promises);
    else this.#queueAdvance(ready, promises);
    this.#accept(ready);
    return ready;
  }

  takeAdvanceSteps(): RaftMessage[] {
    const steps = this.#advanceSteps;
    this.#advanceSteps = [];
    return steps;
  }

  /** A leader waits for its own disk, which keeps it from accepting more than it can store. */
  get #allowsUnstable(): boolean {
    return !this.#isAsync || (this.#raft.config.applyUnstable && this.#raft.leader === undefined);
  }

  #isSoftStateChanged(): boolean {
    return this.#softState.role !== this.#raft.role || this.#softState.leaderId !== this.#raft.leaderId;
  }

  #isHardStateChanged(): boolean {
    return this.#hardState.commit !== this.#raft.log.committed || this.#isPromiseChanged();
  }

  /**
   * Whether term or vote has changed. Unlike the commit index, which a node learns again, they must survive a crash.
   */
  #isPromiseChanged(): boolean {
    const { ballot } = this.#raft;
    return this.#hardState.term !== ballot.term || this.#hardState.vote !== ballot.vote;
  }

  #currentHardState(): HardState {
    const { ballot, log } = this.#raft;
    return { term: ballot.term, vote: ballot.vote, commit: log.committed };
  }

  #accept(ready: Ready): void {
    const { log } = this.#raft;
    if (ready.softState) this.#softState = ready.softState;
    if (ready.hardState) this.#hardState = ready.hardState;
    log.unstable.accept();
    log.acceptCommitted(ready.committedEntries, this.#allowsUnstable);
  }

  /**
   * Without asynchronous writes, the driver stores a Ready before it sends the messages, so promises to other nodes can
   * be sent with them. Those to this node wait for `advance`.
   */
  #queueAdvance(ready: Ready, promises: RaftMessage[]): void {
    for (const message of promises) {
      if (message.to === this.#raft.id) this.#advanceSteps.push(message);
      else ready.messages.push(message);
    }
    if (this.#needsAppendResponse(ready)) this.#advanceSteps.push(this.#appendResponse(ready));
    if (ready.committedEntries.length > 0) this.#advanceSteps.push(this.#applyResponse(ready.committedEntries));
  }

  #queueStorageWork(ready: Ready, promises: RaftMessage[]): void {
    if (ready.entries.length > 0 || ready.hardState || ready.snapshot || promises.length > 0) {
      ready.messages.push(this.#appendWork(ready, promises));
    }
    if (ready.committedEntries.length > 0) ready.messages.push(this.#applyWork(ready.committedEntries));
  }

  #appendWork(ready: Ready, responses: RaftMessage[]): RaftMessage {
    const work = newMessage(MessageType.MsgStorageAppend, localAppendThread);
    work.from = this.#raft.id;
    work.entries = ready.entries;
    if (ready.hardState) {
      work.term = ready.hardState.term;
      work.vote = ready.hardState.vote;
      work.commit = ready.hardState.commit;
    }
    work.snapshot = ready.snapshot;
    work.responses = responses;
    if (this.#needsAppendResponse(ready)) responses.push(this.#appendResponse(ready));
    return work;
  }

  #applyWork(entries: Entry[]): RaftMessage {
    const work = newMessage(MessageType.MsgStorageApply, localApplyThread);
    work.from = this.#raft.id;
    work.entries = entries;
    work.responses = [this.#applyResponse(entries)];
    return work;
  }

  /**
   * Whether raft needs a response when the write is done. That includes a Ready without entries while older entries are
   * still being written. If the term has changed since, the older write's response is ignored, and this one, in the
   * current term, replaces it.
   */
  #needsAppendResponse(ready: Ready): boolean {
    return this.#raft.log.unstable.hasEntries || ready.snapshot !== undefined;
  }

  /**
   * The response that reports the log as stored up to its current end. It contains the node's term, and is ignored if
   * the term has changed by then. The index and term of the last entry are not enough, because entries may have been
   * overwritten and restored in between (a → b → a).
   */
  #appendResponse(ready: Ready): RaftMessage {
    const { id, term, log } = this.#raft;
    const response = newMessage(MessageType.MsgStorageAppendResp, id);
    response.from = localAppendThread;
    response.term = term;
    if (log.unstable.hasEntries) {
      response.index = log.lastIndex();
      response.logTerm = log.lastTerm();
    }
    response.snapshot = ready.snapshot;
    return response;
  }

  #applyResponse(entries: Entry[]): RaftMessage {
    const response = newMessage(MessageType.MsgStorageApplyResp, this.#raft.id);
    response.from = localApplyThread;
    response.entries = entries;
    return response;
  }
}
