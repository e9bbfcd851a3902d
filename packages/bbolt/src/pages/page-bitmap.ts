/** A set of page ids with one bit per page: 128 KiB for a file of 4 GiB. */
export class PageBitmap {
  #words = new Uint32Array(1024);
  #size = 0;

  /** Number of pages in the set. */
  get size(): number {
    return this.#size;
  }

  copy(): PageBitmap {
    const copy = new PageBitmap();
    copy.#words = this.#words.slice();
    copy.#size = this.#size;
    return copy;
  }

  has(id: number): boolean {
    return (((this.#words[id >>> 5] ?? 0) >>> (id & 31)) & 1) === 1;
  }

  /** Adds a page. Returns false if it was already in the set. */
  add(id: number): boolean {
    if (this.has(id)) {
      return false;
    }
    const index = id >>> 5;
    if (index >= this.#words.length) {
      const larger = new Uint32Array(Math.max(this.#words.length * 2, index + 1));
      larger.set(this.#words);
      this.#words = larger;
    }
    this.#words[index] = ((this.#words[index] as number) | (1 << (id & 31))) >>> 0;
    this.#size++;
    return true;
  }

  delete(id: number): void {
    if (this.has(id)) {
      this.#words[id >>> 5] = (this.#words[id >>> 5] as number) & ~(1 << (id & 31));
      this.#size--;
    }
  }

  /** The first of `span` consecutive pages that are all in the set, at or after `from` and before `to`. */
  findRun(span: number, from: number, to: number): number | undefined {
    let run = 0;
    for (let id = from; id < to;) {
      // One step covers all following pages of this word that are in the set too, or are not in it either.
      const rest = (this.#words[id >>> 5] ?? 0) >>> (id & 31);
      const isIn = (rest & 1) === 1;
      const length = Math.min(trailingZeros(isIn ? ~rest : rest), 32 - (id & 31), to - id);
      id += length;
      run = isIn ? run + length : 0;
      if (run >= span) return id - run;
    }
    return undefined;
  }
}

function trailingZeros(word: number): number {
  return word === 0 ? 32 : 31 - Math.clz32(word & -word);
}
