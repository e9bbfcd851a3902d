import type { Clock, Timer } from '@quorate/ports';

/** A pause of the process costs a timer at most so many milliseconds. */
const stepMs = 250;

/**
 * A clock whose timers count only the time in which the process runs. After a pause, an ordinary timer fires before
 * the responses that have arrived meanwhile are read, and so blames whoever was asked.
 */
export function withoutPauses(clock: Clock): Clock {
  return {
    monotonicMs: () => clock.monotonicMs(),
    wallMs: () => clock.wallMs(),
    nextTurn: (callback) => clock.nextTurn(callback),
    setTimer(delayMs, callback) {
      let timer: Timer;
      const wait = (leftMs: number) => {
        timer = clock.setTimer(Math.min(leftMs, stepMs), leftMs > stepMs ? () => wait(leftMs - stepMs) : callback);
      };
      wait(delayMs);
      return { cancel: () => timer.cancel() };
    },
  };
}
