import { backoffMs, isTransient, type Runtime } from '@quorate/client-core';
import { isEtcdError } from '../errors/etcd-error.ts';
import { sleep } from './sleep.ts';

/** Repeats a read through an outage of any length, for those who wait without a time limit. */
export async function untilAnswered<Result>(
  { clock, random }: Runtime,
  signal: AbortSignal | undefined,
  read: () => Promise<Result>,
): Promise<Result> {
  for (let attempts = 1; ; attempts++) {
    try {
      return await read();
    } catch (error) {
      if (!isOutage(error)) throw error;
    }
    await sleep(clock, backoffMs(attempts, random), signal);
  }
}

/** Whether a call failed because the cluster could not respond in time. */
export function isOutage(error: unknown): boolean {
  if (!isEtcdError(error)) return false;
  const { code } = error;
  return isTransient(code) || code === 'timeout' || code === 'deadline-exceeded' || code === 'canceled';
}
