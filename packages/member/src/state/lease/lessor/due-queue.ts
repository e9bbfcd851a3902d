/** Where values keep their position in one queue. A map would take more memory than the queue itself. */
export interface Positions<T> {
  /** May return anything for a value that is not in the queue. */
  get(value: T): number;
  set(value: T, position: number): void;
}

/** The heap is kept in pages of 4,096 values, because an array that grows is copied in one go. */
const pageBits = 12;
const pageMask = (1 << pageBits) - 1;

/**
 * A queue of values ordered by due time: a binary heap in which every value stores its position. A renewed lease can
 * therefore be moved, and leaves no old entry behind.
 */
export class DueQueue<T> {
  readonly #positions: Positions<T>;
  #values: T[][] = [];
  #duesMs: number[][] = [];
  #size = 0;

  constructor(positions: Positions<T>) {
    this.#positions = positions;
  }

  get size(): number {
    return this.#size;
  }

  /** When the first value is due; `Infinity` if the queue is empty. */
  get nextDueMs(): number {
    return this.#duesMs[0]?.[0] ?? Number.POSITIVE_INFINITY;
  }

  /** Adds a value, or changes its due time. */
  set(value: T, dueMs: number): void {
    const position = this.#positions.get(value);
    this.#settle(value, dueMs, this.#valueAt(position) === value ? position : this.#grow());
  }

  delete(value: T): void {
    const position = this.#positions.get(value);
    if (this.#valueAt(position) !== value) return;
    const page = --this.#size >> pageBits;
    const last = this.#values[page]?.pop() as T;
    const dueMs = this.#duesMs[page]?.pop() as number;
    if (last !== value) this.#settle(last, dueMs, position);
  }

  /** Removes and returns the first value that is due; undefined if there is none. */
  takeDue(nowMs: number): T | undefined {
    const first = this.#valueAt(0);
    if (first === undefined || this.nextDueMs > nowMs) return undefined;
    this.delete(first);
    return first;
  }

  clear(): void {
    this.#values = [];
    this.#duesMs = [];
    this.#size = 0;
  }

  /** Returns a free position at the end. */
  #grow(): number {
    if (this.#size >> pageBits === this.#values.length) {
      this.#values.push([]);
      this.#duesMs.push([]);
    }
    return this.#size++;
  }

  #valueAt(position: number): T | undefined {
    return this.#values[position >> pageBits]?.[position & pageMask];
  }

  #dueMsAt(position: number): number {
    return (this.#duesMs[position >> pageBits] as number[])[position & pageMask] as number;
  }

  /** Moves a free position up or down until the value belongs there. */
  #settle(value: T, dueMs: number, free: number): void {
    const size = this.#size;
    let position = free;
    while (position > 0 && this.#dueMsAt((position - 1) >> 1) > dueMs) {
      position = this.#move((position - 1) >> 1, position);
    }
    for (let child = 2 * position + 1; child < size; child = 2 * position + 1) {
      if (child + 1 < size && this.#dueMsAt(child + 1) < this.#dueMsAt(child)) child++;
      if (this.#dueMsAt(child) >= dueMs) break;
      position = this.#move(child, position);
    }
    this.#put(value, dueMs, position);
  }

  /** Returns the position that becomes free. */
  #move(from: number, to: number): number {
    this.#put(this.#valueAt(from) as T, this.#dueMsAt(from), to);
    return from;
  }

  #put(value: T, dueMs: number, position: number): void {
    (this.#values[position >> pageBits] as T[])[position & pageMask] = value;
    (this.#duesMs[position >> pageBits] as number[])[position & pageMask] = dueMs;
    this.#positions.set(value, position);
  }
}
