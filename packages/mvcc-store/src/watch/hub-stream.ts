import { assert, mark } from '@quorate/ports';
import type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol/conventions';
import type { Delivery } from './event-pack.ts';
import { type DeliveryContext, StreamedDelivery } from './streamed-delivery.ts';
import type { Keeper } from './waiting-events.ts';
import type { Offer, Outcome, Watcher, WatcherStream } from './watcher.ts';

/** The part of the hub that a stream uses. */
export interface StreamOwner {
  add(stream: HubStream, options: WatcherOptions): Watcher;
  remove(watcher: Watcher): void;
  /** The revision up to which a watcher has received everything. */
  heardRevision(watcher: Watcher): number;
  /** Whether the stream's progress is not known yet. Its sink is then told later. */
  defersProgress(stream: HubStream): boolean;
  /** The store's current revision. */
  revision(): number;
  catchUp(watcher: Watcher): void;
  /** The sink has resumed, and events wait for it. The owner calls `handNext` until that has no more. */
  resumed(stream: HubStream): void;
  closed(stream: HubStream): void;
}

/**
 * A stream of watchers, which may be paused. It then keeps what was prepared for them. They catch up only when the sink
 * has taken all of that, so that history is read for them together.
 */
export class HubStream implements WatchSource, WatcherStream, Keeper {
  readonly sink: WatchSink;
  readonly #owner: StreamOwner;
  readonly #watchers = new Map<bigint, Watcher>();
  /** Watchers that missed events while the stream was paused. */
  readonly #stalled = new Set<Watcher>();
  /** The first events that some of them have missed, in the order in which they get them. */
  readonly #kept = new Map<Watcher, Offer>();
  /** Those that are next. A new iterator would pass the places of all that were deleted, each time. */
  #nextKept: MapIterator<[Watcher, Offer]> | undefined;
  readonly #context: DeliveryContext;
  /** Whether the sink accepts no events until `resume`. */
  #isSinkFull = false;

  constructor(owner: StreamOwner, sink: WatchSink, context: DeliveryContext) {
    this.#owner = owner;
    this.sink = sink;
    this.#context = context;
  }

  get isPaused(): boolean {
    return this.#isSinkFull || this.#kept.size > 0;
  }

  add(options: WatcherOptions): void {
    assert(!this.#watchers.has(options.watchId), 'a watch id is used once in a stream');
    this.#watchers.set(options.watchId, this.#owner.add(this, options));
  }

  remove(watchId: bigint): void {
    const watcher = this.#watchers.get(watchId);
    if (watcher === undefined) return;
    this.#owner.remove(watcher);
    this.forget(watcher);
  }

  progressRevision(watchId?: bigint): number | undefined {
    if (watchId !== undefined) {
      const watcher = this.#watchers.get(watchId);
      return watcher && this.#progressOf(watcher);
    }
    if (this.#owner.defersProgress(this)) return undefined;
    let revision: number | undefined;
    for (const watcher of this.#watchers.values()) {
      const progress = this.#progressOf(watcher);
      if (progress === undefined) return undefined;
      revision = Math.min(revision ?? progress, progress);
    }
    return revision;
  }

  lag(): { watchers: number; key: string; revisions: number } {
    let slowest: Watcher | undefined;
    let revisions = 0;
    for (const watcher of this.#watchers.values()) {
      const behind = watcher.state === 'synced' ? 0 : this.#owner.revision() + 1 - watcher.nextRevision;
      if (slowest !== undefined && behind <= revisions) continue;
      slowest = watcher;
      revisions = Math.max(0, behind);
    }
    return { watchers: this.#watchers.size, key: slowest?.start ?? '', revisions };
  }

  offer(watcher: Watcher, offer: Offer): Outcome {
    const { parts, tail, memory } = offer.delivery;
    if (tail?.held.isReadable === false) return 'missed';
    if (!this.isPaused) {
      this.#hand(watcher, offer);
      return 'heard';
    }
    assert(!this.#kept.has(watcher), 'a watcher that is set aside is offered no events');
    if (this.#context.waiting.keep(this, parts)) {
      tail?.held.retain();
      memory.retain();
      this.#kept.set(watcher, offer);
    }
    return 'missed';
  }

  resume(): void {
    if (!this.#isSinkFull) return;
    this.#isSinkFull = false;
    if (this.#kept.size > 0) this.#owner.resumed(this);
    else this.#catchUpStalled();
  }

  /** Hands the sink the next events that were kept. Returns undefined if it takes no more, or none are left. */
  handNext(): Delivery | undefined {
    if (this.#isSinkFull) return undefined;
    this.#nextKept ??= this.#kept.entries();
    for (const [watcher, offer] of this.#nextKept) {
      const isReadable = offer.delivery.tail?.held.isReadable !== false;
      if (isReadable) this.#hand(watcher, offer);
      this.#release(watcher);
      mark('a stream gets events that were kept for it');
      if (isReadable) return offer.delivery;
    }
    this.#nextKept = undefined;
    this.#catchUpStalled();
    return undefined;
  }

  /** Its watchers read those events from the history instead. */
  evict(): void {
    for (const watcher of this.#kept.keys()) this.#release(watcher);
  }

  close(): void {
    for (const watcher of this.#watchers.values()) this.#owner.remove(watcher);
    this.#watchers.clear();
    this.#stalled.clear();
    this.evict();
    this.#owner.closed(this);
  }

  has(watcher: Watcher): boolean {
    return this.#watchers.get(watcher.id) === watcher;
  }

  watchers(): Iterable<Watcher> {
    return this.#watchers.values();
  }

  /** Sets a watcher aside until the stream resumes. */
  stall(watcher: Watcher): void {
    watcher.state = 'stalled';
    this.#stalled.add(watcher);
  }

  /** Removes a watcher that has been cancelled. */
  forget(watcher: Watcher): void {
    this.#watchers.delete(watcher.id);
    this.#stalled.delete(watcher);
    this.#release(watcher);
  }

  #hand(watcher: Watcher, { delivery, revision, nextRevision, isStreamed }: Offer): void {
    const { sink } = this;
    watcher.nextRevision = nextRevision;
    // For the sink, which may keep the events.
    delivery.memory.retain();
    let takesMore: boolean;
    if (isStreamed && sink.streamedEvents !== undefined) {
      takesMore = sink.streamedEvents(watcher.id, revision, new StreamedDelivery(this.#context, watcher, delivery));
    } else if (sink.packedEvents !== undefined) takesMore = sink.packedEvents(watcher.id, revision, delivery);
    else takesMore = sink.events(watcher.id, revision, delivery.unpacked);
    if (!takesMore) this.#isSinkFull = true;
  }

  #release(watcher: Watcher): void {
    const delivery = this.#kept.get(watcher)?.delivery;
    if (delivery === undefined) return;
    this.#kept.delete(watcher);
    if (this.#kept.size === 0) this.#nextKept = undefined;
    this.#context.waiting.release(this, delivery.parts, this.#kept.size > 0);
    delivery.tail?.held.release();
    delivery.release();
  }

  #catchUpStalled(): void {
    for (const watcher of this.#stalled) this.#owner.catchUp(watcher);
    this.#stalled.clear();
  }

  #progressOf(watcher: Watcher): number | undefined {
    if (watcher.state !== 'synced') return undefined;
    const revision = this.#owner.heardRevision(watcher);
    // Clients resume after the revision that they are told, which must not be before their start.
    return revision + 1 >= watcher.startRevision ? revision : undefined;
  }
}
