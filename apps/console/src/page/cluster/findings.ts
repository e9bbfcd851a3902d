import { formatBytes, formatMs, plural } from '../parts/format.ts';
import {
  type Alarm,
  type ClusterView,
  endpointOf,
  leaderOf,
  type MemberView,
  quorumOf,
  votersOf,
} from './cluster-state.ts';
import { quoratectl, startCommand } from './commands.ts';

/** Something that an operator should know, with advice on how to fix it. */
export interface Finding {
  readonly level: 'critical' | 'warning' | 'note';
  readonly text: string;
  /** A shell command that helps. */
  readonly command?: string;
  /** The alarm that was raised, if that is the problem. */
  readonly alarm?: Alarm;
}

/** Above this share of the quota, writes will soon be rejected. */
const quotaShareMax = 0.8;

/** Defragmenting is worthwhile if at least half of the database, and at least this many bytes, are free. */
const freeBytesWorthwhile = 100 * 1024 * 1024;

/**
 * How many entries a member may lag behind. Smaller differences can result from asking the members at different times.
 */
const lagMax = 5_000;

/** Every write waits until the log is on disk. etcd recommends less than 10 ms. */
const logSyncMsMax = 25;

/**
 * Finds problems of a cluster, the most severe first.
 *
 * @param logSyncMs how long a member's disk has recently taken to sync the log, in milliseconds; `undefined` if unknown
 */
export function findingsOf(view: ClusterView, logSyncMs: (memberId: string) => number | undefined): Finding[] {
  const findings = [
    ...quorumFindings(view),
    ...alarmFindings(view),
    ...view.members.flatMap((member) => memberFindings(member, view)),
  ];
  const versions = new Set(view.members.flatMap(({ status }) => status?.version ?? []));
  if (versions.size > 1) {
    findings.push({
      level: 'note',
      text: `The members run different versions (${[...versions].sort().join(', ')}). That is fine during an upgrade; finish it soon.`,
    });
  }
  const builds = new Set(view.members.flatMap(({ status }) => status?.build ?? []));
  if (builds.size > 1) {
    findings.push({
      level: 'note',
      text: `The members run different builds of Quorate: ${[...builds].sort().join(', ')}.`,
    });
  }
  findings.push(...lagFindings(view), ...diskFindings(view, logSyncMs));
  const order = { critical: 0, warning: 1, note: 2 };
  return findings.sort((a, b) => order[a.level] - order[b.level]);
}

function quorumFindings(view: ClusterView): Finding[] {
  const { members } = view;
  const voters = votersOf(members);
  const silent = voters.filter((member) => member.status === undefined);
  const quorum = quorumOf(voters.length);
  const spare = voters.length - silent.length - quorum;
  const names = silent.map(nameOf).join(' and ');
  const findings: Finding[] = [];
  if (spare < 0) {
    findings.push({
      level: 'critical',
      text: `${names} ${silent.length === 1 ? 'is' : 'are'} not responding, and ${quorum} of ${voters.length} members are needed for writes. Start the missing members.`,
    });
  } else if (silent.length > 0) {
    const outlook = spare === 0 ? 'If one more fails, writes will stop.' : `${spare} more may fail.`;
    const text = `${names} ${silent.length === 1 ? 'is' : 'are'} not responding. ${outlook}`;
    const wasStarted = silent.some(({ name }) => name !== '');
    const advice = ' Start it again. If it is lost for good, remove it and add a new one.';
    findings.push({ level: 'warning', text: wasStarted ? text + advice : text });
  }
  if (leaderOf(members) === undefined && spare >= 0) {
    findings.push({
      level: 'critical',
      text: 'There is no leader, so nothing can be written. An election usually takes a few seconds. If this persists, check that the members can reach each other at their peer URLs.',
      command: quoratectl('endpoint status --cluster -w table', endpointOf(view)),
    });
  }
  if (voters.length === 1) {
    findings.push({
      level: 'note',
      text: 'There is only one member: no other machine has a copy of the data, and the service is down whenever this member is.',
    });
  } else if (voters.length % 2 === 0) {
    findings.push({
      level: 'note',
      text: `${voters.length} voting members tolerate no more failures than ${voters.length - 1} would. Use an odd number.`,
    });
  }
  return findings;
}

