/** Names that are followed. Many more than are shown, so that a name keeps its totals while it is out of sight. */
const followedMax = 200;

/** Names that are shown. */
export const shownMax = 20;

/** What is left of a score after a period. It halves in a minute, so a burst stays in sight for several scrapes. */
const decay = 0.94;

export interface Totals<Name, Count extends string> {
  readonly name: Name;
  readonly counts: Record<Count, number>;
  score: number;
}

/** Running totals for the names that were busiest lately. A name that returns after it was forgotten starts at 0. */
export class TopTotals<Name, Count extends string> {
  #totals = new Map<string, Totals<Name, Count>>();

  add(name: Name, counts: Readonly<Record<Count, number>>, score: number): void {
    const id = JSON.stringify(name);
    const known = this.#totals.get(id);
    if (known === undefined) {
      this.#totals.set(id, { name, counts: { ...counts }, score });
      return;
    }
    known.score += score;
    for (const count in counts) known.counts[count] += counts[count];
  }

  /** Ranks the names, and forgets the least busy. */
  endPeriod(): void {
    const ranked = [...this.#totals].sort(([, a], [, b]) => b.score - a.score);
    this.#totals = new Map(ranked.slice(0, followedMax));
    for (const totals of this.#totals.values()) totals.score *= decay;
  }

  get top(): Totals<Name, Count>[] {
    return [...this.#totals.values()].slice(0, shownMax);
  }
}
