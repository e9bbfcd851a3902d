import { RequestError } from '@quorate/protocol';
import { unlessAborted } from '@quorate/protocol/internal';
import { Sharing } from '@quorate/sharing';
import { dataLayout } from '../boot/data-layout.ts';
import { membersTimeoutMs, viewOf } from '../boot/join/bootstrap.ts';
import { hashesRanges } from '../replica/version/entry-support.ts';
import { damageIn } from '../state/database-damage.ts';
import { PeerUrlUpdate } from '../tasks/before-serving/peer-url-update.ts';
import { storeAdvertisedPeerUrls } from '../tasks/before-serving/restored-peer-url.ts';
import { SameOrigin } from '../tasks/before-serving/same-origin.ts';
import { SecondCluster } from '../tasks/before-serving/second-cluster.ts';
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
  settings: MemberSettings,
  machine: Machine,
  cause: Start['cause'],
  signal: AbortSignal,
): Promise<StartedMember> {
  const sharing = new Sharing({ clock: machine.clock, processBytes: machine.memoryBytes });
  const network = await machine.openNetwork(sharing);
  const start = { settings, machine, network, sharing, cause, signal };
  let opened: OpenedMember | undefined;
  try {
    opened = await openMember(start);
    return await startOpened(start, opened);
  } catch (caught) {
    // The first error says what is wrong. A member that has failed refuses the requests of its own start too.
    const end = opened?.member.hasFailed && caught instanceof RequestError ? await opened.ended : undefined;
    const error = end && 'error' in end ? end.error : caught;
    await (opened ? stopMember(opened.member, network).catch(() => {}) : network.close());
    signal.throwIfAborted();
    // Pages may go bad after they were opened, and the initial corruption check reads them again.
    const found = opened && !cause && repairs(settings) ? damageIn(error) : undefined;
    if (found) return startMember(settings, machine, found, signal);
    throw error;
  }
}

async function startOpened(start: Start, opened: OpenedMember): Promise<StartedMember> {
  const { settings, machine, network, signal } = start;
  const { clock, random, disk, log } = machine;
  const { member, ended, isReachable, fingerprint } = opened;
  const { isRestart, lifecycle } = member;
  const layout = dataLayout(settings.dataDirectory, settings.walDirectory);
  const { dataDirectory: dataDir, databasePath } = layout;
  const { fail } = lifecycle;

  const second = new SecondCluster({ ...opened, clock, peers: network.peers, dataDirectory: dataDir, onFound: fail });
  await second.admit(settings.forceNewCluster === true);
  network.onStranger?.((id, urls) => second.calledBy(id, urls));
  const isElsewhere = async (id: bigint, urls: readonly string[]) =>
    isReachable(id) && !(await network.peers.view(urls, membersTimeoutMs).catch(() => false));
  const logger = log.named('assembly/peer-url-update.ts');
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
      milestonesOf: (urls, timeoutMs) => network.peers.milestones(urls, timeoutMs),
    });
  const onDefragmenting = (isUnderWay: boolean) => network.onDefragmenting?.(isUnderWay);
  const defragmenter = new Defragmenter(member, { ...defragmenting, onDefragmenting });
  await network.listen({ member, defragmenter, backups });

  const origin = new SameOrigin({
    clock,
    memberId: member.id,
    fingerprint,
    fingerprintOf: (id) => network.fingerprintOf(id),
    async ask(id, timeoutMs) {
      const view = await viewOf(network.peers, member.state.membership.get(id)?.peerUrls ?? [], timeoutMs);
      return view.clusterId === member.clusterId ? view.fingerprint : undefined;
    },
    voterIds: () => member.state.membership.voters().map(({ id }) => id),
    onRefused: fail,
  });
  // These ask the others at their stored URLs.
  lifecycle.runTasks(urlUpdate?.isUnderWay ? 'serving' : 'started', { corruption, backups });
  lifecycle.runTasks('started', {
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
  member.start();
  network.servePeers(member, backups);

  const ready = mayServe(member, second, urlUpdate, origin)
    .then((may) => may && storeAdvertisedPeerUrls(member, settings.peerUrls, logger).then(() => true))
    .catch(fail)
    // A member that has ended or was stopped while waiting never serves clients.
    .then((may) => (may && lifecycle.advance('serving') ? network.serveClients(member) : new Promise<void>(() => {})));
  const flush = () => urlUpdate?.isUnderWay || backups?.flush();
  let stopped: Promise<void> | undefined;
  const isUnused = () => member.beganEmpty && member.databaseNotes.log.isNew === true;
  return { ready, ended, isUnused, stop: () => (stopped ??= stopMember(member, network, flush)) };
}

function corruptionChecks(
  { settings, machine, network }: Start,
  { member, fingerprint, isReachable, announces, runsEtcd }: OpenedMember,
): CorruptionChecks {
  const { corruptCheckMs, compactHashCheckMs } = settings;
  const asker = { clusterId: member.clusterId, fingerprint };
  const logger = machine.log.named('member/corruption.ts');
  const { etcd } = network.peers;
  return new CorruptionChecks(member, {
    clock: machine.clock,
    logger,
    hashOf: (urls, revision, timeoutMs = hashMsMin) => network.peers.hashOf(urls, asker, revision, timeoutMs),
    etcd: etcd && { runsEtcd: etcd.runsEtcd, openKeys: (urls) => etcd.openKeys(urls, member.clusterId) },
    includesEtcd: etcd && (() => member.state.membership.list().some(({ id }) => runsEtcd(id))),
    responds: (urls) =>
      network.peers.view(urls, hashMsMin).then(
        (view) => view !== 'founding',
        () => false,
      ),
    ranges: {
      canAnswer: (id) => isReachable(id) && announces(id, hashesRanges),
      hashOf: (urls, question, timeoutMs = rangeTimeoutMs) => network.peers.hashOf(urls, asker, question, timeoutMs),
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
async function mayServe(
  member: Member,
  second: SecondCluster,
  urlUpdate: PeerUrlUpdate | undefined,
  origin: SameOrigin,
) {
  if (!(await member.publish())) return false;
  if (urlUpdate && !(await urlUpdate.store())) return false;
  await member.version.decided();
  return (await second.confirm()) && origin.confirm();
}
