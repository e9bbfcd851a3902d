import type { Services } from '@quorate/member/internal';
import { freeBytesIn } from '@quorate/node-ports';
import type { HttpPeerTransport } from '@quorate/peer';
import type { Clock } from '@quorate/ports';
import type { Sharing } from '@quorate/sharing';
import { Activity } from '../activity/activity.ts';
import { activityMethods } from '../activity/activity-methods.ts';
import { AuditLog } from '../audit/audit-log.ts';
import { backupMethods } from '../backup/backup-methods.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { RotatingFile } from '../logging/rotating-file.ts';
import { absentMetrics } from '../metrics/absent-metrics.ts';
import { backupMetrics } from '../metrics/backup-metrics.ts';
import { certificateMetrics } from '../metrics/certificate-metrics.ts';
import { clientMetrics } from '../metrics/client-metrics.ts';
import { HealthCounts, healthMetrics } from '../metrics/health-metrics.ts';
import { logMetrics } from '../metrics/log-metrics.ts';
import { memberMetrics } from '../metrics/member-metrics.ts';
import { MetricsHistory } from '../metrics/metrics-history.ts';
import { nameMetrics } from '../metrics/name-metrics.ts';
import { peerMetrics } from '../metrics/peer-metrics.ts';
import { prefixQuotaMetrics } from '../metrics/prefix-quota-metrics.ts';
import { recoveryMetrics } from '../metrics/recovery-metrics.ts';
import { runtimeMetrics } from '../metrics/runtime-metrics.ts';
import { scrapeMetrics } from '../metrics/scrape-metrics.ts';
import { sharingMetrics } from '../metrics/sharing-metrics.ts';
import { SpaceForecast } from '../metrics/space-forecast.ts';
import { storageMetrics } from '../metrics/storage-metrics.ts';
import type { MemoryWatch } from '../process/memory-watch.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import type { MemberTracing } from '../tracing/member-tracing.ts';
import { MemberUsage } from '../usage/member-usage.ts';
import { usageMethod } from '../usage/usage-method.ts';
import { CallIdentity } from './backend/call-identity.ts';
import { createEtcdBackend } from './backend/etcd-backend.ts';
import { buildMethod } from './build-method.ts';
import type { ClientSide } from './client-side.ts';
import { endpointsBackend } from './endpoints.ts';
import { gatewayFinder, otherMembers } from './other-members.ts';
import { supportMethods } from './support-methods.ts';

interface Surroundings {
  readonly clock: Clock;
  readonly sharing: Sharing;
  readonly log: RootLogger;
  readonly tls: MemberTls;
  readonly tracing: MemberTracing | undefined;
  readonly transport: HttpPeerTransport;
  readonly clients: ClientSide;
  readonly memory: MemoryWatch;
}

/**
 * Creates the client services and binds the client ports. Requests are not answered until the member is ready. Resolves
 * with a function that ends what the services run in the background.
 */
export async function offerServices(
  config: ServerConfig,
  { member, defragmenter, backups }: Services,
  { clock, sharing, log, tls, tracing, transport, clients, memory }: Surroundings,
): Promise<() => void> {
  const quotaBytes = config.quotaBackendBytes ?? Number.POSITIVE_INFINITY;
  const auditLog =
    config.auditLog &&
    new AuditLog(new RotatingFile(config.auditLog.path, config.auditLog.rotation), log.named('audit/audit-log.ts'));
  const activity = new Activity(clock, (id) => member.state.lessor.lookup(id)?.keys.size);
  const backend = createEtcdBackend(member, {
    activity,
    auditLog,
    tracing,
    clock,
    sharing,
    defragmenter,
    quotaBytes,
    clientCertAuth: config.clientTls.clientCertAuth,
    logger: log.named('compose/backend/etcd-backend.ts'),
  });
  const identity = new CallIdentity(member, config.clientTls.clientCertAuth, log.named('compose/call-identity.ts'));
  const usage = new MemberUsage(member, clock);
  const services = clients.createServices(backend, activity, tracing, [
    ...activityMethods(activity, { name: config.name, member, backend, identity, auditLog }),
    buildMethod(backend),
    usageMethod(usage, member, backend, identity),
    ...supportMethods(backend, { config, member, identity, tls, log, metricsText: () => scrape() }),
    ...(backups ? backupMethods(backups, backend, identity, member) : []),
  ]);
  const health = new HealthCounts();
  const runtime = runtimeMetrics();
  const forecast = new SpaceForecast(clock, {
    quota: () => quotaBytes - member.state.sizeInUseBytes,
    memory: () => memory.leftBytes,
    disk: () => freeBytesIn(config.dataDir),
  });
  const metrics = [
    memberMetrics(member, { quotaBytes, featureGates: config.featureGates }),
    storageMetrics(member),
    recoveryMetrics(member, transport.identity.peerUrls),
    peerMetrics(transport),
    clientMetrics(services, config.metrics === 'extensive'),
    healthMetrics(health),
    certificateMetrics(() => tls.certificates(), config.metricsNames === true),
    sharingMetrics(sharing),
    forecast,
    prefixQuotaMetrics(member.prefixQuotas, config.metricsNames === true),
    ...(config.metricsNames ? [nameMetrics(activity, () => usage.topPrefixes())] : []),
    logMetrics(log, auditLog),
    ...(backups ? [backupMetrics(backups)] : []),
    ...runtime.groups,
    absentMetrics(),
  ];
  const scrape: () => string = scrapeMetrics(metrics);
  const endpoints = endpointsBackend(member, health, scrape, backups);
  const history = new MetricsHistory(metrics, clock, log.named('metrics/metrics-history.ts'));
  const others = otherMembers(member, tls.clientDialer, gatewayFinder(config, transport.http, clock));
  await clients.listen(backend, endpoints, member.requestTimeoutMs, others, history.handle);
  if (config.console !== 'off') history.start();
  usage.start();
  forecast.start();
  activity.start();
  return () => {
    history.stop();
    usage.stop();
    forecast.stop();
    activity.stop();
    runtime.stop();
    auditLog?.close();
  };
}
