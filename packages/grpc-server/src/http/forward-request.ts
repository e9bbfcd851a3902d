import { type ClientRequest, type IncomingMessage, request as requestPlain } from 'node:http';
import { request as requestEncrypted } from 'node:https';
import { authoritiesIn, TlsAgent, type TlsConnectOptions } from '@quorate/go-net';
import { readUrl } from '@quorate/go-text';
import { Gate, limits } from '@quorate/scheduler';
import { bytesOfStream } from './bytes-of-stream.ts';
import type { HttpRequest, HttpResponse } from './http-message.ts';

/**
 * How long a server may take to accept a connection, in milliseconds: longer than any network needs, but short enough
 * for a user to wait.
 */
const connectTimeoutMs = 3_000;

/** For programs that forward requests without a member. */
const forwardedByProcess = new Gate({ sizeMax: limits.forwarded.max });

/** The server that a request is forwarded to. */
export interface HttpOrigin {
  /** `http://` or `https://`, host and port. A path, if given, is prepended to the path of the request. */
  readonly url: string;
  readonly tls?: TlsConnectOptions | undefined;
}

/** The other server could not be reached, or closed the connection before it answered. */
export class ForwardError extends Error {
  override readonly name = 'ForwardError';
  readonly code = 'forward';
}

/**
 * Forwards a request to another server and streams the response back. Passes on only the headers that etcd's gateway
 * uses, plus `extraHeaders`, and the body of a POST. Rejects with a `ForwardError`, after which a partly sent body
 * cannot be sent again.
 */
export async function forwardRequest(
  request: HttpRequest,
  origin: HttpOrigin,
  extraHeaders: Readonly<Record<string, string>> = {},
  gate: Gate = forwardedByProcess,
): Promise<HttpResponse> {
  const url = readUrl(origin.url);
  if (typeof url === 'string' || url.socketPath !== undefined)
    throw new ForwardError(`${origin.url} is not a valid URL`);
  const query = request.query.size > 0 ? `?${request.query}` : '';
  const options = {
    method: request.method,
    host: url.host,
    port: url.port,
    path: `${url.path.replace(/\/$/, '')}${encodeURI(request.path)}${query}`,
    headers: { accept: '*/*', ...forwardedHeaders(request), ...extraHeaders },
    signal: request.signal,
    // Clients with different permissions never share a connection, and none stays open without a request.
    agent: false,
  };
  const sent = sendInTurn(gate, request.peer.address.replace(/:\d+$/, ''), () =>
    url.isSecure
      ? requestEncrypted({
          ...options,
          servername: url.serverName,
          ...(origin.tls ?? { authorities: () => authoritiesIn(undefined) }),
          agent: new TlsAgent(),
        })
      : requestPlain(options),
  );
  const answered = new Promise<IncomingMessage>((resolve, reject) => {
    sent.once('response', resolve);
    // Once the response has begun, errors reach the reader of its body instead.
    sent.on('error', (error) => reject(new ForwardError(`${origin.url}: ${error.message}`, { cause: error })));
  });
  sent.once('socket', (socket) => {
    if (!socket.connecting) return;
    const timeout = setTimeout(
      () => sent.destroy(new Error(`no connection within ${connectTimeoutMs / 1000} s`)),
      connectTimeoutMs,
    );
    for (const event of ['connect', 'close'] as const) socket.once(event, () => clearTimeout(timeout));
  });
  void sendBody(request, sent).catch((error: Error) => sent.destroy(error));
  const response = await answered;
  const contentType = response.headers['content-type'];
  return {
    status: response.statusCode ?? 502,
    headers: contentType === undefined ? {} : { 'content-type': contentType },
    body: bytesOfStream(response),
  };
}

/**
 * Sends a request if there is a place for it, which it may lose to another client. Each needs a connection of its own,
 * but clients can send any number of requests over one, and must not use up the file descriptors reserved for the log
 * and the database.
 */
function sendInTurn(gate: Gate, client: string, send: () => ClientRequest): ClientRequest {
  const place = gate.tryEnter(client, () => sent.destroy(new Error('another client needed the connection')));
  if (place === undefined) {
    throw new ForwardError('too many requests are being forwarded: wait until some of them have ended');
  }
  let sent: ClientRequest;
  try {
    sent = send();
  } catch (error) {
    place.leave();
    throw error;
  }
  return sent.once('close', () => place.leave());
}

/**
 * Nobody may choose where a body ends: Node sends that of a POST in chunks. It sends those of some other methods
 * without framing, and the server would take them for the next request.
 */
async function sendBody(request: HttpRequest, sent: ReturnType<typeof requestPlain>): Promise<void> {
  if (request.method === 'POST') {
    for await (const chunk of request.body) {
      if (sent.destroyed) return;
      if (!sent.write(chunk)) {
        await new Promise<void>((resolve) => {
          sent.once('drain', resolve).once('close', resolve);
        });
      }
    }
  }
  sent.end();
}

function forwardedHeaders(request: HttpRequest): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const [name, value] of request.headers()) {
    if (/^(accept|authorization|content-type|grpc-timeout|grpc-metadata-.*)$/.test(name)) {
      headers[name] = value;
    }
  }
  return headers;
}
