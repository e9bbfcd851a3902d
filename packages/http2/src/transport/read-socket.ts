import type { Socket } from 'node:net';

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
