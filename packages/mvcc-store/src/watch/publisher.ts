import { type Clock, knob, mark } from '@quorate/ports';
import type { Computation, Slices } from '@quorate/scheduler';
import { keyTextOf } from '../history/record-reader.ts';
import { stateOf } from '../state/store-state.ts';
import { WorkSlice } from '../state/work-slice.ts';
import type { Store } from '../store/store.ts';
import type { Change } from '../write/writing.ts';
import { FanOut } from './fan-out.ts';
import { Gathering } from './gathering.ts';
import { eventOf, HistoryReader, isDamage, watchStepRecords } from './history-reader.ts';
import { type KeyAt, WatchEvent } from './watch-event.ts';
import type { Watcher, WatcherSet } from './watcher.ts';
import type { WatcherIndex } from './watcher-index.ts';

/** Events gathered in a turn are delivered early once there are this many, or this many bytes of them. */
const gatheredEvents = knob('gatheredEvents', 1_000, 1);
const gatheredBytes = knob('gatheredEventBytes', 1024 * 1024, 100);
/** Watchers that receive their events in a turn. Each may cost a write to a socket. */
const deliveriesPerTurn = knob('deliveriesPerTurn', 1_000, 1);
/** Handing this many bytes to a sink takes as long as another delivery. It copies only short parts. */
const bytesPerDelivery = 256 * 1024;

/** Changes that may be written for each record of the backlog that is read. Below 1, so that the backlog shrinks. */
const writtenPerRead = 0.5;

export interface PublisherDelegate {
  /** A watcher has missed events, because its stream is paused. */
  missed(watcher: Watcher): void;
  /** A previous version that a watcher wants cannot be read. */
  failed(watcher: Watcher, error: Error): void;
  /** The backlog cannot be read. The delegate calls `reset`. */
  lostTrack(): void;
  /** The publisher is no longer busy. */
  finished(): void;
}

/**
 * Brings changes to the watchers that are up to date, in two phases that never overlap: it gathers events in the
 * watchers' sets, and delivers them. Usually both take part of a turn. If either takes more, the publisher is busy and
 * continues in later turns. Changes that it has not gathered by then are its backlog, which it reads back from the
 * database. Events are delivered only between revisions.
 */
export class Publisher {
  /** Events that are gathered and not delivered yet. */
  gatheredEvents = 0;
  /** Counted once per watcher. */
  deliveredEvents = 0;
  /** Resolves when there is neither a backlog nor a delivery under way; undefined if there is none. */
  busy: Promise<void> | undefined;
  /** Changes that may be written while the publisher is busy. Negative after a revision with more. */
  #allowance = 0;
  /** Resolves when there is an allowance again. Set while a writer waits for that. */
  #room: PromiseWithResolvers<void> | undefined;
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #watchers: WatcherIndex;
  readonly #fanOut: FanOut;
  readonly #delegate: PublisherDelegate;
  readonly #keyAt: KeyAt;
  readonly #dirty = new Set<WatcherSet>();
  #gathering: Gathering;
  #gatheredBytes = 0;
  #flushIsDue = false;
  /** A sink may write, flush or close the hub. */
  #isInSink = false;
  #backlog: HistoryReader | undefined;
  /** A delivery that is under way, and how many more watchers its current slice may serve. */
  #delivery: Computation<void> | undefined;
  #deliveriesLeft = 0;
  /** The latest revision that the store has reported. */
  #seenRevision: number;

  constructor(store: Store, clock: Clock, watchers: WatcherIndex, delegate: PublisherDelegate) {
    this.#store = store;
    this.#clock = clock;
    this.#watchers = watchers;
    this.#fanOut = new FanOut(watchers);
    this.#delegate = delegate;
    this.#keyAt = (key, revision) => stateOf(store).readKeyAt(key, revision, true);
    this.#seenRevision = store.revision;
    this.#gathering = new Gathering(store, clock);
  }

  /** The revision up to which a watcher has received everything. */
  heardRevision({ set, nextRevision }: Watcher): number {
    const backlog = this.#backlog && Math.min(Math.max(this.#backlog.revision, nextRevision), this.#store.revision + 1);
    const waiting = set?.revisions.find((revision) => revision >= nextRevision) ?? backlog;
    return waiting === undefined ? this.#store.revision : waiting - 1;
  }

