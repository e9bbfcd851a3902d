import { thresholds } from '../conditions/condition.ts';
import { type ClusterView, type MemberView, metricOf, nameOf, namesOf, samplesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, found } from './finding.ts';
import { formatBytes, formatCount, formatMs } from './format.ts';

/** With less room than one segment of the log takes, a member can exit at any time. */
const segmentBytes = 64_000_000;

/** Every write waits until the log is on disk. etcd recommends less than 10 ms. */
const logSyncMsMax = 25;

/** How long a member's disk has recently taken to sync, in milliseconds; `undefined` if that is not known. */
export type SyncTimes = (memberId: string) => number | undefined;

/** Whether the member is about to exit for lack of disk space. */
export function isDiskFull(member: MemberView): boolean {
  return samplesOf(member, 'quorate_disk_free_bytes').some(({ value }) => value < segmentBytes);
}

export function isMemoryShort(member: MemberView): boolean {
  return metricOf(member, 'quorate_memory_is_short') === 1;
}

/** What the members lack on their machines: disk, memory, files, a place for their logs, or speed. */
export function machineFindings(view: ClusterView, syncMs: SyncTimes): Finding[] {
  const where = (test: (member: MemberView) => boolean, finding: (names: string) => Finding) =>
    view.members.some(test) ? [finding(namesOf(view.members.filter(test)))] : [];
  return [
    ...view.members.flatMap(diskSpaceFindings),
    ...where(isMemoryShort, (names) =>
      found('critical', 'memory-short', `The data takes almost all memory at ${names}.`, quoratectl(view, 'usage')),
    ),
    ...view.members.flatMap((member) => openFilesFindings(member, view)),
    ...Object.entries({ audit: 'audit log', server: 'log' }).flatMap(([log, what]) =>
      where(
        (member) => metricOf(member, 'quorate_log_failing', { log }) === 1,
        (names) => found('warning', 'log-failing', `The ${what} of ${names} loses its lines.`),
      ),
    ),
    ...slowDiskFindings(view, syncMs),
    ...slowNetworkFindings(view),
    // One look cannot tell a burst from an overload.
    ...where(
      (member) => (metricOf(member, 'quorate_event_loop_utilization') ?? 0) > thresholds.busyShare,
      (names) => found('note', 'busy', `The thread of ${names} is fully busy.`, quoratectl(view, 'top --cluster')),
    ),
  ];
}

function diskSpaceFindings(member: MemberView): Finding[] {
  const free = (file: string) => metricOf(member, 'quorate_disk_free_bytes', { file }) ?? Number.POSITIVE_INFINITY;
  const isCopying = ['etcd_disk_defrag_inflight', 'etcd_network_snapshot_receive_inflights_total'].some((name) =>
    samplesOf(member, name).some(({ value }) => value > 0),
  );
  const neededBytes = Math.max(thresholds.freeBytes, isCopying ? 0 : (member.status?.usedBytes ?? 0));
  const isLogWorse = free('log') < Math.min(free('database') / 2, thresholds.freeBytes);
  if (free('database') >= neededBytes && free('log') >= thresholds.freeBytes) return [];
  const file = isLogWorse || free('database') >= neededBytes ? 'log' : 'database';
  const left = free(file) === 0 ? 'no bytes or no inodes' : `only ${formatBytes(free(file))}`;
  const seen = `The disk with the ${file} of ${nameOf(member)} has ${left} free.`;
  return [found(isDiskFull(member) ? 'critical' : 'warning', 'disk-full', seen)];
}

function openFilesFindings(member: MemberView, view: ClusterView): Finding[] {
  const [open = 0, max = 0] = ['process_open_fds', 'process_max_fds'].map((name) => metricOf(member, name));
  if (max <= 0 || open <= max * thresholds.openFilesShare) return [];
  const seen = `${nameOf(member)} has ${formatCount(open)} of at most ${formatCount(max)} files open.`;
  return [found('warning', 'files-short', seen, member.status?.build && quoratectl(view, 'top --cluster'))];
}

function slowDiskFindings({ members }: ClusterView, syncMs: SyncTimes): Finding[] {
  const slow = members.filter(({ id }) => (syncMs(id) ?? 0) > logSyncMsMax);
  if (slow.length === 0) return [];
  const times = slow.map((member) => `${formatMs(syncMs(member.id) ?? 0)} at ${nameOf(member)}`).join(', ');
  const text = `Slow disks delay writes: syncing the log takes up to ${times}. Below 10 ms is good.`;
  const isHarmful = slow.some(({ id }) => (syncMs(id) ?? 0) > thresholds.syncSeconds * 1000);
  return [isHarmful ? found('warning', 'disk-slow', text) : found('note', 'hint/faster-disks', text)];
}

/** A note, because members may be far apart on purpose. */
function slowNetworkFindings({ members }: ClusterView): Finding[] {
  const trips = members.flatMap((member) =>
    samplesOf(member, 'quorate_peer_probe_seconds').flatMap(({ labels, value }) => {
      const other = members.find(({ id }) => id === labels.Remote);
      return other && Number.isFinite(value) ? [{ pair: [member, other], value }] : [];
    }),
  );
  const [worst] = trips.sort((a, b) => b.value - a.value);
  if (worst === undefined || worst.value <= thresholds.roundTripSeconds) return [];
  const seen = `A round trip between ${namesOf(worst.pair)} takes ${formatMs(worst.value * 1000)}.`;
  return [found('note', 'network-slow', seen)];
}
