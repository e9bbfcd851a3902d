import { knob } from '@quorate/ports';
import {
  delimitedSize,
  type PackedEvents,
  tagOf,
  unpackEvents,
  wireType,
  writeBytes,
  writeVarint,
} from '@quorate/protocol';
import type { WatchEvent } from './watch-event.ts';

const eventsTag = tagOf(11, wireType.delimited);
// Tags of mvccpb.Event.
const typeTag = tagOf(1, wireType.varint);
const kvTag = tagOf(2, wireType.delimited);
const prevKvTag = tagOf(3, wireType.delimited);
const deleteType = 1;

/** Memory is allocated for this many bytes at most, unless one event takes more. */
const eventPartBytes = knob('eventPartBytes', 256 * 1024, 64);

/** Where a revision begins. */
interface Mark {
  readonly revision: number;
  readonly part: number;
  readonly offset: number;
  /** Number and bytes of the events before it. */
  readonly count: number;
  readonly byteLength: number;
}

/** The next events of a watcher. */
export class Delivery implements PackedEvents {
  readonly parts: readonly Uint8Array[];
  readonly count: number;
  readonly byteLength: number;
  /** The revision of the last event. */
  readonly lastRevision: number;
  #unpacked: readonly Uint8Array[] | undefined;

  constructor(parts: readonly Uint8Array[], count: number, byteLength: number, lastRevision: number) {
    this.parts = parts;
    this.count = count;
    this.byteLength = byteLength;
    this.lastRevision = lastRevision;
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
 * garbage collector.
 */
export class EventPack {
  readonly #parts: Uint8Array[] = [];
  readonly #marks: Mark[] = [];
  /** Bytes used in the last part. */
  #used = 0;
  #count = 0;
  #byteLength = 0;
  #whole: Delivery | undefined;

  /** Adds an event, with the previous value if there is one. Returns its size. */
  add(event: WatchEvent, prevKv: Uint8Array | undefined): number {
    const { revision, isDelete, kv } = event;
    const size =
      (isDelete ? 2 : 0) + 1 + delimitedSize(kv.length) + (prevKv === undefined ? 0 : 1 + delimitedSize(prevKv.length));
    const bytes = 1 + delimitedSize(size);
    const out = this.#room(bytes);
    if (this.#marks.at(-1)?.revision !== revision) this.#mark(revision);
    let at = writeVarint(out, writeVarint(out, this.#used, eventsTag), size);
    if (isDelete) {
      out[at++] = typeTag;
      out[at++] = deleteType;
    }
    out[at++] = kvTag;
    at = writeBytes(out, at, kv);
    if (prevKv !== undefined) {
      out[at++] = prevKvTag;
      at = writeBytes(out, at, prevKv);
    }
    this.#used = at;
    this.#count++;
    this.#byteLength += bytes;
    this.#whole = undefined;
    return bytes;
  }

  /** The events from a revision on; undefined if there are none. The same object for all who get all events. */
  since(revision: number): Delivery | undefined {
    const [first] = this.#marks;
    if (first === undefined) return undefined;
    if (revision > first.revision) {
      const mark = this.#marks.find((candidate) => candidate.revision >= revision);
      return mark && this.#from(mark);
    }
    this.#whole ??= this.#from(first);
    return this.#whole;
  }

  #from({ part, offset, count, byteLength }: Mark): Delivery {
    const parts = this.#parts.slice(part);
    const last = parts.length - 1;
    parts[last] = (parts[last] as Uint8Array).subarray(0, this.#used);
    if (offset > 0) parts[0] = (parts[0] as Uint8Array).subarray(offset);
    const { revision } = this.#marks.at(-1) as Mark;
    return new Delivery(parts, this.#count - count, this.#byteLength - byteLength, revision);
  }

  /** The last part, with room for `bytes`. The first one has no room to spare, because most packs have one event. */
  #room(bytes: number): Uint8Array {
    const last = this.#parts.at(-1);
    if (last !== undefined) {
      if (last.length - this.#used >= bytes) return last;
      this.#parts[this.#parts.length - 1] = last.subarray(0, this.#used);
    }
    const length = Math.max(bytes, Math.min(2 * this.#byteLength, eventPartBytes.max));
    const part = new Uint8Array(Buffer.allocUnsafeSlow(length).buffer);
    this.#parts.push(part);
    this.#used = 0;
    return part;
  }

  #mark(revision: number): void {
    const part = this.#parts.length - 1;
    this.#marks.push({ revision, part, offset: this.#used, count: this.#count, byteLength: this.#byteLength });
  }
}
