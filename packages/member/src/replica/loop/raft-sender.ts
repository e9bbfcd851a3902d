import type { Failpoints } from '@quorate/ports';
import type { RaftMessage } from '@quorate/protocol';
import type { RawNode } from '@quorate/raft';
import type { RaftLogWriter } from './raft-log-writer.ts';
import { requireUnfreed } from './received-entries.ts';

export interface RaftSenderOptions {
  readonly failpoints: Failpoints | undefined;
  readonly log: RaftLogWriter;
  readonly node: RawNode;
  readonly isStopped: () => boolean;
  readonly send: (messages: readonly RaftMessage[]) => void;
}

/** Sends raft's messages: at once, unless a failpoint delays them. */
export class RaftSender {
  readonly #options: RaftSenderOptions;
  #heldSends = 0;

  constructor(options: RaftSenderOptions) {
    this.#options = options;
  }

  /** Whether messages wait, and still need their entries. */
  get isHolding(): boolean {
    return this.#heldSends > 0;
  }

  get isLeader(): boolean {
    const { id, leaderId } = this.#options.node.basicStatus();
    return id === leaderId;
  }

  send(messages: readonly RaftMessage[]): void {
    const { failpoints, log, isStopped } = this.#options;
    const isLeader = failpoints !== undefined && this.isLeader;
    const hit = failpoints?.hit(isLeader ? 'raftBeforeLeaderSend' : 'raftBeforeFollowerSend');
    // As in etcd, a leader sends nothing while it waits there, so the others elect another one.
    const held = isLeader && log.held ? Promise.all([log.held, hit]) : hit;
    if (messages.length === 0) held?.catch(() => {});
    else if (held === undefined) this.#sendNow(messages);
    else {
      this.#heldSends++;
      // A failing failpoint drops the messages, like the network.
      void held
        .then(() => isStopped() || this.#sendNow(messages))
        .catch(() => {})
        .finally(() => this.#heldSends--);
    }
  }

  #sendNow(messages: readonly RaftMessage[]): void {
    for (const { entries } of messages) requireUnfreed(entries);
    this.#options.send(messages);
  }
}
