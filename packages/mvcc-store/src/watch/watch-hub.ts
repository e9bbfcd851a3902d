import { type Clock, knob } from '@quorate/ports';
import type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol/conventions';
import { Account, limits } from '@quorate/scheduler';
import type { Store } from '../store/store.ts';
import { HistorySection, sectionShareMin } from './catch-up.ts';
import { isDamage } from './history-reader.ts';
import { HubStream, type StreamOwner } from './hub-stream.ts';
import { Publisher } from './publisher.ts';
import { WaitingEvents } from './waiting-events.ts';
import { Watcher } from './watcher.ts';
import { WatcherIndex } from './watcher-index.ts';

/** Watchers that history is read for at the same time, which costs little more than reading it for one. */
const watchersPerSection = knob('watchersPerSection', 10_000, 1);
/** Watchers that receive history in a turn. The number is etcd's. */
const watchersPerTurn = knob('watchersPerTurn', 512, 1);
/** Delivery stops for this turn at this many bytes, which sinks copy in a few milliseconds. */
const passBytes = knob('watchPassBytes', 16 * 1024 * 1024, 100);

export interface WatchHubOptions {
  readonly store: Store;
  readonly clock: Clock;
}

/** Numbers for metrics. */
export interface WatchCounts {
  readonly streams: number;
  readonly watchers: number;
  /** Watchers that are being caught up or whose stream is paused. */
  readonly slowWatchers: number;
  /** Events gathered in this turn and not delivered yet. */
  readonly pendingEvents: number;
  /** Events delivered since the hub was created, counted once per watcher. */
  readonly events: number;
}

/**
 * Delivers a store's changes to any number of watchers. Events of one turn are gathered and delivered together in the
 * next one, or at once with `flush`. They are encoded once for all watchers of the same keys. A watcher that starts in
 * the past, or whose stream was paused, is caught up from history before it joins the others. A slow reader therefore
 * takes only memory that nobody else needs, and delays no one.
 */
export class WatchHub {
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #publisher: Publisher;
  readonly #owner: StreamOwner;
  readonly #stopListening: (() => void)[];
  readonly #streams = new Set<HubStream>();
  readonly #synced = new WatcherIndex();
  readonly #waiting: WaitingEvents;
  /** Streams whose sinks take the events that were kept for them. */
  readonly #resumed = new Set<HubStream>();
  readonly #behind = new Set<Watcher>();
  #watcherCount = 0;
  #eventCount = 0;
  #isCatchingUp = false;
  /** The section of history that is being read. */
  #section: HistorySection | undefined;
  /** How many more passes handle a single watcher each, after a pass over several ran into a damaged page. */
  #passesOfOne = 0;
  /** Streams that have asked for their progress while the publisher was busy. */
  readonly #awaitingProgress = new Set<HubStream>();

