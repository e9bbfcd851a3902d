import type { KeyValue } from '@quorate/protocol';
import { callOptionsIn } from '../connection/call-options.ts';
import { refuseUnknown } from '../known-options.ts';
import { type BytesLike, text } from './bytes.ts';
import { type JsonStorable, json, toJson } from './json.ts';
import type { KeySelector } from './key-range.ts';
import type { KvCalls } from './kv-calls.ts';
import type {
  CompactOptions,
  DeleteCallOptions,
  DeleteResult,
  GetJsonOptions,
  GetOptions,
  KvResult,
  keep,
  PutCallOptions,
  PutResult,
  RangeOptions,
  RangeResult,
  ScanOptions,
} from './kv-options.ts';
import { deleteRequest, putRequest, rangeRequest } from './requests.ts';
import { deleteResult, headerOf, putResult, rangeResult } from './results.ts';
import { scanKeys, scanPages } from './scan.ts';
import { createTxn, type Txn } from './txn.ts';

/**
 * Reads and writes keys, in the whole store or in a namespace. All methods reject with `EtcdError`.
 *
 * @example
 * ```ts
 * import { EtcdClient, fromKey, keep, prefix, text } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * const lease = await client.leases.grant(60);
 * await client.kv.put('fruit/apple', 'red', { lease });
 * await client.kv.put('fruit/apple', keep); // without the lease from here on
 * await lease.revoke();
 * for await (const { key, value } of client.kv.scan(prefix('fruit/'))) console.log(text(key), text(value));
 * const { kvs } = await client.kv.range(fromKey('fruit/'), { limit: 1, sortBy: 'modRevision', order: 'descending' });
 * console.log(kvs.length);
 * ```
 */
export interface Kv {
  /** Reads one key; `undefined` if it does not exist. */
  get(key: BytesLike, options?: GetOptions): Promise<KeyValue | undefined>;
  /** Reads the value of one key as UTF-8; `undefined` if the key does not exist. */
  getText(key: BytesLike, options?: GetOptions): Promise<string | undefined>;
  /**
   * Reads the value of one key as JSON; `undefined` if the key does not exist. `parse` validates the data and returns
   * it with its type, e.g. a Zod schema's `parse`. Without it, `T` is not checked. Rejects with `not-json` if the value
   * is not valid JSON.
   */
  getJson<T = unknown>(key: BytesLike, options?: GetJsonOptions<T>): Promise<T | undefined>;
  /** Reads the keys of a range in a single response, with the revision at which they were read. */
  range(selector: KeySelector, options?: RangeOptions): Promise<RangeResult>;
  /** Yields the keys of a range one by one. They are read in pages, all at the same revision. */
  scan(selector: KeySelector, options?: ScanOptions): AsyncIterableIterator<KeyValue>;
  /** Like `scan`, but yields whole pages. */
  pages(selector: KeySelector, options?: ScanOptions): AsyncIterableIterator<RangeResult>;
  /** Writes a key. With {@link keep} in place of the value, the key keeps its value and only its lease changes. */
  put(key: BytesLike, value: BytesLike | typeof keep, options?: PutCallOptions): Promise<PutResult>;
  /**
   * Writes a value as JSON. Rejects values that JSON cannot represent, e.g. `NaN` or a `Map`, instead of changing them.
   */
  putJson<T>(key: BytesLike, value: JsonStorable<T>, options?: PutCallOptions): Promise<PutResult>;
  /** Deletes a key or a range. */
  delete(selector: KeySelector, options?: DeleteCallOptions): Promise<DeleteResult>;
  /** Starts building a transaction. */
  txn(): Txn;
  /**
   * Discards what was overwritten or deleted up to `revision`. Reads and watches from before it then fail with
   * `compacted`.
   */
  compact(revision: number, options?: CompactOptions): Promise<KvResult>;
}

/** Creates the key-value API on top of its calls. */
export function createKv(calls: KvCalls): Kv {
  const read = (what: string, selector: KeySelector, options: RangeOptions, kind: 'range' | 'json' = 'range') => {
    refuseUnknown(what, options, kind);
    return calls.range(rangeRequest(selector, options), callOptionsIn(options));
  };
  const put = async (what: string, key: BytesLike, value: BytesLike | typeof keep, options: PutCallOptions) => {
    refuseUnknown(what, options, 'put');
    return putResult(await calls.put(putRequest(key, value, options), callOptionsIn(options)));
  };
  return {
    get: async (key, options = {}) => (await read('get', key, options)).kvs[0],
    getText: async (key, options = {}) => {
      const [kv] = (await read('getText', key, options)).kvs;
      return kv && text(kv.value);
    },
    getJson: async (key, options = {}) => {
      const [kv] = (await read('getJson', key, options, 'json')).kvs;
      return kv && json(kv.value, options.parse);
    },
    range: async (selector, options = {}) => rangeResult(await read('range', selector, options)),
    scan: (selector, options = {}) => scanKeys(scanPages(calls, selector, options)),
    pages: (selector, options = {}) => scanPages(calls, selector, options),
    put: (key, value, options = {}) => put('put', key, value, options),
    putJson: async (key, value, options = {}) => await put('putJson', key, toJson(value), options),
    delete: async (selector, options = {}) => {
      refuseUnknown('delete', options, 'delete');
      return deleteResult(await calls.deleteRange(deleteRequest(selector, options), callOptionsIn(options)));
    },
    txn: () => createTxn(calls),
    compact: async (revision, options = {}) => {
      refuseUnknown('compact', options, 'compact');
      const request = { revision, physical: options.physical ?? false };
      const header = headerOf(await calls.compact(request, callOptionsIn(options)));
      return { revision: header.revision, header };
    },
  };
}
