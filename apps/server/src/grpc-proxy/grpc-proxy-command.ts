import { hostname } from 'node:os';
import { HealthService, toEtcdError } from '@quorate/grpc-server';
import { ClientVersions, etcdGate } from '@quorate/grpc-server/etcd';
import type { HttpOrigin } from '@quorate/grpc-server/http';
import { systemClock } from '@quorate/http2';
import { NodeClock } from '@quorate/node-ports';
import { Sharing } from '@quorate/scheduler';
import { ClientListeners } from '../compose/client-listeners.ts';
import { ConfigError } from '../config/config-error.ts';
import { type EtcdUrl, EtcdUrlError, parseEtcdUrl } from '../config/etcd-url.ts';
import { TlsSetupError } from '../config/tls-setup-error.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { certificateMetrics } from '../metrics/certificate-metrics.ts';
import { clientMetrics } from '../metrics/client-metrics.ts';
import { runtimeMetrics } from '../metrics/runtime-metrics.ts';
import { scrapeMetrics } from '../metrics/scrape-metrics.ts';
import { followMemory, processMemoryBytes } from '../process/process-memory.ts';
import type { RunningServer } from '../process/serve-until-signal.ts';
import { discoverEndpoints } from '../sub-command/discover-endpoints.ts';
import type { SubCommand } from '../sub-command/sub-command.ts';
import type { ClientTls } from '../tls/client-tls.ts';
import { ExpiryWarnings } from '../tls/expiry-warnings.ts';
import type { Upstream } from '../upstream/upstream.ts';
import { ClusterView } from './cluster-view.ts';
import { connectMembers } from './connect-members.ts';
import { createServer } from './create-server.ts';
import { OwnConnection } from './http/own-connection.ts';
import { proxyRoutes, withoutMemberMetrics } from './http/proxy-routes.ts';
import { keySpace } from './namespace/key-space.ts';
import { defaultAddress, type ProxyValues, proxyFlags } from './proxy-flags.ts';
import { ProxyMethods } from './proxy-methods.ts';
import { proxyMetrics } from './proxy-metrics.ts';
import { clientTls, memberTls } from './proxy-tls.ts';
import { ProxyMembers, registrationEntry } from './registration/proxy-members.ts';
import { register } from './registration/registration.ts';

/** Time for pending calls to finish when the proxy stops, in milliseconds. */
const graceMs = 5_000;

/** `quorate grpc-proxy start`. */
export const grpcProxyCommand: SubCommand<typeof proxyFlags> = {
  name: 'grpc-proxy',
  about: 'start the grpc proxy',
  flags: proxyFlags,
  async start(values, log) {
    try {
      checkRegistration(values);
      return await startProxy(values, log);
    } catch (error) {
      if (error instanceof TlsSetupError || error instanceof EtcdUrlError) {
        throw new ConfigError('invalid', error.message);
      }
      throw error;
    }
  },
};

function checkRegistration(values: ProxyValues): void {
  const prefix = values['resolver-prefix'];
  const ttl = values['resolver-ttl'];
  const advertised = values['advertise-client-url'];
  if (prefix !== '' && ttl < 1) throw new ConfigError('invalid', `invalid resolver-ttl ${ttl}`);
  if (prefix === '' && ttl > 0) throw new ConfigError('invalid', `invalid resolver-prefix "${prefix}"`);
  if (prefix !== '' && advertised === '')
    throw new ConfigError('invalid', `invalid advertise-client-url "${advertised}"`);
  if (values.namespace !== '' && advertised === '') {
    throw new ConfigError(
      'invalid',
      '--namespace needs an --advertise-client-url, or clients that update their endpoints would go to the members ' +
        "and use others' keys: set it to the address at which clients reach this proxy",
    );
  }
}

/** The default port may be that of another namespace, to which clients that update their endpoints would move. */
function advertisedAddress(values: ProxyValues, { host, port }: EtcdUrl): string {
  const advertised = values['advertise-client-url'];
  if (values.namespace === '' || advertised !== defaultAddress) return advertised;
  return ['', '0.0.0.0', '::'].includes(host) ? `127.0.0.1:${port}` : values['listen-addr'];
}

