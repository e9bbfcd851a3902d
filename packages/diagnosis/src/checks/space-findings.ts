import { shellWord } from '@quorate/go-text';
import { thresholds } from '../conditions/condition.ts';
import type { SpaceAdvice } from '../conditions/space-advice.ts';
import { type ClusterView, type MemberView, metricOf, nameOf, namesOf, urlOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, found } from './finding.ts';
import { formatBytes, formatDuration, formatShare, plural } from './format.ts';
import { readMetrics } from './metrics-text.ts';

const quotaShareMax = thresholds.quotaShare;

/** Defragmenting is worthwhile if at least half of the database, and at least this many bytes, are free. */
const freeBytesWorthwhile = 100 * 1024 * 1024;

/** When space is short, it is worthwhile if this share is free. */
const freeShareWorthwhile = 0.1;

/** Quorate writes into a full file while this share of the quota is free in it, and lets it grow by as much. */
const reusableShare = 0.1;

/** For this long after a compaction, in seconds, another is not advised. Kubernetes compacts twice as often. */
const recentSecondsMax = 600;

/** Growth is reported from this many seconds before a limit on. */
const forecastSecondsMax = 14 * 86_400;

/** For so many seconds after a start, caches fill, and the member may not have seen a compaction free anything. */
const settlingSeconds = 1_800;

const outcomes = { quota: 'reaches its quota', memory: 'reaches its memory limit', disk: 'fills its disk' };

/** Whether space is short. The members have the same keys, so there is one finding for all of them. */
export function spaceFindings(view: ClusterView): Finding[] {
  const fullest = shortOfSpace(view);
  return [
    ...(fullest === undefined ? wasteFindings(view) : [shortFinding(view, fullest)]),
    ...prefixFindings(view),
    ...growthFindings(view),
  ];
}

/**
 * One finding for each resource, about the member that will use it up first. It is a note if that is far off, or if the
 * growth may be that of a member's first minutes.
 */
function growthFindings(view: ClusterView): Finding[] {
  const name = 'quorate_space_remaining_seconds';
  const forecasts = view.members
    .flatMap((member) =>
      (readMetrics(member.metrics ?? '', new Set([name])).get(name) ?? []).map((each) => ({ ...each, member })),
    )
    .filter(({ value }) => value < forecastSecondsMax)
    .sort((a, b) => a.value - b.value);
  return Object.entries(outcomes).flatMap(([resource, outcome]): Finding[] => {
    const first = forecasts.find(({ labels }) => labels.resource === resource);
    if (first === undefined) return [];
    const text = `At the current growth, ${nameOf(first.member)} ${outcome} in ${formatDuration(first.value)}.`;
    const upSeconds = view.timeMs / 1000 - (metricOf(first.member, 'process_start_time_seconds') ?? Number.NaN);
    const isSettling = resource !== 'disk' && upSeconds < settlingSeconds;
    const level = first.value < thresholds.spaceLeftSeconds && !isSettling ? 'warning' : 'note';
    return [found(level, 'space-running-out', text, quoratectl(view, 'usage'))];
  });
}

/** The member with the least room, if a database is nearly full or the alarm is raised. */
export function shortOfSpace({ members, alarms }: ClusterView): MemberView | undefined {
  const [fullest] = members.toSorted((a, b) => shareOf(b) - shareOf(a));
  const isShort = alarms.some(({ kind }) => kind === 'NOSPACE') || (fullest && shareOf(fullest) > quotaShareMax);
  return isShort ? fullest : undefined;
}

/** The quota limits the file, with its free pages. */
function shareOf({ status }: MemberView): number {
  return status?.quotaBytes !== undefined && status.quotaBytes > 0 ? status.sizeBytes / status.quotaBytes : 0;
}

/** Whether the next write raises the alarm. */
function hasNoRoom(member: MemberView): boolean {
  const { build, usedBytes = 0, quotaBytes = 0 } = member.status ?? {};
  const reuses = build !== undefined && usedBytes < quotaBytes * (1 - reusableShare);
  return shareOf(member) >= (reuses ? 1 + reusableShare : 1);
}

