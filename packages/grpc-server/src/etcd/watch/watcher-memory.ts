import type { Account, Holding, Sharing } from '@quorate/scheduler';

/** What a watcher takes in all layers, in bytes, and what its stream takes. */
const watcherBytes = 1536;
const streamBytes = 4096;

/** What a watcher is charged. Its keys are there twice. */
export function bytesOfWatcher(key: Uint8Array, rangeEnd: Uint8Array): number {
  return watcherBytes + 2 * (key.length + rangeEnd.length);
}

/** Counts the memory of one stream's watchers. The stream itself is charged with the first, until it ends. */
export class WatcherMemory {
  readonly #sharing: Sharing;
  readonly #holding: Holding;

  constructor(sharing: Sharing, account: Account) {
    this.#sharing = sharing;
    this.#holding = sharing.watchers.holdingOf(account);
  }

  /** Whether the stream has never had a watcher. */
  get isUnused(): boolean {
    return this.#holding.bytes === 0;
  }

  /** Counts a new watcher. Returns false, and counts nothing, if there is no room. */
  add(ownBytes: number): boolean {
    const bytes = ownBytes + (this.isUnused ? streamBytes : 0);
    if (!this.#sharing.hasRoomForWatcher(bytes)) return false;
    this.#holding.add(bytes);
    return true;
  }

  remove(ownBytes: number): void {
    this.#holding.add(-ownBytes);
  }

  close(): void {
    this.#holding.release();
  }
}
