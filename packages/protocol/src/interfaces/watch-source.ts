/** The keys and events that a watcher wants. */
export interface WatcherOptions {
  /** Chosen by the caller; unique within the stream. */
  readonly watchId: bigint;
  readonly key: Uint8Array;
  /** Empty: only `key`. One zero byte: every key from `key` on. Otherwise the exclusive end of the range. */
  readonly rangeEnd: Uint8Array;
  /** The first revision to report; 0 means the next one. May lie in the future. */
  readonly startRevision: number;
  readonly withoutPuts: boolean;
  readonly withoutDeletes: boolean;
  /** Events carry the key's previous value, unless it has been compacted. */
  readonly prevKv: boolean;
}

/** The store's side of one stream of watchers. None of its methods calls the sink. */
export interface WatchSource {
  /** Adds a watcher. */
  add(watcher: WatcherOptions): void;
  /** Removes a watcher. The sink gets no more calls for it. Does nothing if there is none with that id. */
  remove(watchId: bigint): void;
  /**
   * The revision up to which a watcher (without an id: every watcher of the stream) has received everything, provided
   * it is synced and starts at the next revision or earlier; otherwise, and without watchers, `undefined`. A
   * source that must first ask elsewhere also returns `undefined`, and later calls `progressed` on the sink.
   */
  progressRevision(watchId?: bigint): number | undefined;
  /** For statistics: the number of watchers, the key of the slowest in Latin-1, and how far that one is behind. */
  lag?(): { readonly watchers: number; readonly key: string; readonly revisions: number };
  /** The sink can take events again, after one of its methods returned false. */
  resume(): void;
  close(): void;
}

/** Events as a `WatchResponse` contains them: each encoded, after the tag of the field `events` and its length. */
export interface PackedEvents {
  /** The events one after the other. No event extends over two parts. */
  readonly parts: readonly Uint8Array[];
  readonly byteLength: number;
  readonly count: number;
  /**
   * A sink that no longer refers to the parts may say so, once for each time that it got them. Their memory is then
   * freed sooner.
   */
  readonly release?: () => void;
}

/** Events in the same encoding, whose bytes are read as the client takes them. */
export interface StreamedEvents {
  readonly byteLength: number;
  readonly count: number;
  /**
   * The next chunk, in consecutive parts; undefined after the last one. Call it when the client has taken the previous
   * chunk. With `wholeEvents`, no event extends over two parts. A caller that refers only to the last `heldBytes` of
   * the earlier chunks may say so, and the rest is freed. If it rejects, the stream cannot go on.
   */
  read(wholeEvents?: boolean, heldBytes?: number): Promise<readonly Uint8Array[] | undefined>;
  /** Releases what the rest holds. Must be called in any case. */
  close(): void;
  /** After `close`, a caller that no longer refers to any chunk may say so. */
  readonly release?: () => void;
}

/** Receives what the store has to report to a stream's watchers. */
export interface WatchSink {
  /**
   * Events of one watcher in order, each an encoded `mvccpb.Event`. All events of a revision arrive in one batch, and
   * watchers with the same events get the same array. `revision` goes into the response's header. Returning false means
   * that this batch was accepted, but no more may follow until `resume`. The store then keeps one more batch for each
   * watcher if it has room, and catches the watchers up from its history.
   */
  events(watchId: bigint, revision: number, events: readonly Uint8Array[]): boolean;
  /**
   * Does the same as `events`. A source that has the events in this encoding calls it instead, if it is there. Watchers
   * with the same events get the same object.
   */
  packedEvents?(watchId: bigint, revision: number, events: PackedEvents): boolean;
  /** The same for events that would take too much memory at once. Without it, the sink gets those whole. */
  streamedEvents?(watchId: bigint, revision: number, events: StreamedEvents): boolean;
  /** A watcher (without an id: every watcher of the stream) has received everything up to this revision. */
  progressed?(revision: number, watchId?: bigint): void;
  /** The watcher needs history that was compacted up to `compactRevision`. The store has removed the watcher. */
  compacted(watchId: bigint, compactRevision: number): void;
  /**
   * The watcher needs history from a damaged database page, which the error names, or its caller has lost the right to
   * it. The store has removed the watcher; others continue.
   */
  failed(watchId: bigint, error: Error): void;
}
