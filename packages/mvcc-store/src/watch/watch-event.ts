import { KeyValue } from '@quorate/protocol';

/** Looks up the version that a key had at a revision. It is valid only until the next read of the database. */
export type KeyAt = (key: string, revision: number) => Uint8Array | undefined;

/** A change as its watchers see it. The previous version is looked up at most once. */
export class WatchEvent {
  readonly key: string;
  readonly revision: number;
  readonly isDelete: boolean;
  /** The encoded KeyValue. */
  readonly kv: Uint8Array;
  /** Whether a pack has a copy of it. */
  isPacked = false;
  /** The encodings that further packs share, without and with the previous version. */
  shared: (Uint8Array | undefined)[] | undefined;
  #prevKv: Uint8Array | undefined;
  #isLookedUp = false;

  constructor(key: string, revision: number, isDelete: boolean, kv: Uint8Array) {
    this.key = key;
    this.revision = revision;
    this.isDelete = isDelete;
    this.kv = kv;
  }

  /**
   * The previous version; undefined if there is none. Pass `before` if you have it. If the look-up throws, there is
   * none from then on.
   */
  prevKv(keyAt: KeyAt, before?: Uint8Array): Uint8Array | undefined {
    if (this.#isLookedUp) return this.#prevKv;
    this.#isLookedUp = true;
    const previous = before ?? keyAt(this.key, this.revision - 1);
    if (previous !== undefined && !this.#isCreation()) this.#prevKv = previous;
    return this.#prevKv;
  }

  /** A txn that deletes a key and puts it again creates it: the previous value belongs to the deletion only. */
  #isCreation(): boolean {
    return !this.isDelete && KeyValue.decode(this.kv).createRevision === this.revision;
  }
}
