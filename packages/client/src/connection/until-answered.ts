import { backoffMs, isTransient, pause, type Runtime } from '@quorate/client-core';
import { serverErrors } from '@quorate/protocol';
import { isEtcdError } from '../errors/etcd-error.ts';

/** A client's clock and randomness, and the signal that fires when it is closed. */
export interface ClientRuntime extends Runtime {
  readonly closed: AbortSignal;
}

/** Pauses after so many failures in a row. It ends early with the signal or the client, as the next call will say. */
export function backOff(
  { clock, random, closed }: ClientRuntime,
  failures: number,
  signal?: AbortSignal,
): Promise<void> {
  return pause(backoffMs(failures, random), signal ? AbortSignal.any([signal, closed]) : closed, clock);
}

/** Repeats a call through an outage of any length, for those who wait without a time limit. */
export async function untilAnswered<Result>(
  runtime: ClientRuntime,
  signal: AbortSignal | undefined,
  call: () => Promise<Result>,
  isRetried = isOutage,
): Promise<Result> {
  for (let attempts = 1; ; attempts++) {
    try {
      return await call();
    } catch (error) {
      if (!isRetried(error)) throw error;
    }
    await backOff(runtime, attempts, signal);
  }
}

/** Whether a call failed because the cluster could not respond in time, or at a member that awaits its repair. */
export function isOutage(error: unknown): boolean {
  if (!isEtcdError(error)) return false;
  const { code, message } = error;
  if (code === 'unknown') return message.includes(serverErrors['store-damaged'][1]);
  return isTransient(code) || code === 'timeout' || code === 'deadline-exceeded' || code === 'canceled';
}

/** How the calls of an operation are made that waits through outages, unless `connectTimeoutMs` forbids that. */
export function patienceWith(connectTimeoutMs: number | undefined): {
  readonly timeoutMs: number | undefined;
  isCurable(error: unknown): boolean;
} {
  const limitsConnecting = Number(connectTimeoutMs) < Infinity;
  return {
    // Otherwise the time limit of one call could cut the wait for a connection short.
    timeoutMs: limitsConnecting ? Infinity : undefined,
    isCurable: (error: unknown): boolean =>
      isEtcdError(error) && error.code === 'unreachable' ? !limitsConnecting : isOutage(error),
  };
}
