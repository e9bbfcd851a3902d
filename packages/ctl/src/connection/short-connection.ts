import { connect } from 'node:net';
import {
  type ClientOptions,
  type EndpointAddress,
  errorFromStatus,
  parseEndpoint,
  proxyFor,
  type TlsOptions,
} from '@quorate/client/raw';
import { type CallStatus, placeOf, setTimer } from '@quorate/client-core';
import { callHeaders, handshake, NoResponseError, UpstreamCall } from '@quorate/grpc-server/client';
import type { Http2ClientConnection } from '@quorate/http2';
import type { MethodDescriptor } from '@quorate/protocol';

/** How long connecting may take, in milliseconds. After that, the client takes over, which tries again and again. */
const connectMsMax = 500;

/** After this many silent milliseconds, a server or something on the way may have dropped the connection. */
const silentMsMax = 5_000;

/** The member limits the size of requests, and a command prints a response of any size. */
const messageLimits = { sendBytesMax: Number.POSITIVE_INFINITY, receiveBytesMax: Number.POSITIVE_INFINITY };

const unavailable = (details: string): CallStatus => ({ code: 14, details });
const deadlineExceeded: CallStatus = { code: 4, details: 'Deadline exceeded' };

interface ShortCallOptions {
  readonly readOnly: boolean;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/**
 * A connection for the few calls of a short command. The client does the same and much more, but loading it, with
 * Node's HTTP/2 and the library for gRPC, takes longer than everything else that such a command does.
 */
export class ShortConnection implements Disposable {
  readonly #connection: Http2ClientConnection;
  readonly #address: EndpointAddress;
  #usedMs = performance.now();

  private constructor(connection: Http2ClientConnection, address: EndpointAddress) {
    this.#connection = connection;
    this.#address = address;
  }

  /** Connects to the endpoint that answers first. Resolves with undefined where only the client can help. */
  static async open(settings: ClientOptions): Promise<ShortConnection | undefined> {
    const { tls } = settings;
    const addresses = addressesOf(settings);
    const giveUp = new AbortController();
    const timer = setTimeout(() => giveUp.abort(), connectMsMax);
    const attempts = addresses.map(
      async (address) => new ShortConnection(await openHttp2(address, tls, giveUp.signal), address),
    );
    const first = await Promise.any(attempts).catch(() => undefined);
    clearTimeout(timer);
    giveUp.abort();
    for (const attempt of attempts) {
      void attempt.then((other) => other === first || other[Symbol.dispose]()).catch(() => undefined);
    }
    return first;
  }

  /** Whether a call can be expected to arrive. */
  get isFresh(): boolean {
    const { availableStreams, stats } = this.#connection;
    return availableStreams > 0 && (stats.streamsOpen > 0 || performance.now() - this.#usedMs < silentMsMax);
  }

  /**
   * Makes one attempt at a call.
   *
   * @throws {EtcdError} like the client's
   */
  async unary<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Request,
    { readOnly, timeoutMs, signal }: ShortCallOptions,
  ): Promise<Response> {
    this.#usedMs = performance.now();
    const message = method.request.encode(request);
    const { promise, resolve, reject } = Promise.withResolvers<Response>();
    const fail = (status: CallStatus) =>
      reject(errorFromStatus(status, { method: method.path, endpoint: this.#address.name, readOnly }));
    let response: Uint8Array | undefined;
    const headers = callHeaders(this.#address, method.path, { headers: [], timeoutMs });
    const call = new UpstreamCall(this.#connection, headers, messageLimits, {
      message(bytes) {
        response = bytes;
      },
      end(error) {
        if (error instanceof NoResponseError) return fail(unavailable('Connection dropped'));
        if (error !== undefined) return fail({ code: error.code, details: error.message });
        if (response === undefined) return fail(unavailable('No message received'));
        try {
          resolve(method.response.decode(response));
        } catch (cause) {
          fail(unavailable(String(cause)));
        }
      },
    });
    const abort = () => fail(unavailable('aborted'));
    const timer = setTimer(timeoutMs, () => fail(deadlineExceeded));
    signal.addEventListener('abort', abort);
    try {
      call.write(message, true);
      return await promise;
    } finally {
      timer.cancel();
      signal.removeEventListener('abort', abort);
      call.cancel();
    }
  }

  [Symbol.dispose](): void {
    this.#connection.destroy();
  }
}

/** The endpoints; none if they are invalid, or need a login or a proxy. */
function addressesOf({ endpoints, tls, credentials }: ClientOptions): readonly EndpointAddress[] {
  if (credentials !== undefined) return [];
  try {
    const addresses = [endpoints].flat().map((endpoint) => parseEndpoint(endpoint, tls !== undefined));
    return addresses.some(isBehindProxy) ? [] : addresses;
  } catch {
    return [];
  }
}

function isBehindProxy({ host, target }: EndpointAddress): boolean {
  return host !== '' && proxyFor(host, target.slice(target.lastIndexOf(':') + 1)) !== undefined;
}

/** @param giveUp ends the attempt, but not the connection once there is one */
async function openHttp2(
  address: EndpointAddress,
  tls: TlsOptions | undefined,
  giveUp: AbortSignal,
): Promise<Http2ClientConnection> {
  // Loaded only if needed, because Node's TLS takes as long as everything else together.
  const secure = address.secure ? await import('./tls-socket.ts') : undefined;
  const socket = secure?.tlsSocket(address, tls ?? {}) ?? connect(placeOf(address));
  const stop = () => socket.destroy(new Error('no longer needed'));
  const opening = handshake(socket, address.secure);
  if (giveUp.aborted) stop();
  giveUp.addEventListener('abort', stop);
  try {
    return await opening;
  } finally {
    giveUp.removeEventListener('abort', stop);
  }
}
