import {
  type ClusterSource,
  type ClusterView,
  type Finding,
  findingsOf,
  found,
  histogramOf,
  noted,
  quantileBetween,
  readCluster,
  readMetrics,
  recoveryFindingsIn,
} from '@quorate/diagnosis/internal';
import { compareWithEtcd } from './compare-with-etcd.ts';
import type { EndpointMetrics, MemberSource } from './member-source.ts';

/** How many entries are committed to time the disks. The median does not count a single spike. */
const timedEntries = 3;

const logSync = 'etcd_disk_wal_fsync_duration_seconds_bucket';

/** The state of a cluster, and what is wrong with it. */
export interface Examination {
  /** `undefined` if no member has listed the others. */
  readonly view: ClusterView | undefined;
  readonly findings: readonly Finding[];
  /** Without a view, the metrics of the given endpoints, as far as they respond. */
  readonly metrics?: readonly EndpointMetrics[];
}

/** Runs the console's checks once. */
export async function examine(source: MemberSource, commandFlags: readonly string[]): Promise<Examination> {
  const read = await readCluster(source).catch((error: Error) => error);
  if (read instanceof Error) return withoutMembers(source, read);
  const view = { ...read, commandFlags, endpoints: await source.endpoints };
  const logSyncMs = await timeDisks(source, view);
  const findings = findingsOf(view, (id) => logSyncMs.get(id));
  findings.unshift(...(await ofUnreadyMembers(source, view)));
  const isSeenFromOutside = view.members.some(
    ({ status, certificates = [] }) => status?.build === undefined && certificates.length > 0,
  );
  if (isSeenFromOutside) {
    const text = 'etcd does not report its CA files and the certificates of other clients.';
    findings.push(found('note', 'hint/unseen-certificates', text));
  }
  const { hashedRevision, finding } = await compareWithEtcd(source, view);
  if (finding) findings.splice(finding.level === 'critical' ? 0 : findings.length, 0, finding);
  return { view: { ...view, hashedRevision }, findings };
}

/** After a start, a member shows its status only once it has a leader. */
async function ofUnreadyMembers(source: MemberSource, view: ClusterView): Promise<Finding[]> {
  const unready = view.members.filter(({ status, isRefusing }) => !status && !isRefusing);
  if (view.hasCommitted || unready.length === 0) return [];
  const pages = await source.givenMetrics(unready.flatMap(({ clientUrls }) => clientUrls));
  return unready.flatMap(({ id, name }) => {
    const page = pages.find(({ text }) => memberIdIn(text) === id);
    return recoveryFindingsIn(page?.text ?? '', name || id, view);
  });
}

function recoveryFindingsOf(pages: readonly EndpointMetrics[]): Finding[] {
  const byMember = new Map(pages.toReversed().map((page) => [memberIdIn(page.text), page]));
  return [...byMember.values()].toReversed().flatMap(({ endpoint, text }) => recoveryFindingsIn(text, endpoint));
}

function memberIdIn(metrics: string): string | undefined {
  return /^etcd_server_id\{server_id="(\w+)"/m.exec(metrics)?.[1];
}

/** Logging in with a password needs a quorum. The metrics do not, and say whether it is missing. */
async function withoutMembers(source: MemberSource, error: Error): Promise<Examination> {
  const metrics = await source.givenMetrics();
  const leaderless = metrics.filter(({ text }) => /^etcd_server_has_leader 0$/m.test(text));
  const hint = 'hint' in error && error.hint !== undefined ? `. ${error.hint}` : '';
  const seen = `There is no leader at ${leaderless.map(({ endpoint }) => endpoint).join(', ')}, so nothing can be written there, and nobody can log in with a password. Nothing else could be checked.`;
  const finding =
    leaderless.length > 0
      ? found('critical', 'no-leader/anywhere', seen)
      : noted('unchecked', `Nothing could be checked: ${error.message}${hint}`);
  return { view: undefined, findings: [finding, ...recoveryFindingsOf(metrics)], metrics };
}

/** How long each member takes to sync its log, in milliseconds. An idle cluster needs entries for that. */
async function timeDisks(source: ClusterSource, view: ClusterView): Promise<ReadonlyMap<string, number | undefined>> {
  if (!view.hasCommitted) return new Map();
  const through = view.members.find(({ keepsUp, isLearner }) => keepsUp && !isLearner)?.id;
  // Listing the alarms goes through the log, but changes nothing.
  for (let n = 0; n < timedEntries; n++) await source.call('maintenance/alarm', {}, through).catch(() => undefined);
  const syncsIn = (metrics: string) => histogramOf(readMetrics(metrics, new Set([logSync])).get(logSync));
  const times = view.members.map(async ({ id, metrics }) => {
    if (metrics === undefined) return [id, undefined] as const;
    const later = await source.fetchText('metrics', id).catch(() => metrics);
    const seconds = quantileBetween(syncsIn(metrics), syncsIn(later), 0.5);
    return [id, seconds && seconds * 1000] as const;
  });
  return new Map(await Promise.all(times));
}
