import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { type ClientOptions, type Connection, createConnection, isEtcdError, isTransient } from '@quorate/client/raw';
import { authoritiesIn, type TlsConnectOptions } from '@quorate/go-net';
import {
  ClientListener,
  type GrpcServer,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  HttpRouter,
  plainText,
} from '@quorate/grpc-server';
import { forwardRequest } from '@quorate/grpc-server/http';
import { parseAddress } from '../../arguments/parse-address.ts';
import type { CommandContext } from '../../command-spec.ts';
import { commandWords } from '../../connection/command-flags.ts';
import { connectionSettings } from '../../connection/connection-settings.ts';
import { ownName } from '../../connection/own-name.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { systemReason } from '../../text/system-reason.ts';
import { type ClientGateway, clientGateway, tokenOf } from './client-gateway.ts';
import { leaderIdIn, MemberEndpoints } from './member-endpoints.ts';

/** Maximum number of connections kept for logged-in users. After that, a user's next request opens a new one. */
const connectionsMax = 20;

/** Time for responses in progress when the console stops, in milliseconds. */
const shutdownGraceMs = 200;

/** `console`: serves the web console until interrupted. */
export async function serveConsole(context: CommandContext): Promise<void> {
  const { flags, io } = context;
  const address = parseAddress(flags.string('listen'));
  const settings = await connectionSettings(context);
  const readOnly = flags.bool('read-only');
  const isLocal = ['127.0.0.1', '::1', 'localhost'].includes(address.host);
  // Anyone who can reach this port acts with the certificate or the user that this command was given.
  const code = hasIdentity(settings) || !isLocal ? randomBytes(10).toString('hex') : undefined;

  const { consoleHandler, searchHandler } = await import('@quorate/console');
  using cluster = new ConsoleCluster(settings, readOnly, searchHandler);
  const page = consoleHandler({ access: readOnly ? 'read-only' : 'read-write', servedBy: 'command' });
  const routes = new HttpRouter()
    .route('/', () => ({ status: 307, headers: { location: '/console/' } }))
    .route('/console', page)
    .route('/console/', page)
    .route(
      '/console/user',
      withCode(() => plainText(200, ownName(settings) ?? ''), code),
    )
    .route(
      '/console/flags',
      withCode(() => plainText(200, JSON.stringify(commandWords(context, settings))), code),
    );
  for (const path of ['/v3/', '/console/search', '/metrics', '/metrics/history', '/version'])
    routes.route(path, withCode(cluster.handle, code));
  const hosts = [...new Set([address.host, 'localhost', '127.0.0.1', '::1'])];
  const listener = new ClientListener({
    http: routes.handle,
    accessControl: { hostWhitelist: isLocal ? hosts : ['*'] },
  });
  try {
    await listener.listen(address);
  } catch (error) {
    throw new CtlError(
      exitCode.error,
      `cannot listen on ${flags.string('listen')}: ${systemReason(error)}`,
      'Choose another address with --listen host:port.',
    );
  }
  const host = address.host.includes(':') ? `[${address.host}]` : address.host;
  io.stdout.write(`The console of ${settings.endpoints} is at http://${host}:${address.port}/console/\n`);
  if (code !== undefined) io.stdout.write(`Log in with this code: ${code}\n`);
  if (!io.interrupted.aborted) await once(io.interrupted, 'abort');
  await listener.shutdown(shutdownGraceMs);
}

function hasIdentity({ credentials, tls }: ClientOptions): boolean {
  return credentials !== undefined || tls?.cert !== undefined;
}

/** Accepts only requests with the access code that this command has printed. */
function withCode(handler: HttpHandler, code: string | undefined): HttpHandler {
  if (code === undefined) return handler;
  const expected = Buffer.from(code);
  return (request) => {
    const given = Buffer.from(request.header('quorate-code') ?? '');
    if (given.length === expected.length && timingSafeEqual(given, expected)) return handler(request);
    return refusal(401, 16, 'enter the code that quoratectl printed');
  };
}

function refusal(status: number, code: number, message: string): HttpResponse {
  const headers = { 'content-type': 'application/json' };
  return { status, headers, body: JSON.stringify({ code, message, details: [] }) };
}

