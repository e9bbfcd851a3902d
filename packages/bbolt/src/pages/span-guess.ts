import type { Page } from './page.ts';

/** How many of the latest leaves the guess follows. */
const samples = 16;

/** The most that is read before the length of a page is known. */
export const guessBytesMax = 64 * 1024;

/** Guesses how long a page is from the leaves before it, so that most take a single read. */
export class SpanGuess {
  readonly #spanMax: number;
  readonly #spans: number[] = [];
  #next = 0;
  /** A number of pages that covers most leaves. Reading that much of each wastes at most half. */
  span = 1;

  constructor(pageSize: number) {
    this.#spanMax = guessBytesMax / pageSize;
  }

  /** Call this with every page that was read. */
  note({ isLeaf, span }: Page): void {
    if (!isLeaf) return;
    // A longer one needs a second read anyway.
    const noted = span <= this.#spanMax ? span : 1;
    const isSame = this.#spans[this.#next] === noted;
    this.#spans[this.#next] = noted;
    this.#next = (this.#next + 1) % samples;
    if (!isSame) this.span = this.#guess();
  }

  #guess(): number {
    let sum = 0;
    let longest = 1;
    for (const span of this.#spans) {
      sum += span;
      longest = Math.max(longest, span);
    }
    return longest === 1 ? 1 : Math.min(longest, Math.floor((2 * sum) / this.#spans.length));
  }
}
