import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createNetServer, type Server as NetServer, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { redirectTo } from '@quorate/grpc-server';
import { cleanTarget, respondInOrder } from '@quorate/grpc-server/http';
import { destroyOnError, listenTcp, PacedSocket, sniffTls, TlsEntrance } from '@quorate/grpc-server/listening';
import { type Logger, RepeatedWarning } from '@quorate/ports';
import { limits, type Sharing } from '@quorate/scheduler';
import { isRebound } from '../admission/browser-check.ts';
import type { EtcdUrl } from '../config/etcd-url.ts';
import { listenAddresses } from '../listening/listen-addresses.ts';
import { ForeignPeers } from '../peer/foreign-peers.ts';
import type { HttpPeerTransport } from '../peer/http-peer-transport.ts';
import { Tickets } from '../peer/identity/tickets.ts';
import { peerRequestListener } from '../peer/listener/peer-request-listener.ts';
import type { PeerRequests } from '../peer/listener/peer-requests.ts';
import type { ServerTls } from '../tls/server-tls.ts';
import { directBody } from './direct-body.ts';
import { PeerConnections } from './peer-connections.ts';

/** Time that a peer has to send its request headers after connecting, in milliseconds. etcd allows 5 minutes. */
const headersTimeoutMs = 30_000;

/** Time that a peer has to start its TLS handshake, and again to finish it, in milliseconds. */
const handshakeTimeoutMs = 10_000;

/** The peer listeners. They are bound before the member exists that answers their requests. */
export class PeerSide {
  readonly callers = new ForeignPeers({ monotonicMs: () => performance.now() });
  readonly tickets = new Tickets();
  readonly #http: Server;
  readonly #servers: NetServer[] = [];
  readonly #stops: (() => void)[] = [];
  readonly #logger: Logger;
  readonly #connections: PeerConnections;
  readonly #sharing: Sharing;
  #startText: string | undefined;
  #respond: RequestListener = (request, response) => {
    this.callers.noteRequest(request);
    response.writeHead(503).end(`${this.#startText ?? 'the member is starting'}\n`);
  };

  /** `admitAsClient` lends the files of clients to members that need more connections. */
  constructor(
    logger: Logger,
    sharing: Sharing,
    admitAsClient?: (socket: Socket) => boolean,
    ownHosts: readonly string[] = [],
  ) {
    this.#logger = logger;
    this.#sharing = sharing;
    const rejections = new RepeatedWarning((count) =>
      this.#logger.warn('rejected connection on peer endpoint', {
        error: 'there are more connections than the other members need: restrict access to this port',
        limit: limits.peerConnections.max,
        count,
      }),
    );
    this.#connections = new PeerConnections(() => rejections.add(), undefined, admitAsClient);
    this.#http = createServer({ keepAliveTimeout: 60_000, headersTimeout: headersTimeoutMs, requestTimeout: 0 });
    respondInOrder(this.#http, (request, response) => {
      const isPlain = !((request.socket as unknown as PacedSocket).socket instanceof TLSSocket);
      if (isPlain && isRebound(request, ownHosts)) response.writeHead(421).end('call the member by its peer URL\n');
      else if (this.tickets.confirms(request.url ?? '')) response.writeHead(204).end();
      else this.#respond(request, response);
    });
    // Node starts to enforce connection timeouts on this event.
    this.#http.emit('listening');
  }

  /** Binds all peer URLs. Rejects if one is in use, unless several processes may listen on it (`reusePort`). */
  async listen(urls: readonly EtcdUrl[], tls: ServerTls | undefined, reusePort = false): Promise<void> {
    for (const url of urls) {
      const secure = url.scheme === 'https' || url.scheme === 'unixs';
      for (const address of await listenAddresses(url, reusePort, urls)) {
        const entrance = secure && tls ? this.#entrance(tls) : undefined;
        const server = createNetServer({ noDelay: true }, (socket) => {
          destroyOnError(socket);
          this.#connections.add(socket);
          if (socket.destroyed) return;
          if (entrance === undefined) this.#serve(socket);
          else sniffTls(socket, () => entrance.enter(socket), handshakeTimeoutMs);
        });
        await listenTcp(server, address);
        this.#servers.push(server);
      }
      this.#logger.info('serving peer traffic', { address: url.text });
    }
  }

  /** Sets what peers are told until `serve` is called; undefined for the usual text. */
  explainStart(text: string | undefined): void {
    this.#startText = text;
  }

  /** Starts to answer peers' requests. `requestBytesMax` is the size of the largest client request. */
  serve(transport: HttpPeerTransport, requests: PeerRequests, requestBytesMax: number): void {
    const respond = peerRequestListener({
      transport,
      requests,
      turns: this.#sharing.turnsOfPeers,
      logger: this.#logger,
      now: () => new Date(),
      strangerBytesMax: requestBytesMax + limits.append.max,
      directBody,
      memoryOf: ({ socket }) => this.#sharing.requests.holdingOf((socket as unknown as PacedSocket).account),
    });
    this.#respond = (request, response) => {
      const paced = request.socket as unknown as PacedSocket;
      const [, path = '/', query = ''] = /^([^?]*)(.*)$/s.exec(request.url ?? '/') ?? [];
      const target = cleanTarget(path, query);
      if (target !== undefined) {
        const { status, headers, body } = redirectTo(target, request.method ?? 'GET');
        response.writeHead(status, headers).end(body);
        return;
      }
      if (transport.isFromPeer(request)) {
        this.#connections.recognise(paced.socket);
        paced.expectBody(Number(request.headers['content-length'] ?? 0));
      }
      respond(request, response);
    };
  }

  async close(): Promise<void> {
    for (const stop of this.#stops) stop();
    for (const server of this.#servers) server.close();
    this.#http.close();
    this.#connections.close();
  }

  #serve(socket: Socket): void {
    this.#http.emit('connection', new PacedSocket(socket, this.#sharing.turnsOfPeers));
  }

  #entrance(tls: ServerTls): TlsEntrance {
    const server = tls.createServer({ ...tls.options(), handshakeTimeout: handshakeTimeoutMs });
    this.#stops.push(tls.follow(server));
    return new TlsEntrance({
      server,
      turns: this.#sharing.turnsOfPeers,
      verify: (socket) => tls.verify(socket),
      serve: (socket) => this.#serve(socket),
      onRejected: (address, { message }) =>
        this.#logger.warn('rejected connection on peer endpoint', { 'remote-addr': address, error: message }),
    });
  }
}
