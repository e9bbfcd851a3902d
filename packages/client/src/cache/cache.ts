import type { EventEmitter } from 'node:events';
import type { KeyValue } from '@quorate/protocol';
import type { BytesLike } from '../kv/bytes.ts';
import type { KeySelector } from '../kv/key-range.ts';
import type { DeleteEvent, PutEvent, WatchEvent } from '../watch/watch-options.ts';

export interface CacheOptions {
  /** Cache only the keys for which this returns `true`. */
  readonly filter?: ((kv: KeyValue) => boolean) | undefined;
  /** Closes the cache when it fires. */
  readonly signal?: AbortSignal | undefined;
}

/** Events of a {@link Cache}. The cache already includes a change when it emits the event. */
export interface CacheEvents {
  event: [WatchEvent];
  put: [PutEvent];
  delete: [DeleteEvent];
  /**
   * The range was read again, because the history in between had been compacted, the cluster was started empty,
   * restored or replaced, or the keys could not be compared. The differences were emitted as events. The revision may
   * be lower than before.
   */
  resync: [revision: number];
  /**
   * The cache has lost touch with the store, for this reason, and keeps trying to reconnect. Reads return the last
   * known state.
   */
  stale: [Error];
  /** Follows `stale`: the cache has caught up, and has compared all its keys with the store's or read them again. */
  current: [revision: number];
  error: [Error];
  end: [];
}

/**
 * A local copy of a range, kept up to date by a watch. Reads need no request.
 *
 * @example
 * ```ts
 * import { EtcdClient, prefix, text } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * await using cache = client.cache(prefix('prices/'), { filter: ({ value }) => text(value) !== '' });
 * await cache.ready;
 * const { revision } = await client.kv.put('prices/tea', '3');
 * await cache.waitFor(revision);
 * console.log(cache.list(prefix('prices/t')).map(({ key }) => text(key)));
 * ```
 */
export interface Cache extends EventEmitter<CacheEvents>, AsyncDisposable {
  /** Resolves once the range has been read for the first time. */
  readonly ready: Promise<void>;
  /** The store revision that the cached keys reflect. */
  readonly revision: number;
  /**
   * Whether the cache may be out of date: the range has not been read yet, the connection is lost, or the cache is
   * closed. A connection that dies silently is detected after the client's `keepaliveIntervalMs` plus
   * `keepaliveTimeoutMs`.
   */
  readonly isStale: boolean;
  readonly size: number;
  get(key: BytesLike): KeyValue | undefined;
  /** The cached keys of a range in key order; all of them without a selector. */
  list(selector?: KeySelector): readonly KeyValue[];
  /** Waits until the cache has reached this revision, e.g. that of your own write. */
  waitFor(revision: number, options?: { readonly signal?: AbortSignal | undefined }): Promise<void>;
  close(): Promise<void>;
}
