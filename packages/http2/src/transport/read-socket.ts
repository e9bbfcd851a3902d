import type { Socket } from 'node:net';
import { adopt, knob, type OwnedBytes } from '@quorate/ports';

/** Copying what is needed of a shorter chunk, and freeing it, would cost more than the garbage collector does. */
const adoptedBytesMin = knob('adoptedBytesMin', 4096, 1);

/** Takes over a chunk from a socket, for its only reader. Undefined if it is not worth freeing, or may not be freed. */
export function adoptChunk(chunk: Uint8Array): OwnedBytes | undefined {
  return chunk.length >= adoptedBytesMin.max ? adopt(chunk) : undefined;
}

/**
 * Like `socket.on('data', onData)`, for the only reader of a socket. While the socket flows, chunks go straight from
 * its handle to `onData`. The way through the stream costs a tick for each, and a lightly loaded server 3 % of its
 * time.
 */
export function readSocket(socket: Socket, onData: (chunk: Buffer) => void): void {
  socket.on('data', onData);
  const push = socket.push.bind(socket);
  socket.push = (chunk: Buffer | null): boolean => {
    if (chunk === null || !socket.readableFlowing || socket.readableLength > 0) return push(chunk);
    onData(chunk);
    return true;
  };
}
