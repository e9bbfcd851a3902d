import type { CorruptionChecks, Damage, Member, MemberEnd } from '@quorate/member';
import { NodeClock, NodeDisk } from '@quorate/node-ports';
import type { Disk, Failpoints } from '@quorate/ports';
import { etcdVersion, hexId } from '@quorate/protocol';
import { Sharing } from '@quorate/sharing';
import { Activity } from '../activity/activity.ts';
import { activityMethod } from '../activity/activity-method.ts';
import { AuditLog } from '../audit/audit-log.ts';
import { backupMethods } from '../backup/backup-methods.ts';
import { MemberBackups } from '../backup/member-backups.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { Defragmenter } from '../defragmentation/defragmenter.ts';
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
import { runtimeMetrics } from '../metrics/runtime-metrics.ts';
import { scrapeMetrics } from '../metrics/scrape-metrics.ts';
import { sharingMetrics } from '../metrics/sharing-metrics.ts';
import { storageMetrics } from '../metrics/storage-metrics.ts';
import { MemoryWatch } from '../process/memory-watch.ts';
import { memberMemoryBytes } from '../process/process-memory.ts';
import type { RunningServer } from '../process/serve-until-signal.ts';
import { databaseRequests } from '../repair/database-request.ts';
import { restartAfterDamage } from '../repair/restart-after-damage.ts';
import { answerReplaceRequest } from '../replacement/replace-request.ts';
import { MemberTls } from '../tls/member-tls.ts';
import { MemberTracing } from '../tracing/member-tracing.ts';
import { MemberUsage } from '../usage/member-usage.ts';
import { usageMethod } from '../usage/usage-method.ts';
import { autoCompactor } from './auto-compaction.ts';
import { autoDefragmenter } from './auto-defragmentation.ts';
import { CallIdentity } from './backend/call-identity.ts';
import { createEtcdBackend } from './backend/etcd-backend.ts';
import { buildMethod } from './build-method.ts';
import { ClientSide } from './client-side.ts';
import { corruptionChecks } from './corruption-checks.ts';
import { DataFilesWatch } from './data-files-watch.ts';
import { endpointsBackend, versionsOf } from './endpoints.ts';
import { requireFreePorts } from './listen-addresses.ts';
import { MemberServer, stopMsMaxOf } from './member-server.ts';
import { type MemberEnvironment, type OpenedMember, openMember } from './open-member.ts';
import { otherMembers } from './other-members.ts';
import { peerRequests } from './peer-requests.ts';
import { reportExposure } from './report-exposure.ts';
import { reportQuorum } from './report-quorum.ts';
import { reportRenaming, reportRestoredPeerUrl } from './report-renaming.ts';
import { SameOrigin } from './same-origin.ts';
import { supportMethods } from './support-methods.ts';

/**
 * Exit status after the disk failed or an invariant was violated. Service managers should not simply restart the
 * process.
 */
const endedStatus = 1;

/** This file's name in the log. */
const caller = 'compose/start-member.ts';

/** The environment of a member that does not have its own process. */
export interface MemberHost {
  /** The disk for its files; the machine's disk by default. */
  readonly disk?: Disk;
  /** For fault tests; see packages/failpoints/failpoints.md. */
  readonly failpoints?: Failpoints | undefined;
  /** Called when the member cannot continue or was removed. By default, the process ends. */
  readonly onEnd?: (end: MemberEnd) => void;
}

/**
 * Starts a member as configured: opens it, starts its services, and joins the cluster. Resolves as soon as the member
 * can be stopped, even if it is still waiting for a quorum.
 */
export function serveMember(config: ServerConfig, log: RootLogger, host: MemberHost = {}): Promise<RunningServer> {
  return restartAfterDamage({
    serve: (onEnd, damage) => serveOnce(config, log, { ...host, onEnd }, damage),
    onEnd: (server, end) => (host.onEnd ? host.onEnd(end) : endProcess(server, end, log)),
    stopMsMax: stopMsMaxOf(config.electionTimeoutMs),
    logger: log.named('repair/restart-after-damage.ts'),
  });
}

