import { readUint32, writeUint32 } from '../frame/frame.ts';
import type { Http2Clock } from '../limits/clock.ts';

/** The first half of the payload of our PINGs, so that we do not mistake a stray answer for one of them. */
const mark = 0x71_75_6f_72;

/** Number of unanswered PINGs tracked. More would tell us nothing new. */
const outstandingMax = 16;

interface Outstanding {
  readonly sentMs: number;
  readonly onResponse: (roundTripMs: number) => void;
}

/** The PINGs that this side has sent (RFC 9113 section 6.7). */
export class Pings {
  readonly #clock: Http2Clock;
  readonly #outstanding = new Map<number, Outstanding>();
  #count = 0;

  constructor(clock: Http2Clock) {
    this.#clock = clock;
  }

  /** Creates the payload of a new PING. If too many are unanswered, forgets the oldest. */
  create(onResponse: (roundTripMs: number) => void): Uint8Array {
    if (this.#outstanding.size >= outstandingMax) {
      this.#outstanding.delete(this.#outstanding.keys().next().value as number);
    }
    this.#count = (this.#count + 1) >>> 0;
    this.#outstanding.set(this.#count, { sentMs: this.#clock.monotonicMs(), onResponse });
    const payload = new Uint8Array(8);
    writeUint32(payload, 0, mark);
    writeUint32(payload, 4, this.#count);
    return payload;
  }

  /** Handles a PING with ACK whose eight bytes are at `offset`. Unknown ones are ignored. */
  answered(payload: Uint8Array, offset: number): void {
    if (readUint32(payload, offset) !== mark) return;
    const count = readUint32(payload, offset + 4);
    const ping = this.#outstanding.get(count);
    if (ping === undefined) return;
    this.#outstanding.delete(count);
    ping.onResponse(this.#clock.monotonicMs() - ping.sentMs);
  }
}
