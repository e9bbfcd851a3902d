import { type AnyMessageCodec, ByteQueue, cursor, readUint32, readVarint64, wireType } from '@quorate/protocol';
import { type EncodedMessage, messageBytes } from '../message/framing.ts';
import { toJson } from './json-writer.ts';

/** Messages up to this size are decoded whole. */
const wholeBytesMax = 64 * 1024;

/** The longest tag, followed by the longest number or length. */
const fieldStartBytesMax = 15;

/** An encoded message that is read from its start. It lets go of the parts that have been read. */
export class UnreadMessage {
  /** The bytes that are left. */
  length: number;
  /** The last one first. */
  readonly #parts: Uint8Array[];
  readonly #queue = new ByteQueue();

  constructor(message: EncodedMessage) {
    this.length = messageBytes(message);
    this.#parts = message instanceof Uint8Array ? [message] : message.toReversed();
  }

  peek(length: number): Uint8Array {
    for (;;) {
      const bytes = this.#queue.peek(length);
      if (bytes !== undefined) return bytes;
      const part = this.#parts.pop();
      if (part === undefined) throw new RangeError('the answer ends inside a field');
      this.#queue.push(part);
    }
  }

  take(length: number): Uint8Array {
    const bytes = this.peek(length);
    this.#queue.take(length);
    this.length -= length;
    return bytes;
  }
}

/**
 * Yields the text of {@link toJson} for the next `length` bytes in small pieces, one field after the other, so that a
 * large message is neither copied nor decoded as a whole. The elements of a list must follow each other.
 */
export function* jsonPieces(codec: AnyMessageCodec, message: UnreadMessage, length: number): Generator<string, void> {
  if (length <= wholeBytesMax) return yield JSON.stringify(toJson(codec, codec.decode(message.take(length))));
  const end = message.length - length;
  let before = '{';
  let list: string | undefined;
  while (message.length > end) {
    const { number, startBytes, contentBytes } = nextField(message);
    const field = codec.fields.find((candidate) => candidate.number === number);
    let value: Iterable<string>;
    if (field?.message !== undefined) {
      message.take(startBytes);
      value = jsonPieces(field.message, message, contentBytes);
    } else {
      const [json] = Object.values(toJson(codec, codec.decode(message.take(startBytes + contentBytes))));
      if (field === undefined || json === undefined) continue;
      value = [field.repeated ? JSON.stringify(json).slice(1, -1) : JSON.stringify(json)];
    }
    const { protoName, repeated } = field;
    yield list === protoName ? ',' : `${list ? ']' : ''}${before}"${protoName}":${repeated ? '[' : ''}`;
    yield* value;
    before = ',';
    list = repeated ? protoName : undefined;
  }
  yield before === '{' ? '{}' : `${list ? ']' : ''}}`;
}

/** `startBytes` are the tag with the number or length after it. etcd's answers have no numbers of fixed size. */
function nextField(message: UnreadMessage): { number: number; startBytes: number; contentBytes: number } {
  const bytes = message.peek(Math.min(fieldStartBytesMax, message.length));
  const tag = readUint32(bytes, 0, bytes.length);
  readVarint64(bytes, cursor.position, bytes.length);
  const contentBytes = (tag & 7) === wireType.delimited ? cursor.low >>> 0 : 0;
  return { number: tag >>> 3, startBytes: cursor.position, contentBytes };
}
