import { type Clock, hostTimerMsMax, type Timer } from '@quorate/ports';
import { noteTime } from './stall-watch.ts';

/** From this delay on, a timer is set a millisecond later, because one that fires early wakes the process twice. */
const roundedUpMsMin = 5;

/** The machine's clock. Timers keep the process alive until they fire or are cancelled. */
export class NodeClock implements Clock {
  monotonicMs(): number {
    const nowMs = performance.now();
    noteTime(nowMs);
    return nowMs;
  }

  wallMs(): number {
    return Date.now();
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    return new NodeTimer(performance.now() + delayMs, callback);
  }

  nextTurn(callback: () => void): void {
    setImmediate(callback);
  }
}

class NodeTimer implements Timer {
  readonly #dueMs: number;
  readonly #callback: () => void;
  #handle: NodeJS.Timeout | undefined;

  constructor(dueMs: number, callback: () => void) {
    this.#dueMs = dueMs;
    this.#callback = callback;
    const delayMs = dueMs - performance.now();
    this.#arm(delayMs >= roundedUpMsMin ? delayMs + 1 : delayMs);
  }

  cancel(): void {
    clearTimeout(this.#handle);
  }

  #arm(delayMs: number): void {
    // Node prints a warning for a negative delay, which a busy machine can cause.
    this.#handle = setTimeout(this.#fire, Math.max(0, Math.min(Math.ceil(delayMs), hostTimerMsMax)));
  }

  readonly #fire = (): void => {
    // Node measures delays in whole milliseconds from the start of the event loop's turn, so a timer may fire a
    // fraction of a millisecond early.
    const leftMs = this.#dueMs - performance.now();
    if (leftMs > 0) this.#arm(leftMs);
    else this.#callback();
  };
}