async function serveOnce(
  config: ServerConfig,
  log: RootLogger,
  host: MemberHost,
  damage: Damage | undefined,
): Promise<RunningServer> {
  const { disk, failpoints } = host;
  const clock = new NodeClock();
  const processBytes = memberMemoryBytes(config.memoryLimitBytes, log.named('process/process-memory.ts'));
  const sharing = new Sharing({ clock, processBytes });
  const tls = new MemberTls(config, log);
  const tracing =
    config.tracing && (await MemberTracing.open(config.tracing, clock, log.named('tracing/member-tracing.ts')));
  const clients = new ClientSide(config, tls.clientListener, sharing, log.named('compose/client-side.ts'), failpoints);
  const ended = Promise.withResolvers<MemberEnd>();
  const memory = new MemoryWatch({ sharing, clock, logger: log.named('process/memory-watch.ts') });
  const surroundings = { clock, sharing, log, tls, tracing, disk, failpoints, damage, onEnd: ended.resolve };

  const { listenClientUrls, listenClientHttpUrls, listenMetricsUrls } = config;
  await requireFreePorts([...listenClientUrls, ...listenClientHttpUrls, ...listenMetricsUrls], config.socketReusePort);
  memory.start();
  const opened = await openMember(config, surroundings).finally(() => memory.stop());
  memory.checkKeys(opened.member.state.store.keyCount);
  const stored = opened.member.state.membership.list().find(({ id }) => id === opened.member.id);
  reportRenaming(stored, config, log.named('compose/report-renaming.ts'));
  reportRestoredPeerUrl(stored, config.initialAdvertisePeerUrls, log.named('compose/report-renaming.ts'));
  const corruption = await compareAtStart(config, opened, surroundings);
  const backups = await openBackups(config, opened, surroundings);
  const services = await offerServices(config, opened, clients, surroundings, backups);
  const origin = sameOrigin(opened, surroundings);
  const upkeep = [memory, corruption, origin, ...upkeepOf(config, opened, services.defragmenter, surroundings)];
  if (backups) upkeep.push(backups);

  const { member, peerSide, transport } = opened;
  const ready = Promise.withResolvers<void>();
  let hasFailed = false;
  const server = new MemberServer(member, clients, peerSide, ready.promise, {
    electionMs: config.electionTimeoutMs,
    // A member that has failed may be in the middle of an entry.
    flush: async () => (hasFailed || member.hasFailed ? undefined : backups?.flush()),
    async release() {
      for (const work of upkeep) work.stop();
      services.close();
      tls.close();
      await tracing?.close();
    },
  });
  ended.promise.then(({ kind }) => {
    hasFailed = kind === 'failed';
  });
  ended.promise.then(host.onEnd);
  log.named(caller).info('starting local etcd server', {
    'local-member-id': hexId(member.id),
    'cluster-id': hexId(member.clusterId),
    'local-server-version': etcdVersion,
  });
  reportQuorum(
    {
      localId: member.id,
      members: () => member.state.membership.list(),
      isReachable: (id) => transport.activeSinceMs(id) !== undefined,
      onLeaderLost: (listener) => member.leadership.onLeaderLost(listener),
      initialCluster: config.initialCluster,
    },
    log.named('compose/report-quorum.ts'),
  );
  member.start();
  for (const work of upkeep) work.start();
  peerSide.serve(
    transport,
    {
      ...peerRequests(
        member,
        () => JSON.stringify({ ...versionsOf(member), etcdserver: member.version.offeredVersion }),
        failpoints,
      ),
      ...databaseRequests(config, member),
      replace: (lost, request) => answerReplaceRequest(member, config.autoReplace === true, lost, request),
    },
    config.requestBytesMax,
  );
  void announce(member, origin, clients, log)
    .then(() => reportExposure(config, member.state.auth.isEnabled, log.named('compose/report-exposure.ts')))
    .then(ready.resolve);
  return server;
}

/**
 * Compares this member's data with that of the members already running. If it differs, closes the member again before
 * it serves anyone.
 */
async function compareAtStart(
  config: ServerConfig,
  { member, isRestart, peerSide, transport }: OpenedMember,
  { clock, log }: MemberEnvironment,
): Promise<CorruptionChecks> {
  const corruption = corruptionChecks(config, member, clock, transport, log.named('member/corruption.ts'));
  if (!isRestart || !config.featureGates.InitialCorruptCheck) return corruption;
  try {
    await corruption.compareWithPeers();
    return corruption;
  } catch (error) {
    await member.stop();
    await peerSide.close();
    throw error;
  }
}

function sameOrigin({ member, transport }: OpenedMember, { clock, onEnd }: MemberEnvironment): SameOrigin {
  return new SameOrigin({
    clock,
    memberId: member.id,
    fingerprint: transport.identity.fingerprint,
    fingerprintOf: (id) => transport.fingerprintOf(id),
    voterIds: () => member.state.membership.voters().map(({ id }) => id),
    onRefused: (error) => onEnd({ kind: 'failed', error }),
  });
}

function openBackups(
  { backup: settings, dataDir }: ServerConfig,
  { member, transport }: OpenedMember,
  { clock, log }: MemberEnvironment,
): Promise<MemberBackups> | undefined {
  const isReachable = (id: bigint) => transport.activeSinceMs(id) !== undefined;
  return settings && MemberBackups.open({ settings, dataDir, member, isReachable, clock, log });
}

interface OfferedServices {
  readonly defragmenter: Defragmenter;
  close(): void;
}

