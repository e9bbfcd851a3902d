import type { TimerClock } from '@quorate/client-core';
import { abortedError } from '../errors/local-errors.ts';

/** Resolves after `ms` milliseconds, or rejects with `aborted` as soon as the signal fires. */
export function sleep(clock: TimerClock, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const onAbort = () => {
      timer.cancel();
      if (signal !== undefined) reject(abortedError('waiting', signal, false));
    };
    const timer = clock.setTimer(ms, () => {
      signal?.removeEventListener('abort', onAbort);
      resolve();
    });
    if (signal?.aborted) onAbort();
    else signal?.addEventListener('abort', onAbort, { once: true });
  });
}
