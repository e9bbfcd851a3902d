import type { Alarm, ClusterView, Gap, MemberStatus, MemberView } from './cluster-view.ts';
import { hexId } from './format.ts';

/** A way to the members, which are named by their ids in hexadecimal. Errors have gRPC's status as `code`. */
export interface ClusterSource {
  /** Calls a method of the JSON gateway by its path below `/v3/`. Without an id, any member answers. */
  call<Answer>(path: string, request: object, memberId?: string): Promise<Answer>;
  /** Fetches a page such as `metrics`. */
  fetchText(path: string, memberId: string): Promise<string>;
}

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

interface StatusJson {
  readonly header: HeaderJson;
  readonly version?: string;
  readonly dbSize?: string;
  readonly dbSizeInUse?: string;
  readonly dbSizeQuota?: string;
  readonly leader?: string;
  readonly raftIndex?: string;
  readonly raftTerm?: string;
  readonly raftAppliedIndex?: string;
  readonly errors?: readonly string[];
}

/** Reads what the checks need from every member. Rejects only if no member lists the others. */
export async function readCluster(source: ClusterSource): Promise<ClusterView> {
  const gaps: Gap[] = [];
  const list = await source.call<{ header: HeaderJson; members?: readonly MemberJson[] }>('cluster/member/list', {});
  const [alarms, members] = await Promise.all([
    alarmsOf(source).catch(noteGap(gaps, 'the alarms')),
    Promise.all((list.members ?? []).map((member) => viewOf(source, member, gaps))),
  ]);
  return {
    timeMs: Date.now(),
    clusterId: hexId(list.header.cluster_id ?? '0'),
    servingId: hexId(list.header.member_id ?? '0'),
    // Members that were never started have no name, and come last.
    members: members.sort((a, b) => Number(a.name === '') - Number(b.name === '') || a.name.localeCompare(b.name)),
    alarms: alarms ?? [],
    gaps,
  };
}

/** A handler for `catch` that records what is missing. */
function noteGap(gaps: Gap[], what: string, memberId?: string): (error: Error) => undefined {
  return ({ message }) => void gaps.push({ what, reason: message, ...(memberId !== undefined && { memberId }) });
}

async function alarmsOf(source: ClusterSource): Promise<Alarm[]> {
  type Answer = { alarms?: readonly { memberID?: string; alarm?: string }[] };
  const { alarms = [] } = await source.call<Answer>('maintenance/alarm', {});
  return alarms.map(({ memberID = '0', alarm = 'NONE' }) => ({ memberId: hexId(memberID), kind: alarm }));
}

async function viewOf(source: ClusterSource, member: MemberJson, gaps: Gap[]): Promise<MemberView> {
  const id = hexId(member.ID ?? '0');
  const { name = '', clientURLs: clientUrls = [], peerURLs: peerUrls = [], isLearner = false } = member;
  const listed = { id, name, clientUrls, peerUrls, isLearner };
  const status = await statusOf(source, id).catch((error: Error) => error);
  if (status instanceof Error) return { ...listed, status: undefined, error: status.message };
  const metrics = await source.fetchText('metrics', id).catch(noteGap(gaps, 'the metrics', id));
  return { ...listed, status, error: undefined, metrics };
}

async function statusOf(source: ClusterSource, id: string): Promise<MemberStatus> {
  const startMs = performance.now();
  const answer = await source.call<StatusJson>('maintenance/status', {}, id);
  if (hexId(answer.header.member_id ?? '0') !== id) {
    throw new Error('its advertised client URL leads to another member');
  }
  const number = (text: string | undefined) => Number(text ?? 0);
  return {
    version: answer.version ?? '',
    leaderId: hexId(answer.leader ?? '0'),
    term: number(answer.raftTerm),
    index: number(answer.raftIndex),
    appliedIndex: number(answer.raftAppliedIndex),
    revision: number(answer.header.revision),
    sizeBytes: number(answer.dbSize),
    usedBytes: number(answer.dbSizeInUse),
    quotaBytes: answer.dbSizeQuota === undefined ? undefined : number(answer.dbSizeQuota),
    answeredMs: performance.now() - startMs,
    errors: answer.errors ?? [],
    build: await buildOf(source, id, answer.version ?? ''),
  };
}

async function buildOf(source: ClusterSource, id: string, etcdVersion: string): Promise<string | undefined> {
  // Quorate has never worked as one of these.
  if (/^3\.[0-6]\./.test(etcdVersion)) return undefined;
  return source.call<{ version: string; commit: string }>('build/status', {}, id).then(
    ({ version, commit }) => `${version} (${commit})`,
    () => undefined,
  );
}
