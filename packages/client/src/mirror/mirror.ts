import type { CallOptions } from '../connection/call-options.ts';
import type { BytesLike } from '../kv/bytes.ts';
import type { RangeResult } from '../kv/kv-options.ts';
import type { WatchBatch } from '../watch/watch-options.ts';

export interface MirrorOptions {
  /** Mirror only keys with this prefix. Defaults to all keys. */
  readonly prefix?: BytesLike | undefined;
  /** Start with the changes of this revision, instead of a copy of the current keys. */
  readonly revision?: number | undefined;
  /** Keys per request while copying. Defaults to 1000. */
  readonly pageSize?: number | undefined;
  /** Ends the mirror when it fires. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The current state of a range, followed by all later changes, without gaps.
 *
 * @example
 * ```ts
 * import { EtcdClient, text } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * await client.kv.put('shop/1', 'bread');
 * const mirror = client.mirror({ prefix: 'shop/' });
 * for await (const { kvs } of mirror.base()) console.log(kvs.length);
 * await client.kv.put('shop/2', 'milk');
 * for await (const { events } of mirror.updates()) {
 *   console.log(events.map(({ type, key }) => `${type} ${text(key)}`));
 *   break;
 * }
 * ```
 */
export interface Mirror {
  /** The keys at one revision, in pages. Yields nothing if `revision` was set. */
  base(): AsyncIterableIterator<RangeResult>;
  /** All changes after that revision. */
  updates(): AsyncIterableIterator<WatchBatch>;
}

export interface CopyOptions extends MirrorOptions {
  /** Replaces `prefix` in the keys written. Defaults to the same prefix. */
  readonly destinationPrefix?: BytesLike | undefined;
  /**
   * What happens to keys below the destination's prefix that the source does not have at the start. They were deleted
   * since an earlier copy, or are the destination's own. Only the caller knows which, so the default is `refuse`.
   * With `revision`, they are not looked for.
   */
  readonly extraKeys?: 'refuse' | 'delete' | 'keep' | undefined;
  /** Maximum number of operations per transaction. Defaults to 128, etcd's own default limit. */
  readonly operationsMax?: number | undefined;
  /** Called after each transaction with the number of keys written or deleted in it. */
  readonly onProgress?: ((keys: number) => void) | undefined;
  /** Called once the first copy is complete. A mirror that is stopped earlier lacks keys. */
  readonly onCopied?: (() => void) | undefined;
  readonly callOptions?: CallOptions | undefined;
}
