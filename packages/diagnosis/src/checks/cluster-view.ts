import type { ActivityHolder } from '@quorate/protocol';
import { remoteFirst } from '@quorate/protocol/conventions';
import type { SpaceAdvice } from '../conditions/space-advice.ts';
import { readMetrics, type Sample } from './metrics-text.ts';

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
  /** The members as this one lists them. Missing if it cannot be asked, as a learner or without a leader. */
  readonly listed?: readonly ListedMember[] | undefined;
  /** Why the member's status is missing. */
  readonly error: string | undefined;
  /** Its page of metrics, which `readMetrics` parses; `undefined` if it could not be read. */
  readonly metrics?: string | undefined;
  /** Its metrics, if it shows no status because it has had no leader since its start. */
  readonly unreadyMetrics?: string | undefined;
  /** Whether it has stored and applied an entry that was proposed during the check; `undefined` if not known. */
  readonly keepsUp?: boolean | undefined;
  readonly start?: StartView | undefined;
  /** Whether it responds, but does not show its status to this user. */
  readonly isRefusing?: boolean;
  /** Whether its URLs are addresses of the machine that asks, and nothing listens at them. */
  readonly isVacant?: boolean | undefined;
  /** Who responds in its place, if it serves another cluster. It has no status then, because it does not count. */
  readonly apart?: Responder & { readonly revision: number };
  readonly certificates?: readonly Certificate[] | undefined;
  readonly prefixQuotas?: readonly PrefixQuota[] | undefined;
  readonly laggingWatches?: readonly LaggingWatch[] | undefined;
  /** The clients with the most leases and watches. */
  readonly holders?: readonly ActivityHolder[] | undefined;
}

export type ListedMember = Pick<MemberView, 'id' | 'name' | 'clientUrls' | 'peerUrls' | 'isLearner'>;

/** Whether a member could start again. */
export interface StartView {
  readonly problems: readonly StartProblem[];
  /** `outside`: it runs etcd, which does not check itself. `stale`: the result is not fresh. */
  readonly basis: 'own' | 'outside' | 'stale';
}

/** Something that would keep a member from starting or from rejoining. */
export interface StartProblem {
  /** One of the cases of the condition `cannot-restart`, unless the member runs a later release. */
  readonly check: string;
  readonly text: string;
  /** For `peers`: the member to which a new connection fails. */
  readonly peerId?: string | undefined;
}

/** The slowest watch of a stream that is behind. Its key is left out, because findings go into support bundles. */
export interface LaggingWatch {
  readonly address: string;
  readonly revisions: number;
}

/** A limit set with `--quota-prefix`. */
export interface PrefixQuota {
  /** As it is shown. */
  readonly prefix: string;
  /** As a command takes it, without the escapes of `prefix`. */
  readonly argument: string;
  readonly usedBytes: number;
  readonly limitBytes: number;
  /** Writes that were refused lately. */
  readonly refusals?: number;
}

/** A certificate that a member depends on. */
export interface Certificate {
  /** `server`, `peer`, `ca`, `peer-ca` or `client`. */
  readonly use: string;
  /** Empty if this user may not know it. */
  readonly subject: string;
  readonly fingerprint: string;
  /** In milliseconds since 1970. */
  readonly notAfterMs: number;
  /** The file or the address where it was found. */
  readonly source: string;
}

/** A report, with the time and the sizes of the database when its keys were counted. */
export interface CountedSpace extends SpaceAdvice, Pick<MemberStatus, 'sizeBytes' | 'usedBytes'> {
  readonly timeMs: number;
}

export interface MemberStatus {
  readonly version: string;
  /** Quorate's version and commit, such as `0.1.0 (1a2b3c4d)`; `undefined` for etcd. */
  readonly build?: string | undefined;
  /** The version of its files; empty for those of etcd 3.5. */
  readonly storageVersion?: string;
  readonly isDowngrading?: boolean;
  /** In hexadecimal; `0` if the member knows of no leader. */
  readonly leaderId: string;
  /** Whether it takes itself for a learner. */
  readonly isLearner?: boolean;
  readonly term: number;
  readonly index: number;
  readonly appliedIndex: number;
  readonly revision: number;
  readonly sizeBytes: number;
  readonly usedBytes: number;
  /** `undefined` if it is not known. */
  readonly quotaBytes: number | undefined;
  /** Round-trip time to the member in milliseconds, including any member that forwards the call. */
  readonly answeredMs: number;
  /** What the member itself says is wrong. */
  readonly errors?: readonly string[];
}

