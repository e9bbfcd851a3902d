/** How long a server may take to answer before it counts as failed, in milliseconds. */
export const responseMsMax = 10_000;

/** Lets one caller at a time wait for an item. */
export class Waiting<T> {
  #wanted: ((item: T) => boolean) | undefined;
  #resolve: (item: T) => void = () => {};
  #reject: (error: Error) => void = () => {};
  #wake: () => void = () => {};
  #failure: Error | undefined;

  /** Resolves with the first item that matches. Rejects on a timeout, or once no more items can arrive. */
  async until(what: string, wanted: (item: T) => boolean): Promise<T> {
    if (this.#failure !== undefined) throw this.#failure;
    const timer = setTimeout(
      () => this.#reject(new Error(`waited ${responseMsMax} ms in vain until ${what}`)),
      responseMsMax,
    );
    try {
      return await new Promise((resolve, reject) => {
        this.#wanted = wanted;
        this.#resolve = resolve;
        this.#reject = reject;
      });
    } finally {
      clearTimeout(timer);
      this.#wanted = undefined;
    }
  }

  /** Resolves when the next item arrives, or after `ms`. Rejects once no more items can arrive. */
  async briefly(ms: number): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  /** Passes an item to the waiting caller. Returns false if nobody is waiting for it. */
  offer(item: T): boolean {
    this.#wake();
    if (this.#wanted?.(item) !== true) return false;
    this.#resolve(item);
    return true;
  }

  /** Call this when no more items will arrive. */
  fail(error: Error): void {
    this.#failure ??= error;
    this.#reject(error);
    this.#wake();
  }
}
