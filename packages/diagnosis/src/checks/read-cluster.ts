import { readClients } from './client-findings.ts';
import { type ClusterSource, isUnknownMethod, refusalIn } from './cluster-source.ts';
import {
  type Alarm,
  type Certificate,
  type ClusterView,
  type Gap,
  type ListedMember,
  leaderOf,
  type MemberStatus,
  type MemberView,
  metricOf,
} from './cluster-view.ts';
import { hexId } from './format.ts';
import { type Expectation, withProgress } from './read-progress.ts';
import { readPrefixQuotas, readSpace } from './read-space.ts';
import { readStart } from './read-start.ts';

interface HeaderJson {
  readonly cluster_id?: string;
  readonly member_id?: string;
  readonly revision?: string;
}

interface MemberJson {
  readonly ID?: string;
  readonly name?: string;
  readonly peerURLs?: readonly string[];
  readonly clientURLs?: readonly string[];
  readonly isLearner?: boolean;
}

interface ListJson {
  readonly header: HeaderJson;
  readonly members?: readonly MemberJson[];
}

interface StatusJson {
  readonly header: HeaderJson;
  readonly version?: string;
  readonly storageVersion?: string;
  readonly downgradeInfo?: { readonly enabled?: boolean };
  readonly dbSize?: string;
  readonly dbSizeInUse?: string;
  readonly dbSizeQuota?: string;
  readonly leader?: string;
  readonly raftIndex?: string;
  readonly raftTerm?: string;
  readonly raftAppliedIndex?: string;
  readonly errors?: readonly string[];
  readonly isLearner?: boolean;
}

/**
 * Reads what the checks need from every member. Rejects only if no member lists the others.
 *
 * @param earlier the last result, so that keys are not counted again and again
 */
export async function readCluster(source: ClusterSource, earlier?: ClusterView): Promise<ClusterView> {
  const list = await source.call<ListJson>('cluster/member/list', {});
  if (list.members?.length && list.members.every(({ ID = '0' }) => ID === '0')) {
    throw new Error('the endpoint is a gRPC proxy, which hides the members; give the endpoint of a member');
  }
  const isWatching = earlier !== undefined;
  const view = await readMembers(source, list, [], isWatching);
  // Their terms, indexes and lists have spoilt the reading.
  const seceded = secededIn(view);
  const read = seceded.length === 0 ? view : await readMembers(source, list, seceded, isWatching);
  return { ...read, space: await readSpace(source, read, earlier?.space) };
}

/**
 * The members that have a quorum of their own under the same cluster id, as after `--force-new-cluster`. Their lists
 * lack the member that was asked first. That also happens if it was removed, but then it has no quorum itself.
 */
function secededIn({ members, servingId, clusterId }: ClusterView): MemberView[] {
  const serving = members.find(({ id }) => id === servingId);
  return members.flatMap((member) => {
    const { id, status, listed } = member;
    if (!serving?.status || !status || !listed || listed.some((each) => each.id === servingId)) return [];
    if (status.leaderId === serving.status.leaderId || (!serving.listed && listed.length > 1)) return [];
    return [asApart(member, { clusterId, memberId: id, revision: status.revision })];
  });
}

function asApart(member: ListedMember, apart: NonNullable<MemberView['apart']>): MemberView {
  const { id, name, clientUrls, peerUrls, isLearner } = member;
  return { id, name, clientUrls, peerUrls, isLearner, status: undefined, error: 'serves another cluster', apart };
}

async function readMembers(
  source: ClusterSource,
  list: ListJson,
  seceded: readonly MemberView[],
  isWatching: boolean,
): Promise<ClusterView> {
  const gaps: Gap[] = [];
  const clusterId = hexId(list.header.cluster_id ?? '0');
  const servingId = hexId(list.header.member_id ?? '0');
  const listed = (list.members ?? []).map(listedMember);
  // Through a tunnel or into a container, the members' loopback addresses are not ours. The one that responded shows
  // it.
  const isElsewhere = await isVacantAt(
    source,
    listed.find(({ id }) => id === servingId),
  );
  const asked = await Promise.all(
    listed.map(async (each) => {
      const member = seceded.find(({ id }) => id === each.id) ?? (await withStatus(source, each, clusterId, gaps));
      return isElsewhere ? { ...member, isVacant: false } : member;
    }),
  );
  const probe = commitEntry(source, asked, gaps);
  const startOf = (member: MemberView) =>
    member.status && readStart(source, member, isWatching).catch(noteGap(gaps, 'the start check', member.id));
  const [{ alarms }, starts, lists, detailed] = await Promise.all([
    probe,
    Promise.all(asked.map(startOf)),
    listsOf(source, asked, gaps),
    Promise.all(asked.map((member) => withDetails(source, member, probe, gaps))),
  ]);
  const read = detailed.map((member, at) => ({ ...member, listed: lists[at], start: starts[at] }));
  // Clients lead only to notes, so a user who may not see them must not get another exit status.
  const members = await Promise.all(
    read.map(async (member) => ({ ...member, ...(await readClients(source, member, read).catch(() => undefined)) })),
  );
  return {
    timeMs: Date.now(),
    clusterId,
    servingId,
    // Members that were never started have no name, and come last.
    members: members.sort((a, b) => Number(a.name === '') - Number(b.name === '') || a.name.localeCompare(b.name)),
    alarms: alarms ?? alarmsInStatus(members),
    hasCommitted: alarms !== undefined || members.some(({ keepsUp }) => keepsUp),
    gaps,
  };
}

