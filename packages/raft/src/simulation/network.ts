import type { SeededRandom } from '@quorate/ports/simulated';
import { MessageType, type RaftMessage } from '@quorate/protocol';

/** Maximum number of messages in flight. Real networks are limited too, and further messages would only get older. */
const inFlightMax = 64;

/** What happens to messages in transit. */
export interface Weather {
  /** Percentage of messages that are lost. */
  readonly lostPercent: number;
  /** Percentage of messages that are delivered again later. */
  readonly doubledPercent: number;
  /** Whether messages may arrive in any order, or only oldest first. */
  readonly isReordered: boolean;
}

/** A network that loses, delays, duplicates and reorders messages, and can isolate a node. */
export class Network {
  readonly #inFlight: RaftMessage[] = [];
  weather: Weather;
  /** The node that can neither send nor receive messages, if any. */
  isolated: bigint | undefined;

  constructor(weather: Weather) {
    this.weather = weather;
  }

  get isIdle(): boolean {
    return this.#inFlight.length === 0;
  }

  send(message: RaftMessage): void {
    if (this.#inFlight.length >= inFlightMax) this.#inFlight.shift();
    this.#inFlight.push(message);
  }

  /** Takes the next message from the network; `undefined` if there is none or it is lost. */
  next(random: SeededRandom, lost: (message: RaftMessage) => void): RaftMessage | undefined {
    const { lostPercent, doubledPercent, isReordered } = this.weather;
    const count = this.#inFlight.length;
    if (count === 0) return undefined;
    const at = isReordered ? random.below(count) : 0;
    const message = this.#inFlight[at] as RaftMessage;
    if (!random.chance(doubledPercent)) this.#inFlight.splice(at, 1);
    const isCutOff = message.to === this.isolated || message.from === this.isolated;
    if (!isCutOff && !random.chance(lostPercent)) return message;
    lost(message);
    return undefined;
  }
}

/** Whether the message contains a snapshot. Its sender must be told whether it arrived. */
export function isSnapshot(message: RaftMessage): boolean {
  return message.type === MessageType.MsgSnap;
}
