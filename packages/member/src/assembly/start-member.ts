import { unlessAborted } from '@quorate/ports';
import { RequestError } from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { dataLayout } from '../boot/data-layout.ts';
import { membersTimeoutMs, viewOf } from '../boot/join/bootstrap.ts';
import { RecoveryState } from '../boot/recovery-state.ts';
import { damageIn } from '../state/database-damage.ts';
import { OriginCheck } from '../tasks/before-serving/origin-check.ts';
import { requireNoOwnBackups } from '../tasks/before-serving/own-backups.ts';
import { PeerUrlUpdate } from '../tasks/before-serving/peer-url-update.ts';
import { storeAdvertisedPeerUrls } from '../tasks/before-serving/restored-peer-url.ts';
import { autoCompactor } from '../tasks/compaction/auto-compaction.ts';
import { hashMsMin } from '../tasks/comparison/comparison.ts';
import { CorruptionChecks } from '../tasks/comparison/corruption-checks.ts';
import { AutoDefragmenter } from '../tasks/defragmentation/auto-defragmenter.ts';
import { Defragmenter } from '../tasks/defragmentation/defragmenter.ts';
import { MemberBackups } from '../tasks/member-backups.ts';
import { dataFilesWatch } from '../tasks/repair/data-files-watch.ts';
import type { Machine } from './machine.ts';
import type { Member } from './member.ts';
import type { MemberSettings } from './member-settings.ts';
import { type OpenedMember, openMember, repairs, type Start } from './open-member.ts';
import { stopMember } from './stop-member.ts';

/** Time for a member to hash a range of revisions, in milliseconds. One that hangs delays each round by this much. */
const rangeTimeoutMs = 10_000;

export interface StartedMember extends Pick<OpenedMember, 'ended'> {
  /** Resolves when clients are served, which requires a quorum. */
  readonly ready: Promise<void>;
  /** Whether it has founded a cluster, and has never caught up with a leader. */
  isUnused(): boolean;
  /** Transfers leadership, finishes pending requests and closes everything. */
  stop(): Promise<void>;
}

/** One start of a member. `cause` is why it has ended before. If it rejects, it leaves nothing open. */
export async function startMember(
  given: MemberSettings,
  machine: Machine,
  cause: Start['cause'],
  signal: AbortSignal,
): Promise<StartedMember> {
  const settings = await withForceOnce(given, machine);
  const sharing = new Sharing({ clock: machine.clock, processBytes: machine.memoryBytes });
  const network = await machine.openNetwork(sharing);
  const start = { settings, machine, network, sharing, cause, signal };
  let opened: OpenedMember | undefined;
  try {
    opened = await openMember(start);
    const { databaseNotes } = opened.member;
    const hadForceFlag = given.forceNewCluster || undefined;
    if (hadForceFlag !== databaseNotes.notes.hadForceFlag) await databaseNotes.note({ hadForceFlag });
    return await startOpened(start, opened);
  } catch (caught) {
    // The first error says what is wrong. A member that has failed refuses the requests of its own start too.
    const end = opened?.member.hasFailed && caught instanceof RequestError ? await opened.ended : undefined;
    const error = end && 'error' in end ? end.error : caught;
    await (opened ? stopMember(opened.member, network).catch(() => {}) : network.close());
    signal.throwIfAborted();
    // Pages may go bad after they were opened, and the initial corruption check reads them again.
    const found = opened && !cause && repairs(settings) ? damageIn(error) : undefined;
    if (found) return startMember(given, machine, found, signal);
    throw error;
  }
}

/** A flag that was left in a manifest must not split the cluster that has grown since. */
async function withForceOnce(settings: MemberSettings, { disk, clock, log }: Machine): Promise<MemberSettings> {
  if (!settings.forceNewCluster) return settings;
  const logger = log.named('assembly/start-member.ts');
  const layout = dataLayout(settings.dataDirectory, settings.walDirectory);
  const { notes } = await new RecoveryState({ disk, clock, logger }, layout).load();
  if (!notes.hadForceFlag) return settings;
  logger.warn('ignoring --force-new-cluster, because the last start had it too', {
    'what-to-do': 'remove the flag; to force a new cluster again, first start once without it',
  });
  return { ...settings, forceNewCluster: false };
}

