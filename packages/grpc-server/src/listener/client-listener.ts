import type { X509Certificate } from 'node:crypto';
import { rm } from 'node:fs/promises';
import type { Server as HttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { createServer as createServerOfNode, TLSSocket, type TlsOptions, type Server as TlsServer } from 'node:tls';
import { SocketTransport, systemClock } from '@quorate/http2';
import { hostTimerMsMax } from '@quorate/ports';
import { Account, Sharing } from '@quorate/scheduler';
import { type AccessControlOptions, accessCheck, withAccessControl } from '../http/access-control.ts';
import type { HttpHandler } from '../http/http-message.ts';
import { createHttp1Server, type Http1Client, type UpgradeHandler } from '../http/http1-server.ts';
import { RequestMemory } from '../message/request-memory.ts';
import type { Peer } from '../rpc/call.ts';
import type { GrpcServer } from '../transport/grpc-server.ts';
import { type ListenAddress, listenTcp } from './listen-tcp.ts';
import { PacedSocket } from './paced-socket.ts';
import { PacedTransport } from './paced-transport.ts';
import { sniffProtocol, sniffTls } from './sniff-protocol.ts';
import { addressOf, peerOf } from './socket-peer.ts';
import { destroyOnError, TlsEntrance } from './tls-entrance.ts';

/** How long a TLS client may take for its handshake, in milliseconds. */
const tlsHandshakeTimeoutMs = 10_000;

/** During shutdown, how often idle HTTP/1.1 connections are closed, in milliseconds. */
const idleCheckMs = 50;

/** What a listener serves, and how. */
export interface ClientListenerOptions {
  /** Serves gRPC. Without it the listener speaks only HTTP. */
  readonly grpc?: GrpcServer;
  /** Serves everything except gRPC. Without it the listener speaks only gRPC. */
  readonly http?: HttpHandler;
  /** Takes over HTTP/1.1 connections that ask for another protocol (WebSocket). */
  readonly onUpgrade?: UpgradeHandler;
  /** `none` allows requests from any page and for any host name. */
  readonly accessControl?: AccessControlOptions | 'none';
  /** How long an HTTP/1.1 client may take to send its headers, in milliseconds. Default 300,000. */
  readonly headersTimeoutMs?: number;
  /** Enables TLS. The protocol is negotiated by ALPN. */
  readonly tls?: TlsOptions;
  /** Creates the server that performs the handshakes. Default: `createServer` of `node:tls`. */
  readonly createTlsServer?: (options: TlsOptions) => TlsServer;
  /** With `tls`: also accepts clients without TLS, recognised by their first byte. */
  readonly plainToo?: boolean;
  /**
   * Connections are accepted immediately but served only once this resolves, so clients that connect during startup
   * wait instead of being rejected.
   */
  readonly ready?: Promise<void>;
  /** An HTTP/1.1 connection that begins with a GET of exactly this target does not wait for `ready`. */
  readonly earlyTarget?: string;
  /** Decides whether to keep a newly accepted connection; otherwise it is closed. Default: keep all. */
  readonly admit?: (socket: Socket) => boolean;
  /** Checks a TLS client after its handshake. See `TlsEntranceOptions`. */
  readonly verify?: (socket: TLSSocket) => Promise<string | X509Certificate | undefined>;
  /**
   * Called when a connection fails before it sends a request, for example in the TLS handshake. The address is empty if
   * the connection could not even be accepted, for example because the process has run out of file descriptors.
   */
  readonly onRejected?: (remoteAddress: string, error: Error) => void;
  /** Called when an HTTP/1.1 client is disconnected because it makes the process hold too much. */
  readonly onDisconnect?: (peer: Peer, reason: string) => void;
  /** How clients share time and memory. Default: that of `grpc`, or else one of its own. */
  readonly sharing?: Sharing;
}

/**
 * One port for gRPC and HTTP, in plain text, in TLS or in both:
 *
 *     accepted ─▶ room? ─▶ first byte ─▶ TLS handshake ─▶ ALPN ─┬─▶ HTTP/2 ─▶ gRPC, or the HTTP handler
 *                              └─▶ first bytes ─────────────────┴─▶ HTTP/1.1 ─▶ the HTTP handler
 */
export class ClientListener {
  readonly #options: ClientListenerOptions;
  readonly #server: Server;
  /** Performs the handshakes on connections passed to it; does not listen itself. */
  readonly #tls: TlsServer | undefined;
  readonly #entrance: TlsEntrance | undefined;
  readonly #http1: HttpServer;
  readonly #http: HttpHandler | undefined;
  readonly #sharing: Sharing;
  readonly #http1Clients = new WeakMap<Duplex, Http1Client>();
  readonly #sockets = new Set<Socket>();
  /** By the client's address, which a connection keeps when it is encrypted. */
  readonly #accounts = new Map<string, Account>();
  readonly #tcpSockets = new WeakMap<Account, Socket>();
  /** Connections whose protocol is not known yet. */
  readonly #undecided = new Set<Socket>();
  #isReady: boolean;

  constructor(options: ClientListenerOptions) {
    this.#options = options;
    const { accessControl = {}, ready } = options;
    this.#isReady = ready === undefined;
    void ready?.then(() => {
      this.#isReady = true;
    });
    this.#sharing = options.sharing ?? options.grpc?.sharing ?? new Sharing({ clock: systemClock });
    const isFree = accessControl === 'none';
    this.#http = isFree ? options.http : options.http && withAccessControl(options.http, accessControl);
    this.#http1 = createHttp1Server({
      handler: this.#http ?? (() => ({ status: 404 })),
      clientOf: (connection) => this.#http1Clients.get(connection) as Http1Client,
      headersTimeoutMs: options.headersTimeoutMs,
      ...(options.onUpgrade && {
        onUpgrade: options.onUpgrade,
        checkUpgrade: accessCheck(isFree ? {} : accessControl),
      }),
    });
    this.#tls = options.tls && this.#createTlsServer(options.tls);
    this.#entrance =
      this.#tls &&
      new TlsEntrance({
        server: this.#tls,
        turns: this.#sharing.turns,
        verify: options.verify,
        serve: (socket) => this.#serveEncrypted(socket),
        onRejected: (address, error) => options.onRejected?.(address, error),
      });
    this.#server = createServer({ noDelay: true }, (socket: Socket) => this.#accept(socket));
  }

  /**
   * Starts listening. Resolves to the bound address, or rejects if binding fails. Like etcd, replaces a socket file
   * left behind by an earlier process.
   */
  async listen(address: ListenAddress): Promise<AddressInfo | string> {
    if ('path' in address) await rm(address.path, { force: true });
    await listenTcp(this.#server, address);
    this.#server.on('error', (error) => this.#options.onRejected?.('', error));
    return this.#server.address() as AddressInfo | string;
  }

  /** Uses other certificates for new connections. */
  setSecureContext(options: TlsOptions): void {
    this.#tls?.setSecureContext(options);
  }

  /**
   * Stops accepting connections and lets HTTP/1.1 connections finish their current request. Drops all remaining ones
   * after `graceMs` milliseconds. gRPC calls end when the gRPC server is stopped, so stop both at the same time.
   */
  async shutdown(graceMs: number): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    for (const socket of this.#undecided) socket.destroy();
    this.#http1.closeIdleConnections();
    const idle = setInterval(() => this.#http1.closeIdleConnections(), idleCheckMs);
    const grace = setTimeout(
      () => {
        for (const socket of this.#sockets) socket.destroy();
      },
      Math.min(graceMs, hostTimerMsMax),
    );
    await closed;
    clearInterval(idle);
    clearTimeout(grace);
    this.#http1.close();
  }

  #accept(socket: Socket): void {
    destroyOnError(socket);
    if (this.#options.admit?.(socket) === false) {
      socket.destroy();
      return;
    }
    const address = addressOf(socket);
    const account = new Account(() => socket.destroy());
    this.#sockets.add(socket);
    // Clients on a unix socket have no address.
    if (address !== '') this.#accounts.set(address, account);
    this.#tcpSockets.set(account, socket);
    socket.on('close', () => {
      this.#sockets.delete(socket);
      this.#accounts.delete(address);
    });
    const entrance = this.#entrance;
    if (entrance === undefined) {
      this.#sniff(socket);
      return;
    }
    this.#undecided.add(socket);
    socket.on('close', () => this.#undecided.delete(socket));
    const plainToo = this.#options.plainToo === true;
    const decided = (isTls: boolean) => {
      this.#undecided.delete(socket);
      if (isTls || !plainToo) {
        entrance.enter(socket, account);
      } else {
        this.#sniff(socket);
      }
    };
    sniffTls(socket, decided, plainToo ? undefined : tlsHandshakeTimeoutMs);
  }

  #createTlsServer(tls: TlsOptions): TlsServer {
    const { grpc, createTlsServer = createServerOfNode } = this.#options;
    return createTlsServer({
      ...tls,
      ALPNProtocols: grpc === undefined ? ['http/1.1'] : ['h2', 'http/1.1'],
      handshakeTimeout: tlsHandshakeTimeoutMs,
    });
  }

  /** Holds a connection until the server is ready. Data from the client waits in the socket meanwhile. */
  #whenReady(socket: Socket, serve: () => void): void {
    const { ready } = this.#options;
    if (ready === undefined || this.#isReady) {
      serve();
      return;
    }
    this.#undecided.add(socket);
    socket.once('close', () => this.#undecided.delete(socket));
    void ready.then(() => {
      this.#undecided.delete(socket);
      if (!socket.destroyed) serve();
    });
  }

  #serveEncrypted(socket: TLSSocket): void {
    if (socket.alpnProtocol === 'h2') {
      this.#whenReady(socket, () => this.#serveHttp2(socket));
    } else if (socket.alpnProtocol === 'http/1.1' && this.#isReady) {
      this.#serveHttp1(socket);
    } else {
      this.#sniff(socket);
    }
  }

  #sniff(socket: Socket): void {
    this.#undecided.add(socket);
    socket.on('close', () => this.#undecided.delete(socket));
    sniffProtocol(socket, ({ protocol, bytes }) => {
      this.#undecided.delete(socket);
      if (protocol === 'http2') {
        this.#whenReady(socket, () => this.#serveHttp2(socket, bytes));
        return;
      }
      socket.unshift(bytes);
      const { earlyTarget } = this.#options;
      const isEarly =
        !this.#isReady && earlyTarget !== undefined && Buffer.from(bytes).indexOf(`GET ${earlyTarget} `) === 0;
      if (isEarly) this.#serveHttp1(socket);
      else this.#whenReady(socket, () => this.#serveHttp1(socket));
    });
  }

  #serveHttp2(socket: Socket, firstBytes?: Uint8Array): void {
    const { grpc } = this.#options;
    if (grpc === undefined) {
      socket.destroy();
      return;
    }
    const { peer, account } = this.#clientOf(socket);
    grpc.serve(new PacedTransport(new SocketTransport(socket), this.#sharing.turns, account), {
      peer,
      secure: socket instanceof TLSSocket,
      http: this.#http,
      ...(firstBytes && { firstBytes }),
    });
    socket.resume();
  }

  #serveHttp1(socket: Socket): void {
    if (this.#options.http === undefined) {
      socket.destroy();
      return;
    }
    const { peer, account } = this.#clientOf(socket);
    account.drop = (what) => {
      this.#options.onDisconnect?.(peer, what);
      socket.destroy();
    };
    const connection = new PacedSocket(socket, this.#sharing.turns, account);
    const tcp = this.#tcpSockets.get(account);
    if (tcp !== undefined) resetIf(tcp, () => connection.isMidResponse);
    this.#http1Clients.set(connection, {
      peer,
      secure: socket instanceof TLSSocket,
      memory: new RequestMemory(this.#sharing, account),
    });
    this.#sharing.unread.add(connection);
    connection.on('close', () => this.#sharing.unread.delete(connection));
    this.#http1.emit('connection', connection);
  }

  #clientOf(socket: Socket): { readonly peer: Peer; readonly account: Account } {
    const peer = peerOf(socket);
    const account = this.#accounts.get(peer.address) ?? new Account(() => socket.destroy());
    return { peer: { ...peer, account }, account };
  }
}

/** Whoever destroys the socket resets it if `isWanted` then: a shutdown, a limit, or the TLS socket above it. */
function resetIf(socket: Socket, isWanted: () => boolean): void {
  const { destroy } = socket;
  socket.destroy = (error) => {
    socket.destroy = destroy;
    return isWanted() && !socket.destroyed ? socket.resetAndDestroy() : socket.destroy(error);
  };
}
