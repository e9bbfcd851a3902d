import { MessageType, type RaftMessage } from '@quorate/protocol';
import { newMessage, none } from '../message/message.ts';
import { jointVote } from '../quorum/quorum.ts';
import { RaftError } from '../raft-error.ts';
import { allVoters } from '../tracker/configuration.ts';
import type { CampaignKind, RoleHost } from './role.ts';

/** The context of vote requests in a transfer of leadership, as etcd writes it. */
const transferContext = new TextEncoder().encode('CampaignTransfer');

/** Whether a vote is requested for a transfer of leadership. */
export function isTransfer(request: RaftMessage): boolean {
  const { context } = request;
  return context.length === transferContext.length && transferContext.every((byte, at) => byte === context[at]);
}

/**
 * Requests votes (paper, section 5.2). A pre-candidate only asks whether it would get them (thesis, section 9.6) and
 * stays in its term until a quorum says yes.
 */
export class Candidate {
  readonly name: 'pre-candidate' | 'candidate';
  /** A candidate knows no leader in its term. */
  readonly leaderId = none;
  readonly #host: RoleHost;
  readonly #kind: CampaignKind;
  readonly #votes = new Map<bigint, boolean>();

  constructor(host: RoleHost, kind: CampaignKind) {
    this.name = kind === 'pre-election' ? 'pre-candidate' : 'candidate';
    this.#host = host;
    this.#kind = kind;
  }

  requestVotes(): void {
    const { id: ownId, ballot, log, outbox, tracker } = this.#host;
    const isPre = this.name === 'pre-candidate';
    const term = isPre ? ballot.term + 1 : ballot.term;
    const lastIndex = log.lastIndex();
    const lastTerm = log.lastTerm();
    for (const id of allVoters(tracker.configuration)) {
      if (id === ownId) {
        // Its own vote counts once it is on disk, like any other.
        const own = newMessage(isPre ? MessageType.MsgPreVoteResp : MessageType.MsgVoteResp, id);
        own.term = term;
        outbox.send(own);
        continue;
      }
      const request = newMessage(isPre ? MessageType.MsgPreVote : MessageType.MsgVote, id);
      request.term = term;
      request.index = lastIndex;
      request.logTerm = lastTerm;
      if (this.#kind === 'transfer') request.context = transferContext;
      outbox.send(request);
    }
  }

  /** Handles a message of its term. */
  step(message: RaftMessage): void {
    switch (message.type) {
      case MessageType.MsgProp:
        throw new RaftError('PROPOSAL_DROPPED');
      case MessageType.MsgApp:
      case MessageType.MsgHeartbeat:
      case MessageType.MsgSnap:
        // Another node was elected in this term (paper, section 5.2).
        this.#host.becomeFollower(message.term, message.from);
        this.#host.step(message);
        return;
      case MessageType.MsgPreVoteResp:
        // A pre-vote that was granted for the current term is a late response to an earlier pre-election.
        if (this.name === 'pre-candidate' && (message.reject || message.term > this.#host.ballot.term)) {
          this.#countVote(message);
        }
        return;
      case MessageType.MsgVoteResp:
        if (this.name === 'candidate') this.#countVote(message);
        return;
    }
  }

  #countVote(response: RaftMessage): void {
    const { id, ballot, tracker } = this.#host;
    // Only a node's first vote counts.
    if (!this.#votes.has(response.from)) this.#votes.set(response.from, !response.reject);
    const result = jointVote(tracker.configuration, this.#votes);
    if (result === 'lost') {
      this.#host.becomeFollower(ballot.term, none);
    } else if (result === 'won') {
      // With asynchronous storage writes a quorum may vote before this node's own vote is on disk. If it became leader
      // at once and then crashed, it could be elected again in the same term and replace entries that it had already
      // sent. Besides, a node that cannot write its vote has a stalled disk, and should not keep the others from
      // electing another leader.
      if (!this.#votes.has(id)) return;
      if (this.name === 'pre-candidate') this.#host.becomeCandidate('election');
      else this.#host.becomeLeader();
    }
  }
}
