import {
  type ClusterSource,
  type ClusterView,
  type CommandWords,
  type Finding,
  findingsOf,
  found,
  leaderlessView,
  lostQuorumPlan,
  memberIdIn,
  noted,
  readCluster,
  recoveryFindingsIn,
} from '@quorate/diagnosis';
import { histogramOf, quantileBetween, readMetrics } from '@quorate/diagnosis/metrics';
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
export async function examine(source: MemberSource, words: CommandWords): Promise<Examination> {
  const read = await readCluster(source).catch((error: Error) => error);
  if (read instanceof Error) return withoutMembers(source, read, words);
  const view = await withUnreadyMetrics(source, { ...read, ...words, endpoints: await source.endpoints });
  const logSyncMs = await timeDisks(source, view);
  const findings = findingsOf(view, (id) => logSyncMs.get(id));
  findings.unshift(
    ...view.members.flatMap(({ id, name, unreadyMetrics = '' }) =>
      recoveryFindingsIn(unreadyMetrics, name || id, view),
    ),
  );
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
async function withUnreadyMetrics(source: MemberSource, view: ClusterView): Promise<ClusterView> {
  const unready = view.members.filter(({ status, isRefusing }) => !status && !isRefusing);
  if (view.hasCommitted || unready.length === 0) return view;
  const pages = await source.givenMetrics(unready.flatMap(({ clientUrls }) => clientUrls));
  const members = view.members.map((member) => {
    const page = unready.includes(member) ? pages.find(({ text }) => memberIdIn(text) === member.id) : undefined;
    return page ? { ...member, unreadyMetrics: page.text } : member;
  });
  return { ...view, members };
}

function recoveryFindingsOf(pages: readonly EndpointMetrics[]): Finding[] {
  const byMember = new Map(pages.toReversed().map((page) => [memberIdIn(page.text), page]));
  return [...byMember.values()].toReversed().flatMap(({ endpoint, text }) => recoveryFindingsIn(text, endpoint));
}

function isLeaderless(metrics: string): boolean {
  return /^(etcd_server_has_leader 0$|quorate_leaderless_members\{)/m.test(metrics);
}

/** Logging in with a password needs a quorum. The metrics do not, and say whether it is missing. */
async function withoutMembers(source: MemberSource, error: Error, words: CommandWords): Promise<Examination> {
  const metrics = await source.givenMetrics();
  const leaderless = metrics.filter(({ text }) => isLeaderless(text));
  const hint = 'hint' in error && error.hint !== undefined ? `. ${error.hint}` : '';
  const seen = `There is no leader at ${leaderless.map(({ endpoint }) => endpoint).join(', ')}, so nothing can be written there, and nobody can log in with a password. Nothing else could be checked.`;
  const finding =
    leaderless.length > 0
      ? found('critical', 'no-leader/anywhere', seen, lostQuorumPlan({ ...(await viewOf(source, metrics)), ...words }))
      : noted('unchecked', `Nothing could be checked: ${error.message}${hint}`);
  return { view: undefined, findings: [finding, ...recoveryFindingsOf(metrics)], metrics };
}

/**
 * The members that the given endpoints list in their metrics. Any of them may be a better survivor, so all are asked.
 */
async function viewOf(source: MemberSource, given: readonly EndpointMetrics[]): Promise<ClusterView> {
  const { members } = leaderlessView(given.map(({ text }) => text));
  const urls = members.flatMap(({ clientUrls, unreadyMetrics }) => (unreadyMetrics === undefined ? clientUrls : []));
  const isNew = (url: string) => !given.some(({ endpoint }) => endpoint === url) && !source.givenUrls.includes(url);
  const pages = [...given, ...(await source.metricsAt(urls.filter(isNew)))];
  const endpoints = given
    .filter(({ endpoint }) => source.givenUrls.includes(endpoint))
    .map(({ endpoint, text }) => ({ url: endpoint, answer: { clusterId: '', memberId: memberIdIn(text) ?? '' } }));
  // An endpoint that the list lacks may lead the rest of the cluster.
  const hasLeader = pages.some(({ text }) => /^etcd_server_is_leader 1$/m.test(text));
  return { ...leaderlessView(hasLeader ? [] : pages.map(({ text }) => text)), endpoints };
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
