import type { EventEmitter } from 'node:events';
import { backoffMs, isTransient, type Runtime, renewalsMaxAfter, type Timer, wantsToken } from '@quorate/client-core';
import {
  type Event,
  EventType,
  FilterType,
  KeyValue,
  RangeRequest,
  type ResponseHeader,
  WatchCreateRequest,
} from '@quorate/protocol';
import { notice } from '../connection/call-events.ts';
import { type EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import { abortedError, choose, closedError, describeValue, invalidArgument } from '../errors/local-errors.ts';
import { emitterOf } from '../known-events.ts';
import { type KeySelector, toKeyRange } from '../kv/key-range.ts';
import type { KvCalls } from '../kv/kv-calls.ts';
import { BatchQueue } from './batch-queue.ts';
import { type ContinuingOptions, SeenHistory, seenBefore } from './seen-history.ts';
import type { WatchCalls, WatchHandle, WatchListener } from './watch-calls.ts';
import type { WatchBatch, WatchEvent, WatcherEvents } from './watch-options.ts';
import type { Watcher } from './watcher.ts';

const bufferedEventsMaxDefault = 4096;

const skipFilters = { puts: FilterType.Noput, deletes: FilterType.Nodelete } as const;

/** A progress request is repeated like a call that has failed this often: after 100 ms, then more slowly. */
const progressFailuresMin = 3;

/** The read that explains a dropped progress request must not hold up the next one for longer, in milliseconds. */
const progressReadMsMax = 2_000;

/** A listener for any of these consumes the events. */
const eventNames = ['event', 'put', 'delete', 'batch'] as const;

const Emitter: new () => EventEmitter<WatcherEvents> = emitterOf<WatcherEvents>('a watcher', {
  event: true,
  put: true,
  delete: true,
  batch: true,
  progress: true,
  created: true,
  interrupted: true,
  error: true,
  end: true,
});

/** A watch that resumes where it stopped when its stream breaks, or when a slow reader has caught up. */
export class ResumingWatcher extends Emitter implements Watcher {
  /** One small object per watch, instead of a closure for each callback, because there may be very many watches. */
  static readonly #Listener = class implements WatchListener {
    readonly #watcher: ResumingWatcher;

    constructor(watcher: ResumingWatcher) {
      this.#watcher = watcher;
    }

    created(header: ResponseHeader): void {
      if (this.#watcher.#seen.isEmpty) this.#watcher.#onCreated(header);
      else void this.#watcher.#verify(header);
    }

    events(events: readonly Event[], header: ResponseHeader): void {
      if (this.#watcher.#held === undefined) this.#watcher.#onEvents(events, header);
      else this.#watcher.#held.push(() => this.#watcher.#onEvents(events, header));
    }

    canceled(error: EtcdError): void {
      if (this.#watcher.#held === undefined) this.#watcher.#onCanceled(error);
      else this.#watcher.#held.push(() => this.#watcher.#onCanceled(error));
    }

    interrupted(error: EtcdError): void {
      this.#watcher.#onInterrupted(error);
    }

    displaced(): void {
      this.#watcher.#held = undefined;
      this.#watcher.#connect();
    }
  };

  readonly #runtime: Runtime;
  readonly #calls: WatchCalls;
  readonly #kv: KvCalls;
  readonly #seen: SeenHistory;
  /** Responses that wait for the cluster to be verified, which takes at most three calls. */
  #held: (() => void)[] | undefined;
  #request: WatchCreateRequest;
  readonly #requireLeader: boolean;
  readonly #bufferedEventsMax: number;
  readonly #signal: AbortSignal | undefined;
  readonly #queue = new BatchQueue();
  /** Resolved once the server has created the watch. */
  #created: PromiseWithResolvers<number> | undefined;
  /** The first revision watched, once known. */
  #createdRevision: number | undefined;
  /** Why the watch ended before the server had created it. */
  #refusal: EtcdError | undefined;
  readonly #progress: PromiseWithResolvers<number>[] = [];
  readonly #onClose = () => this.#finish();
  #handle: WatchHandle | undefined;
  #state: 'connecting' | 'watching' | 'paused' | 'closed' = 'connecting';
  #retryTimer: Timer | undefined;
  /** Runs while a progress request has no response. */
  #progressTimer: Timer | undefined;
  #failures = 0;
  #refusedTokens = 0;
  /** The revision to resume from; 0 until known. */
  #nextRevision: number;
  /** Revision of the last event received. Nothing up to it is reported again. */
  #receivedRevision = 0;
  /** The highest revision of an event or a progress response. */
  #reportedRevision = 0;
  /** The revision before the first event that the reader has not been given; infinite if it has them all. */
  #readRevision = Number.POSITIVE_INFINITY;
  #isIterated = false;

  constructor(runtime: Runtime, calls: WatchCalls, kv: KvCalls, selector: KeySelector, options: ContinuingOptions) {
    super();
    const { key, rangeEnd } = toKeyRange(selector);
    const { skip, startRevision = 0 } = options;
    if (!Number.isSafeInteger(startRevision)) {
      throw invalidArgument(`startRevision must be a whole number, got ${describeValue(startRevision)}`);
    }
    this.#runtime = runtime;
    this.#calls = calls;
    this.#kv = kv;
    this.#seen = options[seenBefore] ?? new SeenHistory();
    this.#request = WatchCreateRequest.create({
      key,
      rangeEnd,
      prevKv: options.prevKv ?? false,
      progressNotify: options.progressNotify ?? false,
      filters: skip === undefined ? [] : [choose('skip', skipFilters, skip)],
      fragment: options.fragment ?? false,
    });
    this.#nextRevision = startRevision;
    this.#requireLeader = options.requireLeader ?? true;
    this.#bufferedEventsMax = options.bufferedEventsMax ?? bufferedEventsMaxDefault;
    this.#signal = options.signal;
    this.on('newListener', (name) => {
      if (eventNames.some((eventName) => eventName === name)) queueMicrotask(() => this.#flush());
    });
    calls.closed.addEventListener('abort', this.#onClose);
    this.#signal?.addEventListener('abort', this.#onClose);
    if (this.#signal?.aborted || calls.closed.aborted) this.#finish();
    else this.#connect();
  }

  get revision(): number {
    return this.#createdRevision === undefined ? 0 : Math.min(this.#nextRevision - 1, this.#readRevision);
  }

  get created(): Promise<number> {
    if (this.#createdRevision !== undefined) return Promise.resolve(this.#createdRevision);
    this.#created ??= Promise.withResolvers();
    // Callers who do not await this promise learn of a refusal from the iterator or the `error` event.
    this.#created.promise.catch(() => undefined);
    if (this.#refusal !== undefined) this.#created.reject(this.#refusal);
    return this.#created.promise;
  }

  async *batches(): AsyncGenerator<WatchBatch, void, undefined> {
    for await (const batch of this.#queued()) {
      this.#handOut(batch.events, batch.events.length - 1);
      yield batch;
    }
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<WatchEvent, void, undefined> {
    for await (const { events } of this.#queued()) {
      for (const [at, event] of events.entries()) {
        this.#handOut(events, at);
        yield event;
      }
    }
  }

  async *#queued(): AsyncGenerator<WatchBatch, void, undefined> {
    this.#isIterated = true;
    try {
      for (;;) {
        const batch = await this.#queue.next();
        if (batch === undefined) return;
        this.#resumeWhenDrained();
        yield batch;
      }
    } finally {
      this.#finish();
    }
  }

  /** Notes that the reader gets the events of a batch up to this index. */
  #handOut(events: readonly WatchEvent[], at: number): void {
    const [event, next] = [events[at], events[at + 1]];
    if (next) this.#readRevision = next.revision - 1;
    else if (event) this.#readRevision = event.revision < this.#receivedRevision ? event.revision : Infinity;
  }

  progress(): Promise<number> {
    const asked = Promise.withResolvers<number>();
    if (this.#state === 'closed') asked.reject(closedError('the watch', false));
    else this.#progress.push(asked);
    this.#requestProgress();
    return asked.promise;
  }

  close(): Promise<void> {
    this.#finish();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #requestProgress(): void {
    // The reader may be the one who waits, and the watch resumes only when it reads on.
    if (this.#state === 'paused') this.#respondWithProgress(this.#progress.length);
    if (this.#state !== 'watching' || this.#progress.length === 0) return;
    this.#handle?.requestProgress();
    if (this.#progressTimer === undefined) this.#repeatProgressRequest(progressFailuresMin);
  }

  /** etcd drops the request while any watch on the stream is catching up or starts in the future. */
  #repeatProgressRequest(failures: number): void {
    const { clock, random } = this.#runtime;
    const timer = clock.setTimer(backoffMs(failures, random), async () => {
      const asked = this.#progress.length;
      const request = RangeRequest.create({ key: this.#request.key, countOnly: true });
      const read = this.#state === 'watching' ? this.#kv.range(request, { timeoutMs: progressReadMsMax }) : undefined;
      const header = (await read?.catch(() => undefined))?.header;
      if (timer !== this.#progressTimer) return;
      this.#repeatProgressRequest(failures + 1);
      if (this.#state !== 'watching' || this.#held !== undefined) return;
      // If the store has not reached the next revision, nothing is outstanding for those who asked before the read.
      if (header !== undefined && header.revision < this.#nextRevision) this.#onProgress(header, asked);
      else this.#handle?.requestProgress(header?.revision);
    });
    this.#progressTimer = timer;
  }

  #stopProgressRequests(): void {
    this.#progressTimer?.cancel();
    this.#progressTimer = undefined;
  }

  #connect(): void {
    this.#state = 'connecting';
    const request = { ...this.#request, startRevision: this.#nextRevision };
    this.#handle = this.#calls.open(request, this.#requireLeader, new ResumingWatcher.#Listener(this));
  }

  /** Continues the watch only on the history that it has followed so far. */
  async #verify(header: ResponseHeader): Promise<void> {
    const handle = this.#handle;
    const held: (() => void)[] = [() => this.#onCreated(header)];
    this.#held = held;
    const { key, rangeEnd, filters } = this.#request;
    const reported = filters.length === 0 ? this.#nextRevision - 1 : undefined;
    const error = await this.#seen
      .verify(this.#kv, { key, rangeEnd }, header, reported)
      .catch((reason: unknown) => reason);
    if (handle !== this.#handle) return;
    this.#held = undefined;
    if (isEtcdError(error) && error.code === 'history-changed') {
      this.#finish(error);
    } else if (isEtcdError(error) && this.#requireLeader && (isTransient(error.code) || error.code === 'timeout')) {
      handle?.cancel();
      this.#onInterrupted(error);
    } else {
      // The server itself ends a watch that is compacted or forbidden. One that needs no leader cannot wait for reads.
      for (const deliver of held) if (handle === this.#handle) deliver();
    }
  }

  #onCreated(header: ResponseHeader): void {
    // etcd's proxy makes up a header without an id, whose revision is the one requested and may not exist yet.
    if (header.clusterId !== 0n) this.#seen.addHeader(header);
    this.#state = 'watching';
    this.#failures = 0;
    this.#refusedTokens = 0;
    if (this.#nextRevision <= 0) this.#nextRevision = header.revision + 1;
    this.#createdRevision ??= this.#nextRevision;
    this.#created?.resolve(this.#createdRevision);
    this.#created = undefined;
    this.emit('created', this.#nextRevision);
    this.#requestProgress();
  }

  #onEvents(received: readonly Event[], header: ResponseHeader): void {
    this.#seen.addHeader(header);
    if (received.length === 0) {
      this.#onProgress(header);
      return;
    }
    const events: WatchEvent[] = [];
    for (const event of received) {
      if ((event.kv?.modRevision ?? 0) > this.#receivedRevision) events.push(toWatchEvent(event));
    }
    const [first, last] = [events[0], events.at(-1)];
    if (first === undefined || last === undefined) return;
    this.#readRevision = Math.min(this.#readRevision, first.revision - 1);
    this.#seen.addEvents(events);
    this.#receivedRevision = last.revision;
    this.#advance(last.revision);
    this.#deliver({ events, revision: last.revision, header });
  }

  #onProgress(header: ResponseHeader, answered = this.#progress.length): void {
    this.#advance(header.revision);
    this.#respondWithProgress(answered);
    // A member that lags reports an older revision.
    this.#deliver({ events: [], revision: this.#reportedRevision, header });
  }

  #respondWithProgress(count: number): void {
    for (const { resolve } of this.#progress.splice(0, count)) {
      const respond = () => resolve(Math.min(this.#reportedRevision, this.#readRevision));
      // A reader that keeps up takes its events first.
      if (this.#readRevision === Infinity) respond();
      else this.#runtime.clock.setTimer(0, respond);
    }
    if (this.#progress.length === 0) this.#stopProgressRequests();
  }

  #advance(revision: number): void {
    this.#nextRevision = Math.max(this.#nextRevision, revision + 1);
    this.#reportedRevision = Math.max(this.#reportedRevision, revision);
  }

  #onCanceled(error: EtcdError): void {
    if (isTransient(error.code) || error.code === 'watch-canceled') this.#onInterrupted(error);
    else this.#finish(error);
  }

  #onInterrupted(error: EtcdError): void {
    this.#handle = undefined;
    this.#held = undefined;
    const isTooLarge = error.code === 'message-too-large';
    const isShutOut = wantsToken(error.code) && ++this.#refusedTokens > renewalsMaxAfter(error.code);
    if (this.#calls.closed.aborted) this.#finish();
    else if (isHopeless(error) || isShutOut || (isTooLarge && this.#request.fragment)) this.#finish(error);
    else {
      if (isTooLarge) this.#request = { ...this.#request, fragment: true };
      this.#state = 'connecting';
      this.#failures++;
      const { clock, random } = this.#runtime;
      this.#retryTimer = clock.setTimer(backoffMs(this.#failures, random), () => this.#connect());
      notice({ type: 'watch-interrupted', nextRevision: this.#nextRevision, error });
      this.emit('interrupted', error);
    }
  }

  #deliver(batch: WatchBatch): void {
    if (this.#isFlowing()) {
      this.#emitBatch(batch);
      return;
    }
    this.#queue.push(batch);
    if (this.#queue.events > this.#bufferedEventsMax && this.#state === 'watching') this.#pause();
  }

  #isFlowing(): boolean {
    return !this.#isIterated && this.#queue.isEmpty && eventNames.some((name) => this.listenerCount(name) > 0);
  }

  #emitBatch(batch: WatchBatch): void {
    const isSplit = eventNames.some((name) => name !== 'batch' && this.listenerCount(name) > 0);
    if (!isSplit) this.#handOut(batch.events, batch.events.length - 1);
    this.emit('batch', batch);
    for (const [at, event] of batch.events.entries()) {
      if (isSplit) this.#handOut(batch.events, at);
      this.emit('event', event);
      if (event.type === 'put') this.emit('put', event);
      else this.emit('delete', event);
    }
    if (batch.events.length === 0) this.emit('progress', batch.revision);
  }

  /** Delivers the events that arrived before there was a listener. */
  #flush(): void {
    if (this.#isIterated) return;
    for (let batch = this.#queue.shift(); batch !== undefined; batch = this.#queue.shift()) this.#emitBatch(batch);
    this.#resumeWhenDrained();
  }

  #pause(): void {
    this.#handle?.cancel();
    this.#handle = undefined;
    this.#state = 'paused';
    this.#requestProgress();
    notice({ type: 'watch-paused', bufferedEvents: this.#queue.events });
  }

  #resumeWhenDrained(): void {
    if (this.#state === 'paused' && this.#queue.isEmpty) this.#connect();
  }

  #finish(error?: EtcdError): void {
    if (this.#state === 'closed') return;
    const hadStarted = this.#state === 'watching';
    this.#state = 'closed';
    this.#retryTimer?.cancel();
    this.#stopProgressRequests();
    this.#handle?.cancel();
    this.#handle = undefined;
    this.#calls.closed.removeEventListener('abort', this.#onClose);
    this.#signal?.removeEventListener('abort', this.#onClose);
    const reason =
      error ??
      (this.#signal?.aborted ? abortedError('the watch', this.#signal, false) : closedError('the watch', false));
    if (!hadStarted) {
      this.#refusal = reason;
      this.#created?.reject(reason);
    }
    for (const { reject } of this.#progress.splice(0)) reject(reason);
    this.#queue.end(error);
    queueMicrotask(() => this.#emitEnd(error));
  }

  /**
   * If a watch is consumed through events, an error without a listener is emitted anyway, and so thrown. A watch must
   * not fail silently.
   */
  #emitEnd(error: EtcdError | undefined): void {
    const isRead = this.#isIterated || !eventNames.some((name) => this.listenerCount(name) > 0);
    if (error !== undefined && (this.listenerCount('error') > 0 || !isRead)) this.emit('error', error);
    this.emit('end');
  }
}

/** Whether an error would occur again on a new stream. */
function isHopeless({ code }: EtcdError): boolean {
  return (
    code === 'unimplemented' || code === 'permission-denied' || code === 'auth-failed' || code === 'invalid-argument'
  );
}

/** Converts a protocol event to the one that readers receive. */
function toWatchEvent({ type, kv = KeyValue.create(), prevKv }: Event): WatchEvent {
  const { key, modRevision: revision } = kv;
  if (type === EventType.Delete) return { type: 'delete', key, prevKv, revision };
  return { type: 'put', key, kv, prevKv, revision };
}
