/** Revisions that are remembered, in 2 MiB: those of about ten seconds at full load. */
const revisionsMax = 2 ** 18;

/** Running totals of the records' CRCs and sizes, after each of the latest revisions. */
export class WrittenSums {
  /** Totals wrap around, which leaves their differences right. Sizes are rounded up for each revision. */
  readonly #sums = new Uint32Array(revisionsMax);
  readonly #kibibytes = new Uint32Array(revisionsMax);
  #first: number;
  #last: number;

  constructor(revision: number) {
    this.#first = revision;
    this.#last = revision;
  }

  add(revision: number, sum: number, bytes: number): void {
    if (revision !== this.#last + 1) this.#first = revision - 1;
    const [before, at] = [(revision - 1) % revisionsMax, revision % revisionsMax];
    this.#sums[at] = (this.#sums[before] as number) + sum;
    this.#kibibytes[at] = (this.#kibibytes[before] as number) + Math.ceil(bytes / 1024);
    this.#last = revision;
  }

  /** Of the records after the revision `from`, up to and including `to`. Undefined unless all are remembered. */
  between(from: number, to: number): { readonly hash: number; readonly bytes: number } | undefined {
    if (from < this.#first || from <= this.#last - revisionsMax || to < from || to > this.#last) return undefined;
    const difference = (totals: Uint32Array) =>
      ((totals[to % revisionsMax] as number) - (totals[from % revisionsMax] as number)) >>> 0;
    return { hash: difference(this.#sums), bytes: difference(this.#kibibytes) * 1024 };
  }
}
