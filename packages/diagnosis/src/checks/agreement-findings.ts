import { type ClusterView, type MemberView, metricOf, namesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { damageOf } from './damage-findings.ts';
import { type Finding, found } from './finding.ts';

/** What the members have found by comparing their keys. */
export interface Agreement {
  /** Up to this revision, all members have the same keys; 0 if that is not known for any. */
  readonly revision: number;
  readonly text: string;
}

/** Undefined for a single member, in a split, and if no member compares its keys. */
export function agreementOf({ members, hashedRevision }: ClusterView): Agreement | undefined {
  if (members.some(({ apart }) => apart)) return undefined;
  if (hashedRevision) return { revision: hashedRevision, text: `All voters agree up to revision ${hashedRevision}.` };
  const gauge = 'quorate_agreed_revision';
  const revisions = members.flatMap((member) => metricOf(member, gauge) ?? []);
  if (members.length < 2 || revisions.length === 0) return undefined;
  const others = members.filter((member) => member.metrics !== undefined && metricOf(member, gauge) === undefined);
  if (others.length > 0) {
    return { revision: 0, text: `etcd takes no part in comparing keys: ${namesOf(others)}.` };
  }
  const revision = Math.min(...revisions);
  if (revision <= 0) return { revision, text: 'Not all members are known to agree yet.' };
  const latest = Math.max(...members.map(({ status }) => status?.revision ?? 0));
  // The comparison gets no further while a member is missing or differs.
  const isRunning = members.every((member) => member.status && !metricOf(member, 'quorate_differing_members'));
  const progress = isRunning ? 'The comparison is still running' : 'Later ones are not compared';
  const rest = revision < latest ? ` ${progress}: the cluster is at revision ${latest}.` : '';
  return { revision, text: `All members agree up to revision ${revision}.${rest}` };
}

/** The members that refuse writes and linearizable reads until a majority decides whose data is right. */
export function disputingOf({ members }: ClusterView): MemberView[] {
  return members.filter((member) => metricOf(member, 'quorate_database_disputed') === 1 && !damageOf(member));
}

/** Members whose data differs without a verdict. */
export function agreementFindings(view: ClusterView): Finding[] {
  const { members } = view;
  const differing = members.filter((member) => (metricOf(member, 'quorate_differing_members') ?? 0) > 0);
  const disputing = disputingOf(view);
  if (disputing.length > 0) {
    const what = differing.length > 0 ? 'keys' : 'users, roles or leases';
    const refusal = `Writes and linearizable reads are refused by ${namesOf(disputing)}.`;
    const seen = `The members have different ${what}, and it is not decided which are right. ${refusal}`;
    return [found('critical', 'members-differ/disputed', seen)];
  }
  // A member that is outvoted has a finding of its own.
  if (differing.length > 0 && !members.some(damageOf)) {
    const seen = `The members have different keys, as ${namesOf(differing)} found, and it is not decided which are right.`;
    return [found('critical', 'members-differ/undecided', seen, quoratectl(view, 'endpoint hashkv --cluster'))];
  }
  return [];
}
