import { assert, isFreed, knob } from '@quorate/ports';
import { type PackedEvents, unpackEvents } from '@quorate/protocol/conventions';
import { delimitedSize, tagOf, wireType, writeBytes, writeVarint } from '@quorate/protocol/wire';
import { EventMemory } from './event-memory.ts';
import type { HeldRevision } from './held-revision.ts';
import type { WatchEvent } from './watch-event.ts';

const eventsTag = tagOf(11, wireType.delimited);
// Tags of mvccpb.Event.
const typeTag = tagOf(1, wireType.varint);
const kvTag = tagOf(2, wireType.delimited);
const prevKvTag = tagOf(3, wireType.delimited);
const deleteType = 1;

/** Memory is allocated for this many bytes at most, unless one event takes more. */
const eventPartBytes = knob('eventPartBytes', 256 * 1024, 64);

/** The tags and lengths around a record of up to 2 MiB. */
const framingBytesMax = 8;

const smallBlockBytes = 16 * 1024;

/** Packs share an event from this many bytes on. A smaller one is copied as quickly as it is referred to. */
const sharedEventBytes = knob('sharedEventBytes', 1024, 40);

/** What a mark takes in memory, and a reference to a part, in bytes. */
const markBytes = 64;
const referenceBytes = 16;

const noBlock = new Uint8Array(0);

/** The record from which on events are only measured. */
export interface Overflow {
  readonly held: HeldRevision;
  readonly sub: number;
  /** The length of the event's previous version, if that is known without reading it. */
  readonly previousBytes?: number | undefined;
}

/** The last events of a delivery, which are not in memory. */
export interface Tail extends Overflow {
  byteLength: number;
  largestBytes: number;
}

/** Where a revision begins. */
interface Mark {
  readonly revision: number;
  readonly part: number;
  readonly offset: number;
  /** Number and bytes of the events before it. */
  readonly count: number;
  readonly byteLength: number;
}

/** The next events of a watcher. Its counts include the tail, which its parts lack. */
export class Delivery implements PackedEvents {
  readonly parts: readonly Uint8Array[];
  readonly count: number;
  readonly byteLength: number;
  /** The revision of the last event. */
  readonly lastRevision: number;
  readonly tail: Tail | undefined;
  /** Whoever keeps the parts beyond the life of their pack retains this. */
  readonly memory: EventMemory;
  readonly release: () => void;
  #unpacked: readonly Uint8Array[] | undefined;

  constructor(
    memory: EventMemory,
    parts: readonly Uint8Array[],
    count: number,
    byteLength: number,
    lastRevision: number,
    tail?: Tail,
  ) {
    this.memory = memory;
    this.release = memory.release;
    this.parts = parts;
    this.count = count;
    this.byteLength = byteLength;
    this.lastRevision = lastRevision;
    this.tail = tail;
  }

  /** Each event by itself, always the same array. */
  get unpacked(): readonly Uint8Array[] {
    this.#unpacked ??= unpackEvents(this);
    return this.#unpacked;
  }
}

/**
 * Events in revision order, for all watchers that want the same. They are encoded as a response needs them, one after
 * the other in a few blocks of memory: as single objects, the events of a long history take most of their time in the
 * garbage collector. A large event that several packs get is a part of its own, which they share.
 */
export class EventPack {
  readonly #memory = new EventMemory();
  readonly #parts: Uint8Array[] = [];
  readonly #marks: Mark[] = [];
  /** Follows the parts, and has this many bytes in use. */
  #block: Uint8Array = noBlock;
  #used = 0;
  #tail: Tail | undefined;
  #lastRevision = 0;
  #count = 0;
  #byteLength = 0;
  /** Bytes in its own blocks. */
  #copiedBytes = 0;
  #whole: Delivery | undefined;
  readonly #expectedBytes: number;

  /** If the records are known beforehand, their events get few blocks of memory. */
  constructor(records = 0, recordBytes = 0) {
    this.#expectedBytes = recordBytes + records * framingBytesMax;
  }

  get byteLength(): number {
    return this.#byteLength;
  }

  /**
   * Adds an event, with the previous value if there is one. Returns the memory that this takes. With `overflow`, this
   * and all further events are only measured, unless they are in memory anyway.
   */
  add(event: WatchEvent, prevKv: Uint8Array | undefined, overflow?: Overflow): number {
    assert(!isFreed(event.kv) && (prevKv === undefined || !isFreed(prevKv)), 'an event is packed before it is freed');
    const previousBytes = prevKv?.length ?? overflow?.previousBytes;
    const size = sizeOf(event.isDelete, event.kv, previousBytes);
    const bytes = 1 + delimitedSize(size);
    const form = previousBytes === undefined ? 0 : 1;
    let memory = this.#lastRevision === event.revision ? 0 : this.#mark(event.revision);
    if (overflow !== undefined && (overflow.previousBytes !== undefined || event.shared?.[form] === undefined)) {
      this.#tail ??= { held: overflow.held, sub: overflow.sub, byteLength: 0, largestBytes: 0 };
    }
    if (this.#tail !== undefined) {
      this.#tail.byteLength += bytes;
      this.#tail.largestBytes = Math.max(this.#tail.largestBytes, bytes);
    } else if (event.isPacked && bytes >= sharedEventBytes.max) {
      event.shared ??= [];
      if (event.shared[form] === undefined) {
        // It has no single owner, so the garbage collector frees it.
        event.shared[form] = new Uint8Array(Buffer.allocUnsafeSlow(bytes).buffer);
        memory += write(event.shared[form], 0, size, event.isDelete, event.kv, prevKv);
      }
      this.#endPart();
      this.#parts.push(event.shared[form]);
      memory += referenceBytes;
    } else {
      memory += this.#makeRoom(bytes);
      this.#used = write(this.#block, this.#used, size, event.isDelete, event.kv, prevKv);
      this.#copiedBytes += bytes;
      event.isPacked = true;
    }
    this.#count++;
    this.#byteLength += bytes;
    this.#whole = undefined;
    return memory;
  }

