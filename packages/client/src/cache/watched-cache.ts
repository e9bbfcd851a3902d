import type { EventEmitter } from 'node:events';
import { Changes } from '@quorate/client-core';
import { unlessAborted } from '@quorate/ports';
import type { KeyValue } from '@quorate/protocol';
import { backOff, type ClientRuntime, isOutage } from '../connection/until-answered.ts';
import { isEtcdError } from '../errors/etcd-error.ts';
import { abortedError, closedError } from '../errors/local-errors.ts';
import { emitterOf } from '../known-events.ts';
import { refuseUnknown } from '../known-options.ts';
import { type BytesLike, toBytes } from '../kv/bytes.ts';
import { type KeyRange, type KeySelector, toKeyRange } from '../kv/key-range.ts';
import { withCurrentRevision } from '../kv/kv-options.ts';
import type { Store } from '../store.ts';
import { contextOf } from '../store-context.ts';
import { type ContinuingOptions, isHistoryGone, SeenHistory, seenBefore } from '../watch/seen-history.ts';
import type { WatchEvent } from '../watch/watch-options.ts';
import type { Watcher } from '../watch/watcher.ts';
import type { Cache, CacheEvents, CacheOptions } from './cache.ts';
import { SortedKeys } from './sorted-keys.ts';

/** Pause before asking for progress again, if the member lags or the revision does not exist yet. */
const progressPauseMs = 20;

const Emitter: new () => EventEmitter<CacheEvents> = emitterOf<CacheEvents>('a cache', {
  event: true,
  put: true,
  delete: true,
  resync: true,
  stale: true,
  current: true,
  error: true,
  end: true,
});

/** A cache that reads its range once and then follows it with a watch. */
export class WatchedCache extends Emitter implements Cache {
  readonly #store: Store;
  readonly #runtime: ClientRuntime;
  readonly #selector: KeyRange;
  readonly #filter: (kv: KeyValue) => boolean;
  readonly #keys = new SortedKeys();
  readonly #ready = Promise.withResolvers<void>();
  readonly #ending = new AbortController();
  readonly #signal: AbortSignal;
  #watcher: Watcher | undefined;
  #revision = 0;
  #isReady = false;
  #isStale = true;
  /** `stale` was emitted, and no `current` since. */
  #isToldStale = false;
  /** Aborted when the watch that is catching up is interrupted. */
  #catchingUp: AbortController | undefined;
  /** Announces each new revision. */
  readonly #moves: Changes;
  #isAskingProgress = false;