/** Creates the client services and binds the client ports. Requests are not answered until the member is ready. */
async function offerServices(
  config: ServerConfig,
  { member, transport }: OpenedMember,
  clients: ClientSide,
  { clock, sharing, log, tls, tracing }: MemberEnvironment,
  backups: MemberBackups | undefined,
): Promise<OfferedServices> {
  const quotaBytes = config.quotaBackendBytes ?? Number.POSITIVE_INFINITY;
  const auditLog =
    config.auditLog &&
    new AuditLog(new RotatingFile(config.auditLog.path, config.auditLog.rotation), log.named('audit/audit-log.ts'));
  const defragmenter = new Defragmenter(member, {
    clock,
    logger: log.named('defragmentation/defragmenter.ts'),
    databasePath: `${config.dataDir}/member/snap/db`,
    ...(config.featureGates.StopGRPCServiceOnDefrag
      ? { onDefragmenting: (isUnderWay) => clients.health.setServing(!isUnderWay) }
      : {}),
  });
  const activity = new Activity(clock);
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
    activityMethod(activity, { name: config.name, member, backend, identity, auditLog }),
    buildMethod(backend),
    usageMethod(usage, member, backend, identity),
    ...supportMethods(backend, { config, member, identity, tls, log }),
    ...(backups ? backupMethods(backups, backend) : []),
  ]);
  const health = new HealthCounts();
  const runtime = runtimeMetrics();
  const metrics = [
    memberMetrics(member, { quotaBytes, featureGates: config.featureGates }),
    storageMetrics(member),
    peerMetrics(transport),
    clientMetrics(services, config.metrics === 'extensive'),
    healthMetrics(health),
    certificateMetrics(() => tls.certificates(), config.metricsNames === true),
    sharingMetrics(sharing),
    prefixQuotaMetrics(member.prefixQuotas, config.metricsNames === true),
    ...(config.metricsNames ? [nameMetrics(activity, () => usage.topPrefixes())] : []),
    logMetrics(log, auditLog),
    ...(backups ? [backupMetrics(backups)] : []),
    ...runtime.groups,
    absentMetrics(),
  ];
  const endpoints = endpointsBackend(member, health, scrapeMetrics(metrics), backups);
  const history = new MetricsHistory(metrics, clock);
  const others = otherMembers(member, tls.clientDialer);
  await clients.listen(backend, endpoints, member.requestTimeoutMs, others, history.handle);
  if (config.console !== 'off') history.start();
  usage.start();
  activity.start();
  return {
    defragmenter,
    close() {
      history.stop();
      usage.stop();
      activity.stop();
      runtime.stop();
      auditLog?.close();
    },
  };
}

/** The regular background tasks of a member. */
interface Upkeep {
  start(): void;
  stop(): void;
}

function upkeepOf(
  config: ServerConfig,
  { member, transport }: OpenedMember,
  defragmenter: Defragmenter,
  { clock, log, disk = new NodeDisk(), onEnd }: MemberEnvironment,
): Upkeep[] {
  const compactor = autoCompactor(config, member, clock, log.named('compaction/auto-compactor.ts'));
  const autoDefragmentation = autoDefragmenter(config, {
    member,
    defragmenter,
    clock,
    logger: log.named('defragmentation/auto-defragmenter.ts'),
    isReachable: (id) => transport.activeSinceMs(id) !== undefined,
  });
  const onMissing = (error: Error) => onEnd({ kind: 'failed', error });
  const files = new DataFilesWatch({ clock, disk, dataDir: config.dataDir, walDir: config.walDir, onMissing });
  return [compactor, autoDefragmentation, files].filter((work) => work !== undefined);
}

/** Serves clients once the member has published itself, which requires a quorum, and the cluster has a version. */
async function announce(member: Member, origin: SameOrigin, clients: ClientSide, log: RootLogger): Promise<void> {
  // A member that was removed or stopped while waiting never serves clients.
  if (!(await member.publish())) return new Promise(() => {});
  await member.version.decided();
  if (!origin.confirm()) return new Promise(() => {});
  log.named(caller).info('ready to serve client requests');
  clients.serve();
}

/** Logs why the member ended, and ends the process. After a failure, the files are left as they are. */
function endProcess(server: RunningServer, end: MemberEnd, log: RootLogger): void {
  if (end.kind === 'removed') {
    log.named(caller).warn('the member has been permanently removed from the cluster; stopping', {
      'what-to-do':
        'to let it join again, run "member add", then start it with an empty data directory and --initial-cluster-state=existing',
    });
    void server.stop().finally(() => process.exit(0));
    return;
  }
  log.fatal(caller, 'the member stopped because of an error', {
    error: end.error instanceof Error ? end.error.message : String(end.error),
    stacktrace: end.error instanceof Error ? end.error.stack : undefined,
  });
  process.exit(endedStatus);
}
