import { isOpenEnd, type KeyValue, prefixEnd } from '@quorate/protocol';
import type { KeyRange } from './key-range.ts';

/** The keys that share a prefix. Adds the prefix to the keys of requests, and removes it from those in answers. */
export class KeySpace {
  readonly prefix: Uint8Array;
  readonly #end: Uint8Array;
  readonly #emptyKey: () => Error;

  /** @param emptyKey creates the error for an empty key, which the server would no longer notice */
  constructor(prefix: Uint8Array, emptyKey: () => Error) {
    this.prefix = prefix;
    this.#end = prefixEnd(prefix);
    this.#emptyKey = emptyKey;
  }

  /** Returns a copy of a request for the keys in the store. */
  enter<Request extends KeyRange>(request: Request): Request {
    const { key, rangeEnd } = request;
    return { ...request, key: this.enterKey(key), rangeEnd: this.#enterEnd(rangeEnd) };
  }

  /** Returns the key in the store. The prefix alone is not a key. */
  enterKey(key: Uint8Array): Uint8Array {
    if (key.length === 0) throw this.#emptyKey();
    return this.enterName(key);
  }

  /** The same for a name under which keys are created, which may be empty. */
  enterName(name: Uint8Array): Uint8Array {
    return Buffer.concat([this.prefix, name]);
  }

  has(key: Uint8Array): boolean {
    return Buffer.compare(key.subarray(0, this.prefix.length), this.prefix) === 0;
  }

  leaveKey(key: Uint8Array): Uint8Array {
    return key.subarray(this.prefix.length);
  }

  /** Changes the key of a pair in a response. */
  leave(pair: KeyValue | undefined): void {
    if (pair !== undefined) pair.key = this.leaveKey(pair.key);
  }

  #enterEnd(rangeEnd: Uint8Array): Uint8Array {
    if (rangeEnd.length === 0) return rangeEnd;
    return isOpenEnd(rangeEnd) ? this.#end : this.enterName(rangeEnd);
  }
}
