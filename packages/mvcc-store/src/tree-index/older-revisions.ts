/** Numbers for each older revision: main revision, packed sub revision, size of the encoded version. */
export const olderNumbers = 3;

/** Up to this many numbers, a list grows exactly, or the engine would reserve room for 16 more. */
const exactGrowthMax = 4 * olderNumbers;

/** Lists of the revisions before a key's latest, oldest first. Each has a number, and 0 is the empty list. */
export class OlderRevisions {
  readonly #lists: number[][] = [[]];
  readonly #freeNumbers: number[] = [];

  at(number: number): readonly number[] {
    return this.#lists[number] as number[];
  }

  /** Adds a revision to a list, or to a new one if the number is 0. Returns the list's number. */
  add(number: number, main: number, packed: number, bytes: number): number {
    if (number === 0) {
      const added = this.#freeNumbers.pop() ?? this.#lists.length;
      this.#lists[added] = [main, packed, bytes];
      return added;
    }
    const list = this.#lists[number] as number[];
    if (list.length < exactGrowthMax) this.#lists[number] = [...list, main, packed, bytes];
    else list.push(main, packed, bytes);
    return number;
  }

  /** Removes the oldest `count` revisions. Returns the list's number, which is 0 if none are left. */
  remove(number: number, count: number): number {
    const list = this.#lists[number] as number[];
    if (count * olderNumbers < list.length) {
      this.#lists[number] = list.slice(count * olderNumbers);
      return number;
    }
    this.free(number);
    return 0;
  }

  free(number: number): void {
    if (number === 0) return;
    this.#lists[number] = this.#lists[0] as number[];
    this.#freeNumbers.push(number);
  }
}
