import { type Clock, pause } from '@quorate/ports';
import type { PageStore } from '../storage/page-store.ts';

/**
 * A replaced file is freed by this many bytes at a time, with a pause in milliseconds after each step. A file system
 * that discards free blocks holds up the whole disk meanwhile, for about half a second per gigabyte.
 */
const stepBytes = 32 * 1024 * 1024;
const pauseMs = 50;

/** The files that defragmentations have replaced. Each stays open until it is durably replaced and has no reader. */
export class RetiredFiles {
  /** Each has a clock from when it is durably replaced until its space is being freed. */
  readonly #stores = new Map<PageStore, Clock | undefined>();
  #freed: Promise<unknown> = Promise.resolve();

  /** Resolves when the files that are being freed are gone. */
  async freed(): Promise<void> {
    await this.#freed;
  }

  add(store: PageStore): void {
    this.#stores.set(store, undefined);
  }

  /** Call this once no crash can bring the file back. */
  replaced(store: PageStore, clock: Clock): void {
    if (!this.#stores.has(store)) return;
    this.#stores.set(store, clock);
    this.freeIfUnused(store);
  }

  freeIfUnused(store: PageStore): void {
    const clock = this.#stores.get(store);
    if (clock === undefined || store.readerCount > 0) return;
    this.#stores.set(store, undefined);
    // The file has been replaced, so errors do no harm.
    const freed = freeInSteps(store, clock)
      .finally(() => store.close())
      .catch(() => {})
      .then(() => this.#stores.delete(store));
    this.#freed = this.#freed.then(() => freed);
  }

  /** Frees the rest at once. */
  async close(): Promise<void> {
    for (const store of this.#stores.keys()) await store.close();
  }
}

/** Frees the space of a file that has no name any more, until `isUrgent`. Closing it frees the rest. */
export async function freeInSteps({ file, commits }: PageStore, clock: Clock, isUrgent?: () => boolean): Promise<void> {
  await commits.flushed();
  if (!file || !(await file.isUnlinked?.())) return;
  for (let bytes = (await file.size()) - stepBytes; bytes > 0 && !isUrgent?.(); bytes -= stepBytes) {
    await file.truncate(bytes);
    await pause(clock, pauseMs);
  }
}
