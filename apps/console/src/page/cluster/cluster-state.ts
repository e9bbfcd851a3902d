import { signal } from '@preact/signals';
import { type CallOptions, call, GatewayError } from '../gateway/call.ts';
import type { HeaderJson } from '../gateway/key-value.ts';
import { listMembers, type MemberJson } from '../gateway/members.ts';
import { noteRevision } from '../gateway/revision-clock.ts';
import { hexId } from '../parts/format.ts';

/** A member from the cluster's member list, with its last status. */
export interface MemberView {
  /** In hexadecimal, as etcd's tools print it. */
  readonly id: string;
  /** Empty for a member that was added but has not been started yet. */
  readonly name: string;
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
  readonly status: MemberStatus | undefined;
  /** Why the member's status is missing. */
  readonly error: string | undefined;
}

export interface MemberStatus {
  readonly version: string;
  /** Quorate's version and commit, such as `0.1.0 (1a2b3c4d)`; `undefined` for etcd. */
  readonly build?: string | undefined;
  /** In hexadecimal; `0` if the member knows of no leader. */
  readonly leaderId: string;
  readonly term: number;
  readonly index: number;
  readonly appliedIndex: number;
  readonly revision: number;
  readonly sizeBytes: number;
  readonly usedBytes: number;
  /** `undefined` before etcd 3.6. */
  readonly quotaBytes: number | undefined;
  /** Round-trip time between this page and the member in milliseconds, including the member that serves the page. */
  readonly answeredMs: number;
}

export interface Alarm {
  readonly memberId: string;
  readonly kind: string;
}

export interface ClusterView {
  /** When it was read, in milliseconds since 1970. */
  readonly timeMs: number;
  readonly clusterId: string;
  /** The member that serves this page. */
  readonly servingId: string;
  readonly members: readonly MemberView[];
  readonly alarms: readonly Alarm[];
}

/** The state of the cluster; `undefined` until the first response. */
export const cluster = signal<ClusterView | undefined>(undefined);

/** Why the last refresh failed. */
export const clusterError = signal<Error | undefined>(undefined);

/** A member that does not answer within this time is shown as unreachable. */
const statusTimeoutMs = 4_000;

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
}

/** Requests the status of every member. */
export async function refreshCluster(signal?: AbortSignal): Promise<void> {
  try {
    const options: CallOptions = { signal, timeoutMs: statusTimeoutMs };
    const [list, alarms] = await Promise.all([
      listMembers(options),
      call<{ alarms?: readonly { memberID?: string; alarm?: string }[] }>('maintenance/alarm', {}, options).catch(
        () => ({ alarms: [] }),
      ),
    ]);
    const members = await Promise.all((list.members ?? []).map((member) => viewOf(member, options)));
    if (signal?.aborted) return;
    cluster.value = {
      timeMs: Date.now(),
      clusterId: hexId(list.header.cluster_id ?? '0'),
      servingId: hexId(list.header.member_id ?? '0'),
      // Members that were never started have no name, and come last.
      members: members.sort((a, b) => Number(a.name === '') - Number(b.name === '') || a.name.localeCompare(b.name)),
      alarms: (alarms.alarms ?? []).map((each) => ({
        memberId: hexId(each.memberID ?? '0'),
        kind: each.alarm ?? 'NONE',
      })),
    };
    clusterError.value = undefined;
  } catch (error) {
    if (!signal?.aborted) clusterError.value = error as Error;
  }
}

async function viewOf(member: MemberJson, options: CallOptions): Promise<MemberView> {
  const id = hexId(member.ID ?? '0');
  const { status, error } = await statusOf(id, options).then(
    (status) => ({ status, error: undefined }),
    (reason: Error) => ({ status: undefined, error: reason.message }),
  );
  return {
    id,
    name: member.name ?? '',
    clientUrls: member.clientURLs ?? [],
    peerUrls: member.peerURLs ?? [],
    isLearner: member.isLearner === true,
    status,
    error,
  };
}

async function statusOf(id: string, options: CallOptions): Promise<MemberStatus> {
  const startMs = performance.now();
  const answer = await call<StatusJson>('maintenance/status', {}, { ...options, member: id });
  if (hexId(answer.header.member_id ?? '0') !== id) {
    throw new GatewayError(14, 'its advertised client URL leads to another member');
  }
  const number = (text: string | undefined) => Number(text ?? 0);
  noteRevision(number(answer.header.revision));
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
    build: await buildOf(answer.version ?? '', { ...options, member: id }),
  };
}

async function buildOf(etcdVersion: string, options: CallOptions): Promise<string | undefined> {
  // Quorate has never worked as one of these.
  if (/^3\.[0-6]\./.test(etcdVersion)) return undefined;
  return call<{ version: string; commit: string }>('build/status', {}, options).then(
    ({ version, commit }) => `${version} (${commit})`,
    () => undefined,
  );
}

/** The leader according to the member with the highest term. */
export function leaderOf(members: readonly MemberView[]): MemberView | undefined {
  const terms = members.flatMap(({ status }) => (status && status.leaderId !== '0' ? [status] : []));
  const newest = terms.sort((a, b) => b.term - a.term)[0];
  return newest && members.find(({ id }) => id === newest.leaderId);
}

/** The client URL of a member that responds, preferably of the one that serves this page. */
export function endpointOf({ members, servingId }: ClusterView): string | undefined {
  const responding = members.filter(({ status, clientUrls }) => status !== undefined && clientUrls.length > 0);
  return (responding.find(({ id }) => id === servingId) ?? responding[0])?.clientUrls[0];
}

/** The members that vote, the others being learners. */
export function votersOf(members: readonly MemberView[]): readonly MemberView[] {
  return members.filter(({ isLearner }) => !isLearner);
}

/** How many voting members must agree on a write. */
export function quorumOf(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}
