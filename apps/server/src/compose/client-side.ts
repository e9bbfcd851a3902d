import { consoleHandler, searchHandler } from '@quorate/console';
import {
  type AnyMethod,
  clientRoutes,
  type EndpointsBackend,
  type EtcdBackend,
  etcdServices,
  GrpcServer,
  type GrpcServerOptions,
  HealthService,
  type HttpHandler,
  HttpRouter,
  observabilityRoutes,
} from '@quorate/grpc-server';
import { GRPC_OVERHEAD_BYTES } from '@quorate/grpc-server/etcd';
import { gatewayHandler, type MemberDirectory, websocketUpgrade, withMemberRouting } from '@quorate/grpc-server/http';
import type { Failpoints, Logger } from '@quorate/ports';
import { methodRows, metricsOfUnreadyMember } from '@quorate/protocol/conventions';
import type { Sharing } from '@quorate/scheduler';
import type { Activity } from '../activity/activity.ts';
import { ownHostsOf } from '../admission/browser-check.ts';
import type { CallRecords } from '../api/call-records.ts';
import { type EtcdUrl, isSecure } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { CountedServices } from '../metrics/client-metrics.ts';
import type { ServerTls } from '../tls/server-tls.ts';
import { ClientListeners, type Served } from './client-listeners.ts';
import { consoleAtRoot } from './console-at-root.ts';
import { requestStats } from './request-stats.ts';

/** Everything that clients connect to. Ports are bound early, and requests are served once the member is ready. */
export class ClientSide {
  readonly #config: ServerConfig;
  readonly #logger: Logger;
  readonly #sharing: Sharing;
  readonly #failpoints: Failpoints | undefined;
  readonly #ready = Promise.withResolvers<void>();
  readonly #listeners: ClientListeners;
  readonly #served: { readonly url: EtcdUrl; readonly traffic: string }[] = [];
  readonly admit: ClientListeners['admit'] = (socket) => this.#listeners.admit(socket);
  readonly health = new HealthService();
  readonly #main: HttpRouter = new HttpRouter();
  readonly #metricsOnly: HttpRouter = new HttpRouter();
  #grpc: GrpcServer | undefined;
  #isServing = false;

  /** Throws if the process may not open enough files. */
  constructor(
    config: ServerConfig,
    tls: ServerTls | undefined,
    sharing: Sharing,
    logger: Logger,
    failpoints?: Failpoints,
  ) {
    this.#sharing = sharing;
    this.#failpoints = failpoints;
    this.#config = config;
    this.#logger = logger;
    this.#listeners = new ClientListeners({ tls, sharing, logger, reusePort: config.socketReusePort });
  }

  /** Creates a member's services and `more` methods, and returns them for their metrics. */
  createServices(
    backend: EtcdBackend,
    activity: Activity,
    records: CallRecords | undefined,
    more: readonly AnyMethod[],
  ): CountedServices {
    const config = this.#config;
    const failpoints = this.#failpoints;
    const services = etcdServices(backend, {
      maxTxnOps: config.txnOpsMax,
      maxRequestBytes: config.requestBytesMax,
      watchProgressIntervalMs: config.watchProgressNotifyIntervalMs,
      sharing: this.#sharing,
      ...(failpoints
        ? {
            beforeWatchEvents: () => failpoints.hit('beforeSendWatchResponse'),
            beforeRangePiece: () => failpoints.hit('beforeRangeStreamChunk'),
          }
        : {}),
    });
    const methods = [...services.methods, ...this.health.methods, ...more];
    const grpc = new GrpcServer({
      ...services,
      sharing: this.#sharing,
      methods: methods.map((method) => records?.method(method) ?? method),
      gates: services.gates.map((gate) => records?.gate(gate) ?? gate),
      receiveBytesMax: config.requestBytesMax + GRPC_OVERHEAD_BYTES,
      concurrentStreamsMax: config.concurrentStreamsMax,
      shortStreams: [...methodRows].filter(([, row]) => row.isShort).map(([path]) => path),
      keepalive: {
        intervalMs: config.grpcKeepaliveIntervalMs,
        timeoutMs: config.grpcKeepaliveTimeoutMs,
        clientIntervalMsMin: config.grpcKeepaliveMinTimeMs,
      },
      timesCalls: config.metrics === 'extensive',
      slowCalls: this.#slowCalls(activity),
      observer: activity,
      onDisconnect: this.#listeners.onDisconnect,
      onError: this.#listeners.onError,
    });
    this.#grpc = grpc;
    const { clientVersions, watchMeasures } = services;
    return { metrics: () => grpc.metrics(), clientVersions, watchMeasures };
  }

