import type { Clock } from '@quorate/ports';
import { freeInSteps } from '../storage/free-in-steps.ts';
import type { PageStore } from '../storage/page-store.ts';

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
    const freed = freeInSteps(store, clock, { mayBeCopied: true })
      .finally(() => store.close())
      .catch(() => {})
      .then(() => this.#stores.delete(store));
    this.#freed = this.#freed.then(() => freed);
  }

  /** Closes the rest at once. */
  async close(): Promise<void> {
    for (const store of this.#stores.keys()) await store.close();
  }
}
