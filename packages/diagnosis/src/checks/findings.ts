import { agreementFindings } from './agreement-findings.ts';
import { alarmFindings } from './alarm-findings.ts';
import { backupFindings } from './backup-findings.ts';
import { certificateFindings } from './certificate-findings.ts';
import { clientFindings } from './client-findings.ts';
import type { ClusterView, Gap } from './cluster-view.ts';
import { damageFindings } from './damage-findings.ts';
import type { Finding } from './finding.ts';
import { gapFindings } from './gap-findings.ts';
import { machineFindings, type SyncTimes } from './machine-findings.ts';
import { membershipFindings } from './membership-findings.ts';
import { progressFindings } from './progress-findings.ts';
import { quorumFindings } from './quorum-findings.ts';
import { recoveryFindings } from './recovery-findings.ts';
import { setAsideFindings } from './set-aside-findings.ts';
import { spaceFindings } from './space-findings.ts';
import { splitFindings } from './split-findings.ts';
import { stallFindings } from './stall-findings.ts';
import { startFindings } from './start-findings.ts';
import { versionFindings } from './version-findings.ts';

/** Finds problems of a cluster, the most severe first. */
export function findingsOf(view: ClusterView, logSyncMs: SyncTimes): Finding[] {
  const quorum = quorumFindings(view);
  const hasQuorum = quorum.every(({ level }) => level !== 'critical');
  const progress = progressFindings(view, hasQuorum);
  // Without a commit, the alarms cannot be listed, but the members' statuses have them.
  const isDown =
    !hasQuorum ||
    progress.some(({ level }) => level === 'critical') ||
    view.members.some(({ id, status }) => id === view.servingId && status?.leaderId === '0');
  const isExplained = ({ what, memberId }: Gap) =>
    ['the alarms', 'the list of members'].includes(what) &&
    (isDown || view.members.some(({ id, keepsUp }) => id === memberId && keepsUp === false));
  const findings = [
    ...splitFindings(view),
    ...recoveryFindings(view),
    ...quorum,
    ...alarmFindings(view),
    ...damageFindings(view),
    ...agreementFindings(view),
    ...membershipFindings(view),
    ...spaceFindings(view),
    ...setAsideFindings(view),
    ...progress,
    ...machineFindings(view, logSyncMs),
    ...stallFindings(view),
    ...certificateFindings(view),
    ...startFindings(view),
    ...backupFindings(view),
    ...gapFindings({ ...view, gaps: (view.gaps ?? []).filter((gap) => !isExplained(gap)) }),
    ...versionFindings(view),
    ...clientFindings(view),
  ];
  const order = { critical: 0, warning: 1, unchecked: 2, note: 3 };
  return findings.sort((a, b) => order[a.level] - order[b.level]);
}
