import type { Clock, Timer } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';

/** If this many appends in a row followed each other within `cadenceMsMax`, the next one is expected just as soon. */
const closeAppendsMin = 4;
const cadenceMsMax = 2;

/** The longest delay of a commit notice, in milliseconds. */
const heldMsMax = 1;

/**
 * Delays commit notices, which are appends without entries that only tell a follower the commit index. While appends
 * with entries follow each other closely, the next one carries the commit index too. This halves the number of messages
 * for a client that sends one request at a time. A less busy leader sends its notices at once.
 */
export class CommitNotices {
  readonly #clock: Clock;
  readonly #send: (messages: readonly RaftMessage[]) => void;
  /** The latest notice for each follower. */
  readonly #held = new Map<bigint, RaftMessage>();
  #timer: Timer | undefined;
  #lastEntriesMs = Number.NEGATIVE_INFINITY;
  #closeAppends = 0;

  /** `send` gets the notices that no append has replaced in time. */
  constructor(clock: Clock, send: (messages: readonly RaftMessage[]) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  /** Returns the messages to send now, including the notices that must precede them. */
  filter(messages: readonly RaftMessage[]): readonly RaftMessage[] {
    if (messages.some(hasEntries)) this.#measureGap();
    const mayWait = this.#closeAppends >= closeAppendsMin;
    if (!mayWait && this.#held.size === 0) return messages;
    const now: RaftMessage[] = [];
    for (const message of messages) {
      const { to } = message;
      const held = this.#held.get(to);
      if (held) this.#held.delete(to);
      if (mayWait && isNotice(message)) {
        this.#held.set(to, message);
        continue;
      }
      // An append replaces the notice, but any other message may depend on it.
      if (held && message.type !== MessageType.MsgApp) now.push(held);
      now.push(message);
    }
    this.#watch();
    return now;
  }

  /** Returns the messages preceded by all delayed notices. */
  release(messages: readonly RaftMessage[]): readonly RaftMessage[] {
    if (this.#held.size === 0) return messages;
    const now = [...this.#held.values(), ...messages];
    this.#held.clear();
    return now;
  }

  /** Drops the delayed notices. */
  stop(): void {
    this.#held.clear();
    this.#timer?.cancel();
  }

  #measureGap(): void {
    const nowMs = this.#clock.monotonicMs();
    this.#closeAppends = nowMs - this.#lastEntriesMs <= cadenceMsMax ? this.#closeAppends + 1 : 0;
    this.#lastEntriesMs = nowMs;
  }

  #watch(): void {
    if (this.#held.size === 0) {
      this.#timer?.cancel();
      this.#timer = undefined;
      return;
    }
    this.#timer ??= this.#clock.setTimer(heldMsMax, () => {
      this.#timer = undefined;
      const late = [...this.#held.values()];
      this.#held.clear();
      if (late.length > 0) this.#send(late);
    });
  }
}

function hasEntries({ type, entries }: RaftMessage): boolean {
  return type === MessageType.MsgApp && entries.length > 0;
}

function isNotice({ type, entries }: RaftMessage): boolean {
  return type === MessageType.MsgApp && entries.length === 0;
}
