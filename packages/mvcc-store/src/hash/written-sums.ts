/** Revisions that are remembered, in 3 MiB: those of about ten seconds at full load. */
const revisionsMax = 2 ** 18;

/** Running totals of the records' CRCs and of the work to read them, after each of the latest revisions. */
export class WrittenSums {
  /** They wrap around, which leaves their differences right. */
  readonly #sums = new Uint32Array(revisionsMax);
  readonly #costs = new Float64Array(revisionsMax);
  #first: number;
  #last: number;

  constructor(revision: number) {
    this.#first = revision;
    this.#last = revision;
  }

  add(revision: number, sum: number, costBytes: number): void {
    if (revision !== this.#last + 1) this.#first = revision - 1;
    this.#sums[revision % revisionsMax] = totalAt(this.#sums, revision - 1) + sum;
    this.#costs[revision % revisionsMax] = totalAt(this.#costs, revision - 1) + costBytes;
    this.#last = revision;
  }

  /**
   * Hashes the revisions after `from`, up to `to` or the one that reaches `costBytesMax`. Undefined unless they are
   * remembered, and those before the last one cost more than `costBytesMin`.
   */
  hash(from: number, to: number, costBytesMin: number, costBytesMax: number): { to: number; hash: number } | undefined {
    if (from < this.#first || from <= this.#last - revisionsMax || to <= from || to > this.#last) return undefined;
    const costUpTo = (revision: number) => totalAt(this.#costs, revision) - totalAt(this.#costs, from);
    let end = from + 1;
    while (end < to && costUpTo(end) < costBytesMax) end++;
    if (costUpTo(end - 1) <= costBytesMin) return undefined;
    return { to: end, hash: (totalAt(this.#sums, end) - totalAt(this.#sums, from)) >>> 0 };
  }
}

function totalAt(totals: Uint32Array | Float64Array, revision: number): number {
  return totals[revision % revisionsMax] as number;
}
