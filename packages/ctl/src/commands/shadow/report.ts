import { formatCount, formatDuration, plural } from '@quorate/diagnosis';
import type { UnsafeWrite } from '@quorate/protocol/conventions';
import type { Difference } from './differences.ts';

/** The lists of a report have at most this many items. Its counts include the rest. */
export const listedMax = 1000;

/** What a shadow has found. It outlives a crash, and is the output of `-w json`. */
export type Report = {
  readonly clusterId: string;
  readonly startedAt: string;
  /** The time that comparisons cover, in milliseconds. */
  watchedMs: number;
  /** The last entry that is counted, as compared or not. */
  index: number;
  /** Entries that a comparison has followed, and those that none has. */
  entries: number;
  uncoveredEntries: number;
  /** Revisions that were compacted before they were compared one by one. A comparison covers what is left of them. */
  compactedRevisions: number;
  comparisons: number;
  differenceCount: number;
  /** Only those that are unsafe through this release of etcd. */
  unsafeWriteCount: number;
  readonly differences: Difference[];
  readonly unsafeWrites: {
    readonly kind: UnsafeWrite;
    readonly user: string;
    readonly key: string;
    readonly isUnsafeHere: boolean;
    readonly firstIndex: number;
    count: number;
  }[];
  readonly gaps: { readonly fromIndex: number; readonly toIndex: number; readonly reason: string }[];
};

export function emptyReport(clusterId: string): Report {
  const counts = { watchedMs: 0, entries: 0, uncoveredEntries: 0, compactedRevisions: 0, comparisons: 0 };
  const findings = { differenceCount: 0, unsafeWriteCount: 0, differences: [], unsafeWrites: [], gaps: [] };
  return { clusterId, startedAt: new Date().toISOString(), index: 0, ...counts, ...findings };
}

/** A verdict needs this share of the entries since the first run began. */
const coveredPercentMin = 99;

/** Says why too few entries are covered for a verdict, if they are. */
export function whyTooFew({ entries, uncoveredEntries }: Report): string | undefined {
  if (entries === 0) return 'No write was compared';
  if (100 * entries >= coveredPercentMin * (entries + uncoveredEntries)) return undefined;
  const percent = Math.floor((1000 * entries) / (entries + uncoveredEntries)) / 10;
  return `Only ${percent} % of the entries are covered, and a verdict needs ${coveredPercentMin} %`;
}

/** A shadow that has given up cannot vouch for the time that it was asked to cover. */
export function verdictOf(report: Report, hasGivenUp: boolean) {
  if (report.differenceCount > 0) return { verdict: 'difference', status: 1 };
  if (report.unsafeWriteCount > 0) return { verdict: 'unsafe-writes', status: 1 };
  return whyTooFew(report) || hasGivenUp ? { verdict: 'none', status: 2 } : { verdict: 'no-difference', status: 0 };
}

export function sentenceOf(report: Report, hasGivenUp = false): string {
  const { entries, comparisons, differenceCount, unsafeWriteCount, uncoveredEntries, compactedRevisions } = report;
  const time = formatDuration(report.watchedMs / 1000);
  const parts = [
    `${plural(entries, 'entry', 'entries')} of your cluster in ${time}`,
    plural(comparisons, 'comparison'),
    differenceCount > 0
      ? plural(differenceCount, 'difference')
      : !whyTooFew(report) && !hasGivenUp
        ? 'no difference'
        : 'no verdict',
    unsafeWriteCount > 0 && plural(unsafeWriteCount, 'unsafe write'),
    uncoveredEntries > 0 && `${plural(uncoveredEntries, 'entry', 'entries')} not covered`,
    compactedRevisions > 0 && `${plural(compactedRevisions, 'revision')} compared only after a compaction`,
  ];
  return parts.filter(Boolean).join(', ');
}

export function differenceText({ what, revision, key }: Difference): string {
  return `Difference at revision ${revision}${key === undefined ? '' : `, key ${key}`}: ${what}`;
}

/** What a shadow is doing, with the last entry that it has applied and that etcd has. */
export type Progress = { doing: string; index: number; etcdIndex: number };

export function progressText(report: Report, { doing, index, etcdIndex }: Progress): string {
  const applied = formatCount(report.entries + Math.max(0, index - report.index));
  const behind = formatCount(Math.max(0, etcdIndex - index));
  return `${doing}: ${applied} entries applied, ${behind} behind, ${plural(report.comparisons, 'comparison')}`;
}

export function metricsText(report: Report, { index, etcdIndex }: Progress): string {
  const metrics = [
    ['entries_total', 'Entries that were applied before a comparison.', report.entries],
    ['uncovered_entries_total', 'Entries that no comparison covers.', report.uncoveredEntries],
    ['comparisons_total', 'Comparisons that found no difference.', report.comparisons],
    ['differences_total', 'Differences between etcd and Quorate.', report.differenceCount],
    ['unsafe_writes_total', 'Writes that are unsafe through this etcd in a mixed cluster.', report.unsafeWriteCount],
    ['applied_index', 'The last entry that was applied.', index],
    ['behind_entries', "Entries in etcd's database that are not applied yet.", Math.max(0, etcdIndex - index)],
  ] as const;
  const family = ([suffix, help, value]: (typeof metrics)[number]) => {
    const [name, type] = [`quorate_shadow_${suffix}`, suffix.endsWith('_total') ? 'counter' : 'gauge'];
    return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${name} ${value}\n`;
  };
  return metrics.map(family).join('');
}
