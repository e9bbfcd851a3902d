import { formatGoDuration } from '@quorate/go-text';
import type { Clock, Logger } from '@quorate/ports';
import type { Replica } from '../../replica/replica.ts';

export interface DefragmenterOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** The path of the database; the new file is created next to it. */
  readonly databasePath: string;
  /** Called when a defragmentation starts and when it has ended. */
  readonly onDefragmenting?: (isUnderWay: boolean) => void;
}

/** Defragments a member's database, both on request and automatically, and keeps a record of it. */
export class Defragmenter {
  readonly #member: Replica;
  readonly #options: DefragmenterOptions;

  constructor(member: Replica, options: DefragmenterOptions) {
    this.#member = member;
    this.#options = options;
  }

  /** For `--bootstrap-defrag-threshold-megabytes`: does nothing unless it would free this many bytes. */
  async defragmentIfItFrees(thresholdBytes: number): Promise<void> {
    const { sizeBytes, sizeInUseBytes } = this.#member.state;
    const isWorthIt = sizeBytes - sizeInUseBytes >= thresholdBytes;
    this.#options.logger.info(isWorthIt ? 'defragmenting' : 'Skipping defragmentation', {
      'current-db-size-bytes': sizeBytes,
      'current-db-size-in-use-bytes': sizeInUseBytes,
      'bootstrap-defrag-threshold-bytes': thresholdBytes,
    });
    if (isWorthIt) await this.defragment();
  }

  async defragment(): Promise<void> {
    const { clock, logger, databasePath, onDefragmenting } = this.#options;
    const { measures, state } = this.#member;
    const tempPath = `${databasePath}.tmp.${this.#member.nextRequestId().toString(16)}`;
    const startedMs = clock.monotonicMs();
    measures.defragmentationsUnderWay++;
    onDefragmenting?.(true);
    try {
      const result = await measures.defragmentations.time(clock, () => state.defragment(tempPath));
      const { sizeBytesBefore, sizeBytesAfter } = result;
      measures.lastDefragmentation = { atMs: clock.wallMs(), freedBytes: sizeBytesBefore - sizeBytesAfter };
      // The message and fields are etcd's.
      logger.info('finished defragmenting directory', {
        'current-db-size-bytes-diff': sizeBytesAfter - sizeBytesBefore,
        'current-db-size-bytes': sizeBytesAfter,
        took: formatGoDuration(clock.monotonicMs() - startedMs),
      });
    } finally {
      measures.defragmentationsUnderWay--;
      onDefragmenting?.(measures.defragmentationsUnderWay > 0);
    }
  }
}
