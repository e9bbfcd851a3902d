import { exponentialBackoffMs } from '@quorate/ports';
import { hostRuntime, type RandomSource } from './runtime.ts';

/** The first pause, the same as in the Go client. */
const pauseMsMin = 25;

/** Long enough not to burden a cluster that is electing a leader, short enough to notice soon when it has one. */
const pauseMsMax = 1_000;

/** Random share of each pause, so that clients that failed together do not all retry at the same moment. */
const jitterFraction = 0.2;
const jitterSteps = 1_000;

/** Milliseconds to wait after `failures` consecutive failures (at least 1). */
export function backoffMs(failures: number, random: RandomSource = hostRuntime.random): number {
  const pauseMs = exponentialBackoffMs(failures, pauseMsMin, pauseMsMax);
  return pauseMs * (1 + jitterFraction * ((2 * random.below(jitterSteps)) / jitterSteps - 1));
}
