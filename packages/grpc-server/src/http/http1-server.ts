import { createServer, type IncomingMessage, type Server, type ServerResponse, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { PacedSocket } from '../listener/paced-socket.ts';
import { bytesOfStream } from './bytes-of-stream.ts';
import { type HttpHandler, type HttpRequest, type HttpResponse, parseTarget, plainText } from './http-message.ts';
import { respondInOrder } from './respond-in-order.ts';

/** etcd's ReadHeaderTimeout: how long a client may take to send its headers, in milliseconds. */
const headersTimeoutMs = 300_000;

/** The longest interval between checks for that timeout, in milliseconds. */
const checkIntervalMs = 30_000;

/**
 * How long idle connections stay open, in milliseconds. Clients that reuse connections would see an early close as a
 * failure.
 */
const keepAliveTimeoutMs = 300_000;

/** Maximum size of one request's headers in bytes, as in Go's servers. */
const headerBytesMax = 1 << 20;

/** Takes over a connection after `Upgrade`. Returns false if it does not support the requested protocol. */
export type UpgradeHandler = (request: HttpRequest, socket: Duplex, head: Uint8Array) => boolean;

/** What all requests of a connection have in common. */
export type Http1Client = Pick<HttpRequest, 'peer' | 'secure' | 'memory'>;

export interface Http1Options {
  readonly handler: HttpHandler;
  readonly clientOf: (socket: Duplex) => Http1Client;
  readonly onUpgrade?: UpgradeHandler;
  /** Checks upgrade requests. Returns the response for those that are refused. */
  readonly checkUpgrade?: (request: HttpRequest) => HttpResponse | undefined;
  /** How long a client may take to send its headers, in milliseconds. Default 300,000. */
  readonly headersTimeoutMs?: number | undefined;
}

/**
 * An HTTP/1.1 server for connections accepted elsewhere. Pass them in with `server.emit('connection', socket)`, and
 * `close` the server at the end.
 */
export function createHttp1Server(options: Http1Options): Server {
  const headersTimeout = options.headersTimeoutMs ?? headersTimeoutMs;
  const server = createServer({
    headersTimeout,
    connectionsCheckingInterval: Math.min(checkIntervalMs, headersTimeout),
    requestTimeout: 0,
    keepAliveTimeout: keepAliveTimeoutMs,
    maxHeaderSize: headerBytesMax,
    // A client may offer other protocols, such as h2c. We ignore the offer and answer in HTTP/1.1 (RFC 9110 section
    // 7.8).
    shouldUpgradeCallback: ({ headers }) => headers.upgrade?.toLowerCase() === 'websocket',
  });
  respondInOrder(server, (incoming, outgoing) => void respond(options, incoming, outgoing));
  // Node starts to track connections, for timeouts and to close idle ones, on this event.
  server.emit('listening');
  if (options.onUpgrade !== undefined) {
    const { onUpgrade, checkUpgrade } = options;
    server.on('upgrade', (incoming, socket, head) => {
      try {
        const request = toHttpRequest(incoming, options.clientOf(incoming.socket), new AbortController().signal);
        const refusal = request && checkUpgrade?.(request);
        if (refusal !== undefined) endWith(socket, refusal);
        else if (request === undefined || !onUpgrade(request, socket, head)) endWith(socket, { status: 400 });
      } catch (error) {
        endWith(socket, failure(error));
      }
    });
  }
  return server;
}

/** Sends a response on a connection that Node has handed over, then closes it. */
function endWith(socket: Duplex, { status, headers = {}, body }: HttpResponse): void {
  const text = typeof body === 'string' ? body : '';
  const fields = { ...headers, connection: 'close', 'content-length': Buffer.byteLength(text) };
  const lines = Object.entries(fields).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${lines.join('')}\r\n${text}`);
}

async function respond(options: Http1Options, incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
  const gone = new AbortController();
  outgoing.on('close', () => gone.abort());
  try {
    const request = toHttpRequest(incoming, options.clientOf(incoming.socket), gone.signal);
    const response = request === undefined ? plainText(400, '400 Bad Request\n') : await options.handler(request);
    await send(incoming, outgoing, response);
  } catch (error) {
    if (outgoing.headersSent) outgoing.destroy();
    else await send(incoming, outgoing, failure(error));
  }
}

function failure(error: unknown): HttpResponse {
  return plainText(500, `${error instanceof Error ? error.message : String(error)}\n`);
}

function toHttpRequest(incoming: IncomingMessage, client: Http1Client, signal: AbortSignal): HttpRequest | undefined {
  const target = parseTarget(incoming.url ?? '/');
  if (target === undefined) return undefined;
  return {
    method: incoming.method ?? 'GET',
    ...target,
    header: (name) => headerText(incoming.headers[name]),
    headers: () => headerPairs(incoming),
    body: bytesOfStream(incoming),
    ...client,
    signal,
  };
}

function headerText(value: string | string[] | undefined): string | undefined {
  return Array.isArray(value) ? value.join(', ') : value;
}

function* headerPairs(incoming: IncomingMessage): Iterable<readonly [string, string]> {
  const raw = incoming.rawHeaders;
  for (let i = 0; i + 1 < raw.length; i += 2) yield [(raw[i] as string).toLowerCase(), raw[i + 1] as string];
}

async function send(incoming: IncomingMessage, outgoing: ServerResponse, response: HttpResponse): Promise<void> {
  const { body } = response;
  for (const [name, value] of Object.entries(response.headers ?? {})) outgoing.setHeader(name, value);
  outgoing.statusCode = response.status;
  if (body === undefined || typeof body === 'string' || body instanceof Uint8Array) {
    const bytes = typeof body === 'string' ? Buffer.from(body) : (body ?? new Uint8Array(0));
    outgoing.setHeader('content-length', bytes.length);
    outgoing.end(incoming.method === 'HEAD' ? undefined : bytes);
    return;
  }
  outgoing.flushHeaders();
  const socket: Duplex = incoming.socket;
  // HTTP/1.0 has no chunks, so the body ends with the connection.
  if (!outgoing.chunkedEncoding && socket instanceof PacedSocket) {
    socket.isMidResponse = true;
    outgoing.prependListener('finish', () => {
      socket.isMidResponse = socket.destroyed;
    });
  }
  for await (const chunk of body) {
    if (outgoing.destroyed) break;
    if (!outgoing.write(chunk)) await drained(outgoing);
  }
  outgoing.end();
}

/** Resolves when more can be written or the response has been closed. */
function drained(outgoing: ServerResponse): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      outgoing.off('drain', done).off('close', done);
      resolve();
    };
    outgoing.on('drain', done).on('close', done);
    if (outgoing.destroyed) done();
  });
}
