import { ownMessage } from '@quorate/member';
import { allocateOwned, free } from '@quorate/ports';
import { MessageType, RaftMessage } from '@quorate/protocol';
import { ByteQueue } from '@quorate/protocol/wire';
import { FramingError, lengthBytes, readLength, writeLength } from './length-prefix.ts';

/** The largest message that a stream may carry, in bytes: etcd's limit, 512 MiB. */
export const messageBytesMax = 512 * 1024 * 1024;

/** The message that keeps a stream alive: a heartbeat without sender and receiver. */
export const linkHeartbeat: RaftMessage = RaftMessage.create({ type: MessageType.MsgHeartbeat });

/** Whether a message only keeps the stream alive. */
export function isLinkHeartbeat(message: RaftMessage): boolean {
  return message.type === MessageType.MsgHeartbeat && message.from === 0n && message.to === 0n;
}

/**
 * Encodes messages for a `message` stream, each preceded by its length. They share one array, so that they are sent in
 * one write.
 */
export function encodeMessages(messages: readonly RaftMessage[]): Uint8Array {
  return encodeMessagesInto(messages, freshBytes);
}

/** The same into an array from `allocate`, all of which is overwritten. */
export function encodeMessagesInto(
  messages: readonly RaftMessage[],
  allocate: (size: number) => Uint8Array,
): Uint8Array {
  let size = 0;
  for (const message of messages) size += lengthBytes + RaftMessage.size(message);
  const out = allocate(size);
  let offset = 0;
  for (const message of messages) offset = writeMessage(message, out, offset);
  return out;
}

/** Writes a message preceded by its length, and returns the offset after it. */
export function writeMessage(message: RaftMessage, out: Uint8Array, offset: number): number {
  const end = RaftMessage.write(message, out, offset + lengthBytes);
  writeLength(out, offset, end - offset - lengthBytes);
  return end;
}

/** Memory that nobody else refers to. */
export function freshBytes(size: number): Uint8Array {
  return new Uint8Array(size);
}

/** A queue whose pieces are only lent, like the chunks that they come from. */
export function lendingQueue(): ByteQueue {
  return new ByteQueue({ allocate: allocateOwned, free });
}

/** Decodes a `message` stream from chunks of any size, which it only borrows. Link heartbeats are skipped. */
export class MessageStreamDecoder {
  readonly #queue = lendingQueue();
  #bodyLength: number | undefined;

  /** Adds a chunk and returns the messages that it completes. Throws FramingError or DecodeError. */
  push(chunk: Uint8Array): RaftMessage[] {
    this.#queue.push(chunk);
    const messages: RaftMessage[] = [];
    for (let message = this.#next(); message; message = this.#next()) {
      if (!isLinkHeartbeat(message)) messages.push(message);
    }
    return messages;
  }

  #next(): RaftMessage | undefined {
    if (this.#bodyLength === undefined) {
      const header = this.#queue.take(lengthBytes);
      if (!header) return undefined;
      this.#bodyLength = checkedLength(readLength(header));
    }
    const body = this.#queue.take(this.#bodyLength);
    if (!body) return undefined;
    this.#bodyLength = undefined;
    return ownMessage(RaftMessage.decode(body));
  }
}

/** Refuses a length that no valid message can have. */
export function checkedLength(length: number): number {
  if (length > messageBytesMax) {
    throw new FramingError(`a message of ${length} bytes; at most ${messageBytesMax} are accepted`);
  }
  return length;
}