/** A handler for `catch` that records what is missing. */
function noteGap(gaps: Gap[], what: string, memberId?: string): (error: Error) => undefined {
  return ({ message }) => void gaps.push({ what, reason: message, ...(memberId !== undefined && { memberId }) });
}

/** Lists the alarms. That goes through the log without changing anything, and so shows who stores new entries. */
async function commitEntry(
  source: ClusterSource,
  members: readonly MemberView[],
  gaps: Gap[],
): Promise<Expectation & { readonly alarms: Alarm[] | undefined }> {
  const peers = members.filter(({ status }) => status !== undefined);
  const leader = leaderOf(members);
  const led = peers.filter(({ status }) => status?.leaderId === leader?.id);
  const index = led.length === 0 ? undefined : Math.max(...led.map(({ status }) => status?.index ?? 0)) + 1;
  const through = led.find((member) => member === leader) ?? led.find(({ isLearner }) => !isLearner);
  try {
    if (peers.length > 0 && peers.every(({ status }) => status?.leaderId === '0'))
      throw new Error('there is no leader');
    type AlarmsJson = { alarms?: readonly { memberID?: string; alarm?: string }[] };
    const listed = await source.call<AlarmsJson>('maintenance/alarm', {}, through?.id);
    const alarms = (listed.alarms ?? []).map(({ memberID = '0', alarm = 'NONE' }) => ({
      memberId: hexId(memberID),
      kind: alarm,
    }));
    if (index === undefined || through === undefined) return { alarms, index, peers, isDue: true };
    // Under load, `index` is that of an earlier entry, which members may have stored before they were asked.
    const after = await source
      .call<StatusJson>('maintenance/status', {}, through.id)
      .catch(noteGap(gaps, 'the status', through.id));
    return { alarms, index: after && Math.max(index, Number(after.raftIndex ?? 0)), peers, isDue: true };
  } catch (error) {
    noteGap(gaps, 'the alarms')(error as Error);
    return { alarms: undefined, index: isRefusal(error as Error) ? undefined : index, peers, isDue: false };
  }
}

function isRefusal({ message }: Error): boolean {
  return refusalIn(message) !== undefined;
}

/** Members know the alarms without a quorum too. */
function alarmsInStatus(members: readonly MemberView[]): Alarm[] {
  const errors = new Set(members.flatMap(({ status }) => status?.errors?.map((error) => error.trim()) ?? []));
  return [...errors].flatMap((error) => {
    const [, id, kind] = /^memberID:(\d+)\s+alarm:(\w+)/.exec(error) ?? [];
    return id === undefined || kind === undefined ? [] : [{ memberId: hexId(id), kind }];
  });
}

function listedMember(member: MemberJson): ListedMember {
  const { name = '', clientURLs: clientUrls = [], peerURLs: peerUrls = [], isLearner = false } = member;
  return { id: hexId(member.ID ?? '0'), name, clientUrls, peerUrls, isLearner };
}

/** Each member's own list. Lists that differ are read again, since a member may just have been changed. */
async function listsOf(source: ClusterSource, members: readonly MemberView[], gaps: Gap[]) {
  const listOf = async ({ id, status }: MemberView) => {
    // A learner refuses the request, and a member without a leader may be behind.
    if (members.length < 2 || !status || status.isLearner || status.leaderId === '0') return undefined;
    const list = await source.call<ListJson>('cluster/member/list', { linearizable: true }, id);
    return list.members?.map(listedMember);
  };
  let lists = await Promise.allSettled(members.map(listOf));
  const texts = lists.flatMap((list) =>
    list.status === 'fulfilled' && list.value ? [JSON.stringify(list.value)] : [],
  );
  if (new Set(texts).size > 1) lists = await Promise.allSettled(members.map(listOf));
  return members.map((member, at) => {
    const list = lists[at];
    if (list?.status === 'rejected') noteGap(gaps, 'the list of members', member.id)(list.reason);
    return list?.status === 'fulfilled' ? list.value : undefined;
  });
}

