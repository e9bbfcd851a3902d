import {
  type ClusterSource,
  type ClusterView,
  type Finding,
  findingsOf,
  histogramOf,
  quantileBetween,
  readCluster,
  readMetrics,
} from '@quorate/browsing/internal/checks';

/** How many entries are committed to time the disks. The median does not count a single spike. */
const timedEntries = 3;

const logSync = 'etcd_disk_wal_fsync_duration_seconds_bucket';

/** The state of a cluster, and what is wrong with it. */
export interface Examination {
  /** `undefined` if no member has listed the others. */
  readonly view: ClusterView | undefined;
  readonly findings: readonly Finding[];
}

/** Runs the console's checks once. */
export async function examine(source: ClusterSource, commandFlags: readonly string[]): Promise<Examination> {
  const read = await readCluster(source).catch((error: Error) => error);
  if (read instanceof Error) {
    const hint = 'hint' in read && read.hint !== undefined ? `. ${read.hint}` : '';
    return {
      view: undefined,
      findings: [{ level: 'unchecked', text: `Nothing could be checked: ${read.message}${hint}` }],
    };
  }
  const view = { ...read, commandFlags };
  const logSyncMs = await timeDisks(source, view);
  const findings = findingsOf(view, (id) => logSyncMs.get(id));
  const isSeenFromOutside = view.members.some(
    ({ status, certificates = [] }) => status?.build === undefined && certificates.length > 0,
  );
  if (isSeenFromOutside) {
    const text = 'etcd does not report its CA files and the certificates of other clients. Check them yourself.';
    findings.push({ level: 'note', text });
  }
  return { view, findings };
}

/** How long each member takes to sync its log, in milliseconds. An idle cluster needs entries for that. */
async function timeDisks(source: ClusterSource, view: ClusterView): Promise<ReadonlyMap<string, number | undefined>> {
  if (!view.hasCommitted) return new Map();
  // Listing the alarms goes through the log, but changes nothing.
  for (let n = 0; n < timedEntries; n++) await source.call('maintenance/alarm', {}).catch(() => undefined);
  const syncsIn = (metrics: string) => histogramOf(readMetrics(metrics, new Set([logSync])).get(logSync));
  const times = view.members.map(async ({ id, metrics }) => {
    if (metrics === undefined) return [id, undefined] as const;
    const later = await source.fetchText('metrics', id).catch(() => metrics);
    const seconds = quantileBetween(syncsIn(metrics), syncsIn(later), 0.5);
    return [id, seconds && seconds * 1000] as const;
  });
  return new Map(await Promise.all(times));
}
