import type { Computation } from '@quorate/scheduler';
import { KeyEntries } from './key-entries.ts';
import { KeyHints } from './key-hints.ts';
import { OrderedTree } from './ordered-tree.ts';
import { indexSortEntries, sortByKey } from './sort-by-key.ts';
import { TreeIndex } from './tree-index.ts';

const entriesMin = 1024;

/** Moving a version to another entry takes as long as sorting this many entries. */
const joinedVersionCost = 4;

/**
 * Builds an index from the records of a database. Keys come in no particular order, and adding each to the tree would
 * take a search through memory that no cache holds. So they are collected, and sorted once at the end.
 */
export class IndexBuilder {
  readonly #keys = new KeyEntries();
  /** A key that is missing here gets another entry, and both become one at the end. */
  readonly #hints = new KeyHints(this.#keys);
  #entries = new Int32Array(entriesMin);
  #count = 0;

  /**
   * Adds a record. Call it in the order of revisions: the key is in `bytes` from `start` up to `end`. `valueBytes` is
   * the size of the encoded KeyValue. Earlier records of the key may have been compacted.
   */
  add(
    bytes: Uint8Array,
    start: number,
    end: number,
    main: number,
    sub: number,
    isTombstone: boolean,
    created: number,
    version: number,
    valueBytes: number,
  ): void {
    const keys = this.#keys;
    keys.seek(bytes, start, end);
    const known = this.#hints.find();
    if (known !== 0) {
      if (isTombstone) keys.delete(known, main, sub);
      else keys.write(known, main, sub, created, version);
      keys.setValue(known, 0, valueBytes);
      return;
    }
    if (this.#count === this.#entries.length) {
      const larger = new Int32Array(this.#count * 2);
      larger.set(this.#entries);
      this.#entries = larger;
    }
    const entry = isTombstone ? keys.createDeleted(main, sub) : keys.create(main, sub, created, version);
    keys.setValue(entry, 0, valueBytes);
    this.#entries[this.#count++] = entry;
    this.#hints.add(entry, this.#count);
  }

  /** Sorts the keys, in slices, and returns the index. The builder must not be used again. */
  *build(): Computation<TreeIndex> {
    const keys = this.#keys;
    const entries = this.#entries.subarray(0, this.#count);
    yield* sortByKey(keys, entries);
    const count = yield* this.#joinEqual(entries);
    return new TreeIndex(keys, yield* OrderedTree.of(keys, entries.subarray(0, count)), this.#hints);
  }

  /** Joins each negative entry to the one before it, which has the key's earlier revisions. Returns how many remain. */
  *#joinEqual(entries: Int32Array): Computation<number> {
    const keys = this.#keys;
    let count = 0;
    let workLeft = indexSortEntries.max;
    for (let at = 0, joined = 0; at < entries.length;) {
      if (workLeft <= 0) {
        yield;
        workLeft = indexSortEntries.max;
      }
      const entry = entries[at] as number;
      if (entry > 0) {
        entries[count++] = entry;
        workLeft--;
        at++;
        continue;
      }
      const later = -entry;
      const versions = Math.min(keys.count(later) - joined, Math.ceil(workLeft / joinedVersionCost));
      keys.appendHistory(entries[count - 1] as number, later, joined, joined + versions);
      workLeft -= versions * joinedVersionCost;
      joined += versions;
      if (joined < keys.count(later)) continue;
      keys.seekKeyOf(later);
      this.#hints.delete(later);
      keys.free(later);
      joined = 0;
      at++;
    }
    return count;
  }
}
