import { type Clock, knob } from '@quorate/ports';
import type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol';
import type { Store } from '../store/store.ts';
import type { Change } from '../write/writing.ts';
import { HistorySection } from './catch-up.ts';
import { HubStream, type StreamOwner } from './hub-stream.ts';
import { type KeyAt, WatchEvent } from './watch-event.ts';
import { deliver, Watcher, type WatcherSet } from './watcher.ts';
import { WatcherIndex } from './watcher-index.ts';

/** Events gathered in a turn are delivered early once there are this many, or this many bytes of them. */
const gatheredEvents = knob('gatheredEvents', 1_000, 1);
const gatheredBytesMax = 1024 * 1024;
/** Watchers that history is read for at the same time, which costs little more than reading it for one. */
const watchersPerSection = knob('watchersPerSection', 10_000, 1);
/** Watchers that receive history in a turn. The number is etcd's. */
const watchersPerTurn = knob('watchersPerTurn', 512, 1);
/** Delivery stops for this turn at this many bytes, which sinks copy in a few milliseconds. */
const passBytesMax = 16 * 1024 * 1024;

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
 * takes no memory for events and delays no one else.
 */
export class WatchHub {
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #keyAt: KeyAt;
  readonly #owner: StreamOwner;
  readonly #stopListening: (() => void)[];
  readonly #streams = new Set<HubStream>();
  readonly #synced = new WatcherIndex();
  readonly #behind = new Set<Watcher>();
  /** Watchers that have fallen behind although their clients have been reading promptly. */
  readonly #promptBehind = new Set<Watcher>();
  readonly #dirty = new Set<WatcherSet>();
  #watcherCount = 0;
  #syncedCount = 0;
  #previousCount = 0;
  #eventCount = 0;
  #gatheredEvents = 0;
  #gatheredBytes = 0;
  #flushIsDue = false;
  #isCatchingUp = false;
  /** The section of history that is being read. */
  #section: HistorySection | undefined;
  /** How many more passes handle a single watcher each, after a pass over several ran into a damaged page. */
  #passesOfOne = 0;
  /** The revision up to which every synced watcher has received all events or is about to. */
  #seenRevision: number;

  constructor({ store, clock }: WatchHubOptions) {
    this.#store = store;
    this.#clock = clock;
    this.#seenRevision = store.revision;
    this.#keyAt = (key, revision) => this.#store.keyAt(key, revision, true);
    this.#owner = {
      add: (stream, options) => this.#add(stream, options),
      remove: (watcher) => this.#remove(watcher),
      heardRevision: (watcher) => this.#heardRevision(watcher),
      revision: () => store.revision,
      nowMs: () => clock.monotonicMs(),
      catchUp: (watcher) => this.#catchUp(watcher),
      closed: (stream) => this.#streams.delete(stream),
    };
    this.#stopListening = [
      store.onChange((revision, changes) => this.#note(revision, changes)),
      store.onRestore(() => this.#startOver()),
    ];
  }

  get counts(): WatchCounts {
    return {
      streams: this.#streams.size,
      watchers: this.#watcherCount,
      slowWatchers: this.#watcherCount - this.#syncedCount,
      pendingEvents: this.#gatheredEvents,
      events: this.#eventCount,
    };
  }

  /** Whether watchers that are up to date want the versions that changes replace. */
  get wantsPrevious(): boolean {
    return this.#previousCount > 0;
  }

  /**
   * For how many milliseconds a watcher has been behind although its client reads promptly; 0 if there is none.
   *
   * @deprecated The member holds back no writes for watchers.
   */
  get promptLagMs(): number {
    for (const watcher of this.#promptBehind) {
      const nowMs = this.#clock.monotonicMs();
      if (watcher.stream.speed.isPrompt(nowMs)) return nowMs - (watcher.fellBehindMs ?? nowMs);
      this.#promptBehind.delete(watcher);
    }
    return 0;
  }

