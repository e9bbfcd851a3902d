import type { UrgentDisk } from '@quorate/ports';
import { DiskWrites } from './disk-writes.ts';
import { poolCalls } from './file-calls.ts';
import { FileThread } from './file-thread.ts';
import { NodeDisk } from './node-disk.ts';

/** The machine's file system with a thread for one member's log. */
export class MemberDisk extends NodeDisk {
  readonly urgent: UrgentDisk;
  readonly #thread: Promise<FileThread | undefined>;

  /** @param onNoThread is told why the thread cannot be started. The log then shares the pool. */
  constructor(onNoThread: (error: unknown) => void) {
    super();
    this.#thread = FileThread.start('wal').catch((error) => void onNoThread(error));
    this.urgent = new DiskWrites(this.#thread.then((thread) => thread ?? poolCalls));
  }

  /** Ends the thread. Close the log first. */
  async close(): Promise<void> {
    await (await this.#thread)?.stop();
  }
}
