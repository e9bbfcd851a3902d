import { knob } from '@quorate/ports';

/** How many checks of a lease continue where they ended. When there are more, all begin again. */
const leaseKeyChecks = knob('leaseKeyChecks', 16, 1);

/**
 * Checks of a lease's keys, such as whether a user may write them all. A check that is repeated only sees the keys that
 * were attached since. A lease can have very many keys, and would otherwise take that long with every put.
 */
export class KeyChecks {
  readonly #keys: ReadonlySet<string>;
  /**
   * For each check, the keys it has not passed. Keys that were detached may still be listed. Undefined before the first
   * check, since most leases never have one.
   */
  #unchecked: Map<string, string[]> | undefined;

  /** @param keys the keys that are attached at any time */
  constructor(keys: ReadonlySet<string>) {
    this.#keys = keys;
  }

  /** The attached keys that a check has not passed. A key has passed when the caller asks for the next one. */
  *remaining(check: string): Generator<string, void> {
    this.#unchecked ??= new Map();
    let unchecked = this.#unchecked.get(check);
    if (unchecked === undefined) {
      if (this.#unchecked.size === leaseKeyChecks.max) this.#unchecked.clear();
      unchecked = [...this.#keys];
      this.#unchecked.set(check, unchecked);
    }
    for (let key = unchecked.at(-1); key !== undefined; key = unchecked.at(-1)) {
      if (this.#keys.has(key)) yield key;
      unchecked.pop();
    }
  }

  /** Call this when a key is attached that was not attached before. */
  attached(key: string): void {
    for (const [check, unchecked] of this.#unchecked ?? []) {
      // Most of the list would be keys that were attached and detached again.
      if (unchecked.length > 2 * this.#keys.size + 100) this.#unchecked?.delete(check);
      else unchecked.push(key);
    }
  }
}
