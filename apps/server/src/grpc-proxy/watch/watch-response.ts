import { Event, KeyValue, WatchResponse } from '@quorate/protocol';
import { cursor, fieldTag, readInt64, readLength, readTag, skipField } from '@quorate/protocol/wire';

const eventsTag = fieldTag(WatchResponse, 'events');
const pairTag = fieldTag(Event, 'kv');
const revisionTag = fieldTag(KeyValue, 'modRevision');

/** A member's response to a watch, with its events still encoded. */
export interface WatchReply {
  /** Everything except the events. */
  readonly head: WatchResponse;
  readonly events: readonly Uint8Array[];
  /** The revision of each event. */
  readonly revisions: readonly number[];
}

/** Splits a response without decoding its events, because clients get their bytes unchanged. */
export function readWatchResponse(bytes: Uint8Array): WatchReply {
  const events: Uint8Array[] = [];
  const others: Uint8Array[] = [];
  for (let position = 0; position < bytes.length;) {
    const start = position;
    const tag = readTag(bytes, position, bytes.length);
    position = cursor.position;
    if (tag === eventsTag) {
      const length = readLength(bytes, position, bytes.length);
      position = cursor.position + length;
      events.push(bytes.subarray(position - length, position));
    } else {
      position = skipField(bytes, position, bytes.length, tag);
      others.push(bytes.subarray(start, position));
    }
  }
  return { head: WatchResponse.decode(Buffer.concat(others)), events, revisions: events.map(revisionOf) };
}

/** Returns the revision of an encoded event, which is that of its key. */
function revisionOf(event: Uint8Array): number {
  const pair = findField(event, 0, event.length, pairTag);
  if (pair < 0) return 0;
  const length = readLength(event, pair, event.length);
  const start = cursor.position;
  const revision = findField(event, start, start + length, revisionTag);
  return revision < 0 ? 0 : readInt64(event, revision, start + length);
}

/** Returns the position of a field's content; -1 if the message does not have the field. */
function findField(bytes: Uint8Array, start: number, end: number, wanted: number): number {
  for (let position = start; position < end;) {
    const tag = readTag(bytes, position, end);
    position = cursor.position;
    if (tag === wanted) return position;
    position = skipField(bytes, position, end, tag);
  }
  return -1;
}
