import { type ClientOptions, type Connection, createConnection, isEtcdError } from '@quorate/client/raw';
import { badArguments, CtlError, exitCode } from '../ctl-error.ts';
import { noResponseFrom } from './connection-reasons.ts';

/**
 * Prepares a connection. The first call connects.
 *
 * @throws {CtlError} if the endpoints or certificates are unusable
 */
export function openConnection(settings: ClientOptions): Connection {
  try {
    return createConnection(settings);
  } catch (error) {
    throw isEtcdError(error) ? badArguments(error.message) : error;
  }
}

/**
 * Waits until one of the endpoints is connected.
 *
 * @throws {CtlError} with the exit code for bad connections, after `timeoutMs`
 */
export async function dial({ transport }: Connection, timeoutMs: number, interrupted: AbortSignal): Promise<void> {
  const { endpoints } = transport;
  const endMs = performance.now() + timeoutMs;
  while (endpoints.pick() === undefined) {
    if (interrupted.aborted) throw new CtlError(exitCode.interrupted, 'context canceled');
    const remainingMs = endMs - performance.now();
    if (remainingMs <= 0) {
      const hint = noResponseFrom(endpoints.names, await endpoints.whyNotReady(undefined));
      throw new CtlError(exitCode.badConnection, 'context deadline exceeded', hint);
    }
    await endpoints.waitForChange(undefined, remainingMs, interrupted);
  }
}
