import { mark } from '@quorate/ports';
import { emptyBytes, MessageType, type RaftMessage } from '@quorate/protocol';
import { newMessage, none } from '../message/message.ts';
import { jointVote } from '../quorum/quorum.ts';
import type { Progress } from '../tracker/progress.ts';
import type { Replicator } from './replicator.ts';
import type { RoleHost } from './role.ts';

/** A read that waits for a quorum to confirm the leader, with the commit index at the time of the request. */
interface WaitingRead {
  readonly sequence: number;
  readonly index: number;
  readonly request: RaftMessage;
}

/**
 * Maximum number of waiting reads. A leader without a quorum cannot answer any, and without `checkQuorum` it can stay
 * in that state for a long time. Further requests are dropped, which callers must expect of any message.
 */
const waitingReadsMax = 65_536;

/** Bytes of the context in heartbeats that confirm reads: the number of the latest read, big-endian. */
const contextLength = 8;

/**
 * Answers linearizable reads (thesis, section 6.4): records the commit index, confirms with a round of heartbeats that
 * no other leader has been elected, and then responds with that index.
 *
 * Each read gets a number, and heartbeats carry the latest one. The callers' own contexts would not do, because they
 * may not be unique: a late response to an old heartbeat must not confirm a newer read with the same context. A
 * follower that acknowledges a number also confirms all lower ones, because it was still following when they were
 * requested. Each leader starts again at 1, because responses from other terms are ignored.
 */
export class LeaderReads {
  readonly #host: RoleHost;
  readonly #replicator: Replicator;
  #sequence = 0;
  #waiting: WaitingRead[] = [];
  #postponed: RaftMessage[] = [];

  constructor(host: RoleHost, replicator: Replicator) {
    this.#host = host;
    this.#replicator = replicator;
  }

  /** Handles a read request from this node or from a follower. */
  request(request: RaftMessage): void {
    // A leader knows the true commit index only once an entry of its own term is committed. That includes a single
    // voter: after a restart its commit index may be lower than what it had already acknowledged.
    if (this.#hasCommittedInTerm()) this.#start(request);
    else if (this.#postponed.length < waitingReadsMax) this.#postponed.push(request);
  }

  /** Called when the commit index advances. Starts the reads that waited for the first commit of the term. */
  committed(): void {
    if (this.#postponed.length === 0 || !this.#hasCommittedInTerm()) return;
    const postponed = this.#postponed;
    this.#postponed = [];
    for (const request of postponed) this.#start(request);
  }

  #hasCommittedInTerm(): boolean {
    const { ballot, log } = this.#host;
    return log.term(log.committed) === ballot.term;
  }

  #start(request: RaftMessage): void {
    const { id, config, log, tracker } = this.#host;
    const isAlone = tracker.isSingleton() && tracker.configuration.voters.has(id);
    if (isAlone || config.readOnly === 'lease-based') {
      this.#respond(request, log.committed);
      return;
    }
    if (this.#isConfirmedBySender(request)) {
      mark('a read request confirms the leader');
      this.#respond(request, log.committed);
      return;
    }
    if (this.#waiting.length >= waitingReadsMax) return;
    this.#sequence++;
    this.#waiting.push({ sequence: this.#sequence, index: log.committed, request });
    const self = tracker.get(id);
    if (self) self.readAcknowledged = this.#sequence;
    this.#replicator.sendHeartbeats(this.heartbeatContext());
  }

  /**
   * Whether a request needs no heartbeats. Its sender was in this term after the read had begun, and this leader still
   * is. If the two are a quorum, then every election in a later term needs the vote of one of them, so none had been
   * won when the read began. All that was committed by then is therefore within this leader's commit index. It does not
   * matter how late the request arrives, or who has forwarded it: only its sender sets the term.
   */
  #isConfirmedBySender({ from, logTerm }: RaftMessage): boolean {
    const { id, ballot, tracker } = this.#host;
    if (logTerm !== ballot.term || from === none) return false;
    return jointVote(tracker.configuration, new Map<bigint, boolean>().set(id, true).set(from, true)) === 'won';
  }

  /** The context for the next heartbeat; empty if no reads are waiting. */
  heartbeatContext(): Uint8Array {
    if (this.#waiting.length === 0) return emptyBytes;
    const context = new Uint8Array(contextLength);
    new DataView(context.buffer).setBigUint64(0, BigInt(this.#sequence));
    return context;
  }

  /**
   * Handles the context that a follower returned with a heartbeat response. Answers the reads that a quorum has now
   * confirmed.
   */
  acknowledged(progress: Progress, context: Uint8Array): void {
    if (context.length !== contextLength) return;
    const sequence = Number(new DataView(context.buffer, context.byteOffset, contextLength).getBigUint64(0));
    // A number above the latest read cannot be a valid acknowledgement.
    if (sequence <= progress.readAcknowledged || sequence > this.#sequence) return;
    progress.readAcknowledged = sequence;
    if (this.#waiting.length === 0) return;
    const confirmed = this.#host.tracker.confirmedRead();
    const end = this.#waiting.findIndex((read) => read.sequence > confirmed);
    const ready = this.#waiting.splice(0, end < 0 ? this.#waiting.length : end);
    for (const { request, index } of ready) this.#respond(request, index);
  }

  #respond(request: RaftMessage, index: number): void {
    const { id, outbox } = this.#host;
    const [entry] = request.entries;
    if (entry === undefined) return;
    if (request.from === none || request.from === id) {
      outbox.respondToRead(index, entry.data);
      return;
    }
    const response = newMessage(MessageType.MsgReadIndexResp, request.from);
    response.index = index;
    response.entries = request.entries;
    outbox.send(response);
  }
}
