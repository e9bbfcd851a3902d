/** A timer. Cancelling it twice, or after it has fired, has no effect. */
export interface Http2Timer {
  cancel(): void;
}

/** The clock that a connection uses. The clock of `@quorate/ports` is compatible. */
export interface Http2Clock {
  /** Milliseconds since an arbitrary start. Never decreases. */
  monotonicMs(): number;
  /** Calls `callback` once, at least `delayMs` milliseconds from now. Must not keep the process alive. */
  setTimer(delayMs: number, callback: () => void): Http2Timer;
  /**
   * Calls `callback` once the input that has already arrived has been processed. A connection then sends its responses.
   */
  nextTurn(callback: () => void): void;
}

/** The longest delay that Node's timers support, in milliseconds. Longer ones are split into stages. */
const stageMsMax = 2 ** 31 - 1;

/** The system clock and event loop. */
export const systemClock: Http2Clock = {
  monotonicMs: () => performance.now(),
  setTimer(delayMs, callback) {
    const dueMs = performance.now() + delayMs;
    let timer: NodeJS.Timeout;
    const arm = (leftMs: number) => {
      const fire = () => (leftMs > stageMsMax ? arm(dueMs - performance.now()) : callback());
      timer = setTimeout(fire, Math.min(leftMs, stageMsMax)).unref();
    };
    arm(delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  nextTurn(callback) {
    setImmediate(callback);
  },
};