  constructor({ store, clock }: WatchHubOptions) {
    this.#store = store;
    this.#clock = clock;
    this.#waiting = new WaitingEvents(store.sharing, clock);
    this.#publisher = new Publisher(store, clock, this.#synced, {
      missed: (watcher) => this.#missed(watcher),
      failed: (watcher, error) => this.#giveUp(watcher, error),
      lostTrack: () => this.#startOver(),
      finished: () => this.#reportProgress(),
    });
    this.#owner = {
      add: (stream, options) => this.#add(stream, options),
      remove: (watcher) => this.#remove(watcher),
      heardRevision: (watcher) => this.#publisher.heardRevision(watcher),
      defersProgress: (stream) => this.#defersProgress(stream),
      revision: () => store.revision,
      catchUp: (watcher) => this.#catchUp(watcher),
      resumed: (stream) => {
        this.#resumed.add(stream);
        void this.#catchUpAll();
      },
      closed: (stream) => this.#streams.delete(stream),
    };
    this.#stopListening = [
      store.onChange((revision, changes) => this.#publisher.note(revision, changes)),
      store.onRestore(() => {
        this.#dropSection();
        this.#startOver();
      }),
    ];
  }

  get counts(): WatchCounts {
    return {
      streams: this.#streams.size,
      watchers: this.#watcherCount,
      slowWatchers: this.#watcherCount - this.#synced.size,
      pendingEvents: this.#publisher.gatheredEvents,
      events: this.#eventCount + this.#publisher.deliveredEvents,
    };
  }

  /** Whether watchers that are up to date want the versions that changes replace. */
  get wantsPrevious(): boolean {
    return this.#synced.previousCount > 0;
  }

  /** Opens a stream for the client with this account. The sink is never called from within a method of the source. */
  open(sink: WatchSink, account: Account = new Account()): WatchSource {
    const context = { store: this.#store, clock: this.#clock, waiting: this.#waiting, account };
    const stream = new HubStream(this.#owner, sink, context);
    this.#streams.add(stream);
    return stream;
  }

  /**
   * Delivers the events gathered in this turn. Those of a large revision are gathered over several, and follow then.
   */
  flush(): void {
    this.#publisher.flush(Number.POSITIVE_INFINITY);
  }

  /** The same, but leaves what is too much for one turn to the next ones. */
  beginFlush(): void {
    this.#publisher.flush();
  }

  /**
   * Undefined if more may be written now; otherwise resolves when it may. Writes are safe at any time, but a writer
   * that never waits makes watchers lag, and holds up compactions.
   */
  room(): Promise<void> | undefined {
    return this.#publisher.room();
  }

  /** Closes all streams without notifying their sinks. */
  close(): void {
    for (const stop of this.#stopListening) stop();
    for (const stream of [...this.#streams]) stream.close();
    this.#dropSection();
    this.#publisher.reset();
  }

  #add(stream: HubStream, options: WatcherOptions): Watcher {
    const next = this.#store.revision + 1;
    const { startRevision } = options;
    const watcher = new Watcher(stream, options, startRevision === 0 ? next : startRevision);
    this.#watcherCount++;
    if (watcher.nextRevision >= next) this.#joinSynced(watcher);
    else this.#catchUp(watcher);
    return watcher;
  }

  #remove(watcher: Watcher): void {
    if (watcher.state === 'synced') this.#leaveSynced(watcher);
    this.#behind.delete(watcher);
    this.#watcherCount--;
  }

  #joinSynced(watcher: Watcher): void {
    watcher.state = 'synced';
    this.#synced.add(watcher);
  }

  #leaveSynced(watcher: Watcher): void {
    watcher.state = 'behind';
    this.#synced.remove(watcher);
  }

  #missed(watcher: Watcher): void {
    this.#leaveSynced(watcher);
    this.#catchUp(watcher);
  }

  /** As in etcd, the response to a request for progress follows the events of all writes before it. */
  #defersProgress(stream: HubStream): boolean {
    if (this.#publisher.busy === undefined || stream.sink.progressed === undefined) return false;
    this.#awaitingProgress.add(stream);
    return true;
  }

  #reportProgress(): void {
    const streams = [...this.#awaitingProgress];
    this.#awaitingProgress.clear();
    for (const stream of streams) {
      const revision = stream.progressRevision();
      if (revision !== undefined) stream.sink.progressed?.(revision);
    }
  }

  /** Its watchers are still behind, and get another one. */
  #dropSection(): void {
    this.#section?.close();
    this.#section = undefined;
  }

  #catchUp(watcher: Watcher): void {
    if (watcher.stream.isPaused) {
      watcher.stream.stall(watcher);
      return;
    }
    watcher.state = 'behind';
    this.#behind.add(watcher);
    void this.#catchUpAll();
  }

  /** Runs until no watcher is behind. */
  async #catchUpAll(): Promise<void> {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    const pace = this.#store.sharing.turns.pace();
    while (this.#behind.size > 0 || this.#section !== undefined || this.#resumed.size > 0) {
      // Directly after a pass, while the disk is still known to be slow if that pass had to wait for it.
      if (this.#store.backend.isSlow) await this.#section?.fetch();
      await pace.pause();
      this.#handKept();
      this.#runPass();
    }
    this.#isCatchingUp = false;
  }

  /** Hands some of the events that were kept to the streams that have resumed. */
  #handKept(): void {
    let [served, bytes] = [0, 0];
    // A stream that takes more comes again at the end.
    for (const stream of this.#resumed) {
      if (served++ >= watchersPerTurn.max || bytes >= passBytes.max) return;
      this.#resumed.delete(stream);
      const delivery = stream.handNext();
      if (delivery === undefined) continue;
      this.#resumed.add(stream);
      bytes += delivery.byteLength;
      this.#eventCount += delivery.count;
    }
  }

  /** Reads some history for watchers that are behind, or delivers some of what has been read. */
  #runPass(): void {
    if (!this.#section?.watchers.some((watcher) => this.#behind.has(watcher))) {
      const watchers = this.#takeForPass();
      this.#dropSection();
      if (watchers.length > 0)
        this.#section = new HistorySection(this.#store, this.#clock, watchers, this.#sectionBytes);
    }
    if (this.#section === undefined || this.#readPast(this.#section)) return;
    if (this.#section !== undefined && !this.#deliverHistory(this.#section)) this.#dropSection();
  }

  /** A section may have to wait for its clients. Sections shrink as more of them do, so that they evict few others. */
  get #sectionBytes(): number {
    const bytesMax = this.#store.sharing.bytesMax(limits.history);
    return Math.min(bytesMax, Math.max(bytesMax * sectionShareMin, this.#waiting.freeBytes / 2));
  }

  /** Delivers a section to some of its watchers. Returns false once all have it. */
  #deliverHistory(section: HistorySection): boolean {
    const { revision } = this.#store;
    let bytes = 0;
    for (let served = 0; served < watchersPerTurn.max && bytes < passBytes.max; served++) {
      const next = section.next();
      if (next === undefined) return false;
      const { watcher, set } = next;
      // A sink may have closed its stream or another one in the meantime.
      if (!this.#behind.delete(watcher)) continue;
      const delivery = set?.deliveryFor(watcher);
      const nextRevision = Math.max(watcher.nextRevision, section.lastRevision + 1);
      if (delivery === undefined || section.gathering.offer(watcher, delivery, nextRevision, revision) === 'heard') {
        bytes += delivery?.byteLength ?? 0;
        this.#eventCount += delivery?.count ?? 0;
        watcher.nextRevision = nextRevision;
      }
      if (watcher.stream.has(watcher)) this.#settle(watcher);
    }
    return true;
  }

  /**
   * Reads more of a section. Returns false once it is complete. If a page is damaged, there is no section any more. The
   * next passes then read for one watcher at a time, to find those that need the page, and cancel them.
   */
  #readPast(section: HistorySection): boolean {
    try {
      return section.read();
    } catch (error) {
      this.#dropSection();
      if (!isDamage(error)) throw error;
      const [first, ...others] = section.watchers;
      if (others.length > 0) this.#passesOfOne = section.watchers.length;
      else if (first !== undefined && this.#behind.has(first)) this.#giveUp(first, error);
      return false;
    }
  }

  /** Cancels a watcher whose events cannot be read. */
  #giveUp(watcher: Watcher, error: Error): void {
    const { stream } = watcher;
    this.#remove(watcher);
    stream.forget(watcher);
    stream.sink.failed(watcher.id, error);
  }

  /** Takes the watchers for one pass, those that have waited longest first. Cancels any that need compacted history. */
  #takeForPass(): Watcher[] {
    const { compactRevision } = this.#store;
    const watchersMax = this.#passesOfOne > 0 ? 1 : watchersPerSection.max;
    if (this.#passesOfOne > 0) this.#passesOfOne--;
    const watchers: Watcher[] = [];
    for (const watcher of this.#behind) {
      const { stream } = watcher;
      if (watcher.nextRevision < compactRevision) {
        this.#remove(watcher);
        stream.forget(watcher);
        stream.sink.compacted(watcher.id, compactRevision);
      } else if (stream.isPaused) {
        this.#behind.delete(watcher);
        stream.stall(watcher);
      } else if (watchers.push(watcher) === watchersMax) {
        break;
      }
    }
    return watchers;
  }

  #settle(watcher: Watcher): void {
    if (watcher.nextRevision > this.#store.revision) this.#joinSynced(watcher);
    else this.#catchUp(watcher);
  }

  /**
   * Called when the store has switched to another database, or changes cannot be read back. Every watcher continues
   * after the last revision it received.
   */
  #startOver(): void {
    const next = this.#publisher.reset();
    for (const stream of this.#streams) {
      for (const watcher of stream.watchers()) {
        if (watcher.state !== 'synced') continue;
        watcher.nextRevision = Math.max(watcher.nextRevision, next);
        this.#leaveSynced(watcher);
        this.#catchUp(watcher);
      }
    }
  }
}
