import { isOpenEnd, type KeyValue } from '@quorate/protocol';
import { keyId } from '../kv/bytes.ts';
import type { KeyRange } from '../kv/key-range.ts';
import type { WatchEvent } from '../watch/watch-options.ts';

/**
 * Keys and their values. Lookup takes constant time. The sort order is computed on the first list and reused until keys
 * are added or removed.
 */
export class SortedKeys {
  #byId = new Map<string, KeyValue>();
  /** Ids in key order; `undefined` after a key was added or removed. */
  #sorted: readonly string[] | undefined;

  get size(): number {
    return this.#byId.size;
  }

  get(key: Uint8Array): KeyValue | undefined {
    return this.#byId.get(keyId(key));
  }

  set(kv: KeyValue): void {
    const id = keyId(kv.key);
    if (!this.#byId.has(id)) this.#sorted = undefined;
    this.#byId.set(id, kv);
  }

  delete(key: Uint8Array): void {
    if (this.#byId.delete(keyId(key))) this.#sorted = undefined;
  }

  /** Replaces the contents with those of another instance. */
  replace(other: SortedKeys): void {
    this.#byId = other.#byId;
    this.#sorted = undefined;
  }

  /** The keys of a range in order; all of them without a range. */
  list(range?: KeyRange): readonly KeyValue[] {
    this.#sorted ??= [...this.#byId.keys()].sort((one, other) => (one < other ? -1 : 1));
    const sorted = this.#sorted;
    if (range === undefined) return this.#values(sorted);
    if (range.rangeEnd.length === 0) {
      const kv = this.get(range.key);
      return kv === undefined ? [] : [kv];
    }
    const end = isOpenEnd(range.rangeEnd) ? sorted.length : firstFrom(sorted, keyId(range.rangeEnd));
    return this.#values(sorted.slice(firstFrom(sorted, keyId(range.key)), end));
  }

  /** The events that turn the current contents into those of `target`, as of `revision`. */
  changesTo(target: SortedKeys, revision: number): WatchEvent[] {
    const changes: WatchEvent[] = [];
    for (const [id, kv] of this.#byId) {
      if (!target.#byId.has(id)) changes.push({ type: 'delete', key: kv.key, prevKv: kv, revision });
    }
    for (const [id, kv] of target.#byId) {
      const before = this.#byId.get(id);
      // A restored cluster uses revisions again.
      if (before?.modRevision === kv.modRevision && Buffer.compare(before.value, kv.value) === 0) continue;
      changes.push({ type: 'put', key: kv.key, kv, prevKv: before, revision: kv.modRevision });
    }
    return changes.sort((one, other) => one.revision - other.revision);
  }

  #values(ids: readonly string[]): KeyValue[] {
    return ids.flatMap((id) => this.#byId.get(id) ?? []);
  }
}

/** Index of the first id that is greater than or equal to `id`. */
function firstFrom(sorted: readonly string[], id: string): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? '') < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
