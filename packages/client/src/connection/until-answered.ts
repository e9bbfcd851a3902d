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

interface Operation {
  /** Whether it waits through outages at all. A finite `connectTimeoutMs` still ends the wait for a connection. */
  readonly isPatient: boolean;
  readonly connectTimeoutMs: number | undefined;
  readonly signal: AbortSignal | undefined;
  /** Whether an error says that its lease is gone, and that another attempt gets a new one. */
  readonly needsNewLease: (error: unknown) => boolean;
}

/** The time limit for each call of an operation that holds a lease, and the errors after which it starts over. */
export function patienceWith({ isPatient, connectTimeoutMs, signal, needsNewLease }: Operation): {
  readonly timeoutMs: number | undefined;
  isRetried(error: unknown): boolean;
} {
  const limitsConnecting = Number(connectTimeoutMs) < Infinity;
  const isCurable = (error: unknown) =>
    isEtcdError(error) && error.code === 'unreachable' ? !limitsConnecting : isOutage(error) || needsNewLease(error);
  return {
    // Otherwise the time limit of one call could cut the wait for a connection short.
    timeoutMs: isPatient && limitsConnecting ? Infinity : undefined,
    isRetried: (error) => isPatient && !signal?.aborted && isCurable(error),
  };
}
