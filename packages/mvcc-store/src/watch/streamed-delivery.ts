import { assert, type Clock, knob, mark } from '@quorate/ports';
import type { StreamedEvents } from '@quorate/protocol/conventions';
import type { Account, Holding, Sharing, Slices } from '@quorate/scheduler';
import { keyTextOf } from '../history/record-reader.ts';
import { stateOf } from '../state/store-state.ts';
import type { Store } from '../store/store.ts';
import { StoreError } from '../store-error.ts';
import { type Delivery, EventPack, type Tail } from './event-pack.ts';
import { eventOf, HistoryReader, isDamage } from './history-reader.ts';
import type { Keeper, WaitingEvents } from './waiting-events.ts';
import type { Watcher } from './watcher.ts';

/** Chunks grow with what the client has taken, so one that does not read holds little. */
const firstChunkBytes = knob('firstEventChunkBytes', 64 * 1024, 30);
const chunkBytesMax = knob('eventChunkBytes', 512 * 1024, 100);

/**
 * The same for events that are in memory already. A busy client gets one chunk in a turn, which must hold more than is
 * written in a turn, or a watcher that has fallen behind stays there.
 */
const preparedChunkBytesMax = knob('preparedEventChunkBytes', 4 * 1024 * 1024, 100);

/** What the deliveries of a stream need. */
export interface DeliveryContext {
  readonly store: Store;
  readonly clock: Clock;
  readonly waiting: WaitingEvents;
  readonly account: Account;
}

/** A delivery that its client takes in chunks: first what is in memory, then the rest from the database. */
export class StreamedDelivery implements StreamedEvents, Keeper {
  readonly byteLength: number;
  readonly count: number;
  readonly #context: DeliveryContext;
  readonly #watcher: Watcher;
  readonly #tail: Tail | undefined;
  readonly #chunks: ReturnType<Sharing['streams']['open']>;
  /** What is in memory and not taken yet, the next part last. */
  readonly #parts: Uint8Array[];
  /** The parts, for as long as they count as shared. Afterwards they are charged to the client. */
  #shared: readonly Uint8Array[] | undefined;
  #holding: Holding | undefined;
  #unreadBytes: number;
  /** The next record of the tail. */
  #sub: number;
  #isClosed = false;
  /** Memory that the client may still refer to, oldest first, each with the offset in the delivery at which it ends. */
  #lent: { readonly release: () => void; readonly end: number }[];

  /** Takes over one hold on the delivery's memory. */
  constructor(context: DeliveryContext, watcher: Watcher, { parts, tail, byteLength, count, release }: Delivery) {
    mark('a watcher takes its events in chunks');
    this.byteLength = byteLength;
    this.count = count;
    this.#context = context;
    this.#watcher = watcher;
    this.#tail = tail;
    this.#chunks = context.store.sharing.streams.open(context.account, chunkBytesMax.max);
    this.#parts = parts.toReversed();
    this.#unreadBytes = byteLength;
    this.#sub = tail?.sub ?? 0;
    this.#lent = [{ release, end: byteLength - (tail?.byteLength ?? 0) }];
    tail?.held.retain();
    if (context.waiting.keep(this, parts)) this.#shared = parts;
    else this.evict();
  }

