import { knob } from '@quorate/ports';
import { elementBytes, pageHeaderBytes } from '../format/layout.ts';
import { trailerBytes } from '../format/page-trailer.ts';
import type { Page } from '../pages/page.ts';
import { Node, overflowKeysMax } from '../tree/node.ts';

/** Bytes that are divided into leaves at a time. Each batch may waste a page, which is less than 1 % of this. */
const packedBytes = knob('packedBytes', 512 * 1024, 1);

/** Bytes of a leaf that its elements cannot use. */
const leafOverheadBytes = pageHeaderBytes + trailerBytes;

/**
 * Packs the elements of consecutive leaves into as few pages as possible.
 *
 * Here as in bbolt, a leaf either fits into one page or has at most `overflowKeysMax` elements. Of all ways to divide a
 * batch into such leaves, this takes the cheapest. A batch ends where an old leaf ends, so the old division is one of
 * those ways, and the new one cannot be worse. Neither can bbolt's own, except by a page for each batch.
 */
export class LeafPacker {
  readonly #pageSize: number;
  #keys: Uint8Array[] = [];
  #values: Uint8Array[] = [];
  /** For each count of elements from 0 on, the bytes that the first so many take. */
  #offsets = [0];

  constructor(pageSize: number) {
    this.#pageSize = pageSize;
  }

  /** Whether to call `take` before the next leaf is added. */
  get isFull(): boolean {
    return (this.#offsets.at(-1) as number) >= packedBytes.max;
  }

  /** Adds a leaf without nested buckets. It is kept by reference. */
  add(leaf: Page): void {
    let offset = this.#offsets.at(-1) as number;
    for (let index = 0; index < leaf.count; index++) {
      const [key, value] = [leaf.key(index), leaf.value(index)];
      offset += elementBytes + key.length + value.length;
      this.#keys.push(key);
      this.#values.push(value);
      this.#offsets.push(offset);
    }
  }

  /** The new leaves for everything that was added since the last call, in order. */
  *take(): Generator<Node, void> {
    const [keys, values, ends] = [this.#keys, this.#values, cheapestEnds(this.#offsets, this.#pageSize)];
    [this.#keys, this.#values, this.#offsets] = [[], [], [0]];
    let at = 0;
    for (const end of ends) {
      const leaf = new Node(true);
      for (; at < end; at++) leaf.append(keys[at] as Uint8Array, values[at] as Uint8Array, false);
      yield leaf;
    }
  }
}

/**
 * Among leaves with overflow that cost the same, these numbers of elements are preferred in this order. A read takes a
 * whole leaf, so fewer are better, but single ones would double the branches.
 */
const overflowCounts = [2, 3, overflowKeysMax, 1];

/** After how many elements each leaf ends. The best division of n elements extends the best one of fewer by a leaf. */
function cheapestEnds(offsets: readonly number[], pageSize: number): number[] {
  const pages = new Float64Array(offsets.length).fill(Number.POSITIVE_INFINITY, 1);
  const starts = new Uint32Array(offsets.length);
  const spanOf = (start: number, end: number) =>
    Math.ceil(((offsets[end] as number) - (offsets[start] as number) + leafOverheadBytes) / pageSize);
  const consider = (start: number, end: number) => {
    const cost = (pages[start] as number) + spanOf(start, end);
    if (cost >= (pages[end] as number)) return;
    pages[end] = cost;
    starts[end] = start;
  };
  for (let end = 1, pageStart = 0; end < offsets.length; end++) {
    // Fewer elements never take more pages, so of the leaves with one page, the fullest is the best.
    while (pageStart < end && spanOf(pageStart, end) > 1) pageStart++;
    if (end - pageStart > 1) consider(pageStart, end);
    if (end - pageStart < overflowKeysMax)
      for (const count of overflowCounts) if (count <= end) consider(end - count, end);
  }
  const ends: number[] = [];
  for (let end = offsets.length - 1; end > 0; end = starts[end] as number) ends.push(end);
  return ends.reverse();
}
