import { shellCommand, shellWord } from '@quorate/go-text';
import { unlessAborted } from '@quorate/ports';
import { patientHashMs } from '@quorate/protocol/conventions';
import { limits, type Sharing } from '@quorate/scheduler';
import { dataLayout } from '../boot/data-layout.ts';
import { membersTimeoutMs, urlsOf, viewOf } from '../boot/join/bootstrap.ts';
import type { Joiner, MemberBootstrap } from '../boot/join/joiner.ts';
import { RunsEtcdError } from '../boot/repair/choose-donors.ts';
import type { RepairOptions } from '../boot/repair/repair-options.ts';
import type { MemberEnd } from '../replica/lifecycle.ts';
import type { MemberOptions } from '../replica/member-options.ts';
import type { PeerTransport } from '../replica/peers/peer-transport.ts';
import { runsQuorate } from '../replica/version/entry-support.ts';
import type { Damage } from '../state/database-damage.ts';
import { MemberMeasures } from '../state/member-measures.ts';
import { placeFlags } from '../tasks/before-serving/origin-messages.ts';
import { hashMsMax } from '../tasks/comparison/comparison.ts';
import type { Machine, Network } from './machine.ts';
import { Member } from './member.ts';
import type { MemberSettings } from './member-settings.ts';

/** Reads 2 GiB in 35 minutes, and costs far less than one percent of a core. Larger databases are read faster. */
const scrubBytesPerSecond = 1024 * 1024;

/** For a repair: time for a member to show that it responds, before it is asked to hash its keys, in milliseconds. */
const responseMsMax = 5_000;

/** The size in bytes that is assumed of a database without a quota. */
const databaseBytesMax = 64 * 1024 ** 3;

/** A member that was added, and has a log, gets all that it needs from there or from the leader. */
const withoutFlags: MemberBootstrap = { state: 'existing', memberId: 0n, clusterId: 0n, members: [] };

/** What one start of a member works with. */
export interface Start {
  readonly settings: MemberSettings;
  readonly machine: Machine;
  readonly network: Network;
  readonly sharing: Sharing;
  /** Why the member is opened again. */
  readonly cause: Damage | 'removed' | undefined;
  /** Cancels the start. */
  readonly signal: AbortSignal;
}

/** A member whose files are open, but which is not running yet. */
export interface OpenedMember {
  readonly member: Member;
  /** Resolves if the member ends on its own. It must then be stopped. */
  readonly ended: Promise<MemberEnd>;
  /** Of the data that its log begins with, if that is known. */
  readonly fingerprint: string | undefined;
  readonly isReachable: (memberId: bigint) => boolean;
  /** Whether another member has connected, and runs Quorate. */
  readonly runsQuorate: (memberId: bigint) => boolean;
  /** Whether another member has connected, and runs etcd. */
  readonly runsEtcd: (memberId: bigint) => boolean;
}

