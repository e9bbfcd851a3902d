import type { KeyValue, ResponseHeader } from '@quorate/protocol';

export interface WatchOptions {
  /** First revision to report. By default, the watch starts with the next change. */
  readonly startRevision?: number | undefined;
  /** Include the key's previous state in each event. */
  readonly prevKv?: boolean | undefined;
  /** Leave out puts, or deletions. */
  readonly skip?: 'puts' | 'deletes' | undefined;
  /** Have the server report its revision about every ten minutes while there are no events. */
  readonly progressNotify?: boolean | undefined;
  /**
   * Have the server split large responses into several messages, which the client joins again. By default, the client
   * only asks for this after a message exceeded `receiveBytesMax`. etcd sends messages of any size, and the time that
   * it needs to split one grows with the square of its events.
   */
  readonly fragment?: boolean | undefined;
  /** Switch to another member if the current one loses its leader. Defaults to `true`. */
  readonly requireLeader?: boolean | undefined;
  /** Ends the watch when it fires. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Maximum number of events to buffer for the reader. Defaults to 4096. Beyond that, the watch is cancelled on the
   * server, and resumes where it stopped once the reader has caught up.
   */
  readonly bufferedEventsMax?: number | undefined;
}

/** A key was written. */
export interface PutEvent {
  readonly type: 'put';
  readonly key: Uint8Array;
  readonly kv: KeyValue;
  /** The key before this write, if it existed and `prevKv` was set. */
  readonly prevKv: KeyValue | undefined;
  readonly revision: number;
}

/** A key was deleted, by a request or because its lease ended. */
export interface DeleteEvent {
  readonly type: 'delete';
  readonly key: Uint8Array;
  /** The key before the deletion, if `prevKv` was set and the revision has not been compacted. */
  readonly prevKv: KeyValue | undefined;
  readonly revision: number;
}

export type WatchEvent = PutEvent | DeleteEvent;

/**
 * Events that arrived together. Events of the same revision are always in the same batch. A batch without events
 * reports progress.
 */
export interface WatchBatch {
  readonly events: readonly WatchEvent[];
  /** Everything up to this revision has been reported. */
  readonly revision: number;
  readonly header: ResponseHeader;
}

/** Events of a {@link Watcher}. */
export interface WatcherEvents {
  /** A single change. Changes arrive in order of revision, each exactly once. */
  event: [WatchEvent];
  put: [PutEvent];
  delete: [DeleteEvent];
  batch: [WatchBatch];
  /** Everything up to this revision has been reported. */
  progress: [revision: number];
  /** The server has created the watch, which starts at this revision. */
  created: [startRevision: number];
  /** The stream broke, for this reason. The watch resumes where it stopped as soon as possible. */
  interrupted: [Error];
  /** The watch failed permanently, e.g. with a `CompactedError`, `history-changed` or `permission-denied`. */
  error: [Error];
  /** The watch has ended, after `close()` or an error. */
  end: [];
}
