import { crc32c } from '@quorate/crc32c';
import { knob } from '@quorate/ports';
import { KeyValue } from '@quorate/protocol';
import { revisionKey, tombstoneKey } from '@quorate/protocol/conventions';
import { recordCostBytes } from '../hash/range-hashes.ts';
import { encodeDeleted, encodeTombstone, encodeVersion } from '../state/key-value.ts';
import type { StoreState } from '../state/store-state.ts';
import { WorkSlice } from '../state/work-slice.ts';
import type { LeaseKeeper } from '../store/store-options.ts';
import type { KeyEntries } from '../tree-index/key-entries.ts';
import { keyText } from '../tree-index/key-text.ts';

/** Previous versions are kept for this many changes of a request. They are cheap for a few and take memory for many. */
const keptPreviousVersions = knob('keptPreviousVersions', 1_000, 1);

/** One change of a revision, for watchers. Valid until the listener returns. */
export interface Change {
  /** The key, as a string with one character per byte. */
  readonly key: string;
  readonly isDelete: boolean;
  /** The encoded `mvccpb.KeyValue`. For a deletion it has only key and mod_revision. */
  readonly kv: Uint8Array;
  /** The previous version, encoded, if it was in memory. */
  readonly before: Uint8Array | undefined;
}

/** Its key becomes a string only if somebody asks for it. */
class Put implements Change {
  readonly isDelete = false;
  readonly kv: Uint8Array;
  readonly before: Uint8Array | undefined;
  readonly #bytes: Uint8Array;

  constructor(bytes: Uint8Array, kv: Uint8Array, before: Uint8Array | undefined) {
    this.#bytes = bytes;
    this.kv = kv;
    this.before = before;
  }

  get key(): string {
    return keyText(this.#bytes);
  }
}

/**
 * Takes little memory, because a request can make a million of them. Key and event are created only if somebody asks
 * for them.
 */
class Deletion implements Change {
  readonly isDelete = true;
  readonly before: Uint8Array | undefined;
  readonly #entries: KeyEntries;
  readonly #entry: number;

  constructor(entries: KeyEntries, entry: number, before: Uint8Array | undefined) {
    this.#entries = entries;
    this.#entry = entry;
    this.before = before;
  }

  get key(): string {
    return keyText(this.#entries.keyView(this.#entry));
  }

  get kv(): Uint8Array {
    return encodeDeleted(this.#entries.keyView(this.#entry), this.#entries.main(this.#entry));
  }
}

/** Called at the end of each request that made changes, before the response is sent. */
export type ChangeListener = (revision: number, changes: readonly Change[]) => void;

/** The changes of one request. They share a main revision and have consecutive sub revisions. */
export class Writing {
  /** The revision of the changes, if there are any. */
  readonly revision: number;
  readonly changes: Change[] = [];
  /** The sum of the CRCs of their records. */
  recordSum = 0;
  /** The work to read them back and hash them. */
  costBytes = 0;
  /** Counts what the request reads, and is over after `sliceMax` changes at the latest. */
  readonly slice: WorkSlice;
  readonly #state: StoreState;
  readonly #leases: LeaseKeeper;
  readonly #sliceMax: number;

  /** `sliceMax` is the number of changes to make in one turn of the event loop. */
  constructor(state: StoreState, leases: LeaseKeeper, sliceMax: number) {
    this.#state = state;
    this.#leases = leases;
    this.#sliceMax = sliceMax;
    this.slice = new WorkSlice(state);
    this.revision = state.revision + 1;
  }

  /** The revision that a read within the request sees: the previous one until the request has changed something. */
  get readRevision(): number {
    return this.changes.length > 0 ? this.revision : this.revision - 1;
  }

  hasLease(lease: bigint): boolean {
    return lease !== 0n && this.#leases.has(lease);
  }

  /** Puts a key. `entry` is its entry, or 0 if it has none. `bytes` and `value` are copied. */
  put(entry: number, bytes: Uint8Array, value: Uint8Array, lease: bigint): void {
    const { index, values, backend } = this.#state;
    const main = this.revision;
    const sub = this.changes.length;
    const { entries } = index;
    const isAlive = entry !== 0 && !entries.isDeleted(entry);
    const created = isAlive ? entries.created(entry) : main;
    const version = isAlive ? entries.version(entry) + 1 : 1;
    const before = isAlive ? this.#before(entry) : undefined;
    const isCached = values.admitsWrite(sub, isAlive && before === undefined);
    const kv = encodeVersion(isCached ? values : backend.records, bytes, created, main, version, value, lease);
    this.#store(revisionKey(main, sub), kv);
    let written = entry;
    if (entry === 0) {
      written = index.add(bytes, main, sub, created, version);
    } else {
      values.release(entries.valueAt(entry));
      index.write(entry, main, sub, created, version);
    }
    entries.setValue(written, isCached ? values.allocatedAt : 0, kv.length);
    index.meters?.addLatest(written);
    this.changes.push(new Put(bytes, kv, before));
    // Most stores have few leases or none, and a deleted key has no lease.
    if (lease !== 0n || (isAlive && this.#leases.hasKeys)) this.#moveToLease(keyText(bytes), lease);
  }

  #store(recordKey: Uint8Array, kv: Uint8Array): void {
    this.recordSum = (this.recordSum + crc32c(kv, crc32c(recordKey))) | 0;
    this.costBytes += recordCostBytes + recordKey.length + kv.length;
    this.#state.backend.put('key', recordKey, kv);
    this.slice.spend(0, kv.length);
    if ((this.changes.length + 1) % this.#sliceMax === 0) this.slice.end();
  }

  #moveToLease(key: string, lease: bigint): void {
    const leaseBefore = this.#leases.leaseOf(key);
    if (leaseBefore !== 0n) this.#leases.detach(leaseBefore, key);
    if (lease !== 0n) this.#leases.attach(lease, key);
  }

  /** Deletes a live key. */
  delete(entry: number): void {
    const { index } = this.#state;
    const main = this.revision;
    const sub = this.changes.length;
    const bytes = index.entries.keyView(entry);
    const before = this.#before(entry);
    this.#store(tombstoneKey(main, sub), encodeTombstone(this.#state.backend.records, bytes));
    this.#state.values.release(index.entries.valueAt(entry));
    index.delete(entry, main, sub);
    index.meters?.addLatest(entry);
    this.changes.push(new Deletion(index.entries, entry, before));
    if (this.#leases.hasKeys) this.#moveToLease(keyText(bytes), 0n);
  }

  /** The key's version before this revision, if it is in memory. */
  #before(entry: number): Uint8Array | undefined {
    if (this.changes.length >= keptPreviousVersions.max || this.#state.index.entries.main(entry) >= this.revision)
      return undefined;
    return this.#state.cachedLatest(entry, true);
  }
}

/** The value and lease of a stored version. */
export function valueAndLease(kv: Uint8Array): Pick<KeyValue, 'value' | 'lease'> {
  return KeyValue.decode(kv);
}
