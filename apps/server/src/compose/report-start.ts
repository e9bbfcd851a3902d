import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { formatGoDuration } from '@quorate/go-text';
import type { LogFields, Logger } from '@quorate/ports';
import { etcdVersion } from '@quorate/protocol/conventions';
import { urlTexts } from '../config/etcd-url.ts';
import { formatInitialCluster } from '../config/initial-cluster.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { platformNames, quorateCommit, quorateVersion } from '../version.ts';

/** Logs the configuration in effect. */
export function reportStart(config: ServerConfig, isRestart: boolean, logger: Logger): void {
  logger.info('starting an etcd server', startFields(config, isRestart));
  if (isRestart && config.discovery?.by === 'service') {
    const fields = { 'wal-dir': config.walDir };
    logger.warn('discovery token is ignored since cluster already initialized; valid logs are found', fields);
  }
}

/** The fields of the log line `starting an etcd server`: the configuration in effect, under etcd's names. */
export function startFields(config: ServerConfig, memberInitialized: boolean): LogFields {
  const { os, architecture } = platformNames();
  const { autoCompaction } = config;
  return {
    'etcd-version': etcdVersion,
    'quorate-version': quorateVersion(),
    'git-sha': quorateCommit(),
    'go-version': `node-${process.version}`,
    'go-os': os,
    'go-arch': architecture,
    'max-cpu-available': availableParallelism(),
    'member-initialized': memberInitialized,
    name: config.name,
    'data-dir': config.dataDir,
    'wal-dir': config.dedicatedWalDir,
    'wal-dir-dedicated': config.dedicatedWalDir,
    'member-dir': join(config.dataDir, 'member'),
    'force-new-cluster': config.forceNewCluster,
    'heartbeat-interval': formatGoDuration(config.heartbeatIntervalMs),
    'election-timeout': formatGoDuration(config.electionTimeoutMs),
    'initial-election-tick-advance': config.initialElectionTickAdvance,
    'snapshot-count': config.snapshotCount,
    'max-wals': config.walFilesMax,
    'max-snapshots': config.snapshotFilesMax,
    'snapshot-catchup-entries': config.snapshotCatchupEntries,
    'initial-advertise-peer-urls': urlTexts(config.initialAdvertisePeerUrls),
    'listen-peer-urls': urlTexts(config.listenPeerUrls),
    'advertise-client-urls': urlTexts(config.advertiseClientUrls),
    'listen-client-urls': urlTexts(config.listenClientUrls),
    'listen-client-http-urls': urlTexts(config.listenClientHttpUrls),
    'listen-metrics-urls': urlTexts(config.listenMetricsUrls),
    cors: [...(config.corsOrigins ?? ['*'])],
    'host-whitelist': [...(config.hostWhitelist ?? ['*'])],
    'initial-cluster': formatInitialCluster(config.initialCluster),
    'initial-cluster-state': config.initialClusterState,
    'initial-cluster-token': '…',
    'quota-backend-bytes': config.quotaBackendBytes ?? -1,
    'max-request-bytes': config.requestBytesMax,
    'max-concurrent-streams': config.concurrentStreamsMax,
    'pre-vote': config.preVote,
    'strict-reconfig-check': config.strictReconfigCheck,
    'feature-gates': Object.entries(config.featureGates)
      .map(([name, open]) => `${name}=${open}`)
      .join(','),
    'initial-corrupt-check': config.featureGates.InitialCorruptCheck,
    'corrupt-check-time-interval': formatGoDuration(config.corruptCheckTimeMs),
    'compact-check-time-interval': formatGoDuration(config.compactHashCheckTimeMs),
    'auto-compaction-mode': autoCompaction.mode === 'revision' ? 'revision' : 'periodic',
    'auto-compaction-retention': retentionText(config),
    ...discoveryFields(config),
    'downgrade-check-interval': formatGoDuration(config.downgradeCheckTimeMs),
    'max-learners': config.learnersMax,
    // The v2 store is gone; this is the level that etcd enforces, whatever `--v2-deprecation` says.
    'v2-deprecation': 'write-only',
  };
}

/** Passwords are omitted, and so is the token: whoever has it can register as a founder. */
function discoveryFields({ discovery }: ServerConfig): LogFields {
  if (discovery?.by === 'dns') {
    return { 'discovery-srv': discovery.domain, 'discovery-srv-name': discovery.serviceName };
  }
  const service = discovery?.service;
  return {
    'discovery-token': service === undefined ? '' : '…',
    'discovery-endpoints': service?.endpoints.join(',') ?? '',
    ...(service && {
      'discovery-dial-timeout': formatGoDuration(service.dialTimeoutMs),
      'discovery-request-timeout': formatGoDuration(service.requestTimeoutMs),
      'discovery-keepalive-time': formatGoDuration(service.keepaliveTimeMs),
      'discovery-keepalive-timeout': formatGoDuration(service.keepaliveTimeoutMs),
      'discovery-insecure-transport': service.insecureTransport,
      'discovery-insecure-skip-tls-verify': service.insecureSkipTlsVerify,
      'discovery-cert': service.certFile,
      'discovery-key': service.keyFile,
      'discovery-cacert': service.trustedCaFile,
      'discovery-user': service.username,
    }),
  };
}

function retentionText({ autoCompaction }: ServerConfig): string {
  switch (autoCompaction.mode) {
    case 'off':
      return '0s';
    case 'periodic':
      return formatGoDuration(autoCompaction.retentionMs);
    case 'revision':
      return String(autoCompaction.retentionRevisions);
  }
}
