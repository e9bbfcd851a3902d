import type { EventEmitter } from 'node:events';
import type { WatchBatch, WatchEvent, WatcherEvents } from './watch-options.ts';

/**
 * A watch on a key or a range. It lasts until it is closed. Read it either with `for await` or with `on('event', …)`,
 * not both. If the connection breaks, the watch resumes after the last revision seen, so that no event is lost or
 * reported twice. If the cluster was started empty, restored or replaced meanwhile, it fails with `history-changed`.
 *
 * @example
 * ```ts
 * import { EtcdClient, prefix, text } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * await using watcher = client.watch(prefix('flags/'), { skip: 'deletes' });
 * const first = new Promise<string>((resolve) => watcher.once('put', ({ key }) => resolve(text(key))));
 * await watcher.created;
 * await client.kv.put('flags/dark', 'on');
 * console.log(await first);
 * ```
 */
export interface Watcher extends EventEmitter<WatcherEvents>, AsyncIterable<WatchEvent>, AsyncDisposable {
  /** The reader has been given everything up to this revision, so resume after it. 0 until the watch has started. */
  readonly revision: number;
  /** Resolves with the first revision watched once the server has created the watch. Rejects if the server refuses. */
  readonly created: Promise<number>;
  /** Yields the events in the batches in which they arrived. */
  batches(): AsyncIterableIterator<WatchBatch>;
  /** Asks the server for its progress. Resolves with a revision up to which the reader has been given everything. */
  progress(): Promise<number>;
  /** Ends the watch. Readers still receive the events that have already arrived. */
  close(): Promise<void>;
}