  /** As in etcd, every unary call is logged at level debug, and slow ones as warnings. */
  #slowCalls(activity: Activity): NonNullable<GrpcServerOptions['slowCalls']> {
    const { warningUnaryRequestDurationMs: warnMs, log } = this.#config;
    return {
      limitMs: log.level === 'debug' ? -1 : warnMs,
      report: (slow) => {
        // It waits for a check on purpose.
        const isSlow = slow.durationMs > warnMs && slow.path !== '/quoratepb.Support/CheckStart';
        const level = isSlow ? 'warn' : 'debug';
        if (level === 'warn') activity.addSlowCall(slow);
        const user = slow.call?.user;
        this.#logger[level]('request stats', { ...requestStats(slow), ...(user ? { user } : {}) });
      },
    };
  }

  /**
   * Binds all URLs; call it after `createServices`. Connections wait until `serve` is called. Rejects if an address is
   * in use.
   */
  async listen(
    backend: EtcdBackend,
    endpoints: EndpointsBackend,
    probeTimeoutMs: number,
    members: MemberDirectory,
    history: HttpHandler,
  ): Promise<void> {
    const grpc = this.#grpc;
    if (grpc === undefined) throw new Error('there are no services to listen for yet');
    const { enableGrpcGateway, requestBytesMax, listenClientHttpUrls, listenClientUrls, listenMetricsUrls } =
      this.#config;
    const access = this.#config.console;
    const routes = clientRoutes(backend, endpoints, { probeTimeoutMs });
    const hasConsole = enableGrpcGateway && access !== 'off';
    if (enableGrpcGateway) {
      const gateway = gatewayHandler(grpc, { receiveBytesMax: requestBytesMax + GRPC_OVERHEAD_BYTES });
      routes.route('/v3/', gateway).route('/v3beta/', gateway);
      if (hasConsole) {
        const page = consoleHandler({ access });
        routes.route('/console', page).route('/console/', page).route('/metrics/history', history);
        routes.route('/console/search', searchHandler(grpc));
      }
    }
    if (this.#config.enablePprof || this.#config.log.level === 'debug') {
      const { routeProfiles } = await import('../profiling/profile-routes.ts');
      await routeProfiles(routes, this.#logger);
    }
    const here = hasConsole ? consoleAtRoot(routes.handle) : routes.handle;
    const routed = withMemberRouting(here, members, this.#sharing);
    this.#main.route('/', (request) => {
      // A connection that was let in for the metrics may ask for more.
      const mayPass = this.#isServing || (request.path === '/metrics' && request.query.has('unready'));
      return mayPass ? routed(request) : this.#ready.promise.then(() => routed(request));
    });
    this.#metricsOnly.route('/', observabilityRoutes(backend, endpoints, { probeTimeoutMs }).handle);
    const apart = listenClientHttpUrls.length > 0;
    const served = { grpc, ...(apart ? {} : { http: this.#main.handle }) };
    await this.#listen(listenClientUrls, served, apart ? 'grpc' : 'grpc+http');
    await this.#listen(listenClientHttpUrls, { http: this.#main.handle }, 'http');
    await this.#listen(listenMetricsUrls, { http: this.#metricsOnly.handle }, 'metrics');
  }

  /** Serves waiting and future connections. */
  serve(): void {
    this.#isServing = true;
    this.#ready.resolve();
    for (const { url, traffic } of this.#served) {
      if (traffic === 'metrics') continue;
      const address = url.port === 0 ? url.host : `${url.host}:${url.port}`;
      if (isSecure(url)) this.#logger.info('serving client traffic securely', { traffic, address });
      else this.#logger.warn('serving client traffic insecurely; this is strongly discouraged!', { traffic, address });
    }
  }

  /** Refuses new connections, lets unary calls finish and ends streams. Closes whatever is left after `graceMs`. */
  shutdown(graceMs: number): Promise<void> {
    return this.#listeners.shutdown(this.#grpc, graceMs);
  }

  async #listen(urls: readonly EtcdUrl[], served: Pick<Served, 'grpc' | 'http'>, traffic: string): Promise<void> {
    const { corsOrigins, hostWhitelist, listenClientUrls, listenClientHttpUrls, listenMetricsUrls } = this.#config;
    // Probes and Prometheus must reach a member that has no quorum, too.
    const reach: Served =
      traffic === 'metrics'
        ? { accessControl: 'none' }
        : {
            ...(served.http ? { onUpgrade: websocketUpgrade(served.http) } : {}),
            accessControl: {
              corsOrigins: corsOrigins && [...corsOrigins],
              hostWhitelist: hostWhitelist && [...hostWhitelist],
              ownHosts: ownHostsOf(this.#config),
            },
            ready: this.#ready.promise,
            earlyTarget: metricsOfUnreadyMember,
          };
    const all = [...listenClientUrls, ...listenClientHttpUrls, ...listenMetricsUrls];
    await this.#listeners.listen(urls, { ...served, ...reach }, all);
    this.#served.push(...urls.map((url) => ({ url, traffic })));
  }
}
