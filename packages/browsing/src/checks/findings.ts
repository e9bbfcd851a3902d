import { agreementFindings } from './agreement-findings.ts';
import { alarmFindings } from './alarm-findings.ts';
import { backupFindings } from './backup-findings.ts';
import { certificateFindings } from './certificate-findings.ts';
import { clientFindings } from './client-findings.ts';
import { type ClusterView, metricOf, nameOf, namesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { damageFindings } from './damage-findings.ts';
import type { Finding } from './finding.ts';
import { formatMs, plural } from './format.ts';
import { gapFindings } from './gap-findings.ts';
import { membershipFindings } from './membership-findings.ts';
import { quorumFindings } from './quorum-findings.ts';
import { recoveryFindings } from './recovery-findings.ts';
import { spaceFindings } from './space-findings.ts';
import { versionFindings } from './version-findings.ts';

/**
 * How many entries a member may lag behind. Smaller differences can result from asking the members at different times.
 */
const lagMax = 5_000;

/** Every write waits until the log is on disk. etcd recommends less than 10 ms. */
const logSyncMsMax = 25;

/** From here on, a slow disk causes timeouts and elections. The alert has the same limit. */
const logSyncMsHarmful = 500;

/**
 * Finds problems of a cluster, the most severe first.
 *
 * @param logSyncMs how long a member's disk has recently taken to sync the log, in milliseconds; `undefined` if unknown
 */
export function findingsOf(view: ClusterView, logSyncMs: (memberId: string) => number | undefined): Finding[] {
  const quorum = quorumFindings(view);
  // Without a leader, the alarms cannot be listed, but the members' statuses have them.
  const isDown =
    quorum.some(({ level }) => level === 'critical') ||
    view.members.some(({ id, status }) => id === view.servingId && status?.leaderId === '0');
  const gaps = (view.gaps ?? []).filter(
    ({ what }) => !(isDown && ['the alarms', 'the list of members'].includes(what)),
  );
  const findings = [
    ...recoveryFindings(view),
    ...quorum,
    ...alarmFindings(view),
    ...damageFindings(view),
    ...agreementFindings(view),
    ...membershipFindings(view),
    ...spaceFindings(view),
    ...memoryFindings(view),
    ...certificateFindings(view),
    ...backupFindings(view),
    ...gapFindings({ ...view, gaps }),
    ...versionFindings(view),
    ...lagFindings(view),
    ...clientFindings(view),
    ...diskFindings(view, logSyncMs),
  ];
  const order = { critical: 0, warning: 1, unchecked: 2, note: 3 };
  return findings.sort((a, b) => order[a.level] - order[b.level]);
}

function memoryFindings(view: ClusterView): Finding[] {
  const short = view.members.filter((member) => metricOf(member, 'quorate_memory_is_short') === 1);
  if (short.length === 0) return [];
  const text = `Writes are rejected at ${namesOf(short)}, where the data takes almost all memory. Delete keys and then compact, or add memory and raise --memory-limit.`;
  return [{ level: 'critical', text, command: quoratectl(view, 'usage') }];
}

function lagFindings({ members }: ClusterView): Finding[] {
  const newest = Math.max(0, ...members.map(({ status }) => status?.index ?? 0));
  return members.flatMap((member) => {
    const lag = newest - (member.status?.appliedIndex ?? newest);
    // A member without a leader is reported as such.
    if (lag <= lagMax || member.status?.leaderId === '0') return [];
    const text = `${nameOf(member)} is ${plural(lag, 'entry', 'entries')} behind the others. If it does not catch up, check its disk and its network.`;
    return [{ level: 'warning', text }];
  });
}

function diskFindings({ members }: ClusterView, logSyncMs: (memberId: string) => number | undefined): Finding[] {
  const slow = members.filter(({ id }) => (logSyncMs(id) ?? 0) > logSyncMsMax);
  if (slow.length === 0) return [];
  const times = slow.map((member) => `${formatMs(logSyncMs(member.id) ?? 0)} at ${nameOf(member)}`).join(', ');
  return [
    {
      level: slow.some(({ id }) => (logSyncMs(id) ?? 0) > logSyncMsHarmful) ? 'warning' : 'note',
      text: `Slow disks delay writes: syncing the log takes up to ${times}. Below 10 ms is good. Put the members' data on dedicated disks.`,
    },
  ];
}
