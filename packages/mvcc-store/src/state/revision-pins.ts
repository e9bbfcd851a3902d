interface Pin {
  readonly revision: number;
  onAwaited: ((isFinal: boolean) => void) | undefined;
}

/** Revisions that are being read over several turns. A compaction waits for them before it removes history. */
export class RevisionPins {
  readonly #pins = new Set<Pin>();
  readonly #waiting = new Set<{ readonly revision: number; readonly resolve: () => void }>();

  /**
   * Holds a revision; the returned function releases it. `onAwaited` is called, perhaps repeatedly, when something
   * starts to wait for that. `isFinal` means that the whole database is about to be closed or replaced.
   */
  pin(revision: number, onAwaited?: (isFinal: boolean) => void): () => void {
    const pin = { revision, onAwaited };
    this.#pins.add(pin);
    // Not before the caller has the function that releases it.
    for (const waiter of this.#waiting) void Promise.resolve().then(() => this.#tell(pin, waiter.revision));
    return () => {
      if (this.#pins.delete(pin)) this.#wake();
    };
  }

  /** Resolves when no revision below this one is held. The caller must ensure that none is pinned in the meantime. */
  noneBelow(revision: number): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.add({ revision, resolve });
      for (const pin of this.#pins) this.#tell(pin, revision);
      this.#wake();
    });
  }

  #tell(pin: Pin, awaited: number): void {
    if (pin.revision < awaited && this.#pins.has(pin)) pin.onAwaited?.(awaited === Number.POSITIVE_INFINITY);
  }

  #wake(): void {
    for (const waiter of this.#waiting) {
      if ([...this.#pins].some(({ revision }) => revision < waiter.revision)) continue;
      this.#waiting.delete(waiter);
      waiter.resolve();
    }
  }
}
