import { readUint32 } from '../frame/frame.ts';
import type { Http2Clock } from '../limits/clock.ts';

/** The payload of the PINGs with which gRPC for Go measures the bandwidth. Its keepalive PINGs have another one. */
export const probePayload: Uint8Array = Uint8Array.of(2, 4, 16, 16, 9, 14, 7, 7);

/** The longest delay of a response, in milliseconds. The client's windows grow once in this time at most. */
const delayMsMax = 50;

const ofClocks = new WeakMap<Http2Clock, BandwidthProbes>();

/** Whether the eight bytes at `offset` are the payload of a bandwidth probe. */
export function isBandwidthProbe(bytes: Uint8Array, offset: number): boolean {
  return (
    readUint32(bytes, offset) === readUint32(probePayload, 0) &&
    readUint32(bytes, offset + 4) === readUint32(probePayload, 4)
  );
}

/**
 * Delays the responses to bandwidth probes. A client in Go sends one whenever it receives data and none is outstanding.
 * With prompt responses, each response or event would cost both sides another wake-up, read and write.
 *
 * Nothing waits for the response. The client sizes its windows by the data that arrives in the meantime, so they grow
 * in fewer and larger steps.
 */
export class BandwidthProbes {
  readonly #clock: Http2Clock;
  #responses: (() => void)[] = [];

  /** Connections with the same clock share one, and its timer. */
  static of(clock: Http2Clock): BandwidthProbes {
    const probes = ofClocks.get(clock) ?? new BandwidthProbes(clock);
    ofClocks.set(clock, probes);
    return probes;
  }

  constructor(clock: Http2Clock) {
    this.#clock = clock;
  }

  /** Calls `respond` later. A connection adds one at a time. */
  add(respond: () => void): void {
    if (this.#responses.push(respond) === 1) this.#clock.setTimer(delayMsMax, this.#respondAll);
  }

  readonly #respondAll = (): void => {
    const responses = this.#responses;
    this.#responses = [];
    for (const respond of responses) respond();
  };
}
