import type { RequestListener, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/**
 * Pipelined requests that wait on a connection before we stop reading from it. Until then, we notice when the client
 * leaves, and give up the request under way.
 */
const waitingRequestsMax = 100;

/**
 * Answers the requests to an HTTP/1.1 server. Those that are pipelined on one connection are answered one after the
 * other, as in Go's servers. Otherwise a single client could have any number of requests under way, and fill the memory
 * with answers that it does not read.
 */
export function respondInOrder(server: Server, respond: RequestListener): void {
  const connections = new WeakMap<Socket, Http1Connection>();
  server.on('connection', (socket) => connections.set(socket, new Http1Connection(socket)));
  server.on('request', (incoming, outgoing) => {
    connections.get(incoming.socket)?.serve(outgoing, () => respond(incoming, outgoing));
  });
}

/** An HTTP/1.1 connection, with the requests that wait for their turn. */
class Http1Connection {
  readonly #socket: Socket;
  readonly #waiting: (() => void)[] = [];
  #isBusy = false;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Calls `start` once all earlier requests are answered. */
  serve(response: ServerResponse, start: () => void): void {
    response.once('close', () => this.#startNext());
    if (this.#isBusy) {
      this.#waiting.push(start);
      if (this.#waiting.length === waitingRequestsMax) this.#socket.pause();
    } else {
      this.#isBusy = true;
      start();
    }
  }

  #startNext(): void {
    // When the connection is lost, all its responses close.
    if (this.#socket.destroyed) this.#waiting.length = 0;
    const start = this.#waiting.shift();
    this.#isBusy = start !== undefined;
    if (this.#waiting.length === waitingRequestsMax - 1) this.#socket.resume();
    start?.();
  }
}
