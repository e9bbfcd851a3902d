import type { KeyEntries } from './key-entries.ts';

const slotsMin = 1024;
/** 20 MiB of slots. Beyond that many keys, some have to be looked up in the tree. */
const slotsMax = 2 ** 22;

/**
 * A hash table of entries, so that a lookup by key usually needs no search in the tree. Every key has two slots, which
 * other keys may overwrite. Deliberate collisions therefore cost no more than a search in the tree.
 */
export class KeyHints {
  readonly #keys: KeyEntries;
  #slots = new Int32Array(slotsMin);
  /** The hash's first byte for each slot, or 0 if it is free. It saves looking at keys that are not sought. */
  #tags = new Uint8Array(slotsMin);

  constructor(keys: KeyEntries) {
    this.#keys = keys;
  }

  /** The entry with the sought key if it is remembered; otherwise 0. */
  find(): number {
    const slot = this.#keys.soughtHash & (this.#slots.length - 1);
    return this.#soughtIn(slot) || this.#soughtIn(slot ^ 1);
  }

  #soughtIn(slot: number): number {
    if (this.#tags[slot] !== this.#soughtTag) return 0;
    const entry = this.#slots[slot] as number;
    return this.#keys.isSought(entry) ? entry : 0;
  }

  get #soughtTag(): number {
    return this.#keys.soughtHash >>> 24 || 1;
  }

  /** Remembers the entry with the sought key. The table grows with `keyCount`, the number of keys in the index. */
  add(entry: number, keyCount: number): void {
    if (keyCount * 2 > this.#slots.length && this.#slots.length < slotsMax) {
      // Starts empty and fills up again as keys are looked up.
      this.#slots = new Int32Array(this.#slots.length * 4);
      this.#tags = new Uint8Array(this.#slots.length);
    }
    const tags = this.#tags;
    const first = this.#keys.soughtHash & (tags.length - 1);
    const slot = tags[first] !== 0 && tags[first ^ 1] === 0 ? first ^ 1 : first;
    tags[slot] = this.#soughtTag;
    this.#slots[slot] = entry;
  }

  /** Forgets the entry with the sought key, which is about to be removed. */
  delete(entry: number): void {
    const slots = this.#slots;
    const slot = this.#keys.soughtHash & (slots.length - 1);
    if (slots[slot] === entry) this.#tags[slot] = 0;
    if (slots[slot ^ 1] === entry) this.#tags[slot ^ 1] = 0;
  }
}
