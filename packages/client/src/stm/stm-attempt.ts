import type { Compare, KeyValue, ResponseHeader } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import { refuseUnknown } from '../known-options.ts';
import { type BytesLike, keyId, text, toBytes } from '../kv/bytes.ts';
import { compare } from '../kv/compare.ts';
import type { Kv } from '../kv/kv.ts';
import { type PutOptions, withCurrentRevision } from '../kv/kv-options.ts';
import { op } from '../kv/op.ts';
import type { Op } from '../kv/txn-step.ts';
import type { Isolation, StmTransaction } from './stm.ts';

/** Whether all reads of a transaction are at the revision of its first. */
export const readsOneRevision: Readonly<Record<Isolation, boolean>> = {
  'serializable-snapshot': true,
  serializable: true,
  'repeatable-reads': false,
  'read-committed': false,
};

/** The keys that the previous attempt read, with their state when it failed. */
export interface Prefetched {
  readonly header: ResponseHeader;
  readonly keys: readonly Uint8Array[];
  readonly kvs: readonly (KeyValue | undefined)[];
}

interface Read {
  readonly key: Uint8Array;
  readonly kv: KeyValue | undefined;
}

interface Write {
  readonly key: Uint8Array;
  /** `undefined` deletes the key. */
  readonly value: Uint8Array | undefined;
  readonly options: Pick<PutOptions, 'lease'>;
}

/** One run of a transaction's work. Records what it reads and what it will write. */
export class StmAttempt implements StmTransaction {
  readonly #kv: Kv;
  readonly #isolation: Isolation;
  readonly #callOptions: CallOptions;
  readonly #prefetched = new Map<string, Read>();
  readonly #reads = new Map<string, Read>();
  readonly #writes = new Map<string, Write>();
  /** Header of the first read. At isolation levels that require it, all other reads use the same revision. */
  #header: ResponseHeader | undefined;
  /** The read that will fix that revision. Never rejects. */
  #firstRead: Promise<unknown> | undefined;

  constructor(kv: Kv, isolation: Isolation, callOptions: CallOptions, prefetched: Prefetched | undefined) {
    this.#kv = kv;
    this.#isolation = isolation;
    this.#callOptions = callOptions;
    if (prefetched === undefined) return;
    this.#header = prefetched.header;
    prefetched.keys.forEach((key, index) => {
      this.#prefetched.set(keyId(key), { key, kv: prefetched.kvs[index] });
    });
  }

  /** Whether there is anything to write. */
  get writes(): boolean {
    return this.#writes.size > 0;
  }

  async get(key: BytesLike): Promise<Uint8Array | undefined> {
    const bytes = ownBytes(key, 'a key');
    const value = (this.#writes.get(keyId(bytes)) ?? (await this.#read(bytes)))?.value;
    return value && new Uint8Array(value);
  }

  async getText(key: BytesLike): Promise<string | undefined> {
    const value = await this.get(key);
    return value && text(value);
  }

  async modRevision(key: BytesLike): Promise<number> {
    return (await this.#read(ownBytes(key, 'a key')))?.modRevision ?? 0;
  }

  put(key: BytesLike, value: BytesLike, options: Pick<PutOptions, 'lease'> = {}): void {
    refuseUnknown('put', options, 'stmPut');
    const bytes = ownBytes(key, 'a key');
    this.#writes.set(keyId(bytes), { key: bytes, value: ownBytes(value, 'a value'), options });
  }

  delete(key: BytesLike): void {
    const bytes = ownBytes(key, 'a key');
    this.#writes.set(keyId(bytes), { key: bytes, value: undefined, options: {} });
  }

  /** The keys that were read, and the header of the first read. */
  reads(): { readonly keys: readonly Uint8Array[]; readonly header: ResponseHeader | undefined } {
    return { keys: [...this.#reads.values()].map(({ key }) => key), header: this.#header };
  }

  /** The conditions under which the writes take effect. */
  conditions(): Compare[] {
    if (this.#isolation === 'read-committed') return [];
    const unchanged = [...this.#reads.values()].map(({ key, kv }) =>
      compare.modRevision(key, '=', kv?.modRevision ?? 0),
    );
    const revision = this.#header?.revision;
    if (this.#isolation !== 'serializable-snapshot' || revision === undefined) return unchanged;
    const unwritten = [...this.#writes.values()].map(({ key }) => compare.modRevision(key, '<', revision + 1));
    return [...unchanged, ...unwritten];
  }

  /** The writes as steps of a transaction. */
  steps(): Op[] {
    return [...this.#writes.values()].map(({ key, value, options }) =>
      value === undefined ? op.delete(key) : op.put(key, value, options),
    );
  }

  async #read(key: Uint8Array): Promise<KeyValue | undefined> {
    const id = keyId(key);
    const known = () =>
      this.#isolation === 'read-committed' ? undefined : (this.#reads.get(id) ?? this.#prefetched.get(id));
    const fetched = known() ?? { key, kv: await this.#fetch(key) };
    // Concurrent reads of a key all return what the first response had, because only that is checked at the commit.
    const read = known() ?? fetched;
    this.#reads.set(id, read);
    return read.kv;
  }

  async #fetch(key: Uint8Array): Promise<KeyValue | undefined> {
    const isSnapshot = readsOneRevision[this.#isolation];
    while (this.#firstRead !== undefined) await this.#firstRead;
    const revision = isSnapshot ? this.#header?.revision : undefined;
    const fixesRevision = isSnapshot && revision === undefined;
    const options = { ...this.#callOptions, revision, ...(fixesRevision ? withCurrentRevision : {}) };
    const reading = this.#kv.range(key, options).then(({ header, kvs }) => {
      this.#header ??= header;
      return kvs[0];
    });
    if (fixesRevision) {
      const settle = () => {
        this.#firstRead = undefined;
      };
      this.#firstRead = reading.then(settle, settle);
    }
    return await reading;
  }
}

/** A copy, because the work may use its array again before the commit. */
function ownBytes(data: BytesLike, what: string): Uint8Array {
  return new Uint8Array(toBytes(data, what));
}
