import { type Http2Clock, type Http2Timer, systemClock } from '@quorate/http2';
import type { EtcdServiceOptions } from '../service-options.ts';

/** etcd's shortest interval of progress notifications, in milliseconds. */
const intervalMsMin = 100;

/** Calls back at an interval, plus up to a tenth of it at random, so that many streams do not all send at once. */
export class ProgressTimer {
  readonly #intervalMs: number;
  readonly #clock: Http2Clock;
  readonly #callback: () => void;
  #timer: Http2Timer | undefined;

  constructor({ watchProgressIntervalMs, clock = systemClock, random }: EtcdServiceOptions, callback: () => void) {
    const share = random ? random.below(1000) / 1000 : Math.random();
    this.#intervalMs = Math.max(intervalMsMin, watchProgressIntervalMs) * (1 + share / 10);
    this.#clock = clock;
    this.#callback = callback;
  }

  /**
   * Starts the timer unless it is already running. It does not keep the process alive. An infinite interval never
   * fires.
   */
  start(): void {
    if (this.#intervalMs === Number.POSITIVE_INFINITY) return;
    this.#timer ??= this.#clock.setTimer(this.#intervalMs, () => {
      this.#timer = undefined;
      this.start();
      this.#callback();
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
