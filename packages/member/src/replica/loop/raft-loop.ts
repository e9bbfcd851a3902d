import { assert, type Clock, type Failpoints, mark, type Timer } from '@quorate/ports';
import {
  type Entry,
  EntryType,
  type HardState,
  MessageType,
  type RaftMessage,
  type RaftSnapshot,
} from '@quorate/protocol';
import {
  isLocalThread,
  localAppendThread,
  type MemoryStorage,
  payloadSizeOfAll,
  RaftError,
  type RawNode,
  type ReadState,
  type Ready,
  type SoftState,
} from '@quorate/raft';
import { limits, type Sharing } from '@quorate/scheduler';
import type { MemberOptions } from '../member-options.ts';
import { AppendQueue, hardStateOf } from './append-queue.ts';
import { ApplyQueue } from './apply-queue.ts';
import { Hedge } from './hedge.ts';
import { LogInvariants } from './log-invariants.ts';
import { type LogWithFailpoints, logWithFailpoints, type RaftLogWriter } from './raft-log-writer.ts';
import { RaftSender } from './raft-sender.ts';
import { ReceivedEntries, requireUnfreed } from './received-entries.ts';

/** Receives the work that the loop gets from raft. */
export interface RaftLoopDelegate {
  /** Called when all input of a turn has arrived: hands the queued proposals and reads to raft. */
  gather(node: RawNode): void;
  /**
   * Applies committed entries, in order and synchronously. Returns false if some are left for a later turn: then it is
   * called again with the same entries.
   */
  applyEntries(entries: readonly Entry[]): boolean;
  /** Undefined if these entries can be applied; otherwise resolves when to check again. */
  roomToApply(entries: readonly Entry[]): Promise<void> | undefined;
  /** Records in the log that a received snapshot replaces all entries up to it; resolves when the record is durable. */
  recordSnapshot(snapshot: RaftSnapshot): Promise<void>;
  /** Replaces the whole state with a recorded snapshot; resolves when this is durable. */
  installSnapshot(snapshot: RaftSnapshot): Promise<void>;
  /** The read with this context may run once this index is applied. */
  readState(context: Uint8Array, index: number): void;
  /** The leader or this member's role changed. */
  softStateChanged(state: SoftState): void;
  /** Messages for other members, none of them MsgSnap. It only borrows the data of their entries. */
  send(messages: readonly RaftMessage[]): void;
  sendSnapshot(message: RaftMessage): void;
  /** The member cannot continue, because writing the log failed or an invariant was violated. */
  fail(error: unknown): void;
}

export interface RaftLoopOptions extends Pick<MemberOptions, 'clock' | 'failpoints'> {
  readonly node: RawNode;
  readonly storage: MemoryStorage;
  readonly log: RaftLogWriter;
  readonly sharing: Sharing;
  /** One tick of raft, in milliseconds (`--heartbeat-interval`). */
  readonly tickMs: number;
}

/**
 * Drives a raft node with asynchronous storage writes (thesis section 10.2). Everything that arrives in a turn of the
 * event loop is processed as one batch. Appends go to the log, which syncs one batch while the next one gathers.
 * Whatever depends on an append (acknowledgements, votes, the node's own progress) is delivered once the append is
 * durable. Committed entries are applied at once, on a follower even before its own log has them, but only for one tick
 * after the oldest entry that is still missing there.
 */
export class RaftLoop {
  readonly #node: RawNode;
  readonly #storage: MemoryStorage;
  readonly #invariants: LogInvariants;
  readonly #log: LogWithFailpoints;
  readonly #clock: Clock;
  readonly #sharing: Sharing;
  readonly #tickMs: number;
  /** Set by `start`. */
  #delegate!: RaftLoopDelegate;
  readonly #failpoints: Failpoints | undefined;
  readonly #applying: ApplyQueue;
  readonly #appending: AppendQueue;
  readonly #hedge: Hedge;
  readonly #received = new ReceivedEntries();
  readonly #sender: RaftSender;
  #hardState: HardState;
  /** The commit index of the last append that has finished. */
  #loggedCommit: number;
  #reportedCommit = 0;
  #isStarted = false;
  #tickTimer: Timer | undefined;
  #ticksToSkip = 0;
  #turnScheduled = false;
  #inTurn = false;
  #stopped = false;
  /** Appends waiting until a snapshot before them is installed; undefined if none is being installed. */
  #behindSnapshot: RaftMessage[] | undefined;
  /** Resolves when the last snapshot is installed, or its installation was given up. */
  #lastInstallation: Promise<void> = Promise.resolve();
  /** Bytes of the entries that raft has handed over and the log has not written. */
  #unwrittenBytes = 0;