async function startProxy(values: ProxyValues, log: RootLogger): Promise<RunningServer> {
  const logger = log.named('grpc-proxy/grpc-proxy-command.ts');
  const toMembers = memberTls(values, log.named('tls/client-tls.ts'));
  const url = listenUrl(values['listen-addr']);
  const toClients = clientTls(values, url.host, log.named('tls/server-tls.ts'));
  const discovered = await discoverEndpoints(values, values.cacert, logger);
  const endpoints = discovered?.map(({ url }) => url) ?? values.endpoints;
  const { upstream, close } = connectMembers(values, endpoints, toMembers, logger);
  const view = new ClusterView();
  const sharing = new Sharing({ clock: new NodeClock(), processBytes: processMemoryBytes() });
  const space = values.namespace === '' ? undefined : keySpace(values.namespace);
  const hostName = hostname();
  const advertisedUrl = advertisedAddress(values, url);
  const isRegistered = values['resolver-prefix'] !== '';
  const prefix = isRegistered ? Buffer.from(`${values.namespace}${values['resolver-prefix']}/`) : undefined;
  const methods = new ProxyMethods({
    clock: systemClock,
    upstream,
    view,
    space,
    members: advertisedUrl === '' ? undefined : new ProxyMembers({ upstream, prefix, hostName, advertisedUrl }),
    sharing,
    ordersReads: values['experimental-serializable-ordering'],
    leasingPrefix: values['experimental-leasing-prefix'],
  });
  const clientVersions = new ClientVersions();
  const health = new HealthService();
  const listeners = new ClientListeners({ tls: toClients, sharing, logger });
  const grpc = createServer(
    values,
    {
      methods: [...methods.all(), ...health.methods],
      gates: [etcdGate(view, clientVersions)],
      mapError: toEtcdError,
      sharing,
      onDisconnect: listeners.onDisconnect,
      onError: listeners.onError,
    },
    logger,
  );
  const runtime = runtimeMetrics(log);
  const { watchMeasures } = methods;
  const certificates = () => [...(toClients?.certificates() ?? []), ...(toMembers?.certificates() ?? [])];
  const expiryWarnings = new ExpiryWarnings(certificates, log.named('tls/expiry-warnings.ts'));
  const metrics = scrapeMetrics([
    certificateMetrics(certificates, false),
    ...runtime.groups,
    proxyMetrics(methods),
    clientMetrics({ metrics: () => grpc.metrics(), clientVersions, watchMeasures }, false),
  ]);
  const itself = new OwnConnection(advertisedUrl, toClients);
  const routes = proxyRoutes({ upstream, itself, origins: () => originsOf(upstream, toMembers), metrics });
  if (values['enable-pprof']) {
    const { routeProfiles } = await import('../profiling/profile-routes.ts');
    await routeProfiles(routes, logger);
  }
  const http = routes.handle;
  const secureUrl = toClients === undefined ? url : { ...url, scheme: 'https' as const };
  await listeners.listen([secureUrl], { grpc, http: space ? withoutMemberMetrics(http) : http, accessControl: 'none' });
  logger.info('listening for gRPC proxy client requests', { address: values['listen-addr'] });
  for (const metricsUrl of values['metrics-addr']) {
    await listeners.listen([metricsUrl], { http, accessControl: 'none' });
    logger.info('gRPC proxy listening for metrics', { address: metricsUrl.text });
  }
  const registration =
    prefix &&
    register({
      upstream,
      keepAlives: methods.keepAlives,
      key: Buffer.concat([prefix, Buffer.from(advertisedUrl)]),
      value: Buffer.from(registrationEntry(hostName, advertisedUrl)),
      address: advertisedUrl,
      ttlSeconds: values['resolver-ttl'],
      logger: log.named('grpc-proxy/registration/registration.ts'),
    });
  const stopFollowing = followMemory(sharing, processMemoryBytes, logger);
  logger.info('started gRPC proxy', { address: values['listen-addr'] });
  return {
    ready: Promise.resolve(),
    async stop() {
      await Promise.all([registration?.stop(), methods.leasing?.stop()]);
      await listeners.shutdown(grpc, graceMs);
      toClients?.close();
      expiryWarnings.close();
      methods.hub.close();
      runtime.stop();
      stopFollowing();
      itself.close();
      close();
    },
  };
}

function listenUrl(address: string): EtcdUrl {
  try {
    return parseEtcdUrl(`http://${address}`);
  } catch {
    throw new ConfigError('invalid', `--listen-addr takes host:port, not "${address}"`);
  }
}

/** Returns the addresses at which the members serve their metrics. */
function originsOf(upstream: Upstream, tls: ClientTls | undefined): HttpOrigin[] {
  return upstream.addresses.flatMap(({ host, target, secure }) =>
    host === '' ? [] : [{ url: `${secure ? 'https' : 'http'}://${target}`, tls: tls?.options() }],
  );
}
