import { hostClock, type TimerClock } from './timer.ts';

/** Lets callers wait until something has changed. */
export class Changes {
  /** What each waiting caller waits for. */
  readonly #waiting = new Map<(hasChanged: boolean) => void, string>();
  readonly #clock: TimerClock;

  constructor(clock: TimerClock = hostClock) {
    this.#clock = clock;
  }

  /** Resolves with true at the next change, or with false after `timeoutMs` milliseconds or when the signal fires. */
  next(timeoutMs: number, signal?: AbortSignal, what = ''): Promise<boolean> {
    if (signal?.aborted) return Promise.resolve(false);
    return new Promise((resolve) => {
      const done = (hasChanged: boolean) => {
        timer.cancel();
        signal?.removeEventListener('abort', abort);
        this.#waiting.delete(done);
        resolve(hasChanged);
      };
      const abort = () => done(false);
      const timer = this.#clock.setTimer(timeoutMs, abort);
      signal?.addEventListener('abort', abort);
      this.#waiting.set(done, what);
    });
  }

  /** Wakes the callers that wait for this; only the first of them if there is only enough for one. */
  announce(what = '', isForOne = false): void {
    if (this.#waiting.size === 0) return;
    for (const [done, wanted] of [...this.#waiting]) {
      if (wanted !== what) continue;
      done(true);
      if (isForOne) return;
    }
  }
}

/** Resolves after `ms` milliseconds, or as soon as the signal fires. */
export async function pause(ms: number, signal?: AbortSignal, clock: TimerClock = hostClock): Promise<void> {
  await new Changes(clock).next(ms, signal);
}
