import type { Socket } from 'node:net';
import {
  ClientListener,
  type ClientListenerOptions,
  type GrpcServer,
  type GrpcServerOptions,
} from '@quorate/grpc-server';
import { assert, type Logger, RepeatedWarning } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';
import { type EtcdUrl, isSecure } from '../config/etcd-url.ts';
import { byAddress, listenAddresses } from '../listening/listen-addresses.ts';
import { readProcessFacts } from '../process/proc-file.ts';
import type { ServerTls } from '../tls/server-tls.ts';
import { ConnectionBudget, clientConnectionsMax } from './connection-limits.ts';

/** What is served at an address, and to whom. */
export type Served = Pick<
  ClientListenerOptions,
  'grpc' | 'http' | 'onUpgrade' | 'accessControl' | 'ready' | 'earlyTarget'
>;

export interface ClientListenersOptions {
  readonly tls: ServerTls | undefined;
  readonly sharing: Sharing;
  readonly logger: Logger;
  /** Whether other processes may listen on the same ports. */
  readonly reusePort?: boolean;
}

/** The ports for clients of a member or a proxy. All connections count towards one limit. */
export class ClientListeners {
  readonly #options: ClientListenersOptions;
  readonly #connections: ConnectionBudget;
  readonly #listeners: ClientListener[] = [];
  readonly #stops: (() => void)[] = [];
  /** For the gRPC server that these listeners serve. */
  readonly onDisconnect: NonNullable<GrpcServerOptions['onDisconnect']>;
  readonly onError: NonNullable<GrpcServerOptions['onError']>;

  /** Counts another connection towards the limit; returns false if that is reached. */
  readonly admit = (socket: Socket): boolean => this.#connections.admit(socket);

  /** Throws if the process may not open enough files. */
  constructor(options: ClientListenersOptions) {
    this.#options = options;
    const { logger } = options;
    const limit = clientConnectionsMax(readProcessFacts().openFilesMax);
    const rejections = new RepeatedWarning((count) =>
      logger.warn('rejected connection on client endpoint', {
        error:
          'clients have opened as many connections as the limit on open files allows: close some, or raise the limit (ulimit -n)',
        limit,
        count,
      }),
    );
    this.#connections = new ConnectionBudget(limit, () => rejections.add());
    const failed = new RepeatedWarning((count, last) => logger.error('failed to finish a request', { ...last, count }));
    this.onError = (error, { method, peer }) =>
      failed.add({ method: method.path, 'remote-addr': peer.address, error, stacktrace: (error as Error)?.stack });
    const disconnected = new RepeatedWarning((count, last) =>
      logger.warn('disconnected a client that broke a limit or the protocol', { ...last, count }),
    );
    this.onDisconnect = ({ address, account }, reason) =>
      disconnected.add({
        'remote-addr': address,
        ...(account?.user ? { user: account.user } : {}),
        reason,
        ...(account?.dropped && {
          'held-bytes': account.dropped.bytes,
          'limit-bytes': Math.floor(account.dropped.bytesMax),
          'what-to-do': 'let the client send less at a time and read without pauses, or give the member more memory',
        }),
      });
  }

  /**
   * Opens one listener per address: with `http://H:P,https://H:P`, the port accepts both. Rejects if an address is in
   * use.
   *
   * @param all the URLs of all listeners of this process
   */
  async listen(urls: readonly EtcdUrl[], served: Served, all: readonly EtcdUrl[] = urls): Promise<void> {
    const { sharing, logger, reusePort = false } = this.#options;
    for (const sameAddress of byAddress(urls)) {
      const tls = sameAddress.some(isSecure) ? this.#options.tls : undefined;
      assert(tls !== undefined || !sameAddress.some(isSecure), 'a URL with TLS has a certificate');
      for (const address of await listenAddresses(sameAddress[0], reusePort, all)) {
        const listener = new ClientListener({
          ...served,
          sharing,
          admit: this.#connections.admit,
          onDisconnect: this.onDisconnect,
          ...(tls && {
            tls: tls.options(),
            plainToo: !sameAddress.every(isSecure),
            createTlsServer: (options) => tls.createServer(options),
            verify: (socket) => tls.verify(socket),
          }),
          onRejected: (remoteAddress, error) =>
            logger.warn('rejected connection on client endpoint', {
              'remote-addr': remoteAddress,
              error: error.message,
            }),
        });
        await listener.listen(address);
        if (tls) this.#stops.push(tls.follow(listener));
        this.#listeners.push(listener);
      }
    }
  }

  /** Refuses new connections, lets unary calls finish and ends streams. Closes whatever is left after `graceMs`. */
  async shutdown(grpc: GrpcServer | undefined, graceMs: number): Promise<void> {
    for (const stop of this.#stops) stop();
    const closed = this.#listeners.map((listener) => listener.shutdown(graceMs));
    await grpc?.shutdown(graceMs);
    grpc?.close();
    await Promise.all(closed);
  }
}
