import type { InitialCluster, MemberBootstrap, MemberSettings } from '@quorate/member';
import { clusterMember } from '@quorate/snapshot';
import { urlTexts } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { foundingCluster } from '../identity/member-id.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { startSteps } from '../start-check/start-steps.ts';

/** Time between two checkpoints of a lease, in seconds, as in etcd. */
const leaseCheckpointSeconds = 300;

/** The member's settings from the flags. Rejects if the keys for tokens cannot be read. */
export async function memberSettings(config: ServerConfig, log: RootLogger): Promise<MemberSettings> {
  const { featureGates } = config;
  return {
    name: config.name,
    clientUrls: urlTexts(config.advertiseClientUrls),
    peerUrls: urlTexts(config.initialAdvertisePeerUrls),
    initialCluster: initialClusterOf(config),
    auth: await startSteps.tokens.take(config, log),
    dataDirectory: config.dataDir,
    walDirectory: config.dedicatedWalDir.replace(/(?<=.)\/+$/, ''),
    forceNewCluster: config.forceNewCluster,
    heartbeatMs: config.heartbeatIntervalMs,
    electionMs: config.electionTimeoutMs,
    preVote: config.preVote,
    leaderPriority: config.leaderPriority ?? 0,
    electionTickAdvance: config.initialElectionTickAdvance,
    requestBytesMax: config.requestBytesMax,
    quotaBytes: config.quotaBackendBytes ?? Number.POSITIVE_INFINITY,
    prefixQuotas: config.prefixQuotas ?? [],
    snapshotEntries: config.snapshotCount,
    catchUpEntries: config.snapshotCatchupEntries,
    walSegmentsMax: config.walFilesMax,
    snapshotFilesMax: config.snapshotFilesMax,
    learnersMax: config.learnersMax,
    strictReconfigCheck: config.strictReconfigCheck,
    warningApplyMs: config.warningApplyDurationMs,
    compactionBatchMax: config.compactionBatchLimit,
    compactionPauseMs: config.compactionSleepIntervalMs,
    batchIntervalMs: config.backendBatchIntervalMs,
    batchOperationsMax: config.backendBatchLimit,
    unsafeNoFsync: config.unsafeNoFsync,
    downgradeCheckMs: config.downgradeCheckTimeMs,
    holdsClusterVersion: config.holdClusterVersion,
    prioritisesLeaseRevoke: featureGates.PriorityRequest,
    ...(featureGates.LeaseCheckpoint && { leaseCheckpointSeconds }),
    autoRepair: config.autoRepair,
    autoReplace: config.autoReplace,
    updatesPeerUrls: config.updatePeerUrls,
    lostMemberIds: config.lostMemberIds,
    initialCorruptCheck: featureGates.InitialCorruptCheck,
    corruptCheckMs: config.corruptCheckTimeMs,
    compactHashCheckMs: featureGates.CompactHashCheck ? config.compactHashCheckTimeMs : undefined,
    autoCompaction: config.autoCompaction,
    autoDefragRatio: config.autoDefragRatio,
    startDefragBytes: config.bootstrapDefragThresholdMegabytes * 1024 ** 2,
    backup: config.backup,
  };
}

export function initialClusterOf(config: ServerConfig): InitialCluster {
  const members = new Map([...config.initialCluster].map(([name, urls]) => [name, urlTexts(urls)]));
  return { members, founding: config.initialClusterState === 'new' ? founding(config) : undefined };
}

function founding(config: ServerConfig): MemberBootstrap | undefined {
  if (!config.initialCluster.has(config.name)) return undefined;
  const { clusterId, members } = foundingCluster(config.initialCluster, config.initialClusterToken);
  const self = members.find(({ name }) => name === config.name);
  return self && { state: 'new', memberId: self.id, clusterId, members: members.map((each) => clusterMember(each)) };
}
