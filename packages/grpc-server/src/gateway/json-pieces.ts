import { knob } from '@quorate/ports';
import type { AnyMessageCodec } from '@quorate/protocol';
import { ByteQueue, cursor, readUint32, readVarint64, wireType } from '@quorate/protocol/wire';
import { type EncodedMessage, isStreamed, messageBytes, type StreamedMessage } from '../message/framing.ts';
import { toJson } from './json-writer.ts';

/** Messages up to this size are decoded whole. */
const wholeBytes = knob('decodedWholeBytes', 64 * 1024, 64);

/** The longest tag, followed by the longest number or length. */
const fieldStartBytesMax = 15;

/** An encoded message that is read from its start. It lets go of the parts that have been read. */
export class UnreadMessage {
  /** The bytes that are left. */
  length: number;
  /** Whether `available` is waiting for `readChunk`. */
  needsChunk = false;
  /** The last one first. */
  #parts: Uint8Array[] = [];
  readonly #queue = new ByteQueue();
  readonly #stream: StreamedMessage | undefined;
  /** The bytes that are still in the stream. */
  #streamBytes = 0;

  constructor(message: EncodedMessage | StreamedMessage) {
    if (isStreamed(message)) {
      this.#stream = message;
      this.#streamBytes = message.length;
      this.length = message.length;
    } else {
      this.#parts = message instanceof Uint8Array ? [message] : message.toReversed();
      this.length = messageBytes(message);
    }
  }

  /** The bytes that are left and in memory. */
  get heldBytes(): number {
    return this.length - this.#streamBytes;
  }

  /** Yields until the next `length` bytes are in memory. */
  *available(length: number): Generator<undefined, void> {
    while (this.heldBytes < Math.min(length, this.length)) {
      this.needsChunk = true;
      yield;
    }
  }

  async readChunk(): Promise<void> {
    const chunk = await this.#stream?.read();
    if (chunk === undefined) throw new RangeError('the response is shorter than its length');
    this.#parts = [...chunk.toReversed(), ...this.#parts];
    this.#streamBytes -= messageBytes(chunk);
    this.needsChunk = false;
    // Reading beyond the last chunk completes the call.
    if (this.#streamBytes === 0) await this.#stream?.read();
  }

  close(): void {
    this.#stream?.close();
  }

  peek(length: number): Uint8Array {
    for (;;) {
      const bytes = this.#queue.peek(length);
      if (bytes !== undefined) return bytes;
      const part = this.#parts.pop();
      if (part === undefined) throw new RangeError('the response ends inside a field');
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
 * large message is neither copied nor decoded as a whole. The elements of a list must follow each other. Yields
 * undefined where the message needs its next chunk.
 */
export function* jsonPieces(
  codec: AnyMessageCodec,
  message: UnreadMessage,
  length: number,
): Generator<string | undefined, void> {
  if (length <= wholeBytes.max) {
    yield* message.available(length);
    return yield JSON.stringify(toJson(codec, codec.decode(message.take(length))));
  }
  const end = message.length - length;
  let before = '{';
  let list: string | undefined;
  while (message.length > end) {
    yield* message.available(fieldStartBytesMax);
    const { number, startBytes, contentBytes } = nextField(message);
    const field = codec.fields.find((candidate) => candidate.number === number);
    let value: Iterable<string | undefined>;
    if (field?.message !== undefined) {
      message.take(startBytes);
      value = jsonPieces(field.message, message, contentBytes);
    } else {
      yield* message.available(startBytes + contentBytes);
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

/** `startBytes` are the tag with the number or length after it. etcd's responses have no numbers of fixed size. */
function nextField(message: UnreadMessage): { number: number; startBytes: number; contentBytes: number } {
  const bytes = message.peek(Math.min(fieldStartBytesMax, message.length));
  const tag = readUint32(bytes, 0, bytes.length);
  readVarint64(bytes, cursor.position, bytes.length);
  const contentBytes = (tag & 7) === wireType.delimited ? cursor.low >>> 0 : 0;
  return { number: tag >>> 3, startBytes: cursor.position, contentBytes };
}
