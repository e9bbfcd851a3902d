import { type Http2Clock, type Http2Counter, http2Counters, type Transport } from '@quorate/http2';
import { Sharing } from '@quorate/scheduler';
import type { HttpHandler } from '../http/http-message.ts';
import type { Peer } from '../rpc/call.ts';
import type { CallMetricsSnapshot } from '../rpc/call-metrics.ts';
import { LocalCall } from '../rpc/local-call.ts';
import { ServerCore } from '../rpc/server-core.ts';
import type { GrpcServerOptions } from '../rpc/server-options.ts';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import { GrpcConnection } from './grpc-connection.ts';

/** etcd's `--max-concurrent-streams`. */
const concurrentStreamsMax = 20_000;

/** A connection to serve. */
export interface IncomingConnection {
  readonly peer: Peer;
  /** True if the connection uses TLS. */
  readonly secure?: boolean;
  /** Serves requests that are not gRPC. Without it they are answered with 415. */
  readonly http?: HttpHandler | undefined;
  /** Bytes that were already read from the connection to detect HTTP/2. */
  readonly firstBytes?: Uint8Array;
}

/** Statistics of a server since it started. */
export interface ServerMetrics extends CallMetricsSnapshot {
  readonly openConnections: number;
  /** How often peers hit each HTTP/2 limit or caused an error, by counter name. */
  readonly http2: Readonly<Record<Http2Counter, number>>;
}

/** Serves gRPC methods to callers in the same process, and over HTTP/2 connections that a listener accepts. */
export class GrpcServer {
  /** How its clients share time and memory. */
  readonly sharing: Sharing;
  readonly #clock: Http2Clock;
  readonly #core: ServerCore;
  readonly #options: GrpcServerOptions;
  readonly #connections = new Set<GrpcConnection>();
  readonly #http2 = Object.fromEntries(http2Counters.map((name) => [name, 0])) as Record<Http2Counter, number>;
  #stopping = false;

  /** Throws if two methods have the same path. */
  constructor(options: GrpcServerOptions) {
    this.#options = options;
    this.#core = new ServerCore(options);
    const { clock } = this.#core;
    this.sharing = options.sharing ?? new Sharing({ clock });
    this.#clock = {
      monotonicMs: clock.monotonicMs.bind(clock),
      setTimer: clock.setTimer.bind(clock),
      nextTurn: (callback) => this.sharing.turns.urgent(callback),
    };
  }

  /** Serves a connection until it ends, or drops it if the server is stopping. */
  serve(transport: Transport, { peer, secure = false, http, firstBytes }: IncomingConnection): void {
    if (this.#stopping) {
      transport.destroy();
      return;
    }
    const connection = new GrpcConnection(this.#core, transport, {
      sharing: this.sharing,
      clock: this.#clock,
      peer,
      secure,
      http,
      // As in etcd, 0 sets no limit of its own: with no stream at all, every client would hang.
      concurrentStreamsMax: Math.min(this.#options.concurrentStreamsMax || concurrentStreamsMax, concurrentStreamsMax),
      keepalive: this.#options.keepalive ?? {},
      count: (name) => {
        this.#http2[name]++;
      },
      onDisconnect: this.#options.onDisconnect,
      onWaiting: (reader) => this.sharing.unread.add(reader),
      onClose: (closed) => {
        this.#connections.delete(closed);
        this.sharing.unread.delete(closed);
      },
    });
    this.#connections.add(connection);
    if (firstBytes !== undefined) connection.http2.receive(firstBytes);
  }

  /**
   * Starts a call from within the process. Throws Unimplemented if the method does not exist, and Unavailable once the
   * server is stopping.
   */
  call(path: string, peer: Peer, headers: ReadonlyMap<string, string> = new Map()): LocalCall {
    if (this.#stopping) throw serverStopped();
    const registered = this.#core.find(path);
    if (registered === undefined) throw this.#core.unimplemented(path);
    return new LocalCall(this.#core, registered, peer, headers);
  }

  metrics(): ServerMetrics {
    return { ...this.#core.metrics.snapshot(), openConnections: this.#connections.size, http2: { ...this.#http2 } };
  }

  /**
   * Stops gracefully. Refuses new connections and calls, lets unary calls finish, and ends streams with `reason`, since
   * they might never end by themselves. Then closes the connections. Drops whatever is left after `graceMs`
   * milliseconds.
   */
  async shutdown(graceMs: number, reason: RpcError = serverStopped()): Promise<void> {
    this.#stopping = true;
    const closed = [...this.#connections].map((connection) => connection.http2.shutdown(graceMs));
    const isShort = (path: string) => this.#options.shortStreams?.includes(path);
    this.#core.streamRefusal = (path) => (isShort(path) ? undefined : reason);
    for (const call of [...this.#core.openStreams]) if (!isShort(call.method.path)) call.fail(reason);
    await Promise.all(closed);
  }

  /** Drops all connections immediately. */
  close(): void {
    this.#stopping = true;
    for (const connection of [...this.#connections]) connection.http2.destroy();
  }
}

function serverStopped(): RpcError {
  return new RpcError(StatusCode.Unavailable, 'server stopped');
}