  /**
   * Call it after `promptLagMs`. The function tells which share of that watcher's lag in revisions is left.
   *
   * @deprecated The member holds back no writes for watchers.
   */
  followPromptLag(): () => number {
    const [watcher] = this.#promptBehind;
    const lag = () => (!watcher || watcher.state === 'synced' ? 0 : this.#store.revision + 1 - watcher.nextRevision);
    const before = Math.max(1, lag());
    return () => lag() / before;
  }

  /** Opens a stream. The sink is never called from within a method of the source. */
  open(sink: WatchSink): WatchSource {
    const stream = new HubStream(this.#owner, sink);
    this.#streams.add(stream);
    return stream;
  }

  /** Delivers the events gathered in this turn. */
  flush(): void {
    const sets = [...this.#dirty];
    this.#dirty.clear();
    this.#gatheredEvents = 0;
    this.#gatheredBytes = 0;
    for (const set of sets) {
      const { revisions, eventCount } = set;
      const firstRevision = revisions[0] as number;
      const lastRevision = revisions.at(-1) as number;
      for (const watcher of set.inTurn()) {
        // A sink may have closed its stream or another one in the meantime.
        if (watcher.set !== set || watcher.nextRevision > lastRevision) continue;
        this.#eventCount += eventCount;
        if (deliver(set, watcher) === 'heard') {
          watcher.nextRevision = lastRevision + 1;
        } else {
          watcher.nextRevision = Math.max(watcher.nextRevision, firstRevision);
          watcher.fellBehindMs = this.#clock.monotonicMs();
          this.#promptBehind.add(watcher);
          this.#leaveSynced(watcher);
          watcher.stream.stall(watcher);
        }
      }
      set.clear();
    }
  }

  /** Closes all streams without notifying their sinks. */
  close(): void {
    for (const stop of this.#stopListening) stop();
    for (const stream of [...this.#streams]) stream.close();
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
    this.#promptBehind.delete(watcher);
    this.#watcherCount--;
  }

  #joinSynced(watcher: Watcher): void {
    watcher.state = 'synced';
    watcher.fellBehindMs = undefined;
    this.#promptBehind.delete(watcher);
    this.#synced.add(watcher);
    this.#syncedCount++;
    if (watcher.prevKv) this.#previousCount++;
  }

  #leaveSynced(watcher: Watcher): void {
    watcher.state = 'behind';
    this.#synced.remove(watcher);
    this.#syncedCount--;
    if (watcher.prevKv) this.#previousCount--;
  }

  #heardRevision({ set, nextRevision }: Watcher): number {
    const waiting = set?.revisions.find((revision) => revision >= nextRevision);
    return waiting === undefined ? this.#store.revision : waiting - 1;
  }

  #note(revision: number, changes: readonly Change[]): void {
    if (this.#gatheredEvents >= gatheredEvents.max || this.#gatheredBytes >= gatheredBytesMax) this.flush();
    this.#seenRevision = revision;
    if (this.#syncedCount === 0) return;
    for (const change of changes) this.#gather(revision, change);
  }

  #gather(revision: number, change: Change): void {
    const { key, isDelete, before } = change;
    let event: WatchEvent | undefined;
    let damage: Damage | undefined;
    this.#synced.visit(key, (set) => {
      if (event === undefined) {
        const { kv } = change;
        event = new WatchEvent(key, revision, isDelete, kv);
        this.#gatheredBytes += kv.length + (before?.length ?? 0);
      }
      // Look up the previous value now, because a compaction may remove it before the event is delivered.
      if (set.wantsPrevious) {
        const error = damage?.error ?? this.#lookUpPrevious(event, before);
        if (error !== undefined) damage = { error, watchers: [...(damage?.watchers ?? []), ...withPrevious(set)] };
      }
      set.append(event, this.#keyAt);
      this.#dirty.add(set);
    });
    // Wait until the visit is over, because cancelling watchers changes the index.
    if (damage !== undefined) for (const watcher of damage.watchers) this.#giveUp(watcher, damage.error);
    if (event === undefined) return;
    this.#gatheredEvents++;
    if (this.#flushIsDue) return;
    this.#flushIsDue = true;
    this.#clock.nextTurn(() => {
      this.#flushIsDue = false;
      this.flush();
    });
  }

  /**
   * Looks up the previous version, which may be on a damaged page. The change goes ahead anyway; only the watchers that
   * want the previous value are cancelled.
   */
  #lookUpPrevious(event: WatchEvent, before: Uint8Array | undefined): Error | undefined {
    try {
      event.prevKv(this.#keyAt, before);
      return undefined;
    } catch (error) {
      if (!isDamage(error)) throw error;
      return error;
    }
  }

  #catchUp(watcher: Watcher): void {
    if (watcher.stream.isPaused) {
      watcher.stream.stall(watcher);
      return;
    }
    watcher.state = 'behind';
    this.#behind.add(watcher);
    if (watcher.fellBehindMs !== undefined) this.#promptBehind.add(watcher);
    void this.#catchUpAll();
  }

