import { type ClusterView, type MemberView, nameOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import type { Finding } from './finding.ts';
import { formatBytes } from './format.ts';

/** Above this share of the quota, writes will soon be rejected. */
const quotaShareMax = 0.8;

/** Defragmenting is worthwhile if at least half of the database, and at least this many bytes, are free. */
const freeBytesWorthwhile = 100 * 1024 * 1024;

/** Whether the databases are full, or nearly so. */
export function spaceFindings(view: ClusterView): Finding[] {
  const alarms = view.alarms.filter(({ kind }) => kind === 'NOSPACE');
  const full = alarms.map((alarm): Finding => {
    const member = view.members.find(({ id }) => id === alarm.memberId);
    const name = member === undefined ? alarm.memberId : nameOf(member);
    const revision = member?.status?.revision ?? 0;
    return {
      level: 'critical',
      text: `The database of ${name} has reached its quota, so all writes are rejected. Compact the history, defragment, then disarm the alarm.`,
      command: [`compaction --physical ${revision}`, 'defrag --cluster', 'alarm disarm']
        .map((each) => quoratectl(view, each))
        .join('; '),
      alarm,
    };
  });
  return [...full, ...view.members.flatMap((member) => memberFindings(member, view))];
}

function memberFindings(member: MemberView, view: ClusterView): Finding[] {
  const { status, clientUrls } = member;
  if (status === undefined) return [];
  const findings: Finding[] = [];
  const endpoint = clientUrls[0];
  const { sizeBytes, usedBytes, quotaBytes } = status;
  const free = sizeBytes - usedBytes;
  if (free > freeBytesWorthwhile && free > sizeBytes / 2) {
    findings.push({
      level: 'note',
      text: `${formatBytes(free)} of the ${formatBytes(sizeBytes)} database of ${nameOf(member)} are free space. Defragment it to free them.`,
      command: quoratectl(view, 'defrag', endpoint),
    });
  }
  if (quotaBytes !== undefined && quotaBytes > 0 && usedBytes > quotaBytes * quotaShareMax) {
    findings.push({
      level: 'warning',
      text: `${nameOf(member)} uses ${Math.round((usedBytes / quotaBytes) * 100)} % of its quota of ${formatBytes(quotaBytes)}. At 100 %, writes are rejected. Compact old revisions, or raise --quota-backend-bytes.`,
      command: quoratectl(view, `compaction ${status.revision}`, endpoint),
    });
  }
  return findings;
}
