import {
  announcedEntryKinds,
  type Damage,
  Member,
  type MemberBootstrap,
  type MemberEnd,
  MemberMeasures,
  type MemberOptions,
} from '@quorate/member';
import { NodeDisk, NodeRandom } from '@quorate/node-ports';
import { HttpPeerTransport, PeerHttp, type PeerIdentity } from '@quorate/peer';
import type { Clock, Disk, Failpoints } from '@quorate/ports';
import { clusterVersionMin, etcdVersion } from '@quorate/protocol';
import { limits, type Sharing } from '@quorate/sharing';
import { hasWal } from '@quorate/wal';
import { authOptions } from '../auth/token-settings.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { defragmentAtStart } from '../defragmentation/defragment-at-start.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { repairOptions, scrubBytesPerSecond } from '../repair/repair-options.ts';
import { openWithAutoReplace } from '../replacement/auto-replace.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import type { MemberTracing } from '../tracing/member-tracing.ts';
import { bootstrapOf, bootstrapOfRestart } from './bootstrap.ts';
import { peerLocalAddress } from './peer-local-address.ts';
import { PeerSide } from './peer-side.ts';
import { remoteMembers } from './remote-members.ts';
import { reportStart } from './report-start.ts';

/** The environment that a member runs in. */
export interface MemberEnvironment {
  readonly clock: Clock;
  /** How the member's clients and upkeep share time and memory. */
  readonly sharing: Sharing;
  readonly log: RootLogger;
  readonly tls: MemberTls;
  readonly tracing: MemberTracing | undefined;
  /** The disk for its files; the machine's disk by default. */
  readonly disk?: Disk | undefined;
  readonly failpoints?: Failpoints | undefined;
  /** Why the member is opened again. */
  readonly damage?: Damage | undefined;
  /** Called when the member cannot continue or was removed. */
  readonly onEnd: (end: MemberEnd) => void;
}

/** A member whose files are open, but which is not running yet. */
export interface OpenedMember {
  readonly member: Member;
  /** Whether the member has run before. */
  readonly isRestart: boolean;
  /** Its connections to the others. */
  readonly transport: HttpPeerTransport;
  /** Its peer port, which is already bound. */
  readonly peerSide: PeerSide;
  readonly http: PeerHttp;
}

/** Binds the peer port, determines which cluster the member belongs to, and opens its files. */
export async function openMember(config: ServerConfig, surroundings: MemberEnvironment): Promise<OpenedMember> {
  const peerSide = new PeerSide(surroundings.log.named('compose/peer-side.ts'), surroundings.sharing);
  try {
    return await openBehind(peerSide, config, surroundings);
  } catch (error) {
    await peerSide.close();
    throw error;
  }
}

async function openBehind(
  peerSide: PeerSide,
  config: ServerConfig,
  surroundings: MemberEnvironment,
): Promise<OpenedMember> {
  const { clock, sharing, log, tls, tracing, failpoints, onEnd, disk = new NodeDisk() } = surroundings;
  const logger = log.named('compose/open-member.ts');
  let isRestart = await hasWal(disk, config.walDir);
  reportStart(config, isRestart, logger);
  await peerSide.listen(config.listenPeerUrls, tls.peerListener, config.socketReusePort);
  const { peerDialer } = tls;
  const http = new PeerHttp({
    clock,
    localAddress: peerLocalAddress(config, log.named('compose/peer-local-address.ts')),
    ...(peerDialer ? { tls: () => peerDialer.options() } : {}),
  });
  let transport: HttpPeerTransport | undefined;
  const measures = new MemberMeasures();
  const options: Omit<MemberOptions, 'bootstrap'> = {
    ...memberSettings(config),
    clock,
    disk,
    measures,
    databaseCacheBytes: sharing.bytesMax(limits.pageCache),
    random: new NodeRandom(),
    logger: log.named('member/member.ts'),
    createTransport: (identity) => {
      transport = createPeerTransport(identity, config, { clock, http, log, failpoints });
      return tracing?.transport(transport) ?? transport;
    },
    remote: remoteMembers(http, () => transport?.peerCount ?? 1),
    repair: repairOptions(config, { http, tls: tls.clientDialer, damage: surroundings.damage }),
    scrubBytesPerSecond,
    auth: await authOptions(config, log.named('auth/auth-options.ts')),
    ...(tracing ? { wrapLog: tracing.log(measures) } : {}),
    ...(failpoints ? { failpoints } : {}),
  };
  const open = (bootstrap: MemberBootstrap | undefined) => {
    isRestart = bootstrap === undefined;
    return Member.open({ ...options, sharing, bootstrap: bootstrap ?? bootstrapOfRestart(config, logger) }, onEnd);
  };
  const member =
    config.autoReplace && !config.forceNewCluster
      ? await openWithAutoReplace(config, { clock, disk, logger, http, peerSide }, open)
      : await open(isRestart ? undefined : await bootstrapOf(config, http, logger));
  await defragmentAtStart(member, config, clock, log.named('defragmentation/defragment-at-start.ts'));
  if (!transport) throw new Error('the member did not create its transport');
  return { member, isRestart, transport, peerSide, http };
}

/** The member's settings from the flags. */
function memberSettings(config: ServerConfig) {
  return {
    name: config.name,
    clientUrls: config.advertiseClientUrls.map((url) => url.text),
    dataDirectory: config.dataDir,
    walDirectory: config.walDir,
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
    holdsClusterVersion: config.holdClusterVersion === true,
    prioritisesLeaseRevoke: config.featureGates.PriorityRequest,
  };
}

function createPeerTransport(
  ids: Pick<PeerIdentity, 'memberId' | 'clusterId' | 'fingerprint'>,
  config: ServerConfig,
  {
    clock,
    http,
    log,
    failpoints,
  }: Pick<MemberEnvironment, 'clock' | 'log' | 'failpoints'> & { readonly http: PeerHttp },
): HttpPeerTransport {
  return new HttpPeerTransport({
    identity: {
      ...ids,
      serverVersion: etcdVersion,
      minClusterVersion: clusterVersionMin,
      peerUrls: config.initialAdvertisePeerUrls.map((url) => url.text),
      entryKinds: announcedEntryKinds,
    },
    clock,
    http,
    readTimeoutMs: config.raftReadTimeoutMs,
    writeTimeoutMs: config.raftWriteTimeoutMs,
    logger: log.named('peer/transport.ts'),
    ...(failpoints ? { failpoints } : {}),
  });
}