async function startOpened(start: Start, opened: OpenedMember): Promise<StartedMember> {
  const { settings, machine, network, signal } = start;
  const { clock, random, disk, log } = machine;
  const { member, ended, isReachable } = opened;
  const { isRestart, lifecycle } = member;
  const layout = dataLayout(settings.dataDirectory, settings.walDirectory);
  const { dataDirectory: dataDir, databasePath } = layout;
  const { fail } = lifecycle;

  const origin = new OriginCheck({
    member,
    settings,
    isForced: settings.forceNewCluster === true && isRestart,
    clock,
    logger: log.named('before-serving/origin-check.ts'),
    peers: network.peers,
    callers: network.callers,
    hashOf: (urls, revision, timeoutMs) => network.peers.hashOf(urls, askerOf(opened), revision, timeoutMs),
  });
  await unlessAborted(origin.admit(), signal);
  const isElsewhere = async (id: bigint, urls: readonly string[]) =>
    isReachable(id) && !(await network.peers.view(urls, membersTimeoutMs).catch(() => false));
  const logger = log.named('before-serving/peer-url-update.ts');
  const urlUpdate = await PeerUrlUpdate.open({ settings, member, clock, isElsewhere, logger });
  const defragmenting = { clock, databasePath, logger: log.named('defragmentation/defragmenter.ts') };
  const [{ sizeBytes }, { startDefragBytes }] = [member.state, settings];
  if (startDefragBytes) await new Defragmenter(member, defragmenting).defragmentIfItFrees(startDefragBytes);
  const corruption = corruptionChecks(start, opened);
  if (isRestart && settings.initialCorruptCheck && !urlUpdate?.isUnderWay)
    await unlessAborted(corruption.compareWithPeers(member.state.sizeBytes !== sizeBytes), signal);
  const backups =
    settings.backup &&
    new MemberBackups({
      clock,
      disk,
      random,
      log,
      settings: settings.backup,
      storage: await machine.openBackupStorage(settings.backup, member),
      dataDir,
      member,
      isReachable,
      confirmKeys: (revision) => corruption.confirmKeys(revision),
      targetOf: (urls, probe, timeoutMs) => network.peers.backupTarget(urls, probe, timeoutMs),
      stampsOf: (urls, timeoutMs) => network.peers.stamps(urls, timeoutMs),
    });
  if (backups) await unlessAborted(requireNoOwnBackups({ member, settings, backups, clock, log }), signal);
  const onDefragmenting = (isUnderWay: boolean) => network.onDefragmenting?.(isUnderWay);
  const defragmenter = new Defragmenter(member, { ...defragmenting, onDefragmenting });
  await network.listen({ member, defragmenter, backups });

  member.start({
    corruption,
    backups,
    origin,
    urlUpdate,
    autoCompactor: autoCompactor(settings, member, clock, log.named('compaction/auto-compactor.ts')),
    autoDefragmenter: new AutoDefragmenter({
      ratio: settings.autoDefragRatio ?? 0,
      gainBytesMin: settings.autoDefragGainBytesMin,
      quotaBytes: settings.quotaBytes,
      member,
      defragmenter,
      isReachable,
      clock,
      logger: log.named('defragmentation/auto-defragmenter.ts'),
      freeBytes: () => machine.freeBytes(dataDir),
    }),
    dataFiles: dataFilesWatch(clock, disk, layout, () => member.state.isReplacing, fail),
  });
  network.servePeers(member, backups);

  const ready = mayServe(member, urlUpdate, origin)
    .then((may) => may && storeAdvertisedPeerUrls(member, settings.peerUrls, logger).then(() => true))
    .catch(fail)
    // A member that has ended or was stopped while waiting never serves clients.
    .then((may) => (may && lifecycle.advance('serving') ? network.serveClients(member) : new Promise<void>(() => {})));
  const flush = () => urlUpdate?.isUnderWay || backups?.flush();
  let stopped: Promise<void> | undefined;
  const isUnused = () => member.beganEmpty && member.databaseNotes.log.isNew === true;
  return { ready, ended, isUnused, stop: () => (stopped ??= stopMember(member, network, flush)) };
}

/** Members of another origin refuse a request for a hash. */
function askerOf({ member, fingerprint }: OpenedMember) {
  return { clusterId: member.clusterId, fingerprint, origin: member.gate.shown };
}

function corruptionChecks({ settings, machine, network }: Start, opened: OpenedMember): CorruptionChecks {
  const { member, isReachable, runsQuorate, runsEtcd } = opened;
  const { corruptCheckMs, compactHashCheckMs } = settings;
  const logger = machine.log.named('comparison/corruption-checks.ts');
  const { etcd } = network.peers;
  return new CorruptionChecks(member, {
    clock: machine.clock,
    logger,
    hashOf: (urls, revision, timeoutMs = hashMsMin) => network.peers.hashOf(urls, askerOf(opened), revision, timeoutMs),
    etcd: etcd && { runsEtcd: etcd.runsEtcd, openKeys: (urls) => etcd.openKeys(urls, member.clusterId) },
    includesEtcd: etcd && (() => member.state.membership.list().some(({ id }) => runsEtcd(id))),
    responds: (urls) =>
      network.peers.view(urls, hashMsMin).then(
        (view) => view !== 'founding',
        () => false,
      ),
    ranges: {
      canRespond: (id) => isReachable(id) && runsQuorate(id),
      hashOf: (urls, question, timeoutMs = rangeTimeoutMs) =>
        network.peers.hashOf(urls, askerOf(opened), question, timeoutMs),
    },
    states: {
      logger,
      isReachable,
      viewOf: (urls) => viewOf(network.peers, urls, hashMsMin),
      catchUp: (urls) => network.peers.catchUp(urls, hashMsMin),
    },
    repairsDivergence: settings.autoReplace === true && repairs(settings),
    ...(corruptCheckMs ? { periodicMs: corruptCheckMs } : {}),
    ...(compactHashCheckMs === undefined ? {} : { compactionMs: compactHashCheckMs }),
  });
}

/** Resolves once the member has published itself, which requires a quorum, and the cluster has a version. */
async function mayServe(member: Member, urlUpdate: PeerUrlUpdate | undefined, origin: OriginCheck) {
  if (!(await member.publish())) return false;
  if (urlUpdate && !(await urlUpdate.store())) return false;
  await member.version.decided();
  return origin.confirm();
}
