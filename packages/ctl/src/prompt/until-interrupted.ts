import { setTimeout } from 'node:timers/promises';
import { hostTimerMsMax } from '@quorate/ports';
import { CtlError, exitCode } from '../ctl-error.ts';
import type { CtlIo } from '../ctl-io.ts';

/**
 * Waits for something that may never come, such as input.
 *
 * @throws {CtlError} if the process is asked to stop first
 */
export async function untilInterrupted<T>({ interrupted }: CtlIo, waiting: Promise<T>): Promise<T> {
  const { promise: stopped, reject } = Promise.withResolvers<never>();
  const stop = () => reject(new CtlError(exitCode.interrupted, ''));
  if (interrupted.aborted) stop();
  interrupted.addEventListener('abort', stop, { once: true });
  return await Promise.race([waiting, stopped]).finally(() => interrupted.removeEventListener('abort', stop));
}

/** Waits for some time. Throws a {@link CtlError} if the process is asked to stop first. */
export async function pause({ interrupted }: CtlIo, ms: number): Promise<void> {
  await setTimeout(Math.min(ms, hostTimerMsMax), undefined, { signal: interrupted }).catch(() => undefined);
  if (interrupted.aborted) throw new CtlError(exitCode.interrupted, '');
}
