import { type HttpHandler, HttpRouter, isRpcError, plainText, StatusCode, toEtcdError } from '@quorate/grpc-server';
import { ForwardError, forwardRequest, type HttpOrigin } from '@quorate/grpc-server/http';
import { services, WatchCreateRequest, WatchRequest } from '@quorate/protocol';
import type { Upstream } from '../../upstream/upstream.ts';
import type { OwnConnection } from './own-connection.ts';

const { Range } = services['etcdserverpb.KV'];
const { Watch } = services['etcdserverpb.Watch'];

/** The key that etcd's proxies read to check the health of the cluster. */
const probedKey = Buffer.from('a');
const readMsMax = 1_000;
const watchMsMax = 3_000;

export interface ProxyRoutesOptions {
  readonly upstream: Upstream;
  readonly itself: OwnConnection;
  /** HTTP addresses of the members, in the order in which their metrics are requested. */
  readonly origins: () => readonly HttpOrigin[];
  /** The proxy's own metrics. */
  readonly metrics: () => string;
}

/** The routes for the clients of a namespace. A member's metrics may name the users and prefixes of others. */
export function withoutMemberMetrics(routes: HttpHandler): HttpHandler {
  const refusal = "a proxy with --namespace serves a member's metrics only at --metrics-addr\n";
  return (request) => (request.path === '/metrics' ? plainText(403, refusal) : routes(request));
}

/** The HTTP routes of a proxy: its own health and that of the cluster, and the metrics of both. */
export function proxyRoutes({ upstream, itself, origins, metrics }: ProxyRoutesOptions): HttpRouter {
  return new HttpRouter()
    .route(
      '/health',
      healthHandler(() => readProblem(upstream)),
    )
    .route(
      '/proxy/health',
      healthHandler(async () => {
        const asked = itself.open() ?? upstream;
        return (await readProblem(asked)) ?? (await watchProblem(asked));
      }),
    )
    .route('/metrics', memberMetrics(origins))
    .route('/proxy/metrics', () => ({
      status: 200,
      headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores' },
      body: metrics(),
    }));
}

function healthHandler(findProblem: () => Promise<string | undefined>): HttpHandler {
  return async () => {
    const reason = await findProblem();
    const body = JSON.stringify({ health: String(reason === undefined), reason: reason ?? '' });
    return plainText(reason === undefined ? 200 : 503, body);
  };
}

async function readProblem(upstream: Upstream): Promise<string | undefined> {
  try {
    const caller = { headers: [], timeoutMs: readMsMax, signal: AbortSignal.timeout(readMsMax) };
    await upstream.ask(Range, { key: probedKey }, caller);
    return undefined;
  } catch (error) {
    // A member that refuses the request is running.
    if (isRpcError(error) && error.code === StatusCode.PermissionDenied) return undefined;
    return `GET ERROR:${toEtcdError(error).message}`;
  }
}

/** Checks that a watch can be created within the time limit. */
async function watchProblem(upstream: Upstream): Promise<string | undefined> {
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const timeout = setTimeout(() => resolve('WATCH TIMEOUT'), watchMsMax);
  const answered = () => resolve(undefined);
  const opened = upstream.stream(
    Watch.path,
    { headers: [] },
    { message: answered, end: (error) => error && resolve(`WATCH ERROR:${error.message}`) },
  );
  opened.then(
    (stream) => stream.write(WatchRequest.encode({ requestUnion: { case: 'createRequest', value: createRequest } })),
    (error) => resolve(`WATCH ERROR:${error.message}`),
  );
  const problem = await promise;
  clearTimeout(timeout);
  void opened.then(
    (stream) => stream.cancel(),
    () => undefined,
  );
  return problem;
}

const createRequest = WatchCreateRequest.create({ key: probedKey });

/** Serves the metrics of the first member that answers. */
function memberMetrics(origins: () => readonly HttpOrigin[]): HttpHandler {
  return async (request) => {
    for (const origin of origins()) {
      try {
        return await forwardRequest(request, origin);
      } catch (error) {
        if (!(error instanceof ForwardError)) throw error;
      }
    }
    return plainText(500, 'no member responds\n');
  };
}
