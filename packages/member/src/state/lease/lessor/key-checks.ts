import { knob } from '@quorate/ports';
import type { KeyChunk, SortedKeys } from './sorted-keys.ts';

/** How many checks of a lease continue where they ended. When there are more, all begin again. */
const leaseKeyChecks = knob('leaseKeyChecks', 16, 1);

/** With more keys to see one by one, a check begins again, because it passes whole ranges faster. */
const singleKeysMax = 1_000;

/** Whether a check passes every possible key from `first` to `last`, both included. */
export type RangeCheck = (first: string, last: string) => boolean;

/** What a check has not passed. Keys that were detached may still be listed. */
interface Unchecked {
  readonly chunks: KeyChunk[];
  readonly keys: string[];
}

/**
 * Checks of a lease's keys, such as whether a user may write them all. A check that is repeated only sees the keys that
 * were attached since. A lease can have very many keys, and would otherwise take that long with every put.
 */
export class KeyChecks {
  readonly #keys: SortedKeys;
  readonly #unchecked = new Map<string, Unchecked>();

  /** @param keys the keys that are attached at any time */
  constructor(keys: SortedKeys) {
    this.#keys = keys;
  }

  /** The attached keys that a check has not passed. A key has passed when the caller asks for the next one. */
  *remaining(check: string, passesRange?: RangeCheck): Generator<string, void> {
    let unchecked = this.#unchecked.get(check);
    if (unchecked === undefined) {
      if (this.#unchecked.size === leaseKeyChecks.max) this.#unchecked.clear();
      unchecked = { chunks: this.#keys.snapshot(), keys: [] };
      this.#unchecked.set(check, unchecked);
    }
    const { chunks, keys } = unchecked;
    // One permission usually covers all keys, so it tries as many chunks at once as it can.
    for (let count = chunks.length; ;) {
      for (let key = keys.at(-1); key !== undefined; key = keys.at(-1)) {
        if (this.#keys.has(key)) yield key;
        keys.pop();
      }
      const last = chunks.at(-1);
      if (last === undefined) return;
      count = Math.min(count, chunks.length);
      if (passesRange?.(chunks.at(-count)?.[0] as string, last.at(-1) as string)) {
        chunks.length -= count;
        count *= 2;
      } else if (count > 1) count >>= 1;
      else keys.push(...(chunks.pop() as KeyChunk));
    }
  }

  /** Call this when a key is attached that was not attached before. */
  attached(key: string): void {
    for (const [check, { keys }] of this.#unchecked) {
      if (keys.length > singleKeysMax) this.#unchecked.delete(check);
      else keys.push(key);
    }
  }
}
