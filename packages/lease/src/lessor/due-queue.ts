/** Where values keep their position in one queue. A map would take more memory than the queue itself. */
export interface Positions<T> {
  /** May return anything for a value that is not in the queue. */
  get(value: T): number;
  set(value: T, position: number): void;
}

/**
 * A queue of values ordered by due time: a binary heap in which every value stores its position. A renewed lease can
 * therefore be moved, and leaves no old entry behind.
 */
export class DueQueue<T> {
  readonly #positions: Positions<T>;
  #values: T[] = [];
  #duesMs: number[] = [];

  constructor(positions: Positions<T>) {
    this.#positions = positions;
  }

  get size(): number {
    return this.#values.length;
  }

  /** When the first value is due; `Infinity` if the queue is empty. */
  get nextDueMs(): number {
    return this.#duesMs[0] ?? Number.POSITIVE_INFINITY;
  }

  /** Adds a value, or changes its due time. */
  set(value: T, dueMs: number): void {
    const position = this.#positions.get(value);
    this.#settle(value, dueMs, this.#values[position] === value ? position : this.size);
  }

  delete(value: T): void {
    const position = this.#positions.get(value);
    if (this.#values[position] !== value) return;
    const last = this.#values.pop() as T;
    const dueMs = this.#duesMs.pop() as number;
    if (last !== value) this.#settle(last, dueMs, position);
  }

  /** Removes and returns the first value that is due; undefined if there is none. */
  takeDue(nowMs: number): T | undefined {
    const [first] = this.#values;
    if (first === undefined || this.nextDueMs > nowMs) return undefined;
    this.delete(first);
    return first;
  }

  clear(): void {
    this.#values = [];
    this.#duesMs = [];
  }

  /** Moves a free position up or down until the value belongs there. */
  #settle(value: T, dueMs: number, free: number): void {
    const duesMs = this.#duesMs;
    let position = free;
    while (position > 0 && (duesMs[(position - 1) >> 1] as number) > dueMs) {
      position = this.#move((position - 1) >> 1, position);
    }
    for (let child = 2 * position + 1; child < duesMs.length; child = 2 * position + 1) {
      if (child + 1 < duesMs.length && (duesMs[child + 1] as number) < (duesMs[child] as number)) child++;
      if ((duesMs[child] as number) >= dueMs) break;
      position = this.#move(child, position);
    }
    this.#put(value, dueMs, position);
  }

  /** Returns the position that becomes free. */
  #move(from: number, to: number): number {
    this.#put(this.#values[from] as T, this.#duesMs[from] as number, to);
    return from;
  }

  #put(value: T, dueMs: number, position: number): void {
    this.#values[position] = value;
    this.#duesMs[position] = dueMs;
    this.#positions.set(value, position);
  }
}
