import type { Clock } from '@quorate/ports';
import { transferMsMax } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';

/** Smaller appends, in bytes, are repeated as often as raft likes. */
const largeBytesMin = 16 * 1024;

/** The first repetition waits for as long as the append takes at this rate, which is 4 Mbit/s. */
const bytesPerMs = 512;

/** Each further one waits this many times as long, up to the time on the slowest link. */
const backoffFactor = 4;

/**
 * While raft probes a member, it sends the same append after each heartbeat. On a slow link, ten copies a second would
 * queue up behind the first, and the member would never catch up. Raft allows any message to be lost.
 */
export class RepeatedAppends {
  readonly #clock: Clock;
  #last:
    | { readonly term: number; readonly index: number; readonly sentMs: number; readonly waitMs: number }
    | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether to drop a message, because the same one may still be on its way. Otherwise it counts as sent. */
  isUnderWay({ type, term, index, entries }: RaftMessage): boolean {
    if (type !== MessageType.MsgApp) return false;
    let bytes = 0;
    for (const { data } of entries) bytes += data?.length ?? 0;
    if (bytes < largeBytesMin) return false;
    const nowMs = this.#clock.monotonicMs();
    const same = this.#last?.term === term && this.#last.index === index ? this.#last : undefined;
    if (same && nowMs - same.sentMs < same.waitMs) return true;
    const waitMs = same ? Math.min(backoffFactor * same.waitMs, transferMsMax(bytes)) : bytes / bytesPerMs;
    this.#last = { term, index, sentMs: nowMs, waitMs };
    return false;
  }

  /** To be called with each message from the member. An append that it has rejected is no longer on its way. */
  received({ type, reject, index }: RaftMessage): void {
    if (type === MessageType.MsgAppResp && reject && index === this.#last?.index) this.forget();
  }

  /** To be called when what was sent may have been lost. */
  forget(): void {
    this.#last = undefined;
  }
}