  /** Undefined if more may be written now; otherwise resolves when it may. */
  room(): Promise<void> | undefined {
    if (this.busy === undefined || this.#allowance >= 1) return undefined;
    this.#room ??= Promise.withResolvers();
    return this.#room.promise;
  }

  /** Takes the changes of the next revision. */
  note(revision: number, changes: readonly Change[]): void {
    if (this.#hasGatheredEnough) this.flush();
    this.#seenRevision = revision;
    if (this.busy !== undefined) this.#allowance -= changes.length;
    if (this.#watchers.size === 0 || this.#backlog !== undefined) return;
    // The commit of a large revision follows in this turn, which is work enough.
    const beginsNow = this.#delivery === undefined && changes.length <= watchStepRecords.max;
    const gathered = beginsNow ? this.#gatherSome(revision, changes) : 0;
    if (gathered < changes.length) {
      mark('changes are published over several turns');
      this.#backlog = new HistoryReader(this.#store, this.#clock, this.#fanOut, revision, gathered);
      this.#becomeBusy();
    } else if (this.gatheredEvents > 0 && !this.#flushIsDue) {
      this.#flushIsDue = true;
      this.#clock.nextTurn(() => {
        this.#flushIsDue = false;
        if (this.busy === undefined) this.flush();
      });
    }
  }

  /** Delivers the gathered events to about `deliveriesMax` watchers, and to the others in later turns. */
  flush(deliveriesMax: number = deliveriesPerTurn.max): void {
    if (this.#isInSink || this.#isWithinRevision || (this.#delivery === undefined && this.#dirty.size === 0)) return;
    this.#delivery ??= this.#deliverAll();
    this.#isInSink = true;
    this.#deliveriesLeft = deliveriesMax;
    try {
      if (this.#delivery.next().done) this.#delivery = undefined;
    } finally {
      this.#isInSink = false;
    }
    if (this.#delivery !== undefined) this.#becomeBusy();
  }

  /** Delivers what can be delivered, and drops the rest. Returns the first revision that watchers may lack. */
  reset(): number {
    this.flush(Number.POSITIVE_INFINITY);
    let next = this.#backlog?.revision ?? this.#seenRevision + 1;
    this.#seenRevision = Math.max(this.#seenRevision, this.#store.revision);
    this.#gathering.close();
    for (const set of this.#takeGathered()) {
      next = Math.min(next, set.revisions[0] as number);
      set.clear();
    }
    this.#endBacklog();
    return next;
  }

  get #hasGatheredEnough(): boolean {
    return (
      this.gatheredEvents >= gatheredEvents.max || this.#gatheredBytes >= gatheredBytes.max || this.#gathering.isFull
    );
  }

  get #isWithinRevision(): boolean {
    return this.#backlog?.isWithinRevision === true;
  }

  /** Writes are slowed meanwhile, so the work is as urgent as applying them. */
  #becomeBusy(): void {
    this.busy ??= this.#store.sharing.turns.runUrgently(this.#work());
  }

  *#work(): Slices<void> {
    do {
      yield;
      const fetched = this.#delivery === undefined && this.#store.backend.isSlow && this.#backlog?.fetch();
      if (fetched) yield fetched;
      if (this.#delivery === undefined && this.#backlog !== undefined) this.#readBacklog(this.#backlog);
      this.flush();
      if (this.#allowance >= 1) this.#makeRoom();
    } while (this.#delivery !== undefined || this.#backlog !== undefined);
    this.busy = undefined;
    this.#allowance = 0;
    this.#makeRoom();
    this.#delegate.finished();
  }

  #makeRoom(): void {
    this.#room?.resolve();
    this.#room = undefined;
  }

  #readBacklog(backlog: HistoryReader): void {
    // What writers have left unused is not saved up.
    this.#allowance = Math.min(this.#allowance, 1);
    try {
      const hasMore = backlog.step(
        () => !this.#gathering.isFull,
        (recordKey, kv) => {
          const key = keyTextOf(kv);
          this.#gather(key, () => eventOf(key, recordKey, kv), undefined, backlog, backlog);
          if (!this.#fanOut.isWithinEvent) this.#allowance += writtenPerRead;
        },
      );
      const isRead = !hasMore && backlog.revision > this.#store.revision;
      if (isRead || this.#watchers.size === 0) this.#endBacklog();
    } catch (error) {
      if (!isDamage(error)) throw error;
      this.#delegate.lostTrack();
    }
  }

  #endBacklog(): void {
    this.#backlog?.close();
    this.#backlog = undefined;
    this.#fanOut.clear();
  }

  /** Gathers changes for as long as one slice allows. Returns how many are complete. */
  #gatherSome(revision: number, changes: readonly Change[]): number {
    const source = {
      keyAt: this.#keyAt,
      slice: changes.length > 1 ? new WorkSlice(stateOf(this.#store), watchStepRecords.max) : undefined,
    };
    let gathered = 0;
    for (const change of changes) {
      if (gathered > 0 && source.slice?.isOver) break;
      const { key, isDelete, before } = change;
      source.slice?.spend(1);
      this.#gather(key, () => new WatchEvent(key, revision, isDelete, change.kv), before, source);
      if (this.#fanOut.isWithinEvent) break;
      gathered++;
    }
    return gathered;
  }

  #gather(
    key: string,
    create: () => WatchEvent,
    before: Uint8Array | undefined,
    { keyAt, slice }: Source,
    reader?: HistoryReader,
  ): void {
    let event: WatchEvent | undefined;
    let damage: Damage | undefined;
    this.#fanOut.step(key, (set) => {
      if (event === undefined) {
        event = create();
        this.#gatheredBytes += event.kv.length + (before?.length ?? 0);
        this.gatheredEvents++;
      }
      const overflow = this.#gathering.overflowAt(event, reader);
      // Look up the previous value now, because a compaction may remove it before the event is delivered. An overflow
      // holds its revision.
      if (set.readsPrevious(overflow)) {
        const error = damage?.error ?? lookUpPrevious(event, keyAt, before);
        if (error !== undefined) damage = { error, watchers: [...(damage?.watchers ?? []), ...withPrevious(set)] };
      }
      const bytes = this.#gathering.add(set, event, keyAt, overflow);
      slice?.spend(1, bytes);
      this.#dirty.add(set);
      return bytes;
    });
    // Wait until the visit is over, because cancelling watchers changes the index.
    if (damage !== undefined) for (const watcher of damage.watchers) this.#delegate.failed(watcher, damage.error);
  }

  #takeGathered(): WatcherSet[] {
    const sets = [...this.#dirty];
    this.#dirty.clear();
    this.gatheredEvents = 0;
    this.#gatheredBytes = 0;
    this.#gathering = new Gathering(this.#store, this.#clock);
    return sets;
  }

  *#deliverAll(): Computation<void> {
    const gathering = this.#gathering;
    for (const set of this.#takeGathered()) {
      const { revisions, eventCount } = set;
      const firstRevision = revisions[0] as number;
      const lastRevision = revisions.at(-1) as number;
      for (const watcher of set.inTurn()) {
        // A sink may have closed its stream or another one in the meantime.
        if (watcher.set !== set || watcher.nextRevision > lastRevision) continue;
        this.deliveredEvents += eventCount;
        const delivery = set.deliveryFor(watcher);
        if (delivery === undefined || gathering.offer(watcher, delivery, lastRevision + 1) === 'heard') {
          watcher.nextRevision = lastRevision + 1;
        } else {
          watcher.nextRevision = Math.max(watcher.nextRevision, firstRevision);
          this.#delegate.missed(watcher);
        }
        this.#deliveriesLeft -= 1 + (delivery?.byteLength ?? 0) / bytesPerDelivery;
        if (this.#deliveriesLeft < 0) yield;
      }
      set.clear();
    }
    gathering.close();
  }
}

/** Where previous versions come from, and what counts the work. */
interface Source {
  readonly keyAt: KeyAt;
  readonly slice: WorkSlice | undefined;
}

/** A damaged page, and the watchers that need it. */
interface Damage {
  readonly error: Error;
  readonly watchers: readonly Watcher[];
}

/**
 * Looks up the previous version, which may be on a damaged page. The change goes ahead anyway; only the watchers that
 * want the previous value are cancelled.
 */
function lookUpPrevious(event: WatchEvent, keyAt: KeyAt, before: Uint8Array | undefined): Error | undefined {
  try {
    event.prevKv(keyAt, before);
    return undefined;
  } catch (error) {
    if (!isDamage(error)) throw error;
    return error;
  }
}

function withPrevious(set: WatcherSet): Watcher[] {
  return set.watchers.filter(({ prevKv }) => prevKv);
}
