import type { PageStore } from '../storage/page-store.ts';

/**
 * The files that defragmentations have replaced. Each stays open until it is durably replaced and has no reader. It is
 * never truncated: another process may be copying it, and nothing tells whether one has it open.
 */
export class RetiredFiles {
  /** Whether each is durably replaced and not being closed yet. */
  readonly #stores = new Map<PageStore, boolean>();
  #freed: Promise<unknown> = Promise.resolve();

  /** Resolves when the files that are being closed are gone. */
  async freed(): Promise<void> {
    await this.#freed;
  }

  add(store: PageStore): void {
    this.#stores.set(store, false);
  }

  /** Call this once no crash can bring the file back. */
  replaced(store: PageStore): void {
    if (!this.#stores.has(store)) return;
    this.#stores.set(store, true);
    this.freeIfUnused(store);
  }

  freeIfUnused(store: PageStore): void {
    if (!this.#stores.get(store) || store.readerCount > 0) return;
    this.#stores.set(store, false);
    // The file has been replaced, so errors do no harm.
    const freed = store.commits
      .flushed()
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
