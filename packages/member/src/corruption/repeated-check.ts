import type { Clock, Logger, Timer } from '@quorate/ports';

export interface RepeatedCheckOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Time from the end of one check to the next, in milliseconds. */
  readonly intervalMs: number;
  /** Whether to check now, for example because this member leads. */
  readonly isDue: () => boolean;
  readonly check: () => Promise<void>;
}

/** Repeats a check whenever it is due. A failed check is logged and does not stop the next one. */
export class RepeatedCheck {
  readonly #options: RepeatedCheckOptions;
  #timer: Timer | undefined;
  #stopped = false;

  constructor(options: RepeatedCheckOptions) {
    this.#options = options;
  }

  start(): void {
    const { clock, intervalMs, isDue } = this.#options;
    if (this.#stopped) return;
    this.#timer = clock.setTimer(intervalMs, () => {
      if (isDue()) void this.#run();
      else this.start();
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  async #run(): Promise<void> {
    try {
      await this.#options.check();
    } catch (error) {
      if (!this.#stopped) this.#options.logger.warn('failed to check hash KV', { error: String(error) });
    }
    this.start();
  }
}