  async read(wholeEvents = false, heldBytes?: number): Promise<readonly Uint8Array[] | undefined> {
    this.#reclaim(heldBytes);
    if (this.#unreadBytes === 0) return void this.close();
    const { max } = this.#parts.length > 0 ? preparedChunkBytesMax : chunkBytesMax;
    const bytesMax = Math.min(max, Math.max(firstChunkBytes.max, this.byteLength - this.#unreadBytes));
    const excessBytes = this.#parts.length === 0 ? (this.#tail?.largestBytes ?? 0) : 0;
    return await this.#chunks.read(this.#readChunk(bytesMax, wholeEvents), bytesMax + excessBytes);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#parts.length = 0;
    this.#unshare();
    this.#holding?.release();
    this.#chunks.close();
    this.#tail?.held.release();
  }

  readonly release = (): void => {
    assert(this.#isClosed, 'a delivery is released after it was closed');
    for (const { release } of this.#lent.splice(0)) release();
  };

  /** A message that has begun cannot be taken back. */
  evict(): void {
    const { store, clock, account } = this.#context;
    this.#unshare();
    // From here on the client is charged only for what it has not taken.
    this.#lent = [];
    this.#holding = store.sharing.responses.holdingOf(account);
    clock.nextTurn(() => this.#charge());
  }

  /** A client that does not say what it holds may keep all that it has taken. */
  #reclaim(heldBytes: number | undefined): void {
    const takenBytes = this.byteLength - this.#unreadBytes;
    if (heldBytes === undefined) {
      if (takenBytes > 0) this.#lent = [];
      return;
    }
    while (this.#lent[0] !== undefined && this.#lent[0].end <= takenBytes - heldBytes) this.#lent.shift()?.release();
  }

  #unshare(): void {
    if (this.#shared !== undefined) this.#context.waiting.release(this, this.#shared, false);
    this.#shared = undefined;
  }

  #charge(): void {
    if (this.#isClosed) return;
    this.#holding?.add(Math.max(0, this.#unreadBytes - (this.#tail?.byteLength ?? 0)) - this.#holding.bytes);
  }

  *#readChunk(bytesMax: number, wholeEvents: boolean): Slices<readonly Uint8Array[]> {
    if (this.#isClosed) throw new StoreError('closed');
    const tail = this.#parts.length === 0 ? this.#tail : undefined;
    const chunk = tail ? yield* this.#readTail(tail, bytesMax) : this.#takeParts(bytesMax, wholeEvents);
    for (const part of chunk) {
      assert(part.length > 0, 'events are not freed before they are taken');
      this.#unreadBytes -= part.length;
    }
    if (this.#parts.length === 0) this.#unshare();
    this.#charge();
    return chunk;
  }

  #takeParts(bytesMax: number, wholeEvents: boolean): Uint8Array[] {
    const chunk: Uint8Array[] = [];
    for (let room = bytesMax; room > 0 && this.#parts.length > 0;) {
      const part = this.#parts.pop() as Uint8Array;
      const isCut = !wholeEvents && part.length > room;
      if (isCut) this.#parts.push(part.subarray(room));
      chunk.push(isCut ? part.subarray(0, room) : part);
      room -= part.length;
    }
    return chunk;
  }

  *#readTail({ held }: Tail, bytesMax: number): Slices<readonly Uint8Array[]> {
    const { store, clock } = this.#context;
    const watcher = this.#watcher;
    const wantedBytes = Math.min(bytesMax, this.#unreadBytes);
    const pack = new EventPack();
    held.requireReadable();
    const watchers = { previousCount: Number(watcher.prevKv), wantsPrevious: (key: string) => watcher.covers(key) };
    const audience = { isWithinEvent: false, watchers };
    const reader = new HistoryReader(store, clock, audience, held.revision, this.#sub, held.floor);
    const add = (recordKey: Uint8Array, kv: Uint8Array) => {
      const key = keyTextOf(kv);
      const event = watcher.covers(key) ? eventOf(key, recordKey, kv) : undefined;
      if (event === undefined || !watcher.wants(event)) return;
      reader.slice.spend(1, pack.add(event, watcher.prevKv ? event.prevKv(reader.keyAt) : undefined));
      if (pack.byteLength >= wantedBytes) reader.slice.end();
    };
    try {
      for (;;) {
        if (store.backend.isSlow) yield reader.fetch();
        held.requireReadable();
        if (!reader.step((revision) => revision === held.revision, add) || pack.byteLength >= wantedBytes) break;
        yield;
        held.requireReadable();
      }
    } catch (error) {
      if (isDamage(error)) stateOf(store).hasDamagedEvents = true;
      throw error;
    } finally {
      reader.close();
    }
    const isAsMeasured = pack.byteLength >= wantedBytes && pack.byteLength <= this.#unreadBytes;
    // A compaction of this very revision may have been under way already.
    if (!isAsMeasured && held.revision <= held.floor) throw new StoreError('compacted');
    assert(isAsMeasured, 'the events of a revision are as long as was measured');
    this.#sub = reader.revision === held.revision ? reader.sub : Number.MAX_SAFE_INTEGER;
    const { parts, release } = pack.since(held.revision) as Delivery;
    this.#lent.push({ release, end: this.byteLength - this.#unreadBytes + pack.byteLength });
    return parts;
  }
}
