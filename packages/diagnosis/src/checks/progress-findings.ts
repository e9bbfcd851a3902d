import { recentEventMinutes } from '@quorate/protocol/conventions';
import { thresholds } from '../conditions/condition.ts';
import { type ClusterView, leaderOf, type MemberView, metricOf, nameOf, namesOf, samplesOf } from './cluster-view.ts';
import { type Finding, found, noted } from './finding.ts';
import { formatDuration, plural } from './format.ts';
import { brokenLinksOf } from './links.ts';

/** For how long a member's disk has finished no write, in seconds; undefined unless that counts as a hang. */
export function hangOf(member: MemberView): number | undefined {
  const seconds = Math.max(0, ...samplesOf(member, 'quorate_disk_stalled_seconds').map(({ value }) => value));
  return seconds > thresholds.stalledSeconds ? seconds : undefined;
}

/** What stands still although the members respond. `hasQuorum` is false if another finding explains failed writes. */
export function progressFindings(view: ClusterView, hasQuorum: boolean): Finding[] {
  const { members, hasCommitted } = view;
  const isLed = hasQuorum && leaderOf(members) !== undefined;
  const isStuck = isLed && !hasCommitted && members.some(({ keepsUp }) => keepsUp === false);
  // A member without a leader is reported as such.
  const links = brokenLinksOf(view).filter((pair) => pair.every(({ status }) => status?.leaderId !== '0'));
  return [
    ...(isStuck ? [found('critical', 'writes-fail', 'There is a leader, but no write gets through.')] : []),
    ...members.flatMap((member) => memberFindings(member, view, isLed && !isStuck)),
    ...links.map((pair) => found('warning', 'link-broken', `${namesOf(pair)} cannot reach each other.`)),
    ...failoverFindings(view),
  ];
}

function memberFindings(member: MemberView, { members }: ClusterView, isCommitting: boolean): Finding[] {
  const name = nameOf(member);
  const hang = hangOf(member);
  if (hang !== undefined) {
    return [found('critical', 'disk-hangs', `The disk of ${name} has finished no write for ${formatDuration(hang)}.`)];
  }
  const { status, keepsUp } = member;
  if (status === undefined || status.leaderId === '0') return [];
  const lag = Math.max(...members.map((each) => each.status?.index ?? 0)) - status.appliedIndex;
  if (lag > thresholds.laggingEntries && keepsUp !== true) {
    return [found('warning', 'member-behind', `${name} is ${plural(lag, 'entry', 'entries')} behind the others.`)];
  }
  if (keepsUp !== false || !isCommitting) return [];
  if (status.build === undefined && metricOf(member, 'etcd_disk_defrag_inflight')) {
    return [noted('note', `${name} applies no writes until its defragmentation has ended.`)];
  }
  return [found('warning', 'member-behind', `${name} responds, but has not stored a new write within seconds.`)];
}

function failoverFindings({ members }: ClusterView): Finding[] {
  const counts = members.map((member) => metricOf(member, 'quorate_recent_events', { event: 'failover' }) ?? 0);
  const most = Math.max(0, ...counts);
  const seen = `The leader has failed ${most} times in the last ${recentEventMinutes.failover} minutes.`;
  return most < thresholds.failovers ? [] : [found('warning', 'leader-unstable', seen)];
}
