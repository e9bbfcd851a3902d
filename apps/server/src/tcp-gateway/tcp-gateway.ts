import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { formatGoDuration } from '@quorate/go-text';
import { keepAlive, listenTcp } from '@quorate/grpc-server/listening';
import { hostTimerMsMax, type Logger } from '@quorate/ports';
import type { Backend, Backends } from './backends.ts';

/**
 * Time limit for connecting to an endpoint, in milliseconds: long enough for a lost packet, and short enough for a
 * waiting client.
 */
const dialMsMax = 5_000;

export interface TcpGatewayOptions {
  readonly backends: Backends;
  /** Time between two attempts to reach failed endpoints, in milliseconds. */
  readonly retryDelayMs: number;
  /** Whether another connection may be accepted. */
  readonly admit: (socket: Socket) => boolean;
  readonly logger: Logger;
}

/** Forwards each TCP connection to one endpoint of a cluster, whatever its protocol. */
export class TcpGateway {
  readonly #options: TcpGatewayOptions;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #retries: NodeJS.Timeout;

  constructor(options: TcpGatewayOptions) {
    this.#options = options;
    this.#retries = setInterval(() => this.#retryInactive(), Math.min(options.retryDelayMs, hostTimerMsMax));
  }

  /** Listens on an address; rejects if it is in use. Resolves with the port. */
  async listen(address: { readonly host: string; readonly port: number }): Promise<number> {
    const options = { allowHalfOpen: true, pauseOnConnect: true, noDelay: true };
    const server = createServer(options, (client) => void this.#serve(client));
    await listenTcp(server, address);
    server.on('error', (error) => this.#options.logger.warn('failed to accept a connection', { error }));
    this.#servers.push(server);
    return (server.address() as AddressInfo).port;
  }

  /** Closes all connections. */
  async close(): Promise<void> {
    clearInterval(this.#retries);
    const closed = this.#servers.map((server) => new Promise((resolve) => server.close(resolve)));
    for (const socket of this.#sockets) socket.destroy();
    await Promise.all(closed);
  }

  async #serve(client: Socket): Promise<void> {
    this.#keep(client);
    if (!this.#options.admit(client)) {
      client.destroy();
      return;
    }
    const { backends } = this.#options;
    for (let backend = backends.pick(); backend !== undefined; backend = backends.pick()) {
      try {
        const upstream = await this.#dial(backend);
        join(client, upstream);
        return;
      } catch (error) {
        this.#deactivate(backend, error);
      }
      if (client.destroyed) return;
    }
    client.destroy();
  }

  #deactivate(backend: Backend, error: unknown): void {
    // Several connections may have been waiting for the same endpoint.
    if (!backend.isActive) return;
    backend.isActive = false;
    this.#options.logger.warn('deactivated endpoint', { ...this.#fieldsOf(backend), error });
  }

  #retryInactive(): void {
    const { all } = this.#options.backends;
    for (const backend of all.filter(({ isActive }) => !isActive)) void this.#retry(backend);
  }

  async #retry(backend: Backend): Promise<void> {
    const { logger } = this.#options;
    try {
      (await this.#dial(backend)).destroy();
      backend.isActive = true;
      logger.info('activated', this.#fieldsOf(backend));
    } catch (error) {
      const message = 'failed to activate endpoint (stay inactive for another interval)';
      logger.warn(message, { ...this.#fieldsOf(backend), error });
    }
  }

  async #dial({ address: { host, port } }: Backend): Promise<Socket> {
    const socket = connect({ host, port, allowHalfOpen: true, noDelay: true });
    keepAlive(socket);
    this.#keep(socket);
    const timeout = setTimeout(
      () => socket.destroy(new Error(`no connection within ${dialMsMax / 1_000} s`)),
      dialMsMax,
    );
    try {
      await once(socket, 'connect');
      return socket;
    } finally {
      clearTimeout(timeout);
    }
  }

  #keep(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('close', () => this.#sockets.delete(socket));
    // The end of the connection is handled on `close`. Without this listener, an error would end the process.
    socket.on('error', () => socket.destroy());
  }

  #fieldsOf(backend: Backend) {
    return { address: backend.name, interval: formatGoDuration(this.#options.retryDelayMs) };
  }
}

/**
 * Connects two sockets in both directions. If one side reads slowly, the other is paused. Each side ends once it has
 * received everything that the other one sent.
 */
function join(client: Socket, upstream: Socket): void {
  for (const [from, to] of [
    [client, upstream],
    [upstream, client],
  ] as const) {
    if (from.destroyed) {
      to.destroy();
      return;
    }
    from.on('close', (hadError) => {
      if (!hadError) to.destroySoon();
      // After a plain close, a client of HTTP/1.0 would take a part of its response for the whole.
      else if (to.writable) to.resetAndDestroy();
      else to.destroy();
    });
  }
  client.pipe(upstream);
  upstream.pipe(client);
}
