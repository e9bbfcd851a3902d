import type { Socket } from 'node:net';
import { readSocket } from './read-socket.ts';
import type { Transport, TransportHandler } from './transport.ts';

const nothing = Buffer.alloc(0);

/**
 * Uses a connected `net.Socket` or `tls.TLSSocket` as a transport and takes ownership of it: nothing else may read or
 * write it. Pass any bytes already read to `connection.receive`, or put them back with `socket.unshift`.
 */
export class SocketTransport implements Transport {
  readonly #socket: Socket;
  readonly #isEncrypted: boolean;
  #handler: TransportHandler | undefined;
  #writing = false;
  #error: Error | undefined;

  constructor(socket: Socket) {
    this.#socket = socket;
    // Without the class itself, which takes a client 20 ms to load.
    this.#isEncrypted = 'encrypted' in socket;
    // The connection already batches its output, so Nagle's algorithm would only add latency.
    socket.setNoDelay(true);
    // A client may close its sending half and still expect answers.
    socket.allowHalfOpen = true;
  }

  start(handler: TransportHandler): void {
    this.#handler = handler;
    const socket = this.#socket;
    readSocket(socket, (chunk) => handler.onData(chunk));
    socket.on('error', (error) => {
      this.#error = error;
    });
    socket.on('end', () => handler.onEnd());
    socket.on('close', () => this.#closed());
    if (socket.destroyed) setImmediate(() => this.#closed());
  }

  write(bytes: Uint8Array): boolean {
    const socket = this.#socket;
    this.#writing = true;
    if (this.#isEncrypted) socket.write(bytes, this.#written);
    else {
      // The system usually accepts everything at once. A callback, which takes a tick of its own, is only needed if
      // not.
      socket.write(bytes);
      if (socket.writableLength > 0) socket.write(nothing, this.#written);
    }
    // If the stream's queue is empty, the operating system has accepted everything.
    this.#writing = socket.writableLength > 0 && !socket.destroyed;
    return !this.#writing;
  }

  pauseReading(): void {
    this.#socket.pause();
  }

  resumeReading(): void {
    this.#socket.resume();
  }

  end(): void {
    this.#socket.end();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  readonly #written = (): void => {
    if (!this.#writing || this.#socket.writableLength > 0) return;
    this.#writing = false;
    if (!this.#socket.destroyed) this.#handler?.onDrain();
  };

  #closed(): void {
    const handler = this.#handler;
    this.#handler = undefined;
    handler?.onClose(this.#error);
  }
}