/** Determines which cluster the member belongs to, and opens its files. It repairs or replaces them if it may. */
export async function openMember(start: Start): Promise<OpenedMember> {
  const { settings, machine, network, sharing, signal } = start;
  const { clock, random, disk } = machine;
  const measures = new MemberMeasures();
  let transport: PeerTransport | undefined;
  let fingerprint: string | undefined;
  const joiner: Joiner = {
    wasRemoved: start.cause === 'removed',
    name: settings.name,
    peerUrls: settings.peerUrls,
    callers: network.callers,
    mounts: machine.mounts,
    peers: network.peers,
    logger: machine.log.named('boot/boot-member.ts'),
    initialCluster: async () =>
      network.discover ? unlessAborted(network.discover(signal), signal) : settings.initialCluster,
    onFounding: (isFounding) => network.onFounding(isFounding),
    onOpening: (bootstrap) => machine.hooks?.onOpening?.({ ...options, bootstrap }),
  };
  const options: MemberOptions = {
    databaseCacheBytes: sharing.bytesMax(limits.pageCache),
    scrubBytesPerSecond,
    ...settings,
    ...machine.hooks,
    clock,
    random,
    disk,
    sharing,
    measures,
    joiner,
    signal,
    logger: machine.log.named('assembly/member.ts'),
    remote: network.remote,
    // With a log, this matters only to a founder that crashed before its first entries were written.
    bootstrap: settings.initialCluster.founding ?? withoutFlags,
    membersOf: async (urls) => (await viewOf(network.peers, urls, membersTimeoutMs)).members,
    digestsOf: async (urls) => (await viewOf(network.peers, urls, membersTimeoutMs)).digests,
    positionsOf: async (urls, timeoutMs) => (await viewOf(network.peers, urls, timeoutMs)).positions,
    repair: repairs(settings) ? repairOptions(start) : undefined,
    freeLogBytes: () => machine.freeBytes(dataLayout(settings.dataDirectory, settings.walDirectory).walDirectory),
    wrapLog: (log) => network.wrapLog?.(log, measures) ?? log,
    createTransport(identity) {
      ({ fingerprint } = identity);
      transport = network.createTransport(identity);
      return transport;
    },
  };
  const ended = Promise.withResolvers<MemberEnd>();
  const member = await Member.open(options, ended.resolve);
  if (settings.autoReplace && !settings.forceNewCluster) await leaveMarkers(start, member);
  const isReachable = (id: bigint) => transport?.activeSinceMs(id) !== undefined;
  const runsEtcd = (id: bigint) => transport?.entryKindsOf(id) === 'etcd';
  return {
    member,
    runsEtcd,
    ended: ended.promise,
    fingerprint,
    isReachable,
    runsQuorate: (id) => !!transport && runsQuorate(transport, id),
  };
}

/** Whether the member replaces a damaged database. It is opened again for that, which would force another cluster. */
export function repairs({
  autoRepair,
  forceNewCluster,
}: Pick<MemberSettings, 'autoRepair' | 'forceNewCluster'>): boolean {
  return autoRepair !== false && !forceNewCluster;
}

/** Keeps its id and the peers' URLs beside the member's directories, where they outlive its data. */
function leaveMarkers({ settings, machine }: Start, { id: ownId, state: { membership } }: Member): Promise<void> {
  const { roots } = dataLayout(settings.dataDirectory, settings.walDirectory);
  const leave = async () => {
    const otherUrls = membership.list().flatMap(({ id, peerUrls }) => (id === ownId ? [] : [peerUrls]));
    for (const directory of roots) await machine.mounts.record(directory, otherUrls, ownId);
  };
  let recorded = leave();
  membership.changeListeners.add(() => {
    recorded = recorded.then(leave);
  });
  return recorded;
}

function repairOptions({ settings, machine, network: { peers }, cause }: Start): RepairOptions {
  const { name, initialCluster, peerUrls, backup, repairsMax } = settings;
  const key = backup?.keyFile ? ` --key-file ${shellWord(backup.keyFile)}` : '';
  return {
    damage: cause === 'removed' ? undefined : cause,
    ignoresStoredUrls: settings.updatesPeerUrls === true,
    keepsOutvoted: !settings.autoReplace,
    repairsMax,
    knownPeerUrls: urlsOf(name, initialCluster).otherUrls.filter((urls) => !urls.some((url) => peerUrls.includes(url))),
    restoreCommand:
      backup &&
      `quoratectl backup restore --from ${shellWord(backup.to)}${key} ${shellCommand(...placeFlags(settings))}`,
    freeBytes: () => machine.freeBytes(dataLayout(settings.dataDirectory).snapDirectory),
    isMounted: () => machine.mounts.isMounted(settings.dataDirectory),
    fetchDatabase: (...request) => peers.fetchDatabase(...request),
    membersOf: async (urls) => (await viewOf(peers, urls, responseMsMax)).members,
    async hashOf(urls, request, revision, signal) {
      signal.throwIfAborted();
      // Its own database may be lost, so the quota stands for the size of the others'.
      const timeoutMs = hashMsMax(Math.min(settings.quotaBytes, databaseBytesMax), patientHashMs);
      const ask = async () => {
        await peers.view(urls, responseMsMax);
        if (await peers.etcd?.runsEtcd(urls, responseMsMax)) throw new RunsEtcdError();
        return peers.hashOf(urls, request, revision, timeoutMs);
      };
      return unlessAborted(ask(), signal);
    },
  };
}
