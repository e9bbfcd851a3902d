import { type Clock, type Disk, DiskError, type Timer } from '@quorate/ports';

/** Time between two looks, in milliseconds. */
const periodMs = 2_000;

export interface DataFilesWatchOptions {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly dataDir: string;
  readonly walDir: string;
  readonly onMissing: (error: Error) => void;
}

/**
 * Notices when the log or the database is deleted under a running member. Writes to files that are open still succeed,
 * so the member would go on acknowledging entries that it loses when it ends.
 */
export class DataFilesWatch {
  readonly #options: DataFilesWatchOptions;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: DataFilesWatchOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = this.#options.clock.setTimer(periodMs, async () => {
      const path = await this.#missingPath();
      if (this.#isStopped) return;
      if (path === undefined) this.start();
      else {
        const advice = 'put it back, or start the member again empty after `quoratectl member replace`';
        this.#options.onMissing(new Error(`${path} was deleted or moved while the member was running; ${advice}`));
      }
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #missingPath(): Promise<string | undefined> {
    const { disk, dataDir, walDir } = this.#options;
    const databasePath = `${dataDir}/member/snap/db`;
    try {
      if (!(await disk.list(walDir)).some((name) => name.endsWith('.wal'))) return `the log in ${walDir}`;
      return (await disk.kind(databasePath)) === undefined ? databasePath : undefined;
    } catch (error) {
      // Other errors, such as too many open files, say nothing about the files.
      return error instanceof DiskError && error.code === 'not-found' ? walDir : undefined;
    }
  }
}
