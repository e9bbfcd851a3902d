import { isOpenEnd } from '@quorate/protocol';
import type { WatcherOptions, WatchSink } from '@quorate/protocol/conventions';
import { keyText } from '../tree-index/key-text.ts';
import { type Delivery, EventPack, type Overflow } from './event-pack.ts';
import type { KeyAt, WatchEvent } from './watch-event.ts';

// The bits of `Watcher.variant`.
const prevKv = 1;
const withoutDeletes = 2;
const withoutPuts = 4;
const withoutChunks = 8;

/** V8 keeps arrays of up to so many bytes in its heap. */
const heapBytesMax = 64;

const goldenRatio = (Math.sqrt(5) - 1) / 2;

/** The watchers of a set with the same options, and their next events. */
interface Variant {
  readonly options: number;
  watcherCount: number;
  pack: EventPack | undefined;
}

/** A watcher receives changes as they happen, is being caught up, or waits for its stream to resume. */
export type WatcherState = 'synced' | 'behind' | 'stalled';

/** Whether a watcher received its events or missed them. */
export type Outcome = 'heard' | 'missed';

/** Events that are prepared for a watcher. */
export interface Offer {
  readonly delivery: Delivery;
  /** For the response's header. */
  readonly revision: number;
  /** Where the watcher is once it has them. */
  readonly nextRevision: number;
  /** Whether the sink is to take them in chunks, if it can. */
  readonly isStreamed: boolean;
}

/** The part of a watcher's stream that is needed to deliver events. */
export interface WatcherStream {
  readonly sink: WatchSink;
  /** Whether the sink accepts no events until it resumes. */
  readonly isPaused: boolean;
  /** Hands events to the sink. A watcher that misses them must be set aside, and may get them when the sink resumes. */
  offer(watcher: Watcher, offer: Offer): Outcome;
  /** False once the watcher has been cancelled, or the stream closed. */
  has(watcher: Watcher): boolean;
  /** Sets a watcher aside until the stream resumes. */
  stall(watcher: Watcher): void;
  /** Removes a watcher that has been cancelled. */
  forget(watcher: Watcher): void;
}

/** One watcher of one stream. */
export class Watcher {
  readonly id: bigint;
  readonly stream: WatcherStream;
  readonly start: string;
  /** Exclusive; undefined to watch all keys from `start` on. */
  readonly end: string | undefined;
  readonly isExact: boolean;
  readonly startRevision: number;
  readonly prevKv: boolean;
  /** The options that decide what it receives, as a sum of bits. */
  readonly variant: number;
  /** The first revision it has not received. */
  nextRevision: number;
  state: WatcherState = 'behind';
  /** The set of synced watchers that contains it, and its position in that set. */
  set: WatcherSet | undefined = undefined;
  place = 0;

  constructor(stream: WatcherStream, options: WatcherOptions, nextRevision: number) {
    this.stream = stream;
    this.id = options.watchId;
    // An empty key means the smallest possible key.
    const { key, rangeEnd } = options;
    this.start = key.length === 0 ? '\0' : textOf(key);
    this.isExact = rangeEnd.length === 0;
    if (this.isExact) this.end = `${this.start}\0`;
    else this.end = isOpenEnd(rangeEnd) ? undefined : textOf(rangeEnd);
    this.startRevision = options.startRevision;
    this.prevKv = options.prevKv;
    this.variant =
      (options.withoutPuts ? withoutPuts : 0) +
      (options.withoutDeletes ? withoutDeletes : 0) +
      (options.prevKv ? prevKv : 0) +
      (stream.sink.streamedEvents === undefined ? withoutChunks : 0);
    this.nextRevision = nextRevision;
  }

  /** Whether it wants every event of its keys, without the previous version. */
  get isPlain(): boolean {
    return (this.variant & (prevKv | withoutDeletes | withoutPuts)) === 0;
  }

  covers(key: string): boolean {
    return this.isExact ? key === this.start : key >= this.start && (this.end === undefined || key < this.end);
  }

  /** Whether its filters let an event pass. */
  wants(event: WatchEvent): boolean {
    return passes(event, this.variant);
  }
}

/**
 * The watchers of exactly the same keys, and their next events. Watchers with the same options share one delivery.
 */