  constructor(store: Store, selector: KeySelector, options: CacheOptions) {
    super();
    this.#store = store;
    this.#runtime = contextOf(store);
    this.#moves = new Changes(this.#runtime.clock);
    this.#selector = toKeyRange(selector);
    this.#filter = options.filter ?? (() => true);
    this.#signal = AbortSignal.any([
      this.#ending.signal,
      this.#runtime.closed,
      ...(options.signal ? [options.signal] : []),
    ]);
    this.#ready.promise.catch(() => undefined);
    void this.#run();
  }

  get ready(): Promise<void> {
    return this.#ready.promise;
  }

  get revision(): number {
    return this.#revision;
  }

  get isStale(): boolean {
    return this.#isStale || this.#signal.aborted;
  }

  get size(): number {
    return this.#keys.size;
  }

  get(key: BytesLike): KeyValue | undefined {
    return this.#keys.get(toBytes(key, 'a key'));
  }

  list(selector?: KeySelector): readonly KeyValue[] {
    return this.#keys.list(selector === undefined ? undefined : toKeyRange(selector));
  }

  async waitFor(revision: number, options: { readonly signal?: AbortSignal | undefined } = {}): Promise<void> {
    refuseUnknown('waitFor', options, 'wait');
    const { signal } = options;
    const stop = signal === undefined ? this.#signal : AbortSignal.any([this.#signal, signal]);
    const aborted = (fired: AbortSignal) => abortedError('waiting for a revision', fired, false);
    if (!this.#isReady) {
      await unlessAborted(this.#ready.promise, signal).catch((error: unknown) => {
        throw signal?.aborted ? aborted(signal) : error;
      });
    }
    while (this.#revision < revision) {
      if (stop.aborted) throw signal?.aborted ? aborted(signal) : closedError('the cache', false);
      void this.#askProgress();
      await this.#moves.next(progressPauseMs, stop);
    }
  }

  close(): Promise<void> {
    this.#ending.abort();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** The watch does not report revisions that changed nothing in the range. */
  async #askProgress(): Promise<void> {
    if (this.#isAskingProgress || this.#watcher === undefined) return;
    this.#isAskingProgress = true;
    await this.#watcher.progress().catch(() => undefined);
    this.#isAskingProgress = false;
  }

  async #run(): Promise<void> {
    let failures = 0;
    while (!this.#signal.aborted) {
      try {
        const seen = await this.#load();
        failures = 0;
        if ((await this.#follow(seen)) === 'ended') break;
      } catch (error) {
        if (this.#signal.aborted) break;
        if (!this.#isReady && isEtcdError(error) && error.code === 'compacted') continue;
        if (!isEtcdError(error) || !(isOutage(error) || isHistoryGone(error) || error.code === 'future-revision')) {
          this.#fail(error instanceof Error ? error : new Error(String(error)));
          break;
        }
        failures++;
        this.#becomeStale(error);
        await backOff(this.#runtime, failures, this.#signal);
      }
    }
    this.#ready.reject(closedError('the cache', false));
    this.#ending.abort();
    this.emit('end');
  }

  #fail(error: Error): void {
    this.#ready.reject(error);
    if (this.listenerCount('error') > 0 || this.#isReady) this.emit('error', error);
  }

  /** Reads the range. After the first time, also emits what has changed since the last known state. */
  async #load(): Promise<SeenHistory> {
    const seen = new SeenHistory();
    const found = new SortedKeys();
    let revision = 0;
    const options = { ...(this.#selector.rangeEnd.length === 0 ? withCurrentRevision : {}), signal: this.#signal };
    for await (const page of this.#store.kv.pages(this.#selector, options)) {
      revision = page.revision;
      seen.addPage(page);
      for (const kv of page.kvs) if (this.#filter(kv)) found.set(copyOf(kv));
    }
    const changes = this.#isReady ? this.#keys.changesTo(found, revision) : [];
    this.#keys.replace(found);
    // It is lower than before if the cluster was restored.
    this.#revision = revision;
    this.#moves.announce();
    for (const change of changes) this.#announce(change);
    if (this.#isReady) this.emit('resync', revision);
    if (!this.#isReady) this.#becomeCurrent();
    this.#isReady = true;
    this.#ready.resolve();
    return seen;
  }

  #announce(change: WatchEvent): void {
    this.emit('event', change);
    if (change.type === 'put') this.emit('put', change);
    else this.emit('delete', change);
  }

  #becomeStale(reason: Error): void {
    this.#isStale = true;
    this.#catchingUp?.abort();
    if (!this.#isToldStale) {
      this.#isToldStale = true;
      this.emit('stale', reason);
    }
  }

  #becomeCurrent(): void {
    this.#isStale = false;
    if (!this.#isToldStale) return;
    this.#isToldStale = false;
    this.emit('current', this.#revision);
  }

  /**
   * Reads the store's current revision and waits until the watch has reached it.
   *
   * @param onDiffering if given, the keys are compared too, and it is called unless they are shown to be the same
   */
  async #catchUp(onDiffering?: () => void): Promise<void> {
    this.#catchingUp?.abort();
    this.#catchingUp = new AbortController();
    const signal = AbortSignal.any([this.#signal, this.#catchingUp.signal]);
    for (let attempts = 1; !signal.aborted; attempts++) {
      try {
        const options = { limit: 1, keysOnly: true, signal, connectTimeoutMs: Number.POSITIVE_INFINITY };
        await this.waitFor((await this.#store.kv.range(this.#selector, options)).revision, { signal });
        break;
      } catch {
        await backOff(this.#runtime, attempts, signal);
      }
    }
    const isSame = onDiffering === undefined || (await this.#equalsStore(signal).catch(() => false));
    if (signal.aborted) return;
    if (isSame) this.#becomeCurrent();
    else onDiffering?.();
  }

  /**
   * Compares all keys and values with the store's at the cache's revision. A restored cluster uses revisions again, so
   * nothing less shows that the watch has resumed on the same history.
   */
  async #equalsStore(signal: AbortSignal): Promise<boolean> {
    signal.throwIfAborted();
    // The watch goes on meanwhile, and does not change this list.
    const cached = this.#keys.list();
    let count = 0;
    for await (const { kvs } of this.#store.kv.pages(this.#selector, { revision: this.#revision, signal })) {
      for (const kv of kvs) if (this.#filter(kv) && !isSameKv(kv, cached[count++])) return false;
    }
    return count === cached.length;
  }

  async #follow(seen: SeenHistory): Promise<'ended' | 'differing'> {
    const options: ContinuingOptions = { startRevision: this.#revision + 1, signal: this.#signal, [seenBefore]: seen };
    const watcher = this.#store.watch(this.#selector, options);
    this.#watcher = watcher;
    let outcome: 'ended' | 'differing' = 'ended';
    let wasInterrupted = false;
    const onDiffering = () => {
      outcome = 'differing';
      void watcher.close();
    };
    watcher.on('interrupted', (error) => {
      wasInterrupted = true;
      this.#becomeStale(error);
    });
    watcher.on('created', () => {
      if (this.#isStale) void this.#catchUp(wasInterrupted ? onDiffering : undefined);
    });
    try {
      for await (const { events, revision } of watcher.batches()) {
        const changes = events.flatMap((event) => this.#apply(event) ?? []);
        this.#moveTo(revision);
        for (const change of changes) this.#announce(change);
      }
      return outcome;
    } finally {
      this.#watcher = undefined;
      this.#catchingUp?.abort();
    }
  }

  /**
   * Applies an event to the cache. Returns the event as seen through the filter: a key that no longer passes it is a
   * deletion.
   */
  #apply(event: WatchEvent): WatchEvent | undefined {
    const before = this.#keys.get(event.key);
    if (event.type === 'put' && this.#filter(event.kv)) {
      const kv = copyOf(event.kv);
      this.#keys.set(kv);
      return { ...event, kv, key: kv.key, prevKv: before };
    }
    if (before === undefined) return undefined;
    this.#keys.delete(event.key);
    return { type: 'delete', key: before.key, prevKv: before, revision: event.revision };
  }

  #moveTo(revision: number): void {
    if (revision <= this.#revision) return;
    this.#revision = revision;
    this.#moves.announce();
  }
}

function isSameKv(one: KeyValue, other: KeyValue | undefined): boolean {
  return (
    one.modRevision === other?.modRevision &&
    one.createRevision === other.createRevision &&
    one.version === other.version &&
    one.lease === other.lease &&
    Buffer.compare(one.key, other.key) === 0 &&
    Buffer.compare(one.value, other.value) === 0
  );
}

/** Keys and values are views into the buffer of a whole response. Copying them lets that buffer be freed. */
function copyOf(kv: KeyValue): KeyValue {
  return { ...kv, key: new Uint8Array(kv.key), value: new Uint8Array(kv.value) };
}