function shortFinding(view: ClusterView, fullest: MemberView): Finding {
  const alarm = view.alarms.find(({ kind }) => kind === 'NOSPACE');
  const share = shareOf(fullest);
  if (alarm !== undefined && share > 0 && share <= quotaShareMax) {
    const text = `All writes are rejected, because a database had reached its quota. The fullest has only ${formatShare(share)} of it now.`;
    return found('critical', 'database-full/disarm', text, quoratectl(view, 'alarm disarm'), alarm);
  }
  const isFull = alarm !== undefined || view.members.some(hasNoRoom);
  const { cause, advice, steps } = view.space ?? guessedReport(fullest, view.timeMs);
  const commands = [
    ...(steps.includes('compact') ? [`compaction --physical ${fullest.status?.revision ?? 0}`] : []),
    ...(steps.includes('defragment') ? ['defrag --cluster', ...(isFull ? ['alarm disarm'] : [])] : ['usage']),
  ];
  const command = commands.map((each) => quoratectl(view, each)).join('; ');
  const isAffected = (member: MemberView) =>
    shareOf(member) > quotaShareMax ||
    view.alarms.some(({ kind, memberId }) => kind === 'NOSPACE' && memberId === member.id);
  const names = namesOf(view.members.filter(isAffected)) || 'a member';
  const quota = share > 0 ? `quota of ${formatBytes(fullest.status?.quotaBytes ?? 0)}` : 'quota';
  const outlook = share >= 1 ? 'Writes still fit into its free space.' : 'At 100 %, writes are rejected.';
  const state = isFull
    ? `The database of ${names} has reached its ${quota}, so all writes are rejected.`
    : `The database of ${names} has reached ${formatShare(share)} of its ${quota}. ${outlook}`;
  const seen = `${state} ${cause}`.trim();
  return isFull
    ? found('critical', [...advice, 'database-full/then-disarm'], seen, command, alarm)
    : found('warning', advice, seen, command);
}

/** Advice for a member that does not say what fills it. */
function guessedReport(member: MemberView, nowMs: number): SpaceAdvice {
  const { sizeBytes = 0, usedBytes = 0, revision = 0 } = member.status ?? {};
  const freeBytes = sizeBytes - usedBytes;
  const revisions = revision - Math.max(0, metricOf(member, 'etcd_debugging_mvcc_compact_revision') ?? 0);
  const agoSeconds = nowMs / 1000 - (metricOf(member, 'etcd_debugging_mvcc_db_compaction_last') || Number.NaN);
  const isCompacted = revisions <= 0 || agoSeconds < recentSecondsMax;
  const history = `It has the history of ${plural(Math.max(0, revisions), 'revision')}`;
  const cause =
    agoSeconds < recentSecondsMax ? `${history}, and was compacted ${formatDuration(agoSeconds)} ago.` : `${history}.`;
  if (!isCompacted && freeBytes < sizeBytes / 2) {
    return { cause, advice: ['database-full/guess'], steps: ['compact', 'defragment'] };
  }
  if (freeBytes > sizeBytes * freeShareWorthwhile) {
    const free = formatBytes(freeBytes);
    return { cause: '', advice: [{ key: 'database-full/defragment', free }], steps: ['defragment'] };
  }
  return { cause, advice: ['database-full/delete'], steps: ['delete'] };
}

function wasteFindings(view: ClusterView): Finding[] {
  const freeOf = ({ status }: MemberView) => (status === undefined ? 0 : status.sizeBytes - status.usedBytes);
  const wasteful = view.members.filter(
    (member) => freeOf(member) > Math.max(freeBytesWorthwhile, (member.status?.sizeBytes ?? 0) / 2),
  );
  const [first, second] = wasteful;
  if (first?.status === undefined) return [];
  const seen = `${formatBytes(freeOf(first))} of the ${formatBytes(first.status.sizeBytes)} database of ${namesOf(wasteful)} are free space.`;
  const command = second
    ? quoratectl(view, 'defrag --cluster')
    : quoratectl(view, 'defrag', urlOf(first, view.members));
  return [found('note', 'hint/defragment', seen, command)];
}

/**
 * One finding for each prefix that is near its `--quota-prefix` or refuses writes, which large values do long before it
 * is full. It has the figures of the strictest member.
 */
function prefixFindings(view: ClusterView): Finding[] {
  const all = view.members
    .flatMap(({ prefixQuotas = [] }) => prefixQuotas)
    .map((quota) => ({ ...quota, share: quota.usedBytes / quota.limitBytes }))
    .sort((a, b) => b.share - a.share);
  return [...Map.groupBy(all, ({ prefix }) => prefix)].flatMap(([prefix, quotas]): Finding[] => {
    const { share = 0, limitBytes = 0, argument = '' } = quotas[0] ?? {};
    const refusals = quotas.reduce((sum, quota) => sum + (quota.refusals ?? 0), 0);
    if (share < quotaShareMax && refusals === 0) return [];
    if (share < 0.5) {
      // Most of the quota is free, so there is little to gain by making room.
      const text = `Writes below ${prefix} are too large for its quota of ${formatBytes(limitBytes)}, of which ${formatShare(share)} is in use. Rejected in the last ten minutes: ${plural(refusals, 'write')}.`;
      return [found('warning', 'prefix-full/too-large', text)];
    }
    const lately = refusals > 0 ? `: ${plural(refusals, 'write')} in the last ten minutes` : '';
    const seen = `The keys below ${prefix} and their history take ${formatShare(share)} of their quota of ${formatBytes(limitBytes)}. Writes that would exceed it are rejected${lately}.`;
    const command = quoratectl(view, `usage ${argument.startsWith('-') ? '-- ' : ''}${shellWord(argument)}`);
    return [found(share >= 1 ? 'critical' : 'warning', 'prefix-full/filled', seen, command)];
  });
}
