import { MessageType, RaftMessage } from '@quorate/protocol';
import { ByteQueue } from '@quorate/protocol/wire';
import { FramingError, lengthBytes, readLength } from '../framing/length-prefix.ts';
import type { BodyMemory } from '../http/peer-response.ts';

/** Maximum size of the message before a database, in bytes: etcd's limit, 64 MiB. */
export const envelopeBytesMax = 64 * 1024 * 1024;

/**
 * Splits the body of a snapshot request into the message at its start and the database that follows. Rejects with a
 * FramingError if the body ends too early or the message is not a MsgSnap or exceeds `bytesMax` bytes.
 */
export async function openEnvelope(
  body: AsyncIterable<Uint8Array>,
  bytesMax: number,
  memory?: BodyMemory,
): Promise<{ message: RaftMessage; database: AsyncIterable<Uint8Array> }> {
  const queue = new ByteQueue();
  const source = body[Symbol.asyncIterator]();
  const length = readLength(await takeBytes(queue, source, lengthBytes));
  if (length > bytesMax) {
    throw new FramingError(`a snapshot message of ${length} bytes; at most ${bytesMax} are accepted`);
  }
  const message = RaftMessage.decode(await takeBytes(queue, source, length, memory));
  if (message.type !== MessageType.MsgSnap || !message.snapshot) throw new FramingError('wrong raft message type');
  return { message, database: rest(queue, source) };
}

async function takeBytes(
  queue: ByteQueue,
  source: AsyncIterator<Uint8Array>,
  length: number,
  memory?: BodyMemory,
): Promise<Uint8Array> {
  let countedBytes = 0;
  try {
    for (;;) {
      const bytes = queue.take(length);
      if (bytes) return bytes;
      const next = await source.next();
      if (next.done) throw new FramingError('the snapshot ends before its message does');
      // The body may overwrite its chunks, and the message keeps views of these bytes.
      queue.push(new Uint8Array(next.value));
      countedBytes += next.value.length;
      memory?.add(next.value.length);
    }
  } finally {
    memory?.add(-countedBytes);
  }
}

async function* rest(queue: ByteQueue, source: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  const first = queue.take(queue.length);
  if (first !== undefined && first.length > 0) yield first;
  for (let next = await source.next(); !next.done; next = await source.next()) yield next.value;
}
