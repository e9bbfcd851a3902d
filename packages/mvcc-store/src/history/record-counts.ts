/** The number of records in each revision. Only revisions with several take memory. */
export class RecordCounts {
  /** Ascending. */
  #revisions: number[] = [];
  #counts: number[] = [];

  /** Call it in the order of revisions. A later call for the same one replaces the count. */
  set(revision: number, count: number): void {
    if (count < 2) return;
    if (this.#revisions.at(-1) !== revision) this.#revisions.push(revision);
    this.#counts[this.#revisions.length - 1] = count;
  }

  of(revision: number): number {
    const at = this.#positionOf(revision);
    return this.#revisions[at] === revision ? (this.#counts[at] as number) : 1;
  }

  forgetBefore(revision: number): void {
    const at = this.#positionOf(revision);
    this.#revisions = this.#revisions.slice(at);
    this.#counts = this.#counts.slice(at);
  }

  /** The position of the first revision that is not lower. */
  #positionOf(revision: number): number {
    let [low, high] = [0, this.#revisions.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#revisions[middle] as number) < revision) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
