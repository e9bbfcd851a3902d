import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { PacedSocket } from '@quorate/grpc-server/listening';

/** Bytes that wait for the reader before the connection is paused. Two such blocks fit into a processor's cache. */
const blockBytes = 512 * 1024;

/** The most that Node reads from a socket at once, in bytes. */
const readBytes = 64 * 1024;

/**
 * Yields a request's body of `sizeBytes` straight from its connection, which must be a PacedSocket. With TLS a gigabyte
 * comes in 65,000 records, and Node's parser and streams would take longer than decrypting them. The connection cannot
 * serve another request afterwards. Each chunk is valid until the next is requested. Rejects if the body ends early.
 */
export async function* directBody(request: IncomingMessage, sizeBytes: number): AsyncGenerator<Uint8Array> {
  // The parser may still be in the middle of the piece with the headers.
  await nextTurn();
  const paced = request.socket as unknown as PacedSocket;
  const { socket } = paced;
  const blocks = new Blocks(sizeBytes);
  let wake = () => {};
  const onData = (bytes: Uint8Array) => {
    const wasEmpty = blocks.length === 0;
    blocks.add(bytes);
    if (blocks.length >= blockBytes) {
      socket.pause();
      wake();
    } else if (wasEmpty) {
      // Whatever else arrives in this turn goes into the same block.
      setImmediate(wake);
    }
  };
  const unparsed = paced.detachInput();
  for (let bytes = request.read(); bytes !== null; bytes = request.read()) blocks.add(bytes);
  for (const bytes of unparsed) blocks.add(bytes);
  readInPlace(socket, onData);
  socket.on('end', () => wake()).on('close', () => wake());
  try {
    while (blocks.length > 0 || blocks.missingBytes > 0) {
      const block = blocks.take();
      socket.resume();
      if (block.length > 0) yield block;
      else if (socket.readable) await new Promise<void>((resolve) => (wake = resolve));
      else throw request.errored ?? new Error('the connection was closed before the end of the body');
    }
  } finally {
    // A sender that is refused can go on writing until it has read why.
    blocks.missingBytes = 0;
    blocks.length = 0;
    socket.resume();
  }
}

/** Collects a body in one block while the reader has the other. */
class Blocks {
  /** Bytes of the body that have not arrived. Anything beyond them is dropped. */
  missingBytes: number;
  /** Bytes that the reader has not taken. */
  length = 0;
  #filling = new Uint8Array(blockBytes + 2 * readBytes);
  #taken = new Uint8Array(blockBytes + 2 * readBytes);

  constructor(sizeBytes: number) {
    this.missingBytes = sizeBytes;
  }

  add(bytes: Uint8Array): void {
    const piece = bytes.length > this.missingBytes ? bytes.subarray(0, this.missingBytes) : bytes;
    // A paused socket still passes on what it has read. Node does not say how much that can be.
    if (this.length + piece.length > this.#filling.length) {
      const larger = new Uint8Array(this.length + piece.length + readBytes);
      larger.set(this.#filling);
      this.#filling = larger;
    }
    this.#filling.set(piece, this.length);
    this.length += piece.length;
    this.missingBytes -= piece.length;
  }

  take(): Uint8Array {
    const block = this.#filling.subarray(0, this.length);
    [this.#filling, this.#taken, this.length] = [this.#taken, this.#filling, 0];
    return block;
  }
}

/**
 * Passes on a paused socket's input, valid only during the call. That saves an allocation for each read, which is a
 * third of the time. Node offers this as `onread`, but only for sockets that the program creates itself, so this sets
 * what that option sets. With a Node that names these differently, the input comes as ordinary events.
 */
function readInPlace(socket: Socket, onData: (bytes: Uint8Array) => void): void {
  socket.on('data', onData);
  // Reading what the stream holds calls the listener.
  while (socket.read() !== null);
  const symbols = Object.getOwnPropertySymbols(socket);
  const [bufferKey, callbackKey] = ['kBuffer', 'kBufferCb'].map((name) =>
    symbols.find((key) => key.description === name),
  );
  const { _handle: handle } = socket as { _handle?: { useUserBuffer?: (buffer: Uint8Array) => void } | null };
  if (!bufferKey || !callbackKey || !handle?.useUserBuffer) return;
  const buffer = new Uint8Array(readBytes);
  Object.assign(socket, { [bufferKey]: buffer, [callbackKey]: (length: number) => onData(buffer.subarray(0, length)) });
  handle.useUserBuffer(buffer);
}