  /** Runs until no watcher is behind. */
  async #catchUpAll(): Promise<void> {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    const pace = this.#store.sharing.turns.pace();
    while (this.#behind.size > 0 || this.#section !== undefined) {
      // Directly after a pass, while the disk is still known to be slow if that pass had to wait for it.
      if (this.#store.backend.isSlow) await this.#section?.fetch();
      await pace.pause();
      this.#runPass();
    }
    this.#isCatchingUp = false;
  }

  /** Reads some history for watchers that are behind, or delivers some of what has been read. */
  #runPass(): void {
    if (!this.#section?.watchers.some((watcher) => this.#behind.has(watcher))) {
      const watchers = this.#takeForPass();
      this.#section?.finish();
      this.#section = watchers.length > 0 ? new HistorySection(this.#store, watchers) : undefined;
    }
    if (this.#section === undefined || this.#readPast(this.#section)) return;
    if (this.#section !== undefined && !this.#deliverHistory(this.#section)) this.#section = undefined;
  }

  /** Delivers a section to some of its watchers. Returns false once all have it. */
  #deliverHistory(section: HistorySection): boolean {
    const { revision } = this.#store;
    let bytes = 0;
    for (let served = 0; served < watchersPerTurn.max && bytes < passBytesMax; served++) {
      const next = section.next();
      if (next === undefined) return false;
      const { watcher, set } = next;
      // A sink may have closed its stream or another one in the meantime.
      if (!this.#behind.delete(watcher)) continue;
      const delivery = set?.deliveryFor(watcher);
      if (set === undefined || delivery === undefined || deliver(set, watcher, revision) === 'heard') {
        bytes += delivery?.byteLength ?? 0;
        this.#eventCount += delivery?.count ?? 0;
        watcher.nextRevision = Math.max(watcher.nextRevision, section.lastRevision + 1);
      }
      this.#settle(watcher);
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
      section.finish();
      this.#section = undefined;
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
   * Called when the store has switched to another database. Every watcher continues after the last revision it
   * received.
   */
  #startOver(): void {
    this.flush();
    const next = this.#seenRevision + 1;
    this.#seenRevision = Math.max(this.#seenRevision, this.#store.revision);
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

/** A damaged page, and the watchers that need it. */
interface Damage {
  readonly error: Error;
  readonly watchers: readonly Watcher[];
}

function withPrevious(set: WatcherSet): Watcher[] {
  return set.watchers.filter(({ prevKv }) => prevKv);
}

/** Whether a database page is unreadable or damaged, or a record is missing or wrong. */
function isDamage(error: unknown): error is Error {
  if (!(error instanceof Error)) return false;
  return error.name === 'DiskError' || ('code' in error && error.code === 'corrupt');
}
