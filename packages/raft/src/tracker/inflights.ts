import { assert, knob } from '@quorate/ports';

/**
 * The arrays are compacted once they have at least this many acknowledged appends at the front, and these make up half
 * of the array.
 */
const freedInflightSlots = knob('freedInflightSlots', 64, 1);

/**
 * The unacknowledged appends to one follower, by their last index, oldest first. It is a sliding window with a limit on
 * the number of appends and on their bytes of data (thesis, section 10.2.1: a leader pipelines appends).
 */
export class Inflights {
  readonly #messagesMax: number;
  readonly #bytesMax: number;
  // Two arrays of numbers, used from `#front` to `#end`, so that neither an append nor an emptied window allocates
  // memory.
  #lastIndexes: number[] = [];
  #sizes: number[] = [];
  #front = 0;
  #end = 0;
  #bytes = 0;

  constructor(messagesMax: number, bytesMax: number) {
    this.#messagesMax = messagesMax;
    this.#bytesMax = bytesMax;
  }

  /** Number of unacknowledged appends. */
  get count(): number {
    return this.#end - this.#front;
  }

  /** Total bytes of data in these appends. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Whether no more appends may be sent. The last one may exceed the limit on bytes, but never the limit on their
   * number.
   */
  isFull(): boolean {
    return this.count >= this.#messagesMax || this.#bytes >= this.#bytesMax;
  }

  /** Records that an append with entries up to `lastIndex` was sent. */
  add(lastIndex: number, bytes: number): void {
    assert(!this.isFull(), 'no append is sent to a follower whose window is full');
    this.#lastIndexes[this.#end] = lastIndex;
    this.#sizes[this.#end] = bytes;
    this.#end++;
    this.#bytes += bytes;
  }

  /** Removes the appends that are acknowledged because the follower has everything up to `index`. */
  freeThrough(index: number): void {
    const end = this.#end;
    let front = this.#front;
    while (front < end && (this.#lastIndexes[front] as number) <= index) this.#bytes -= this.#sizes[front++] as number;
    this.#front = front;
    if (front === end) this.clear();
    else if (front >= freedInflightSlots.max && front * 2 >= end) this.#moveDown();
  }

  /** Forgets all appends. */
  clear(): void {
    this.#front = 0;
    this.#end = 0;
    this.#bytes = 0;
  }

  /** A copy of the window. */
  copy(): Inflights {
    const copy = new Inflights(this.#messagesMax, this.#bytesMax);
    copy.#lastIndexes = this.#lastIndexes.slice(this.#front, this.#end);
    copy.#sizes = this.#sizes.slice(this.#front, this.#end);
    copy.#end = this.count;
    copy.#bytes = this.#bytes;
    return copy;
  }

  #moveDown(): void {
    this.#lastIndexes.copyWithin(0, this.#front, this.#end);
    this.#sizes.copyWithin(0, this.#front, this.#end);
    this.#end -= this.#front;
    this.#front = 0;
  }
}
