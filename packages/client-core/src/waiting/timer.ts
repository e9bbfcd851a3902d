/** The longest delay that Node's timers support, in milliseconds. They fire at once if it is longer. */
export const delayMsMax = 2 ** 31 - 1;

/** A timer that has been set. Cancelling it twice, or after it has fired, does nothing. */
export interface Timer {
  cancel(): void;
}

/**
 * Calls `callback` once after `delayMs` milliseconds, which may be any number of years, or never for `Infinity`.
 *
 * @param keepsAlive whether the process stays alive until then
 */
export function setTimer(delayMs: number, callback: () => void, keepsAlive = true): Timer {
  const dueMs = performance.now() + delayMs;
  let handle: NodeJS.Timeout;
  const arm = (leftMs: number) => {
    const fire = () => (leftMs > delayMsMax ? arm(dueMs - performance.now()) : callback());
    handle = setTimeout(fire, Math.min(leftMs, delayMsMax));
    if (!keepsAlive) handle.unref();
  };
  arm(Math.max(0, delayMs));
  return { cancel: () => clearTimeout(handle) };
}

/** The time, and timers. */
export interface TimerClock {
  /** Milliseconds since an arbitrary start; never decreases. */
  monotonicMs(): number;
  /** Milliseconds since the Unix epoch. May jump. */
  wallMs(): number;
  /** As {@link setTimer}. */
  setTimer(delayMs: number, callback: () => void, keepsAlive?: boolean): Timer;
}

/** The machine's clock. */
export const hostClock: TimerClock = { monotonicMs: () => performance.now(), wallMs: () => Date.now(), setTimer };

/** Calls `callback` every `intervalMs` milliseconds, without keeping the process alive. 0 and `Infinity` mean never. */
export function repeat(intervalMs: number, callback: () => void, clock: TimerClock = hostClock): Timer {
  if (intervalMs <= 0 || intervalMs === Number.POSITIVE_INFINITY) return { cancel: () => undefined };
  let timer: Timer;
  const wait = () => {
    timer = clock.setTimer(
      intervalMs,
      () => {
        wait();
        callback();
      },
      false,
    );
  };
  wait();
  return { cancel: () => timer.cancel() };
}