export interface Alarm {
  readonly memberId: string;
  readonly kind: string;
}

export interface ClusterView {
  /** When it was read, in milliseconds since 1970. */
  readonly timeMs: number;
  readonly clusterId: string;
  /** The member that listed the others. */
  readonly servingId: string;
  readonly members: readonly MemberView[];
  readonly alarms: readonly Alarm[];
  /** Only while space is short, and not for etcd. */
  readonly space?: CountedSpace | undefined;
  /** Whether the cluster has just committed an entry, which proves that it has a quorum. */
  readonly hasCommitted?: boolean;
  /** Beside etcd, the revision at which `doctor` has found the same hash on all voters. */
  readonly hashedRevision?: number | undefined;
  /** What could not be read. The checks that need it have not run. */
  readonly gaps?: readonly Gap[];
  /** The endpoints that the user has named, which may belong to another cluster. */
  readonly endpoints?: readonly GivenEndpoint[];
  /** The flags that suggested commands need to reach the cluster, such as `['--user', 'root']`. */
  readonly commandFlags?: readonly string[];
  /** The words before them, such as `['env', '-u', 'ETCDCTL_ENDPOINTS']`. */
  readonly commandPrefix?: readonly string[];
}

/** Who responds at a URL, in hexadecimal. */
export interface Responder {
  readonly clusterId: string;
  readonly memberId: string;
}

export interface GivenEndpoint {
  readonly url: string;
  readonly answer?: Responder;
  readonly error?: string;
}

/** Something that the checks need, but that could not be read. */
export interface Gap {
  /** Such as `the alarms`. */
  readonly what: string;
  readonly reason: string;
  /** The member that was asked, if it matters. */
  readonly memberId?: string;
}

/** The leader according to the member with the highest term. */
export function leaderOf(members: readonly MemberView[]): MemberView | undefined {
  const terms = members.flatMap(({ status }) => (status && status.leaderId !== '0' ? [status] : []));
  const newest = terms.sort((a, b) => b.term - a.term)[0];
  return newest && members.find(({ id }) => id === newest.leaderId);
}

/** Whether a member takes part in Raft, as far as the others tell: it leads them, or is connected to one of them. */
export function isInCluster({ id }: MemberView, { members }: ClusterView): boolean {
  // A member reports that new connections fail only while the old ones work.
  if (members.some(({ start }) => start?.problems.some(({ peerId }) => peerId === id))) return true;
  const links = members
    .flatMap((member) => samplesOf(member, 'etcd_network_active_peers'))
    .filter(({ labels }) => labels.Remote === id);
  return links.length > 0 ? links.some(({ value }) => value > 0) : leaderOf(members)?.id === id;
}

/** The client URL of a member that responds, preferably of the one that listed the others. */
export function endpointOf({ members, servingId }: ClusterView): string | undefined {
  const responding = members.filter(({ status, clientUrls }) => status !== undefined && clientUrls.length > 0);
  const member = responding.find(({ id }) => id === servingId) ?? responding[0];
  return member && urlOf(member, members);
}

/** The client URL that is most likely to lead to a member: one that no other advertises. */
export function urlOf(member: MemberView, members: readonly MemberView[]): string | undefined {
  const urls = remoteFirst(member.clientUrls);
  return urls.find((url) => members.every((other) => other === member || !other.clientUrls.includes(url))) ?? urls[0];
}

/** The members that vote, the others being learners. */
export function votersOf(members: readonly MemberView[]): readonly MemberView[] {
  return members.filter(({ isLearner }) => !isLearner);
}

/** How many voting members must agree on a write. */
export function quorumOf(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}

export function nameOf({ name, peerUrls }: MemberView): string {
  return name === '' ? `the member for ${peerUrls.join(', ')}` : name;
}

/** Lists names for a sentence: `m1, m2 and m3`. */
export function namesOf(members: readonly MemberView[]): string {
  return new Intl.ListFormat('en-GB').format(members.map(nameOf));
}

/** The series of a metric; none if it is not known. */
export function samplesOf({ metrics = '' }: MemberView, name: string): readonly Sample[] {
  return readMetrics(metrics, new Set([name])).get(name) ?? [];
}

/** The value of a metric's first series with these labels; `undefined` if it is not known. */
export function metricOf(member: MemberView, name: string, wanted: Sample['labels'] = {}): number | undefined {
  const fits = ({ labels }: Sample) => Object.entries(wanted).every(([label, value]) => labels[label] === value);
  return samplesOf(member, name).find(fits)?.value;
}
