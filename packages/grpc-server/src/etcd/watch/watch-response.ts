import { emptyBytes, type ResponseHeader, WatchResponse } from '@quorate/protocol';
import type { PackedEvents } from '@quorate/protocol/conventions';
import {
  cursor,
  delimitedSize,
  readLength,
  tagOf,
  varintSizeBigint,
  wireType,
  writeBytes,
  writeVarint,
  writeVarintBigint,
} from '@quorate/protocol/wire';

const watchIdTag = tagOf(2, wireType.varint);
const eventsTag = tagOf(11, wireType.delimited);

/** The fields of a watch response other than its events. Omitted fields are zero. */
export interface WatchResponseHead {
  readonly header: ResponseHeader;
  readonly watchId: bigint;
  readonly created?: boolean;
  readonly canceled?: boolean;
  readonly compactRevision?: number;
  readonly cancelReason?: string;
  readonly fragment?: boolean;
}

/** A watch response without events. */
export function encodeWatchResponse(head: WatchResponseHead): Uint8Array {
  return WatchResponse.encode(WatchResponse.create(head));
}

/**
 * Encodes responses with events. Watchers of the same keys receive the same array in the same turn, so the events field
 * is encoded only for the first of them, and so is the header.
 */
export class EventsEncoder {
  #lastEvents: readonly Uint8Array[] | undefined;
  #lastField: Uint8Array = emptyBytes;
  #lastHead: Uint8Array = emptyBytes;
  #lastHeader: ResponseHeader | undefined;

  /** The other fields of a response with events. */
  head(header: ResponseHeader, watchId: bigint): Uint8Array {
    const last = this.#lastHeader;
    // A proxy names whichever member has responded last.
    const isOtherMember = last?.memberId !== header.memberId || last.clusterId !== header.clusterId;
    if (isOtherMember || last.revision !== header.revision || last.raftTerm !== header.raftTerm) {
      this.#lastHeader = header;
      this.#lastHead = encodeWatchResponse({ header, watchId: 0n });
    }
    const shared = this.#lastHead;
    if (watchId === 0n) return shared;
    const head = new Uint8Array(shared.length + 1 + varintSizeBigint(watchId));
    head.set(shared);
    head[shared.length] = watchIdTag;
    writeVarintBigint(head, shared.length + 1, watchId);
    return head;
  }

  pack(events: readonly Uint8Array[]): PackedEvents {
    const field = this.encode(events);
    return { parts: [field], byteLength: field.length, count: events.length };
  }

  encode(events: readonly Uint8Array[]): Uint8Array {
    if (events === this.#lastEvents) return this.#lastField;
    // No other watcher gets these events after this turn.
    if (this.#lastEvents === undefined) setImmediate(() => this.#forget());
    this.#lastEvents = events;
    this.#lastField = encodeEvents(events);
    return this.#lastField;
  }

  #forget(): void {
    this.#lastEvents = undefined;
    this.#lastField = emptyBytes;
  }
}

function encodeEvents(events: readonly Uint8Array[]): Uint8Array {
  let size = 0;
  for (const event of events) size += 1 + delimitedSize(event.length);
  const field = new Uint8Array(size);
  let offset = 0;
  for (const event of events) offset = writeBytes(field, writeVarint(field, offset, eventsTag), event);
  return field;
}

/**
 * Splits the parts of packed events into pieces of less than `bytesMax` each, without a copy. A single event is never
 * split, so a piece with one large event may exceed the limit. Only a part that is cut is read.
 */
export function splitEvents(parts: readonly Uint8Array[], bytesMax: number): Uint8Array[][] {
  const pieces: Uint8Array[][] = [];
  let piece: Uint8Array[] = [];
  let size = 0;
  for (const part of parts) {
    let start = 0;
    for (let at = 0; at < part.length && size + part.length - start >= bytesMax;) {
      // The field's tag takes one byte.
      const end = readLength(part, at + 1, part.length) + cursor.position;
      if (size + at > start && size + end - start >= bytesMax) {
        pieces.push(at > start ? [...piece, part.subarray(start, at)] : piece);
        [piece, size, start] = [[], 0, at];
      }
      at = end;
    }
    piece.push(part.subarray(start));
    size += part.length - start;
  }
  return [...pieces, piece];
}