  constructor(options: RaftLoopOptions) {
    this.#node = options.node;
    this.#hardState = options.node.basicStatus().hardState;
    this.#loggedCommit = this.#hardState.commit;
    this.#storage = options.storage;
    this.#storage.packsUpTo = 0;
    const { failpoints, storage } = options;
    this.#failpoints = failpoints;
    this.#invariants = new LogInvariants(options.log, storage.initialState().hardState, storage.lastIndex());
    this.#log = failpoints ? logWithFailpoints(this.#invariants, failpoints) : this.#invariants;
    this.#clock = options.clock;
    this.#tickMs = options.tickMs;
    this.#sharing = options.sharing;
    this.#applying = new ApplyQueue({
      apply: (entries) => this.#stopped || this.#applyOrFail(entries),
      turns: this.#sharing.turns,
      room: (entries) => this.#roomToApply(entries),
      failpoints,
    });
    this.#appending = new AppendQueue({
      log: this.#log,
      clock: options.clock,
      hardState: this.#hardState,
      appended: (append) => this.#appended(append),
      fail: (error) => this.#fail(error),
    });
    this.#sender = new RaftSender({
      failpoints,
      log: this.#log,
      node: options.node,
      isStopped: () => this.#stopped,
      send: (messages) => this.#delegate.send(messages),
    });
    this.#hedge = new Hedge(options.node, options.clock, () => this.turn());
  }

  /** Starts ticking, and passes the work that raft has to the delegate. */
  start(delegate: RaftLoopDelegate): void {
    this.#delegate = delegate;
    this.#isStarted = true;
    this.#scheduleTick();
    this.schedule();
  }

  /** Stops all work; resolves when the last append has finished and no snapshot is being installed. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#tickTimer?.cancel();
    this.#hedge.stop();
    await this.#appending.flush().catch(() => {});
    await this.#lastInstallation;
  }

  get isStarted(): boolean {
    return this.#isStarted;
  }

  get isStopped(): boolean {
    return this.#stopped;
  }

  /** The current raft term. */
  get term(): number {
    return this.#hardState.term;
  }

  /** The last entry known to be committed. */
  get committedIndex(): number {
    return this.#hardState.commit;
  }

  /** The last entry that is both committed and synced to this member's log. */
  get loggedCommit(): number {
    return this.#loggedCommit;
  }

  /**
   * The commit index for operators, who choose by it which member to recover a cluster from. While the log hangs, it
   * stops with the applied index.
   */
  reportedCommit(appliedIndex: number): number {
    const commit = this.#isLogOverdue ? appliedIndex : this.#node.committedIndex;
    this.#reportedCommit = Math.max(this.#reportedCommit, commit);
    return this.#reportedCommit;
  }

  get #isLogOverdue(): boolean {
    return this.#appending.unwrittenMs > this.#tickMs;
  }

  /** For how long the log has had something to write and finished nothing, in milliseconds. */
  get logStalledMs(): number {
    return this.#appending.stalledMs;
  }

  /**
   * Hands the log everything that was deferred, including the commit index. Resolves when it has the entries up to
   * `index` on disk; undefined if it has them already. The database must not become durable before that.
   */
  writeAhead(index: number): Promise<void> | undefined {
    return this.#appending.flushThrough(index);
  }

  /** Schedules a turn after the input that has already arrived. */
  schedule(): void {
    if (this.#turnScheduled || this.#stopped) return;
    this.#turnScheduled = true;
    this.#sharing.turns.urgent(() => {
      this.#turnScheduled = false;
      this.turn();
    });
  }

  /**
   * Passes a message from another member to raft. Messages that raft refuses are dropped, as if the network had lost
   * them.
   */
  receive(message: RaftMessage): void {
    if (this.#stopped || (message.entries.length > 0 && this.#isTooFarBehind(message))) return;
    this.#appending.received(message, this.#node.committedIndex);
    this.#step(message);
    this.schedule();
  }

  #isTooFarBehind({ type }: RaftMessage): boolean {
    if (type !== MessageType.MsgApp) return false;
    if (this.#unwrittenBytes > this.#sharing.bytesMax(limits.unwritten)) return true;
    const { appliedIndex, hardState } = this.#node.basicStatus();
    const unappliedBytes = this.#storage.bytesAfter(appliedIndex) - this.#storage.bytesAfter(hardState.commit);
    return unappliedBytes > this.#sharing.bytesMax(limits.unapplied);
  }

  /** Runs raft until it has no more work. */
  turn(): void {
    if (this.#inTurn || this.#stopped || !this.#isStarted) return;
    this.#inTurn = true;
    try {
      this.#delegate.gather(this.#node);
      while (!this.#stopped && this.#node.hasReady()) this.#handle(this.#node.ready());
      this.#hedge.watch();
      // Only now has raft no message left that could refer to them.
      if (this.#stopped || this.#sender.isHolding) return;
      this.#received.freeThrough(Math.min(this.#node.stableIndex, this.#storage.packedIndex));
    } catch (error) {
      this.#fail(error);
    } finally {
      this.#inTurn = false;
    }
  }

  /** Stops raft's time until the next heartbeat is overdue. */
  skipTicks(): void {
    this.#ticksToSkip = 2;
  }

  #scheduleTick(): void {
    this.#tickTimer = this.#clock.setTimer(this.#tickMs, () => {
      if (this.#stopped) return;
      void this.#appending.flush();
      if (this.#ticksToSkip > 0) this.#ticksToSkip--;
      else this.#node.tick();
      this.#hedge.ticked(this.#tickMs);
      this.#scheduleTick();
      this.turn();
    });
  }

  #step(message: RaftMessage): void {
    try {
      this.#node.step(message);
    } catch (error) {
      // Messages from unknown members, and forwarded proposals without a leader, count as lost.
      if (!(error instanceof RaftError)) this.#fail(error);
    }
  }

  #handle(ready: Ready): void {
    if (this.#behindSnapshot && this.#node.term > this.term) mark('the term changes while a snapshot is installed');
    if (ready.hardState) this.#hardState = ready.hardState;
    if (ready.softState) this.#delegate.softStateChanged(ready.softState);
    if (ready.readStates.length > 0) this.#confirmReads(ready.readStates);
    const outgoing: RaftMessage[] = [];
    const local: RaftMessage[] = [];
    for (const message of ready.messages) this.#route(message, outgoing, local);
    this.#invariants.checkPromises(outgoing);
    // A leader reaches all failpoints even if it has nobody to send to or nothing to append, as in etcd.
    const reachesAll = this.#failpoints !== undefined && this.#sender.isLeader;
    // Sent first, so that the other members write the entries at the same time as this one. Applying a removal stops
    // all messages to the removed member, so the one that tells it of the removal must be sent before.
    if (outgoing.length > 0 || reachesAll) this.#sender.send(outgoing);
    if (reachesAll && !local.some(({ to }) => to === localAppendThread)) {
      this.#log.passFailpoints?.().catch((error) => this.#fail(error));
    }
    for (const message of local) {
      if (message.to === localAppendThread) {
        this.#unwrittenBytes += payloadSizeOfAll(message.entries);
        this.#append(message);
      } else this.#apply(message);
    }
  }

  #confirmReads(reads: readonly ReadState[]): void {
    const confirm = () => {
      for (const { context, index } of reads) this.#delegate.readState(context, index);
    };
    // As in etcd, nobody learns the result of a read while the member waits at a failpoint around an append.
    if (this.#log.held) this.#log.held.then(() => this.#stopped || confirm()).catch(() => {});
    else confirm();
  }

  #route(message: RaftMessage, outgoing: RaftMessage[], local: RaftMessage[]): void {
    if (isLocalThread(message.to)) local.push(message);
    else if (message.type === MessageType.MsgSnap) this.#delegate.sendSnapshot(message);
    else outgoing.push(message);
  }

  /** A change of members is applied, and so acknowledged, only when a crash cannot make this member forget it. */
  #roomToApply(entries: readonly Entry[]): Promise<void> | undefined {
    if (this.#stopped) return undefined;
    const isTooEarly = entries.some(({ type, index }) => type !== EntryType.EntryNormal && index > this.#loggedCommit);
    if (isTooEarly) return this.#appending.flush();
    const written = this.#isLogOverdue ? this.writeAhead(entries.at(-1)?.index ?? 0) : undefined;
    return written ?? this.#delegate.roomToApply(entries);
  }

  #apply({ entries, responses }: RaftMessage): void {
    assert((entries.at(-1)?.index ?? 0) <= this.#hardState.commit, 'only committed entries are applied');
    const applied = () => {
      this.#received.applied(entries);
      this.#storage.packsUpTo = entries.at(-1)?.index ?? this.#storage.packsUpTo;
      for (const response of responses) this.#step(response);
    };
    if (this.#applying.applyNow(entries)) {
      applied();
      return;
    }
    this.#applying.add(entries).then(
      () => {
        if (this.#stopped) return;
        applied();
        this.schedule();
      },
      (error) => this.#fail(error),
    );
  }

  /** Fails at once: before a rejection arrives, a commit that has waited could store half of the entry. */
  #applyOrFail(entries: readonly Entry[]): boolean {
    try {
      requireUnfreed(entries);
      return this.#delegate.applyEntries(entries);
    } catch (error) {
      this.#fail(error);
      throw error;
    }
  }

  #append(message: RaftMessage): void {
    if (this.#behindSnapshot) {
      mark('an append waits for a snapshot');
      this.#behindSnapshot.push(message);
    } else if (message.snapshot) {
      if (message.entries.length > 0) mark('a snapshot arrives together with entries');
      this.#behindSnapshot = [];
      this.#lastInstallation = this.#installThenAppend(message, message.snapshot);
    } else {
      this.#appending.add(message);
    }
  }

  #appended(message: RaftMessage): void {
    this.#unwrittenBytes -= payloadSizeOfAll(message.entries);
    try {
      const hardState = hardStateOf(message);
      if (hardState) {
        this.#storage.setHardState(hardState);
        this.#loggedCommit = Math.max(this.#loggedCommit, hardState.commit);
      }
      requireUnfreed(message.entries);
      this.#storage.append(message.entries);
      this.#invariants.checkPromises(message.responses);
    } catch (error) {
      this.#fail(error);
      return;
    }
    // Only now, because a snapshot that is being created needs the entries that it covers in the storage.
    if (this.#stopped) return;
    this.#deliver(message.responses);
    this.turn();
  }

  /** Messages that depended on the append, to this node or to others. */
  #deliver(responses: readonly RaftMessage[]): void {
    const outgoing: RaftMessage[] = [];
    const id = this.#node.basicStatus().id;
    for (const response of responses) {
      if (response.to === id) this.#step(response);
      else outgoing.push(response);
    }
    if (outgoing.length > 0) this.#sender.send(outgoing);
  }

  async #installThenAppend(message: RaftMessage, snapshot: RaftSnapshot): Promise<void> {
    try {
      await this.#appending.flush();
      this.#invariants.replaceWithSnapshot(snapshot.metadata.index);
      await this.#delegate.recordSnapshot(snapshot);
      const hardState = hardStateOf(message);
      // If the write of the entries tears, the snapshot that they follow must count, or etcd cannot read the log.
      if (hardState && message.entries.length > 0) {
        await this.#log.append({ ...hardState, commit: snapshot.metadata.index }, []);
      }
      // A snapshot record beyond the stored commit index does not count, so without this a crash would leave a database
      // ahead of its log.
      await this.#log.append(hardState, message.entries);
      await this.#applying.idle();
      // The next start completes the installation.
      if (this.#stopped) return;
      await this.#delegate.installSnapshot(snapshot);
      if (this.#stopped) return;
      await this.#failpoints?.hit('raftBeforeApplySnap');
      this.#storage.applySnapshot(snapshot);
      await this.#failpoints?.hit('raftAfterApplySnap');
      // The segments that the snapshot covers are released with the member's next own snapshot.
      await this.#failpoints?.hit('raftAfterWALRelease');
    } catch (error) {
      this.#fail(error);
      return;
    }
    const waiting = this.#behindSnapshot ?? [];
    this.#behindSnapshot = undefined;
    // First, because `#appended` runs a turn, whose appends and acknowledgements must not overtake these.
    for (const next of waiting) this.#append(next);
    this.#appended(message);
  }

  #fail(error: unknown): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#tickTimer?.cancel();
    this.#hedge.stop();
    this.#delegate.fail(error);
  }
}
