import zlib from 'node:zlib';

/** The table doubles when this share of its slots is taken. */
const loadMax = 0.7;

/** A record's revision, and its number within that revision. */
export interface RecordId {
  readonly main: number;
  readonly sub: number;
}

/**
 * Finds the latest record of each live key. It is a hash table with linear probing that takes 16 bytes a slot, because
 * it does not hold the keys: the caller looks them up in the records.
 */
export class LatestRecords {
  #hashes = new Uint32Array(1024);
  /** 0 in a free slot. */
  #mains = new Float64Array(1024);
  #subs = new Uint32Array(1024);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get byteLength(): number {
    return 16 * this.#mains.length;
  }

  /**
   * Makes a record the latest of its key, or with undefined removes the key, and returns the one before. `isOfKey` says
   * whether a record with the same hash is of this key.
   */
  replace(key: Uint8Array, record: RecordId | undefined, isOfKey: (id: RecordId) => boolean): RecordId | undefined {
    const hash = zlib.crc32(key);
    const mask = this.#mains.length - 1;
    let slot = hash & mask;
    for (; this.#mains[slot] !== 0; slot = (slot + 1) & mask) {
      if (this.#hashes[slot] !== hash) continue;
      const before = this.#at(slot);
      if (!isOfKey(before)) continue;
      if (record === undefined) this.#free(slot);
      else this.#set(slot, hash, record);
      return before;
    }
    if (record === undefined) return undefined;
    this.#set(slot, hash, record);
    if (++this.#size > loadMax * this.#mains.length) this.#grow();
    return undefined;
  }

  *[Symbol.iterator](): Generator<RecordId> {
    for (let slot = 0; slot < this.#mains.length; slot++) if (this.#mains[slot] !== 0) yield this.#at(slot);
  }

  #at(slot: number): RecordId {
    return { main: this.#mains[slot] ?? 0, sub: this.#subs[slot] ?? 0 };
  }

  #set(slot: number, hash: number, { main, sub }: RecordId): void {
    this.#hashes[slot] = hash;
    this.#mains[slot] = main;
    this.#subs[slot] = sub;
  }

  /** Moves later entries back, so that no search ends early at the hole. */
  #free(slot: number): void {
    const mask = this.#mains.length - 1;
    let hole = slot;
    for (let next = (hole + 1) & mask; this.#mains[next] !== 0; next = (next + 1) & mask) {
      const hash = this.#hashes[next] ?? 0;
      if (((next - hash) & mask) < ((next - hole) & mask)) continue;
      this.#set(hole, hash, this.#at(next));
      hole = next;
    }
    this.#mains[hole] = 0;
    this.#size--;
  }

  #grow(): void {
    const [hashes, mains, subs] = [this.#hashes, this.#mains, this.#subs];
    const length = 2 * mains.length;
    this.#hashes = new Uint32Array(length);
    this.#mains = new Float64Array(length);
    this.#subs = new Uint32Array(length);
    for (const [old, main] of mains.entries()) {
      if (main === 0) continue;
      const hash = hashes[old] ?? 0;
      let slot = hash & (length - 1);
      while (this.#mains[slot] !== 0) slot = (slot + 1) & (length - 1);
      this.#set(slot, hash, { main, sub: subs[old] ?? 0 });
    }
  }
}
