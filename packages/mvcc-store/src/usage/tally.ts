import { KeyUsage } from '@quorate/protocol';

/** The largest few of any number of keys or prefixes. Of equal ones, the first stay. */
export class Largest<Item> {
  /** Largest first. */
  readonly items: Item[] = [];
  readonly #sizes: number[] = [];
  readonly #lengthMax: number;
  #sizeToBeat = 0;

  constructor(lengthMax: number) {
    this.#lengthMax = lengthMax;
  }

  /** Ask first, so that nothing is allocated for the many that are too small. */
  takes(size: number): boolean {
    return size > this.#sizeToBeat;
  }

  /** Returns the item that has to go, if there is one. */
  add(size: number, item: Item): Item | undefined {
    const { items } = this;
    const sizes = this.#sizes;
    let at = items.length;
    for (; at > 0 && (sizes[at - 1] as number) < size; at--) {
      items[at] = items[at - 1] as Item;
      sizes[at] = sizes[at - 1] as number;
    }
    items[at] = item;
    sizes[at] = size;
    if (items.length >= this.#lengthMax) this.#sizeToBeat = sizes[this.#lengthMax - 1] as number;
    return items.length > this.#lengthMax ? items.pop() : undefined;
  }

  /** Removes and returns the smallest. */
  pop(): Item | undefined {
    this.#sizeToBeat = 0;
    return this.items.pop();
  }
}

/** The sums for one key or prefix. It is reused for the next one. */
export class Tally {
  keys = 0;
  liveBytes = 0;
  historyBytes = 0;
  versions = 0;
  growthBytes = 0;
  /** The entry and size of the existing key that takes up the most; 0 for none. */
  heaviest = 0;
  heaviestBytes = 0;
  /** The entry and revision of the existing key that was written last; 0 for none. */
  newest = 0;
  newestRevision = 0;

  get bytes(): number {
    return this.liveBytes + this.historyBytes;
  }

  add(other: Tally): void {
    this.keys += other.keys;
    this.liveBytes += other.liveBytes;
    this.historyBytes += other.historyBytes;
    this.versions += other.versions;
    this.growthBytes += other.growthBytes;
    if (other.heaviestBytes > this.heaviestBytes) {
      this.heaviest = other.heaviest;
      this.heaviestBytes = other.heaviestBytes;
    }
    if (other.newestRevision > this.newestRevision) {
      this.newest = other.newest;
      this.newestRevision = other.newestRevision;
    }
  }

  clear(): void {
    this.keys = this.liveBytes = this.historyBytes = this.versions = this.growthBytes = 0;
    this.heaviest = this.heaviestBytes = this.newest = this.newestRevision = 0;
  }

  /** The entries of the keys that stand for all of them. */
  get samples(): number[] {
    if (this.heaviest === 0) return [];
    return this.heaviest === this.newest ? [this.heaviest] : [this.heaviest, this.newest];
  }

  toUsage(name: Uint8Array): KeyUsage {
    const { keys, liveBytes, historyBytes, versions, growthBytes } = this;
    return KeyUsage.create({ name, keys, liveBytes, historyBytes, versions, growthBytes });
  }
}
