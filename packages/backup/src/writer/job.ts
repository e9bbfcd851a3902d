import type { Clock, Logger } from '@quorate/ports';
import { exponentialBackoffMs } from '@quorate/ports';
import { BackupError } from '../backup-error.ts';
import type { WriterContext } from './writer-context.ts';

export interface JobOptions {
  /** What it does, for the log. */
  readonly name: string;
  /** The pause after the first failure and the longest one, in milliseconds. */
  readonly pauseMsMin: number;
  readonly pauseMsMax: number;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
  readonly adviceFor: WriterContext['adviceFor'];
  readonly targetUrl: string;
}

/** Work on a target that runs once at a time, and backs off while it fails. One job's failure delays no other. */
export class Job {
  failures = 0;
  consecutiveFailures = 0;
  /** Why the last run failed; undefined if it succeeded. */
  problem: string | undefined;
  /** Resolves when the current run has ended; undefined if there is none. */
  running: Promise<void> | undefined;
  readonly #options: JobOptions;
  #notBeforeMs = 0;
  #isStopped = false;

  constructor(options: JobOptions) {
    this.#options = options;
  }

  get isReady(): boolean {
    return this.running === undefined && this.#options.clock.monotonicMs() >= this.#notBeforeMs;
  }

  /** Runs `work`, unless a run is under way, and resolves when the run has ended. Never rejects. */
  run(work: () => Promise<void>): Promise<void> {
    this.running ??= this.#attempt(work).finally(() => {
      this.running = undefined;
    });
    return this.running;
  }

  /** Ends the pause, because the cause of the failure may be gone. */
  wake(): void {
    this.#notBeforeMs = 0;
  }

  /** The work that failed is no longer needed, so no run will show that the problem is over. */
  forgetProblem(): void {
    this.problem = undefined;
    this.consecutiveFailures = 0;
  }

  /** From now on, failures are not reported: the database may be closed. */
  stop(): void {
    this.#isStopped = true;
  }

  async #attempt(work: () => Promise<void>): Promise<void> {
    const { name, clock, logger, adviceFor, targetUrl, pauseMsMin, pauseMsMax } = this.#options;
    const fields = { 'backup-to': targetUrl, job: name };
    try {
      await work();
      if (this.problem !== undefined) logger.info('backups work again', fields);
      this.forgetProblem();
    } catch (error) {
      if (this.#isStopped) return;
      this.failures++;
      const problem = error instanceof Error ? error.message : String(error);
      const advice = error instanceof BackupError && error.code === 'key' ? adviceFor('backup-failing/key') : {};
      if (problem !== this.problem) logger.warn('a backup failed and will be retried', { ...fields, error, ...advice });
      this.problem = problem;
      this.consecutiveFailures++;
      this.#notBeforeMs = clock.monotonicMs() + exponentialBackoffMs(this.consecutiveFailures, pauseMsMin, pauseMsMax);
    }
  }
}