function alarmFindings(view: ClusterView): Finding[] {
  const { alarms, members } = view;
  const endpoint = endpointOf(view);
  return alarms.map((alarm) => {
    const { kind, memberId } = alarm;
    const member = members.find(({ id }) => id === memberId);
    const name = member === undefined ? memberId : nameOf(member);
    if (kind === 'NOSPACE') {
      const revision = member?.status?.revision ?? 0;
      return {
        level: 'critical',
        text: `The database of ${name} has reached its quota, so all writes are rejected. Compact the history, defragment, then disarm the alarm.`,
        command: [`compaction --physical ${revision}`, 'defrag --cluster', 'alarm disarm']
          .map((each) => quoratectl(each, endpoint))
          .join('; '),
        alarm,
      };
    }
    if (kind === 'CORRUPT') {
      return {
        level: 'critical',
        text: `The data of ${name} differs from that of the others. Stop it, remove it from the cluster and add it again with an empty data directory.`,
        command: quoratectl(`member remove ${memberId}`, endpoint),
        alarm,
      };
    }
    return {
      level: 'critical',
      text: `${name} has raised the alarm ${kind}.`,
      command: quoratectl('alarm list', endpoint),
      alarm,
    };
  });
}

function memberFindings(member: MemberView, view: ClusterView): Finding[] {
  const { status, clientUrls, isLearner } = member;
  if (member.name === '') {
    return [
      {
        level: 'warning',
        text: `The ${isLearner ? 'learner' : 'member'} for ${member.peerUrls.join(', ')} was added, but never started. Start it on its machine with an empty data directory, or remove it.`,
        command: startCommand(member.peerUrls, view.members),
      },
    ];
  }
  if (status === undefined) {
    return isLearner ? [{ level: 'warning', text: `The learner ${member.name} is not responding.` }] : [];
  }
  const findings: Finding[] = [];
  const endpoint = clientUrls[0];
  const { sizeBytes, usedBytes, quotaBytes } = status;
  const free = sizeBytes - usedBytes;
  if (free > freeBytesWorthwhile && free > sizeBytes / 2) {
    findings.push({
      level: 'note',
      text: `${formatBytes(free)} of the ${formatBytes(sizeBytes)} database of ${nameOf(member)} are free space. Defragment it to free them.`,
      command: quoratectl('defrag', endpoint),
    });
  }
  if (quotaBytes !== undefined && quotaBytes > 0 && usedBytes > quotaBytes * quotaShareMax) {
    findings.push({
      level: 'warning',
      text: `${nameOf(member)} uses ${Math.round((usedBytes / quotaBytes) * 100)} % of its quota of ${formatBytes(quotaBytes)}. At 100 %, writes are rejected. Compact old revisions, or raise --quota-backend-bytes.`,
      command: quoratectl(`compaction ${status.revision}`, endpoint),
    });
  }
  return findings;
}

function lagFindings({ members }: ClusterView): Finding[] {
  const newest = Math.max(0, ...members.map(({ status }) => status?.index ?? 0));
  return members.flatMap((member) => {
    const lag = newest - (member.status?.appliedIndex ?? newest);
    if (lag <= lagMax) return [];
    return [{ level: 'warning', text: `${nameOf(member)} is ${plural(lag, 'entry', 'entries')} behind the others.` }];
  });
}

function diskFindings({ members }: ClusterView, logSyncMs: (memberId: string) => number | undefined): Finding[] {
  const slow = members.filter(({ id }) => (logSyncMs(id) ?? 0) > logSyncMsMax);
  if (slow.length === 0) return [];
  const times = slow.map((member) => `${formatMs(logSyncMs(member.id) ?? 0)} at ${nameOf(member)}`).join(', ');
  return [
    {
      level: 'note',
      text: `Slow disks delay writes: syncing the log takes up to ${times}. Below 10 ms is good. Put the members' data on dedicated disks.`,
    },
  ];
}

export function nameOf({ name, peerUrls }: MemberView): string {
  return name === '' ? `the member for ${peerUrls.join(', ')}` : name;
}