export class WatcherSet {
  watchers: Watcher[] = [];
  /** The revisions of the next events, in order. Contains either all events of a revision or none. */
  readonly revisions: number[] = [];
  /** Number of the next events, including those that no watcher wants. */
  eventCount = 0;
  /** Where `inTurn` begins, as a share of all watchers. */
  #start = 0;
  /** Usually one. */
  #variants: Variant[] = [];

  add(watcher: Watcher): void {
    watcher.set = this;
    watcher.place = this.watchers.length;
    // Most sets never get a second watcher, and `push` would make room for 17.
    if (watcher.place === 0) this.watchers = [watcher];
    else this.watchers.push(watcher);
    const variant = this.#variantOf(watcher);
    if (variant !== undefined) variant.watcherCount++;
    else this.#variants = this.#variants.concat({ options: watcher.variant, watcherCount: 1, pack: undefined });
  }

  remove(watcher: Watcher): void {
    const last = this.watchers.pop() as Watcher;
    if (last !== watcher) {
      this.watchers[watcher.place] = last;
      last.place = watcher.place;
    }
    watcher.set = undefined;
    const variant = this.#variantOf(watcher);
    if (variant === undefined || --variant.watcherCount > 0) return;
    this.#variants.splice(this.#variants.indexOf(variant), 1);
    variant.pack?.release();
  }

  /**
   * The watchers in the order in which they are served. With thousands, the last one waits for long, so each time the
   * order begins elsewhere. Steps by the golden ratio spread the beginnings evenly.
   */
  inTurn(): Watcher[] {
    const { watchers } = this;
    if (watchers.length === 1) return [...watchers];
    const first = Math.floor(this.#start * watchers.length);
    this.#start = (this.#start + goldenRatio) % 1;
    return [...watchers.slice(first), ...watchers.slice(0, first)];
  }

  /** Whether a watcher wants previous values. */
  get wantsPrevious(): boolean {
    return this.#variants.some(({ options }) => (options & prevKv) !== 0);
  }

  /** Whether `append` reads the previous value, and does not only measure it. */
  readsPrevious(overflow: Overflow | undefined): boolean {
    const wanted = overflow?.previousBytes === undefined ? prevKv : prevKv | withoutChunks;
    return this.#variants.some(({ options }) => (options & wanted) === wanted);
  }

  /** Adds an event for the watchers that the set has by then. Returns the bytes it takes. */
  append(event: WatchEvent, keyAt: KeyAt, overflow?: Overflow): number {
    if (this.revisions.at(-1) !== event.revision) this.revisions.push(event.revision);
    this.eventCount++;
    let bytes = 0;
    for (const variant of this.#variants) {
      const { options } = variant;
      if (!passes(event, options)) continue;
      variant.pack ??= new EventPack();
      const rest = (options & withoutChunks) === 0 ? overflow : undefined;
      if ((options & prevKv) === 0)
        bytes += variant.pack.add(event, undefined, rest && { ...rest, previousBytes: undefined });
      else bytes += variant.pack.add(event, rest?.previousBytes === undefined ? event.prevKv(keyAt) : undefined, rest);
    }
    return bytes;
  }

  /** Announces records that only this watcher needs. Returns the pack that is to get them, in place of `append`. */
  expect(watcher: Watcher, records: number, bytes: number): EventPack {
    const pack = new EventPack(records, bytes);
    (this.#variantOf(watcher) as Variant).pack = pack;
    this.eventCount += records;
    return pack;
  }

  /** Releases the events. */
  clear(): void {
    this.revisions.length = 0;
    this.eventCount = 0;
    for (const variant of this.#variants) {
      variant.pack?.release();
      variant.pack = undefined;
    }
  }

  /** The next events that a watcher wants; undefined if there are none. Watchers with the same get the same object. */
  deliveryFor(watcher: Watcher): Delivery | undefined {
    return this.#variantOf(watcher)?.pack?.since(watcher.nextRevision);
  }

  #variantOf({ variant }: Watcher): Variant | undefined {
    return this.#variants.find(({ options }) => options === variant);
  }
}

/** Like `keyText`, which would move a small array out of the heap for as long as the watcher's owner keeps it. */
function textOf(key: Uint8Array): string {
  return key.length > heapBytesMax ? keyText(key) : Reflect.apply(String.fromCharCode, undefined, key);
}

function passes({ isDelete }: WatchEvent, options: number): boolean {
  return (options & (isDelete ? withoutDeletes : withoutPuts)) === 0;
}
