import { knob } from '@quorate/ports';
import { cursor, readTag, skipField } from '@quorate/protocol/wire';
import type { Computation } from '@quorate/scheduler';

// Protobuf appends the items of a repeated field wherever they occur, so a long list can be converted piece by piece.

/** Items that are converted in about a millisecond. */
const sliceItems = knob('listItemsPerSlice', 5_000, 1);

interface MessageType<Message> {
  create(fields: Partial<Message>): Message;
  encode(message: Message): Uint8Array;
  decode(bytes: Uint8Array): Message;
}

/** Encodes a message whose last field is a list of any length, in slices. Returns its consecutive parts. */
export function* encodeLongList<Field extends string, Message extends Record<Field, unknown[]>>(
  type: MessageType<Message>,
  message: Message,
  field: Field,
): Computation<Uint8Array[]> {
  const items = message[field];
  const parts = [type.encode({ ...message, [field]: items.slice(0, sliceItems.max) })];
  for (let start = sliceItems.max; start < items.length; start += sliceItems.max) {
    yield;
    parts.push(type.encode(type.create({ [field]: items.slice(start, start + sliceItems.max) } as Partial<Message>)));
  }
  return parts;
}

/** Decodes such a message in slices. Its other fields must come first, as every encoder writes them. */
export function* decodeLongList<Field extends string, Message extends Record<Field, unknown[]>>(
  type: MessageType<Message>,
  bytes: Uint8Array,
  field: Field,
): Computation<Message> {
  let end = sliceEnd(bytes, 0);
  const message = type.decode(bytes.subarray(0, end));
  while (end < bytes.length) {
    yield;
    const start = end;
    end = sliceEnd(bytes, start);
    message[field].push(...type.decode(bytes.subarray(start, end))[field]);
  }
  return message;
}

function sliceEnd(bytes: Uint8Array, start: number): number {
  let position = start;
  for (let count = 0; count < sliceItems.max && position < bytes.length; count++) {
    const tag = readTag(bytes, position, bytes.length);
    position = skipField(bytes, cursor.position, bytes.length, tag);
  }
  return position;
}
