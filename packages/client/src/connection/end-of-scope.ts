import type { TimerClock } from '@quorate/client-core';
import { timeoutError } from '../errors/local-errors.ts';
import { notice } from './call-events.ts';
import type { CallOptions } from './call-options.ts';

/** How long a release waits for the server, in milliseconds. What was to be released ends with its lease. */
const waitMsMax = 5_000;

/**
 * Waits only briefly for a release without a `timeoutMs`, because the program may have seconds left to stop. The
 * release goes on until its call times out or the client is closed.
 *
 * @throws {EtcdError} `timeout`, or the error of the release
 */
export function awaitRelease(
  clock: TimerClock,
  what: string,
  options: CallOptions | undefined,
  release: Promise<void>,
): Promise<void> {
  if (options?.timeoutMs !== undefined) return release;
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(waitMsMax, () => reject(timeoutError(`releasing ${what}`, waitMsMax, true)));
    release.then(resolve, reject).finally(() => timer.cancel());
  });
}

/**
 * Releases something at the end of the block that used it. The block's own result or error matters more than a release
 * that fails, so the failure becomes a notice.
 *
 * @returns whether it was released
 */
export async function releaseAtEndOfScope(
  what: string,
  release: (options: CallOptions) => Promise<unknown>,
): Promise<boolean> {
  try {
    await release({ timeoutMs: waitMsMax });
    return true;
  } catch (error) {
    notice({ type: 'release-failed', what, error });
    return false;
  }
}
