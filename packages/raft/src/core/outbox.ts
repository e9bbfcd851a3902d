import { assert } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import { newMessage, none } from '../message/message.ts';
import type { Ballot } from './ballot.ts';
import type { ReadState } from './ready.ts';

/** Whether the message promises something that must be on disk before it is sent: a vote, or stored entries. */
function isPromise(type: MessageType): boolean {
  return type === MessageType.MsgAppResp || type === MessageType.MsgVoteResp || type === MessageType.MsgPreVoteResp;
}

function isElectionMessage(type: MessageType): boolean {
  return (
    type === MessageType.MsgVote ||
    type === MessageType.MsgVoteResp ||
    type === MessageType.MsgPreVote ||
    type === MessageType.MsgPreVoteResp
  );
}

/** Whether the message is forwarded to the leader unchanged, whatever its term. */
function isForwarded(type: MessageType): boolean {
  return type === MessageType.MsgProp || type === MessageType.MsgReadIndex;
}

/** A node's output since its last Ready: messages and responses to reads. */
export class Outbox {
  readonly #id: bigint;
  readonly #ballot: Ballot;
  #messages: RaftMessage[] = [];
  #promises: RaftMessage[] = [];
  #readStates: ReadState[] = [];

  constructor(id: bigint, ballot: Ballot) {
    this.#id = id;
    this.#ballot = ballot;
  }

  get isEmpty(): boolean {
    return this.#messages.length === 0 && this.#promises.length === 0 && this.#readStates.length === 0;
  }

  /**
   * Queues a message from this node in its current term. Election messages already contain the term that they refer to.
   */
  send(message: RaftMessage): void {
    const { type } = message;
    if (message.from === none) message.from = this.#id;
    if (isElectionMessage(type)) {
      assert(message.term > 0, 'election messages carry the term that they are about');
    } else if (!isForwarded(type)) {
      message.term = this.#ballot.term;
    }
    if (isPromise(type)) {
      this.#promises.push(message);
      return;
    }
    assert(message.to !== this.#id, 'a node sends only promises to itself');
    this.#messages.push(message);
  }

  /** Queues a message that has no fields besides its type. */
  sendPlain(type: MessageType, to: bigint): void {
    this.send(newMessage(type, to));
  }

  /** Queues the response to a read requested on this node. */
  respondToRead(index: number, context: Uint8Array): void {
    this.#readStates.push({ index, context });
  }

  /** Removes and returns the messages that can be sent at once. */
  takeMessages(): RaftMessage[] {
    const messages = this.#messages;
    this.#messages = [];
    return messages;
  }

  /**
   * Removes and returns the messages that must wait until everything before them is on disk. Those addressed to this
   * node are then stepped, the others sent.
   */
  takePromises(): RaftMessage[] {
    const promises = this.#promises;
    this.#promises = [];
    return promises;
  }

  takeReadStates(): ReadState[] {
    const readStates = this.#readStates;
    if (readStates.length > 0) this.#readStates = [];
    return readStates;
  }
}
