import { mark } from '@quorate/ports';
import { MessageType, type RaftMessage, type RaftSnapshot } from '@quorate/protocol';
import { restoreConfiguration } from '../confchange/changer.ts';
import { newMessage, none } from '../message/message.ts';
import { RaftError } from '../raft-error.ts';
import type { RoleHost } from './role.ts';

/** Replicates the log of its term's leader, and forwards requests that only a leader can handle. */
export class Follower {
  readonly name = 'follower';
  readonly #host: RoleHost;
  #leaderId: bigint;

  constructor(host: RoleHost, leaderId: bigint) {
    this.#host = host;
    this.#leaderId = leaderId;
  }

  /** `none` until the leader of the term is known. */
  get leaderId(): bigint {
    return this.#leaderId;
  }

  /** Handles a message of its term. */
  step(message: RaftMessage): void {
    const { config, outbox } = this.#host;
    switch (message.type) {
      case MessageType.MsgApp:
        this.#hearFrom(message.from);
        this.#appendEntries(message);
        return;
      case MessageType.MsgHeartbeat:
        this.#hearFrom(message.from);
        this.#respondToHeartbeat(message);
        return;
      case MessageType.MsgSnap:
        this.#hearFrom(message.from);
        this.#installSnapshot(message);
        return;
      case MessageType.MsgProp:
        if (this.#leaderId === none || config.disableProposalForwarding) throw new RaftError('PROPOSAL_DROPPED');
        this.#forward(message);
        return;
      case MessageType.MsgTransferLeader:
      case MessageType.MsgReadIndex:
        if (this.#leaderId !== none) this.#forward(message);
        return;
      case MessageType.MsgForgetLeader:
        // With lease-based reads, the leader relies on its followers not to elect another one.
        if (config.readOnly !== 'lease-based') this.#leaderId = none;
        return;
      case MessageType.MsgTimeoutNow:
        // The leader is alive and is handing over, so a pre-election would serve no purpose.
        this.#host.campaign('transfer');
        return;
      case MessageType.MsgReadIndexResp: {
        const [entry] = message.entries;
        if (entry && message.entries.length === 1) outbox.respondToRead(message.index, entry.data);
        return;
      }
    }
  }

  #hearFrom(leaderId: bigint): void {
    this.#host.electionTimer.restart();
    this.#leaderId = leaderId;
  }

  /** Forwards a copy, because the original may be delivered twice and must not change. */
  #forward(message: RaftMessage): void {
    this.#host.outbox.send({ ...message, to: this.#leaderId });
  }

  #appendEntries(message: RaftMessage): void {
    const { log, outbox } = this.#host;
    const response = newMessage(MessageType.MsgAppResp, message.from);
    if (message.index < log.committed) {
      // A late message. Committed entries agree with every leader's log (paper, section 5.4: leader completeness).
      response.index = log.committed;
      outbox.send(response);
      return;
    }
    const lastIndex = log.tryAppend(message.index, message.logTerm, message.entries, message.commit);
    if (lastIndex !== undefined) {
      response.index = lastIndex;
      outbox.send(response);
      return;
    }
    const hint = log.agreementHint(Math.min(message.index, log.lastIndex()), message.logTerm);
    response.index = message.index;
    response.reject = true;
    response.rejectHint = hint.index;
    response.logTerm = hint.term;
    outbox.send(response);
  }

  #respondToHeartbeat(message: RaftMessage): void {
    const { log, outbox } = this.#host;
    log.commitTo(message.commit);
    const response = newMessage(MessageType.MsgHeartbeatResp, message.from);
    response.context = message.context;
    outbox.send(response);
  }

  #installSnapshot(message: RaftMessage): void {
    const { log, outbox } = this.#host;
    const isRestored = message.snapshot !== undefined && this.#restore(message.snapshot);
    const response = newMessage(MessageType.MsgAppResp, message.from);
    response.index = isRestored ? log.lastIndex() : log.committed;
    outbox.send(response);
  }

  /**
   * Replaces log and configuration with those of the snapshot (paper, figure 13), unless the log already includes it.
   */
  #restore(snapshot: RaftSnapshot): boolean {
    const { id, log, tracker } = this.#host;
    const { index, term, confState } = snapshot.metadata;
    if (index <= log.committed) return false;
    // Entries are still being applied. A configuration change among them would be applied again, on top of the
    // snapshot's configuration, which already includes it. The leader will send another snapshot.
    if (log.applying.handedOut > log.applied) return false;
    // A snapshot whose configuration lacks this node was meant for another one.
    const members = [...confState.voters, ...confState.learners, ...confState.votersOutgoing];
    if (!members.includes(id)) return false;
    if (log.matches(index, term)) {
      mark('a snapshot has only entries of the log');
      // The log has these entries. The snapshot only shows that they are committed.
      log.commitTo(index);
      return false;
    }
    mark('a snapshot is accepted');
    if (log.lastIndex() > index) mark('a snapshot replaces a longer log');
    log.restore(snapshot);
    tracker.use(restoreConfiguration(tracker, log.lastIndex(), confState));
    return true;
  }
}
