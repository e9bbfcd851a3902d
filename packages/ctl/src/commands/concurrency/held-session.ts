import { setTimeout } from 'node:timers/promises';
import type { EtcdClient, Session } from '@quorate/client';
import { hostTimerMsMax } from '@quorate/ports';
import type { CommandContext } from '../../command-spec.ts';
import { explainError } from '../../connection/explain-error.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';

/** How long each call at the end of a session may take. If it is not closed, it ends when its lease expires. */
export const closeTimeoutMs = 1_000;

/**
 * Runs `work` with a session, and ends the session afterwards.
 *
 * @throws {CtlError} if the work fails or is interrupted
 */
export async function withSession<T>(
  context: CommandContext,
  client: EtcdClient,
  ttlSeconds: number,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  const signal = context.io.interrupted;
  let session: Session | undefined;
  try {
    session = await client.session({ ttlSeconds: ttlSeconds > 0 ? ttlSeconds : undefined, signal });
    return await work(session);
  } catch (error) {
    if (error instanceof CtlError) throw error;
    if (signal.aborted) throw new CtlError(exitCode.error, 'context canceled');
    throw explainError(error, context);
  } finally {
    await session?.close({ timeoutMs: closeTimeoutMs }).catch(() => undefined);
  }
}

/** Waits for an interrupt. Throws a {@link CtlError} with the message if the lock or the election is lost first. */
export async function untilEnd(lost: AbortSignal, interrupted: AbortSignal, message: string): Promise<void> {
  const signal = AbortSignal.any([lost, interrupted]);
  // Unlike an abort signal, a timer keeps the process alive.
  while (!signal.aborted) await setTimeout(hostTimerMsMax, undefined, { signal }).catch(() => undefined);
  if (!interrupted.aborted) throw new CtlError(exitCode.error, message);
}
