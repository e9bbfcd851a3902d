import type { Clock, Logger, Timer } from '@quorate/ports';
import { type DefragmentationOutlook, defragmentationVerdict, turnMsOf } from './defragmentation-verdict.ts';

/** How often per turn a member checks whether it should start. */
const looksPerTurn = 8;

export interface AutoDefragmenterOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly quotaBytes: number;
  /** Everything that the decision depends on, except the time. */
  readonly outlook: () => Promise<Omit<DefragmentationOutlook, 'wallMs' | 'msSinceLast' | 'quotaBytes'>>;
  readonly defragment: () => Promise<void>;
}

/** Defragments a member's database when little of the file is in use (`--auto-defrag-ratio`). */
export class AutoDefragmenter {
  readonly #options: AutoDefragmenterOptions;
  #lastMs: number | undefined;
  #timer: Timer | undefined;
  #lastVerdict = '';

  constructor(options: AutoDefragmenterOptions) {
    this.#options = options;
  }

  start(): void {
    const { clock, logger, quotaBytes } = this.#options;
    this.#timer = clock.setTimer(turnMsOf(quotaBytes) / looksPerTurn, () => {
      this.#consider()
        .catch((error) => this.#timer && logger.warn('automatic defragmentation failed', { error }))
        .finally(() => this.#timer && this.start());
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  async #consider(): Promise<void> {
    const { clock, logger, quotaBytes, outlook, defragment } = this.#options;
    const known = await outlook();
    const msSinceLast = this.#lastMs === undefined ? undefined : clock.monotonicMs() - this.#lastMs;
    const verdict = defragmentationVerdict({ ...known, quotaBytes, wallMs: clock.wallMs(), msSinceLast });
    if (this.#timer === undefined) return;
    if (verdict !== 'go') {
      if (verdict !== this.#lastVerdict) logger.debug('not defragmenting automatically', { reason: verdict, ...known });
      this.#lastVerdict = verdict;
      return;
    }
    // Set before the attempt, so that a failed one is followed by the same pause as a successful one.
    this.#lastMs = clock.monotonicMs();
    const { sizeBytes, bytesInUse, ratio } = known;
    logger.info('defragmenting the database, because little of it is in use', {
      'current-db-size-bytes': sizeBytes,
      'current-db-size-in-use-bytes': bytesInUse,
      'auto-defrag-ratio': ratio,
    });
    await defragment();
  }
}
