import type { Call } from '@quorate/grpc-server';
import type { Services } from '@quorate/member';
import { freeBytesIn } from '@quorate/node-ports/process';
import type { Clock } from '@quorate/ports';
import type { Sharing } from '@quorate/scheduler';
import { Activity } from '../activity/activity.ts';
import { activityMethods } from '../api/activity-methods.ts';
import { backupMethods } from '../api/backup-methods.ts';
import { CallRecords } from '../api/call-records.ts';
import { createEtcdBackend } from '../api/etcd-backend.ts';
import { Pipeline } from '../api/pipeline.ts';
import { supportMethods } from '../api/support-methods.ts';
import { usageMethod } from '../api/usage-method.ts';
import { CallIdentity } from '../auth/call-identity.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { absentMetrics } from '../metrics/absent-metrics.ts';
import { backupMetrics } from '../metrics/backup-metrics.ts';
import { certificateMetrics } from '../metrics/certificate-metrics.ts';
import { clientMetrics } from '../metrics/client-metrics.ts';
import { FreeSpace, roomIn } from '../metrics/free-space.ts';
import { HealthCounts, healthMetrics } from '../metrics/health-metrics.ts';
import { logMetrics } from '../metrics/log-metrics.ts';
import { memberMetrics } from '../metrics/member-metrics.ts';
import { MetricsHistory } from '../metrics/metrics-history.ts';
import { nameMetrics } from '../metrics/name-metrics.ts';
import { peerMetrics } from '../metrics/peer-metrics.ts';
import { prefixQuotaMetrics } from '../metrics/prefix-quota-metrics.ts';
import { progressMetrics } from '../metrics/progress-metrics.ts';
import { RecentEvents } from '../metrics/recent-events.ts';
import { recoveryMetrics } from '../metrics/recovery-metrics.ts';
import { runtimeMetrics } from '../metrics/runtime-metrics.ts';
import { scrapeMetrics } from '../metrics/scrape-metrics.ts';
import { SetAsideFiles } from '../metrics/set-aside-files.ts';
import { sharingMetrics } from '../metrics/sharing-metrics.ts';
import { SpaceForecast } from '../metrics/space-forecast.ts';
import { storageMetrics } from '../metrics/storage-metrics.ts';
import { SuspendedFeatures } from '../metrics/suspended-features.ts';
import type { HttpPeerTransport } from '../peer/http-peer-transport.ts';
import type { MemoryWatch } from '../process/memory-watch.ts';
import type { StartCheck } from '../start-check/start-check.ts';
import { startSteps } from '../start-check/start-steps.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import type { MemberTracing } from '../tracing/member-tracing.ts';
import { MemberUsage } from '../usage/member-usage.ts';
import type { ClientSide } from './client-side.ts';
import { endpointsBackend } from './endpoints.ts';
import { gatewayFinder, otherMembers } from './other-members.ts';

interface Surroundings {
  readonly clock: Clock;
  readonly sharing: Sharing;
  readonly log: RootLogger;
  readonly tls: MemberTls;
  readonly tracing: MemberTracing | undefined;
  readonly transport: HttpPeerTransport;
  readonly clients: ClientSide;
  readonly memory: MemoryWatch;
  readonly startCheck: StartCheck;
  readonly isEmbedded: boolean | undefined;
}

/**
 * Creates the client services and binds the client ports. Requests are not answered until the member is ready. Resolves
 * with a function that ends what the services run in the background.
 */
