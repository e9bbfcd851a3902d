import { randomBytes } from 'node:crypto';
import { hostClock, type TimerClock } from './timer.ts';

/** A source of randomness. */
export interface RandomSource {
  /** A whole number from 0 to `bound` − 1. */
  below(bound: number): number;
  bytes(length: number): Uint8Array;
}

/** A client's time and randomness. A simulation passes its own, so that a run can be repeated from its seed. */
export interface Runtime {
  readonly clock: TimerClock;
  readonly random: RandomSource;
}

/** The machine's clock and randomness. Only `bytes` is unpredictable. */
export const hostRuntime: Runtime = {
  clock: hostClock,
  random: { below: (bound) => Math.floor(Math.random() * bound), bytes: (length) => randomBytes(length) },
};
