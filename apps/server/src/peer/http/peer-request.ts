import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { isIP, type LookupFunction } from 'node:net';
import type { Duplex } from 'node:stream';
import { authoritiesIn, TlsAgent, type TlsConnectOptions, tlsErrorText } from '@quorate/go-net';
import { type MemberUrl, portMax, readUrl, withValidBrackets } from '@quorate/go-text';
import type { Clock } from '@quorate/ports';
import { PeerError } from '../peer-error.ts';
import { type BodyStream, writeBody } from './request-body.ts';

/**
 * TLS options for connections to other members. They are read for every new connection, so that renewed certificates
 * take effect.
 */
export type ClientTls = () => https.AgentOptions & TlsConnectOptions;

/** Settings for requests to other members. */
export interface PeerHttpOptions {
  readonly clock: Clock;
  readonly tls?: ClientTls;
  /** Time until a connection must be established, including TLS, in milliseconds; 5 s by default. */
  readonly connectTimeoutMs?: number;
  /** The local IP address that connections come from; chosen by the system by default. */
  readonly localAddress?: string | undefined;
  /** Finds the addresses of a name; `dns.lookup` by default. */
  readonly lookup?: LookupFunction;
}

export interface PeerRequest {
  /** `http(s)://host:port` of the member, or `unix(s)://` and the path of its socket. */
  readonly baseUrl: string;
  readonly path: string;
  readonly method: 'GET' | 'POST';
  readonly headers: Record<string, string>;
  /** The complete body, or a stream that is written as it is produced. */
  readonly body?: Uint8Array | BodyStream;
  readonly signal?: AbortSignal;
  /**
   * Time until the headers of the response must have arrived, in milliseconds, counted from when the connection is
   * established. Without it the request may wait forever: a stopped process or a vanished machine accepts requests and
   * never answers.
   */
  readonly responseTimeoutMs?: number;
}

const connectTimeoutMsDefault = 5000;

/**
 * Idle connections are closed after this many milliseconds, before the other side closes them in the middle of a new
 * request.
 */
const idleMsMax = 30_000;

/**
 * Uses the current certificates for each connection. Sessions are not resumed, because they would keep the old
 * certificates.
 */
class RenewingAgent extends TlsAgent {
  readonly #tls: ClientTls | undefined;

  constructor(tls: ClientTls | undefined) {
    super({ keepAlive: true, timeout: idleMsMax, maxCachedSessions: 0 });
    this.#tls = tls;
  }

  override createConnection(options: https.RequestOptions & TlsConnectOptions): Duplex {
    const tls = this.#tls?.() ?? { authorities: () => authoritiesIn(undefined) };
    return super.createConnection({ ...options, ALPNProtocols: ['http/1.1'], ...tls });
  }
}

/** Sends requests to other members over persistent HTTP/1.1 connections. */
export class PeerHttp {
  readonly #options: PeerHttpOptions;
  readonly #plain = new http.Agent({ keepAlive: true, timeout: idleMsMax });
  readonly #encrypted: https.Agent;
  readonly #requests = new Set<http.ClientRequest>();

  constructor(options: PeerHttpOptions) {
    this.#options = options;
    this.#encrypted = new RenewingAgent(options.tls);
  }

  get clock(): Clock {
    return this.#options.clock;
  }

  /** Resolves when the headers of the response have arrived. Rejects with a PeerError `unreachable` or `timeout`. */
  send(request: PeerRequest): Promise<IncomingMessage> {
    const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
    // etcd that was built with an older Go has stored URLs such as `http://[10.0.0.1]:2380`.
    const url = readUrl(withValidBrackets(request.baseUrl));
    if (typeof url === 'string' || url.port > portMax) {
      return Promise.reject(new PeerError('unreachable', `${request.baseUrl} is not a valid URL`));
    }
    const outgoing = this.#open(url, request);
    this.#requests.add(outgoing);
    this.#limitTime(outgoing, url, request);
    outgoing.once('response', (response) => {
      // The reader gets this error from the stream itself. Without a listener, the error of an abandoned answer would
      // end the process.
      response.on('error', () => {});
      resolve(response);
    });
    outgoing.on('error', (cause) => {
      // An aborted request fails with an AbortError whose cause is the signal's reason.
      if (cause instanceof PeerError) reject(cause);
      else if (cause.cause instanceof PeerError) reject(cause.cause);
      else {
        reject(new PeerError('unreachable', `no answer from ${request.baseUrl}: ${reasonOf(cause)}`, { cause }));
      }
    });
    outgoing.once('close', () => this.#requests.delete(outgoing));
    writeBody(outgoing, request.body);
    return promise;
  }

  /** Aborts every request and closes all connections. */
  close(): void {
    for (const request of this.#requests) request.destroy();
    this.#plain.destroy();
    this.#encrypted.destroy();
  }

  #open(url: MemberUrl, { path, method, headers, body, signal }: PeerRequest): http.ClientRequest {
    const sizeBytes = body instanceof Uint8Array ? body.length : body?.sizeBytes;
    const { localAddress, lookup } = this.#options;
    const options: https.RequestOptions = {
      host: url.host || 'localhost',
      ...(url.socketPath === undefined ? { port: url.port } : { socketPath: url.socketPath }),
      ...(localAddress === undefined ? {} : { localAddress, family: isIP(localAddress) }),
      lookup,
      path,
      method,
      headers: { ...headers, ...(sizeBytes === undefined ? {} : { 'Content-Length': sizeBytes }) },
      ...(signal ? { signal } : {}),
    };
    return url.isSecure
      ? https.request({ ...options, servername: url.serverName, agent: this.#encrypted })
      : http.request({ ...options, agent: this.#plain });
  }

  #limitTime(
    request: http.ClientRequest,
    { host, socketPath }: MemberUrl,
    { baseUrl, responseTimeoutMs }: PeerRequest,
  ): void {
    const { clock, connectTimeoutMs = connectTimeoutMsDefault } = this.#options;
    let cause = socketPath === undefined && isIP(host) === 0 ? `: DNS has not responded for ${host}` : '';
    const limit = (ms: number, what: string) =>
      clock.setTimer(ms, () => request.destroy(new PeerError('timeout', `${what} ${baseUrl} within ${ms} ms${cause}`)));
    const resolved = () => {
      cause = '';
    };
    let timer = limit(connectTimeoutMs, 'no connection to');
    const connected = () => {
      resolved();
      timer.cancel();
      if (responseTimeoutMs !== undefined) timer = limit(responseTimeoutMs, 'no answer from');
    };
    request.once('socket', (socket) => {
      if (!socket.connecting) connected();
      else socket.once('lookup', resolved).once('encrypted' in socket ? 'secureConnect' : 'connect', connected);
    });
    request.once('response', () => timer.cancel());
    request.once('close', () => timer.cancel());
  }
}

/** The end of Node's message about an unknown authority. It is about flags of Node, which a member does not have. */
const nodeAdvice = /; if the root CA is installed locally.*$/;

function reasonOf(error: Error): string {
  // A name with several addresses fails with an error for each, and no message of its own.
  if (error instanceof AggregateError) return error.errors.map(reasonOf).join(', ');
  // With TLS 1.2, a member refuses a certificate without an alert.
  if (error.message.includes('disconnected before secure TLS connection')) {
    return 'it closed the connection during the TLS handshake. It probably refuses our certificate, and its own log says why';
  }
  return tlsErrorText(error) ?? error.message.replace(nodeAdvice, '');
}
