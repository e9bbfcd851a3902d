import type { Page } from './page.ts';

/** Holds the latest pages up to a total size, and hands on the older ones. */
export class PageQueue {
  readonly #bytesMax: number;
  readonly #onLeave: (page: Page) => void;
  /** In the order of their arrival, from index `#oldest` on. */
  #pages: (Page | undefined)[] = [];
  #oldest = 0;
  #bytes = 0;

  constructor(bytesMax: number, onLeave: (page: Page) => void) {
    this.#bytesMax = bytesMax;
    this.#onLeave = onLeave;
  }

  push(page: Page): void {
    this.#pages.push(page);
    this.#bytes += page.bytes.length;
    while (this.#bytes > this.#bytesMax) this.#onLeave(this.#shift());
  }

  #shift(): Page {
    const page = this.#pages[this.#oldest] as Page;
    this.#pages[this.#oldest++] = undefined;
    this.#bytes -= page.bytes.length;
    if (this.#oldest * 2 > this.#pages.length) {
      this.#pages = this.#pages.slice(this.#oldest);
      this.#oldest = 0;
    }
    return page;
  }
}
