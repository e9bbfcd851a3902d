import {
  type ClusterView,
  isInCluster,
  leaderOf,
  type MemberView,
  namesOf,
  quorumOf,
  votersOf,
} from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { type Finding, found, noted, type PlannedStep } from './finding.ts';
import { joinStep } from './join-flags.ts';
import { lostQuorumPlan } from './lost-quorum.ts';
import { hasResponded } from './removal.ts';

/** Whether enough members respond, and have a leader. */
export function quorumFindings(view: ClusterView): Finding[] {
  const { members } = view;
  const voters = votersOf(members);
  const missing = members.filter((member) => member.status === undefined && !member.isRefusing);
  const hidden = missing.filter((member) => member.clientUrls.length > 0 && !member.apart && isInCluster(member, view));
  const silent = voters.filter((member) => missing.includes(member) && !hidden.includes(member));
  const quorum = quorumOf(voters.length);
  const spare = voters.length - silent.length - quorum;
  // A member that has left for another cluster has a finding of its own.
  const down = silent.filter(({ apart }) => apart === undefined);
  const areDown = `${namesOf(down)} ${down.length === 1 ? 'is' : 'are'} not responding`;
  const leaderless = members.filter(({ status }) => status?.leaderId === '0');
  const isLeaderless = leaderOf(members) === undefined && leaderless.length > 0;
  const statuses = quoratectl(view, 'endpoint status --cluster -w table');
  const findings: Finding[] = [];
  if (hidden.length > 0) {
    const reason = hidden[0]?.error?.replace(/\.$/, '');
    const seen = `${namesOf(hidden)} ${hidden.length === 1 ? 'is' : 'are'} connected to the other members, but cannot be asked from here${reason ? `: ${reason}` : ''}.`;
    findings.push(found('warning', 'member-down/hidden', seen));
  }
  if (spare < 0 && down.length > 0 && view.hasCommitted) {
    const seen = `${namesOf(down)} cannot be reached from here, although the cluster has a quorum.`;
    findings.push(found('warning', 'member-down/unreachable', seen));
  } else if (spare < 0 && down.length > 0) {
    const seen = `${areDown}, and ${quorum} of ${voters.length} members are needed for writes.`;
    findings.push(found('critical', 'member-down/no-quorum', seen, lostQuorumPlan(view)));
  } else if (down.some(({ name }) => name !== '')) {
    // A member that was never started has a finding of its own.
    const margin = spare === 0 ? 'If one more fails, writes will stop.' : `${spare} more may fail.`;
    const outlook = isLeaderless ? 'The others have no leader, and may need its vote.' : margin;
    findings.push(found('warning', 'member-down/silent', `${areDown}. ${outlook}`, replacementOf(down, view)));
  }
  if (isLeaderless && (spare >= 0 || down.length === 0)) {
    findings.push(found('critical', 'no-leader/anywhere', 'There is no leader, so nothing can be written.', statuses));
  } else if (leaderOf(members) !== undefined && leaderless.length > 0) {
    const seen = `${namesOf(leaderless)} ${leaderless.length === 1 ? 'responds, but knows' : 'respond, but know'} of no leader, so requests there fail.`;
    findings.push(found('warning', 'no-leader/cut-off', seen));
  }
  const leading = members.filter(({ id, status }) => status?.leaderId === id);
  if (leading.length > 1) {
    const seen = `${namesOf(leading)} each claim to be the leader.`;
    findings.push(found('critical', 'two-clusters/leaders', seen, statuses));
  }
  return [
    ...findings,
    ...sizeFindings(members),
    ...members.flatMap((member) => memberFindings(member, view, spare >= 0 || view.hasCommitted === true)),
  ];
}

/** The steps for the first member that is down. Those for the next follow once it votes again. */
function replacementOf(down: readonly MemberView[], view: ClusterView): PlannedStep[] {
  const lost = down.find(({ id, name }) => name !== '' && !hasResponded(id, view));
  if (lost === undefined || leaderOf(view.members) === undefined) return [];
  const command = quoratectl(view, `member replace ${lost.id}`);
  return [{ advice: [{ key: 'member-down/replace', member: lost.name }], command }, joinStep(lost, view.members)];
}

function sizeFindings(members: readonly MemberView[]): Finding[] {
  const count = votersOf(members).length;
  if (count === 1) {
    const seen =
      'There is only one member: no other machine has a copy of the data, and the service is down whenever this member is.';
    return [noted('note', seen)];
  }
  if (count % 2 === 1) return [];
  const seen = `${count} voting members tolerate no more failures than ${count - 1} would`;
  const learners = members.filter(({ isLearner }) => isLearner);
  if (learners.length === 0) return [found('note', count === 2 ? 'voters-missing/two' : 'hint/odd-voters', `${seen}.`)];
  const waiting = `${seen}, until a learner is promoted: ${namesOf(learners)}.`;
  return [count === 2 ? found('note', 'voters-missing/learner', waiting) : noted('note', waiting)];
}

function memberFindings(member: MemberView, view: ClusterView, hasQuorum: boolean): Finding[] {
  const { status, isLearner } = member;
  const join = [joinStep(member, view.members)];
  if (member.name === '') {
    const seen = `The ${isLearner ? 'learner' : 'member'} for ${member.peerUrls.join(', ')} was added, but never started.${isLearner ? '' : ' It counts as a failed member.'}`;
    if (hasQuorum) return [found('warning', 'member-down/unwanted', seen, join)];
    // A removal goes through the log.
    const started = votersOf(view.members).filter(({ name }) => name !== '');
    const wayBack =
      started.length === 1
        ? ({ key: 'member-down/second-voter', founder: namesOf(started) } as const)
        : 'member-down/unremovable';
    return [found('warning', ['member-down/marker', wayBack], seen, join)];
  }
  if (status !== undefined || member.isRefusing || member.apart || !isLearner) return [];
  if (member.clientUrls.length === 0) {
    return [found('warning', 'member-down/replaced', `${member.name} was replaced, and waits to be started.`, join)];
  }
  if (isInCluster(member, view)) return [];
  return [found('warning', 'member-down/learner', `The learner ${member.name} is not responding.`)];
}