/** The cluster behind the web page. */
class ConsoleCluster implements Disposable {
  readonly #settings: ClientOptions;
  readonly #endpoints: readonly string[];
  readonly #readOnly: boolean;
  /** The connection for requests without a user of their own. */
  readonly #own: Connection;
  /** Connections by token, the most recently used last. */
  readonly #connections = new Map<string, Connection>();
  readonly #gateways = new Map<string | undefined, ClientGateway>();
  readonly #search: (server: GrpcServer) => HttpHandler;
  readonly #members: MemberEndpoints;

  constructor(settings: ClientOptions, readOnly: boolean, search: (server: GrpcServer) => HttpHandler) {
    this.#search = search;
    this.#settings = settings;
    this.#endpoints = [settings.endpoints].flat();
    this.#readOnly = readOnly;
    this.#own = createConnection(settings);
    this.#members = new MemberEndpoints(this.#endpoints);
  }

  readonly handle: HttpHandler = async (request) => {
    const memberId = request.header('quorate-member');
    let endpoint: string | undefined;
    if (memberId !== undefined) {
      try {
        const { transport } = hasIdentity(this.#settings) ? this.#own : this.#connection(tokenOf(request));
        // The page asks for the leader after a learner's refusal.
        const id = memberId === 'leader' ? await leaderIdIn(transport) : memberId;
        if (id === undefined) return refusal(503, 14, 'etcdserver: no leader');
        endpoint = await this.#members.endpointOf(id, transport);
      } catch (error) {
        if (!isEtcdError(error)) throw error;
        if (memberId !== 'leader' || isTransient(error.code)) return refusal(503, 14, error.message);
        // A learner does not tell where the leader is if it runs etcd, or if that needs a login.
        const advice = 'Start quoratectl console with the --endpoints of voting members.';
        return refusal(400, 9, `This member is a learner, which answers almost no requests. ${advice}`);
      }
      if (endpoint === undefined)
        return refusal(404, 5, `no member has the id ${memberId}, or it advertises no client URL`);
    }
    if (request.path.startsWith('/v3/')) return this.#gateway(endpoint).json(request);
    if (request.path === '/console/search') return this.#search(this.#gateway(endpoint).server)(request);
    return this.#plain(request, endpoint);
  };

  /** Metrics and versions are not part of the gRPC API, so they are fetched over HTTP. */
  async #plain(request: HttpRequest, endpoint = this.#endpoints[0] ?? ''): Promise<HttpResponse> {
    const { tls } = this.#settings;
    const url = /^[a-z]+:\/\//.test(endpoint) ? endpoint : `${tls === undefined ? 'http' : 'https'}://${endpoint}`;
    const options: TlsConnectOptions = {
      authorities: () => authoritiesIn(tls?.ca),
      ...(tls?.ca !== undefined && { ca: Buffer.from(tls.ca) }),
      ...(tls?.cert !== undefined && { cert: Buffer.from(tls.cert) }),
      ...(tls?.key !== undefined && { key: Buffer.from(tls.key) }),
      rejectUnauthorized: tls?.insecureSkipVerify !== true,
    };
    return forwardRequest(request, { url, tls: options }).catch((error: Error) => plainText(502, `${error.message}\n`));
  }

  #gateway(endpoint: string | undefined): ClientGateway {
    const known = this.#gateways.get(endpoint);
    if (known !== undefined) return known;
    const connect = (token: string | undefined) => this.#connection(token);
    const gateway = clientGateway({ connect, endpoint, readOnly: this.#readOnly });
    this.#gateways.set(endpoint, gateway);
    return gateway;
  }

  #connection(token: string | undefined): Connection {
    if (token === undefined) return this.#own;
    const connection = this.#connections.get(token) ?? createConnection({ ...this.#settings, credentials: { token } });
    this.#connections.delete(token);
    this.#connections.set(token, connection);
    const [[oldest, unused] = []] = this.#connections;
    if (this.#connections.size > connectionsMax && oldest !== undefined) {
      this.#connections.delete(oldest);
      unused?.close();
    }
    return connection;
  }

  [Symbol.dispose](): void {
    this.#own.close();
    for (const connection of this.#connections.values()) connection.close();
  }
}
