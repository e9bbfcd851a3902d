import {
  type CloseReason,
  type ConnectionStats,
  ErrorCode,
  type Http2Clock,
  type Http2Counter,
  Http2ServerConnection,
  type RequestHeaders,
  type ServerHandler,
  type ServerStream,
  type StreamHandler,
  type Transport,
} from '@quorate/http2';
import type { Reader } from '@quorate/scheduler';
import { Account, Gate, limits, type Sharing } from '@quorate/scheduler';
import type { HttpHandler } from '../http/http-message.ts';
import { serveHttp } from '../http/http2-exchange.ts';
import { RequestMemory } from '../message/request-memory.ts';
import type { Peer } from '../rpc/call.ts';
import type { ServerCore } from '../rpc/server-core.ts';
import type { GrpcServerOptions, KeepaliveOptions } from '../rpc/server-options.ts';
import { type CallConnection, Http2Call, streamWindowBytes } from './http2-call.ts';
import { Keepalive } from './keepalive.ts';
import { type RequestRoute, routeRequest } from './request-route.ts';
import { trailersOnly, unsupportedContentType } from './response-headers.ts';

/** Options for serving one connection. */
export interface GrpcConnectionOptions {
  readonly sharing: Sharing;
  readonly clock: Http2Clock;
  readonly peer: Peer;
  /** True if the connection uses TLS. */
  readonly secure: boolean;
  /** Serves requests that are not gRPC. Without it they are answered with 415. */
  readonly http: HttpHandler | undefined;
  readonly concurrentStreamsMax: number;
  readonly keepalive: KeepaliveOptions;
  readonly count: (name: Http2Counter) => void;
  readonly onDisconnect: GrpcServerOptions['onDisconnect'];
  readonly onWaiting: (connection: GrpcConnection) => void;
  readonly onClose: (connection: GrpcConnection) => void;
}

/** Ignores further events on a stream that has already been answered. */
const ignored: StreamHandler<ServerStream> = {
  onData(stream, bytes, endStream) {
    if (!endStream) stream.consumed(bytes.length);
  },
  onTrailers() {},
  onReset() {},
  onWritable() {},
};

/** One client's HTTP/2 connection. Its streams become gRPC calls or plain HTTP requests. */
export class GrpcConnection implements ServerHandler, CallConnection, Reader {
  readonly core: ServerCore;
  readonly peer: Peer;
  readonly http2: Http2ServerConnection;
  readonly saysWhenWaiting = true;
  readonly account: Account;
  readonly memory: RequestMemory;
  readonly largeMessages: Gate;
  readonly clock: Http2Clock;
  readonly #options: GrpcConnectionOptions;
  readonly #keepalive: Keepalive;

  constructor(core: ServerCore, transport: Transport, options: GrpcConnectionOptions) {
    this.core = core;
    const { sharing, peer } = options;
    this.account = peer.account ?? new Account();
    this.account.drop = (what) => this.http2.close(ErrorCode.EnhanceYourCalm, what);
    this.peer = { ...peer, account: this.account, goAway: () => void this.http2.shutdown() };
    this.#options = options;
    this.clock = options.clock;
    this.memory = new RequestMemory(sharing, this.account);
    this.largeMessages = new Gate({ sizeMax: sharing.bytesMax(limits.largeRequestsOfClient) });
    this.http2 = new Http2ServerConnection(transport, this, {
      limits: {
        concurrentStreamsMax: options.concurrentStreamsMax,
        streamWindowBytes,
        connectionQueueBytesMax: sharing.bytesMax(limits.responsesOfClient),
        writeStallTimeoutMs: limits.stalledStream.max,
      },
      clock: options.clock,
      count: options.count,
    });
    this.#keepalive = new Keepalive(this.http2, options.clock, options.keepalive);
  }

  onStream(stream: ServerStream, headers: RequestHeaders, endStream: boolean): StreamHandler<ServerStream> {
    headers.memo ??= routeRequest(this.core, headers);
    const route = headers.memo as RequestRoute;
    if (route.kind === 'grpc') {
      const call = new Http2Call(this, stream, headers, route);
      call.start(endStream);
      return call;
    }
    if (route.kind === 'refused') {
      this.#refuse(stream, trailersOnly(route.status, undefined, undefined), endStream);
      return ignored;
    }
    const { http, secure } = this.#options;
    if (http === undefined || route.forMethod) {
      this.#refuse(stream, unsupportedContentType(headers.get('content-type') ?? ''), endStream);
      return ignored;
    }
    return serveHttp(stream, headers, endStream, http, this, secure);
  }

  #refuse(stream: ServerStream, response: Parameters<ServerStream['respond']>[0], endStream: boolean): void {
    stream.respond(response, true);
    if (!endStream) stream.reset(ErrorCode.NoError);
  }

  get bytesQueued(): number {
    return this.http2.bytesQueued;
  }

  get stats(): ConnectionStats {
    return this.http2.stats;
  }

  disconnect(reason: string): void {
    this.#options.onDisconnect?.(this.peer, reason);
    this.http2.destroy();
  }

  onPing(): void {
    this.#keepalive.onPing();
  }

  onWaiting(): void {
    this.#options.onWaiting(this);
  }

  onClose(_connection: Http2ServerConnection, { code, message, error }: CloseReason): void {
    this.#keepalive.stop();
    if (code !== ErrorCode.NoError) {
      this.#options.onDisconnect?.(this.peer, error === undefined ? message : `${message}: ${String(error)}`);
    }
    this.#options.onClose(this);
  }
}
