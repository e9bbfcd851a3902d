import {
  type ClusterView,
  isInCluster,
  leaderOf,
  type MemberView,
  namesOf,
  quorumOf,
  votersOf,
} from './cluster-view.ts';
import { joinFlags, quoratectl } from './commands.ts';
import type { Finding } from './finding.ts';

/** Whether enough members respond, and have a leader. */
export function quorumFindings(view: ClusterView): Finding[] {
  const { members } = view;
  const voters = votersOf(members);
  const missing = members.filter((member) => member.status === undefined && !member.isRefusing);
  const hidden = missing.filter((member) => member.clientUrls.length > 0 && isInCluster(member, view));
  const silent = voters.filter((member) => missing.includes(member) && !hidden.includes(member));
  const quorum = quorumOf(voters.length);
  const spare = voters.length - silent.length - quorum;
  const names = namesOf(silent);
  const leaderless = members.filter(({ status }) => status?.leaderId === '0');
  const isLeaderless = leaderOf(members) === undefined && leaderless.length > 0;
  const findings: Finding[] = [];
  if (hidden.length > 0) {
    const reason = hidden[0]?.error?.replace(/\.$/, '');
    findings.push({
      level: 'warning',
      condition: 'member-down',
      text: `${namesOf(hidden)} ${hidden.length === 1 ? 'is' : 'are'} connected to the other members, but cannot be asked from here${reason ? `: ${reason}` : ''}. Check the advertised client URLs and their certificates. After a start, a member serves only once it has a leader.`,
    });
  }
  if (spare < 0 && view.hasCommitted) {
    findings.push({
      level: 'warning',
      condition: 'member-down',
      text: `${names} cannot be reached from here, although the cluster has a quorum. Check the client URLs that the members advertise, and the network.`,
    });
  } else if (spare < 0) {
    findings.push({
      level: 'critical',
      condition: 'member-down',
      text: `${names} ${silent.length === 1 ? 'is' : 'are'} not responding, and ${quorum} of ${voters.length} members are needed for writes. Start the missing members.`,
    });
  } else if (silent.length > 0 && silent.some(({ name }) => name !== '')) {
    // A member that was never started has a finding of its own.
    const margin = spare === 0 ? 'If one more fails, writes will stop.' : `${spare} more may fail.`;
    const outlook = isLeaderless ? 'The others have no leader, and may need its vote.' : margin;
    const text = `${names} ${silent.length === 1 ? 'is' : 'are'} not responding. ${outlook}`;
    const advice = ' Start it again. If its data is lost, replace it.';
    findings.push({ level: 'warning', condition: 'member-down', text: text + advice });
  }
  if (isLeaderless && spare >= 0) {
    findings.push({
      level: 'critical',
      condition: 'no-leader',
      text: 'There is no leader, so nothing can be written. An election usually takes a few seconds. If this persists, check that the members can reach each other at their peer URLs. A member that waits for others before it votes says so in its log.',
      command: quoratectl(view, 'endpoint status --cluster -w table'),
    });
  } else if (leaderOf(members) !== undefined && leaderless.length > 0) {
    findings.push({
      level: 'warning',
      condition: 'no-leader',
      text: `${namesOf(leaderless)} ${leaderless.length === 1 ? 'responds, but knows' : 'respond, but know'} of no leader, so requests there fail. Check that the members can reach each other at their peer URLs.`,
    });
  }
  const leading = members.filter(({ id, status }) => status?.leaderId === id);
  if (leading.length > 1) {
    findings.push({
      level: 'critical',
      condition: 'two-clusters',
      text: `${namesOf(leading)} each claim to be the leader. During an election, that passes within seconds. Otherwise they have become separate clusters, as after --force-new-cluster, and take different writes: stop the one whose data you do not want.`,
      command: quoratectl(view, 'endpoint status --cluster -w table'),
    });
  }
  if (voters.length === 1) {
    findings.push({
      level: 'note',
      text: 'There is only one member: no other machine has a copy of the data, and the service is down whenever this member is.',
    });
  } else if (voters.length % 2 === 0) {
    const learners = members.filter(({ isLearner }) => isLearner);
    const outlook =
      learners.length > 0 ? `, until a learner is promoted: ${namesOf(learners)}.` : '. Use an odd number.';
    findings.push({
      level: 'note',
      ...(voters.length === 2 && { condition: 'voters-missing' }),
      text: `${voters.length} voting members tolerate no more failures than ${voters.length - 1} would${outlook}`,
    });
  }
  return [
    ...findings,
    ...members.flatMap((member) => memberFindings(member, view, spare >= 0 || view.hasCommitted === true)),
  ];
}

function memberFindings(member: MemberView, view: ClusterView, hasQuorum: boolean): Finding[] {
  const { status, isLearner } = member;
  if (member.name === '') {
    const started = votersOf(view.members).filter(({ name }) => name !== '');
    // A removal goes through the log.
    const wayBack =
      started.length === 1
        ? `Without it there is no quorum to remove it: if it was a mistake, restart ${namesOf(started)} once with --force-new-cluster, which keeps all data. Otherwise`
        : 'It can be removed only once there is a quorum again. Start the other members, or';
    const marker = hasQuorum
      ? ''
      : ' If it runs, its log says why it waits, such as for a marker file of --auto-replace.';
    return [
      {
        level: 'warning',
        condition: 'member-down',
        text: `The ${isLearner ? 'learner' : 'member'} for ${member.peerUrls.join(', ')} was added, but never started.${isLearner ? '' : ' It counts as a failed member.'}${marker} ${hasQuorum ? 'Remove it, or' : wayBack} start it with an empty data directory. Beside its usual flags (name, listen URLs, TLS), set these, with its name for NAME: ${joinFlags(member.peerUrls, view.members)}`,
      },
    ];
  }
  if (status !== undefined || member.isRefusing || !isLearner) return [];
  if (member.clientUrls.length > 0 && isInCluster(member, view)) return [];
  if (member.clientUrls.length === 0) {
    const text = `${member.name} was replaced, and waits to be started with its usual flags and an empty data directory.`;
    return [{ level: 'warning', condition: 'member-down', text }];
  }
  return [
    {
      level: 'warning',
      condition: 'member-down',
      text: `The learner ${member.name} is not responding. Start it again, or remove it.`,
    },
  ];
}