async function withStatus(
  source: ClusterSource,
  listed: ListedMember,
  clusterId: string,
  gaps: Gap[],
): Promise<MemberView> {
  try {
    const startMs = performance.now();
    const response = await source.call<StatusJson>('maintenance/status', {}, listed.id);
    const { cluster_id = '0', member_id = '0', revision = 0 } = response.header;
    const responder = { clusterId: hexId(cluster_id), memberId: hexId(member_id), revision: Number(revision) };
    // A member's id follows from its peer URLs, so it can be the same in a cluster that it has founded.
    if (responder.clusterId !== clusterId) return asApart(listed, responder);
    if (responder.memberId !== listed.id) throw new Error('its advertised client URL leads to another member');
    const status = await statusOf(source, listed.id, response, startMs, gaps);
    return { ...listed, status, error: undefined };
  } catch (error) {
    const isRefusing = isRefusal(error as Error);
    if (isRefusing) noteGap(gaps, 'the status', listed.id)(error as Error);
    const isVacant = await isVacantAt(source, listed);
    return { ...listed, status: undefined, error: (error as Error).message, isRefusing, isVacant };
  }
}

async function isVacantAt(source: ClusterSource, member: ListedMember | undefined): Promise<boolean> {
  const urls = member ? [...member.clientUrls, ...member.peerUrls] : [];
  return urls.length > 0 && (await Promise.all(urls.map((url) => source.isVacant?.(url)))).every(Boolean);
}

async function withDetails(
  source: ClusterSource,
  member: MemberView,
  probe: Promise<Expectation>,
  gaps: Gap[],
): Promise<MemberView> {
  const { id, status } = member;
  if (status === undefined) return member;
  const [responding = member, certificates, prefixQuotas] = await Promise.all([
    probe.then((expected) => withProgress(source, member, expected)).catch(noteGap(gaps, 'the metrics', id)),
    certificatesOf(source, member).catch(noteGap(gaps, 'the certificates', id)),
    readPrefixQuotas(source, member).catch(noteGap(gaps, 'the quotas of prefixes', id)),
  ]);
  const { metrics } = responding;
  // A member tells only of prefixes that the user may read, but its metrics count them all.
  const quotaCount = metrics?.match(/^quorate_prefix_quota_bytes\{/gm)?.length ?? 0;
  if (status.build !== undefined && prefixQuotas !== undefined && prefixQuotas.length < quotaCount) {
    gaps.push({ what: 'the quotas of prefixes', reason: 'permission denied', memberId: id });
  }
  // Before 3.6, the status lacks the quota.
  const quotaBytes = status.quotaBytes || metricOf(responding, 'etcd_server_quota_backend_bytes');
  return { ...responding, status: { ...status, quotaBytes }, certificates, prefixQuotas };
}

async function certificatesOf(source: ClusterSource, member: MemberView): Promise<readonly Certificate[]> {
  if (member.status?.build !== undefined) {
    type Json = Partial<Record<'use' | 'subject' | 'fingerprint' | 'not_after_ms' | 'source', string>>;
    try {
      const response = await source.call<{ certificates?: readonly Json[] }>('support/certificates', {}, member.id);
      return (response.certificates ?? []).map(
        ({ use = '', subject = '', fingerprint = '', source = '', not_after_ms }) => ({
          use,
          subject,
          fingerprint,
          source,
          notAfterMs: Number(not_after_ms ?? 0),
        }),
      );
    } catch (error) {
      if (!isUnknownMethod(error as Error)) throw error;
    }
  }
  if (![...member.clientUrls, ...member.peerUrls].some((url) => /^(https|unixs):/.test(url))) return [];
  if (source.presentedCertificates === undefined) throw new Error('only "quoratectl doctor" can read those of etcd');
  return source.presentedCertificates(member);
}

async function statusOf(
  source: ClusterSource,
  id: string,
  response: StatusJson,
  startMs: number,
  gaps: Gap[],
): Promise<MemberStatus> {
  const number = (text: string | undefined) => Number(text ?? 0);
  return {
    version: response.version ?? '',
    storageVersion: response.storageVersion ?? '',
    isDowngrading: response.downgradeInfo?.enabled === true,
    leaderId: hexId(response.leader ?? '0'),
    isLearner: response.isLearner === true,
    term: number(response.raftTerm),
    index: number(response.raftIndex),
    appliedIndex: number(response.raftAppliedIndex),
    revision: number(response.header.revision),
    sizeBytes: number(response.dbSize),
    usedBytes: number(response.dbSizeInUse),
    quotaBytes: response.dbSizeQuota === undefined ? undefined : number(response.dbSizeQuota),
    answeredMs: performance.now() - startMs,
    errors: response.errors ?? [],
    build: await buildOf(source, id, response.version ?? '').catch(noteGap(gaps, 'the build', id)),
  };
}

async function buildOf(source: ClusterSource, id: string, etcdVersion: string): Promise<string | undefined> {
  // Quorate has never worked as one of these.
  if (/^3\.[0-6]\./.test(etcdVersion)) return undefined;
  return source.call<{ version: string; commit: string }>('build/status', {}, id).then(
    ({ version, commit }) => `${version} (${commit})`,
    (error) => (isUnknownMethod(error) ? undefined : Promise.reject(error)),
  );
}
