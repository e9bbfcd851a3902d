import { cursor } from '../wire/cursor.ts';
import { readLength } from '../wire/read-varint.ts';
import type { PackedEvents } from './watch-source.ts';

/** Returns each event as an encoded `mvccpb.Event` of its own, without copying. */
export function unpackEvents({ parts }: PackedEvents): Uint8Array[] {
  const events: Uint8Array[] = [];
  for (const part of parts) {
    for (let at = 0; at < part.length;) {
      // The field's tag takes one byte.
      const length = readLength(part, at + 1, part.length);
      const start = cursor.position;
      at = start + length;
      events.push(part.subarray(start, at));
    }
  }
  return events;
}