export async function offerServices(
  config: ServerConfig,
  { member, defragmenter, backups }: Services,
  { clock, sharing, log, tls, tracing, transport, clients, memory, startCheck, isEmbedded }: Surroundings,
): Promise<() => void> {
  const quotaBytes = config.quotaBackendBytes ?? Number.POSITIVE_INFINITY;
  const auditLog = startSteps.auditLog.take(config, log);
  const activity = new Activity(clock, (id) => member.state.lessor.keyCount(id));
  const logger = log.named('api/etcd-backend.ts');
  const identity = new CallIdentity(member, config.clientTls.clientCertAuth, logger);
  const trace = tracing && ((call: Call) => tracing.begin(call, member));
  const records = auditLog || trace ? new CallRecords({ identity, auditLog, trace }) : undefined;
  const pipeline = new Pipeline(member, identity, records);
  const backend = createEtcdBackend(pipeline, { activity, clock, sharing, defragmenter, quotaBytes, logger });
  const api = { pipeline, backend };
  const usage = new MemberUsage(member, clock);
  const services = clients.createServices(backend, activity, records, [
    ...activityMethods(api, activity, config.name),
    usageMethod(api, usage, quotaBytes),
    ...supportMethods(api, { config, tls, log, startCheck, metricsText: () => scrape() }),
    ...(backups ? backupMethods(api, backups) : []),
  ]);
  const health = new HealthCounts();
  const runtime = runtimeMetrics(log, isEmbedded);
  const forecast = new SpaceForecast(clock, {
    quota: () => quotaBytes - member.state.sizeInUseBytes,
    memory: () => memory.leftBytes,
    disk: () => freeBytesIn(config.dataDir),
  });
  const freeSpace = new FreeSpace(clock, {
    database: () => roomIn(`${config.dataDir}/member/snap`),
    log: () => roomIn(config.walDir),
  });
  const events = new RecentEvents(clock, {
    failover: () => member.leadership.failoversSeen,
    'backup-restart': () => backups?.status.restarts ?? 0,
    'backup-eviction': () => backups?.status.evictions ?? 0,
    stall: () => runtime.harmfulStalls.computing + runtime.harmfulStalls.disk + runtime.harmfulStalls.host,
    pause: () => runtime.harmfulStalls['not-scheduled'],
  });
  const suspended = new SuspendedFeatures(member, clock, log.named('metrics/suspended-features.ts'));
  const setAside = new SetAsideFiles(clock, [`${config.dataDir}/member`, config.walDir]);
  const metrics = [
    memberMetrics(member, { quotaBytes, featureGates: config.featureGates }),
    storageMetrics(member),
    progressMetrics(member),
    recoveryMetrics(member, transport.identity.peerUrls, (id) => transport.activeSinceMs(id) !== undefined),
    peerMetrics(transport),
    clientMetrics(services, config.metrics === 'extensive'),
    healthMetrics(health),
    certificateMetrics(() => tls.certificates(), config.metricsNames === true),
    sharingMetrics(sharing),
    forecast,
    freeSpace,
    events,
    startCheck,
    suspended,
    setAside,
    prefixQuotaMetrics(member.prefixQuotas, config.metricsNames === true),
    ...(config.metricsNames ? [nameMetrics(activity, () => usage.topPrefixes())] : []),
    logMetrics(log, auditLog),
    ...(backups ? [backupMetrics(backups)] : []),
    ...runtime.groups,
    absentMetrics(),
  ];
  const metricsText = scrapeMetrics(metrics);
  const scrape: () => Promise<string> = () => freeSpace.measure().then(metricsText);
  const endpoints = endpointsBackend(member, health, scrape, backups);
  const history = new MetricsHistory(metrics, clock, log.named('metrics/metrics-history.ts'));
  const others = otherMembers(member, tls.clientDialer, gatewayFinder(config, transport.http, clock));
  await clients.listen(backend, endpoints, member.requestTimeoutMs, others, history.handle);
  if (config.console !== 'off') history.start();
  usage.start();
  forecast.start();
  events.start();
  suspended.start();
  await setAside.start(log.named('metrics/set-aside-files.ts'));
  activity.start();
  startCheck.start();
  return () => {
    history.stop();
    usage.stop();
    forecast.stop();
    events.stop();
    suspended.stop();
    setAside.stop();
    activity.stop();
    startCheck.stop();
    runtime.stop();
    auditLog?.close();
  };
}
