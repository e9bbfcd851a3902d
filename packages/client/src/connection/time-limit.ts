import type { TimerClock } from '@quorate/client-core';
import { isEtcdError } from '../errors/etcd-error.ts';
import { abortedError, timeoutError } from '../errors/local-errors.ts';
import type { CallOptions } from './call-options.ts';

/** A first call that uses up the time gets this much longer to say why, e.g. `unreachable`, in milliseconds. */
const reportMsDefault = 150;

/**
 * Applies `timeoutMs` to an operation that consists of several calls. `work` gets the options for them, with a signal
 * that also fires when the time is up.
 *
 * @throws {EtcdError} `timeout`, `aborted`, or the error of `work`
 */
export async function withinTimeLimit<Options extends CallOptions, Result>(
  clock: TimerClock,
  what: string,
  options: Options,
  work: (options: Options) => Promise<Result>,
  reportMs = reportMsDefault,
): Promise<Result> {
  const { signal } = options;
  // A single call also takes a number from the environment as it comes.
  const timeoutMs = Number(options.timeoutMs ?? Number.POSITIVE_INFINITY);
  const limit = Number.isFinite(timeoutMs) ? new AbortController() : undefined;
  const timer = limit && clock.setTimer(timeoutMs + reportMs, () => limit.abort());
  const stop = limit && signal ? AbortSignal.any([signal, limit.signal]) : limit?.signal;
  try {
    return await work(stop === undefined ? options : { ...options, signal: stop });
  } catch (error) {
    const isAborted = isEtcdError(error) && error.code === 'aborted';
    const isCausedBy = (fired: AbortSignal) => fired.aborted && (isAborted ? error.cause : error) === fired.reason;
    if (limit && isCausedBy(limit.signal)) throw timeoutError(what, timeoutMs, isAborted && error.mayHaveExecuted);
    throw signal && !isEtcdError(error) && isCausedBy(signal) ? abortedError(what, signal, false) : error;
  } finally {
    timer?.cancel();
  }
}