  /**
   * Like `add`, for events that have no previous value, and are neither shared nor only measured. They can be taken
   * only all together.
   */
  addPlain(revision: number, isDelete: boolean, kv: Uint8Array): void {
    const size = sizeOf(isDelete, kv, undefined);
    const bytes = 1 + delimitedSize(size);
    if (this.#count === 0) this.#mark(revision);
    this.#lastRevision = revision;
    this.#makeRoom(bytes);
    this.#used = write(this.#block, this.#used, size, isDelete, kv, undefined);
    this.#copiedBytes += bytes;
    this.#count++;
    this.#byteLength += bytes;
    this.#whole = undefined;
  }

  /** The events from a revision on; undefined if there are none. The same object for all who get all events. */
  since(revision: number): Delivery | undefined {
    const [first] = this.#marks;
    if (first === undefined) return undefined;
    if (revision > first.revision) {
      const mark = this.#marks.find((candidate) => candidate.revision >= revision);
      assert(mark !== undefined || revision > this.#lastRevision, 'plain events are taken all together');
      if (mark === undefined) return undefined;
      // A slow client is charged only for its own parts.
      this.#memory.disown();
      return this.#from(mark);
    }
    this.#whole ??= this.#from(first);
    return this.#whole;
  }

  /** Call it once, when no more deliveries are taken. Those that were not retained are gone then. */
  release(): void {
    this.#memory.release();
  }

  #from({ part, offset, count, byteLength }: Mark): Delivery {
    const parts = this.#parts.slice(part);
    if (this.#used > 0) parts.push(this.#block.subarray(0, this.#used));
    if (offset === parts[0]?.length) parts.shift();
    else if (offset > 0) parts[0] = (parts[0] as Uint8Array).subarray(offset);
    const revision = this.#lastRevision;
    return new Delivery(this.#memory, parts, this.#count - count, this.#byteLength - byteLength, revision, this.#tail);
  }

  /**
   * Returns the bytes that it has allocated. The first block has none to spare, because most packs have one event.
   * Large ones grow slowly, because the budget counts the bytes that were allocated, used or not.
   */
  #makeRoom(bytes: number): number {
    if (this.#block.length - this.#used >= bytes) return 0;
    this.#endPart();
    const copied = this.#copiedBytes;
    const wanted = Math.min(2 * copied, Math.max(smallBlockBytes, copied / 4), eventPartBytes.max);
    const expected = this.#expectedBytes - copied;
    const isAllExpected = expected >= bytes && expected <= eventPartBytes.max;
    const length = Math.max(wanted, Math.min(expected, eventPartBytes.max));
    this.#block = this.#memory.allocate(isAllExpected ? expected : bytes * Math.max(1, Math.floor(length / bytes)));
    return this.#block.length;
  }

  #endPart(): void {
    if (this.#used === 0) return;
    this.#parts.push(this.#block.subarray(0, this.#used));
    this.#block = this.#block.subarray(this.#used);
    this.#used = 0;
  }

  #mark(revision: number): number {
    const part = this.#parts.length;
    this.#lastRevision = revision;
    this.#marks.push({ revision, part, offset: this.#used, count: this.#count, byteLength: this.#byteLength });
    return markBytes;
  }
}

/** The size of an `mvccpb.Event`. */
function sizeOf(isDelete: boolean, kv: Uint8Array, previousBytes: number | undefined): number {
  const previousField = previousBytes === undefined ? 0 : 1 + delimitedSize(previousBytes);
  return (isDelete ? 2 : 0) + 1 + delimitedSize(kv.length) + previousField;
}

/** Writes an event as a field of a response. Returns the offset after it. */
function write(
  out: Uint8Array,
  offset: number,
  size: number,
  isDelete: boolean,
  kv: Uint8Array,
  prevKv: Uint8Array | undefined,
): number {
  let at = writeVarint(out, writeVarint(out, offset, eventsTag), size);
  if (isDelete) {
    out[at++] = typeTag;
    out[at++] = deleteType;
  }
  out[at++] = kvTag;
  at = writeBytes(out, at, kv);
  if (prevKv === undefined) return at;
  out[at++] = prevKvTag;
  return writeBytes(out, at, prevKv);
}
