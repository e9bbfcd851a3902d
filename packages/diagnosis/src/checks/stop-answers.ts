import { adviceOf } from '../conditions/advice.ts';
import {
  type ClusterView,
  isInCluster,
  leaderOf,
  type MemberView,
  metricOf,
  nameOf,
  namesOf,
  quorumOf,
  votersOf,
} from './cluster-view.ts';
import { damageOf } from './damage-findings.ts';
import { brokenLinksOf, isProbing, type Pair, pairsOf, reaches } from './links.ts';
import { isDiskFull, isMemoryShort } from './machine-findings.ts';
import { hangOf } from './progress-findings.ts';
import { obstaclesToReturn, uncheckedOf } from './start-findings.ts';

/** Whether the others go on serving if a member stops now, and it can return. */
export interface StopAnswer {
  readonly member: MemberView;
  /** Undefined if that depends on members that could not be checked. */
  readonly canStop: boolean | undefined;
  /** Set if the others would go on, but the member would not return. Waiting does not help then. */
  readonly canReturn?: false;
  readonly text: string;
}

/** Why the cluster cannot count on a member. */
interface Weakness {
  readonly what: string;
  /** Whether the member may be fine, and could only not be checked. */
  readonly isUnknown?: boolean;
  /** Whether it still serves its clients, and so is worth keeping alive. */
  readonly serves?: boolean;
}

/**
 * For each member, whether it can stop: the other voters must include a quorum of which each has just stored a new
 * entry, has no other weakness, and reaches all others. A member that serves must also be able to start again. `text`
 * answers for all members.
 */
export function stopAnswersOf(view: ClusterView): { readonly answers: readonly StopAnswer[]; readonly text: string } {
  const voters = votersOf(view.members);
  const weaknesses = new Map(voters.map((voter) => [voter, weaknessOf(voter, view)]));
  const broken = brokenLinksOf(view).filter((pair) => pair.every((member) => voters.includes(member)));
  const untried = pairsOf(voters).filter(([a, b]) => isProbing(a, b) || isProbing(b, a));
  // A leader's links show in what its followers store. Between two of etcd's, a dead link looks active for minutes.
  const leader = leaderOf(view.members);
  const unseen = pairsOf(voters.filter((voter) => voter !== leader && voter.status && !voter.status.build));
  const quorum = quorumOf(voters.length);
  const obstacle = obstacleIn(view);
  const unseenQuorum = unseenQuorumIn(view);
  // Listing the alarms is the new entry. If a sound leader did not commit it, members may have stored only older ones.
  const isUnproven = leader && !weaknesses.get(leader) && view.gaps?.some(({ what }) => what === 'the alarms');

  const reasonsWithout = (stopped?: MemberView) => {
    if (voters.length <= quorum && !stopped?.isLearner)
      return `writes need ${voters.length === 1 ? 'the only voter' : 'both voters'}`;
    const isSound = (member: MemberView) => member !== stopped && weaknesses.get(member) === undefined;
    const reasons = [
      ...[...weaknesses].flatMap(([voter, weak]) =>
        weak && voter !== stopped ? [`${nameOf(voter)} ${weak.what}`] : [],
      ),
      ...broken.filter((pair) => pair.every(isSound)).map((pair) => `${namesOf(pair)} cannot reach each other`),
      ...untried.filter((pair) => pair.every(isSound)).map((pair) => `${namesOf(pair)} have only just connected`),
      ...voters
        .filter((voter) => isSound(voter) && isMemoryShort(voter))
        .map((voter) => `${nameOf(voter)} is short of memory`),
    ];
    if ((stopped ?? leader) === leader && unseen.some((pair) => pair.every(isSound)))
      reasons.push(
        'etcd does not show whether its followers reach each other, so move the leadership before you stop the leader',
      );
    if (isUnproven && reasons.length === 0) reasons.push('the leader has not committed a new entry');
    return obstacle ?? reasons.join('; ');
  };
  const answers = view.members.map((member): StopAnswer => {
    const serves = (counts: (weakness?: Weakness) => boolean | undefined, apart: readonly Pair[]) => {
      const others = voters.filter((voter) => voter !== member && counts(weaknesses.get(voter)));
      // A member that is short of memory stores the writes of others, and refuses those of its own clients.
      const isLastToAccept = !member.isLearner && !isMemoryShort(member) && others.every(isMemoryShort);
      return obstacle === undefined && !isLastToAccept && hasGroup(others, quorum, apart);
    };
    const name = nameOf(member);
    if (obstacle === undefined && isOut(member, view))
      return { member, canStop: true, text: `${name} can be stopped now.` };
    if (unseenQuorum?.includes(member) && isRefused(member) && !isInCluster(member, view)) {
      const seen = `${namesOf(unseenQuorum)} may be down, or may be serving behind a firewall`;
      const text = `It is not known whether ${name} can be stopped: ${seen}. ${adviceOf({ key: 'hint/ask-there', member: name })}`;
      return { member, canStop: undefined, text };
    }
    if (!isUnproven && serves((weakness) => !weakness, [...broken, ...untried, ...(member === leader ? unseen : [])]))
      return returnAnswerOf(member, view);
    const reasons = reasonsWithout(member);
    return serves((weakness) => !weakness || weakness.isUnknown, broken)
      ? { member, canStop: undefined, text: `It is not known whether ${name} can be stopped: ${reasons}.` }
      : { member, canStop: false, text: `${name} cannot be stopped now: ${reasons}.` };
  });
  const stuck = answers.flatMap(({ member, canReturn }) => (canReturn === false ? [member] : []));
  const reasons = [reasonsWithout(), stuck.length > 0 ? `${namesOf(stuck)} might not return after a restart` : ''];
  const summary = summaryOf(answers, view, reasons.filter((reason) => reason !== '').join('; '));
  const unchecked = answers.flatMap(({ member, canStop }) =>
    canStop && member.start?.basis === 'outside' ? [member] : [],
  );
  const caveat = ` Whether ${namesOf(unchecked)} would start again could be checked only from outside.`;
  return { answers, text: unchecked.length > 0 ? summary + caveat : summary };
}

/** The answer for a member without which the others go on serving. */
function returnAnswerOf(member: MemberView, view: ClusterView): StopAnswer {
  const name = nameOf(member);
  const yes = { member, canStop: true, text: `${name} can be stopped now.` };
  const weakness = weaknessOf(member, view);
  if (weakness && !weakness.serves && !weakness.isUnknown) return yes;
  const obstacles = [...new Set(obstaclesToReturn(member, view))];
  if (obstacles.length > 0) {
    // With a working link to the leader, it may serve nevertheless.
    const verb = member.start?.problems.some(({ peerId }) => !peerId) ? 'would' : 'might';
    const text = `${name} ${verb} not return after a restart, although the others would go on: ${obstacles.join('; ')}.`;
    return { member, canStop: false, canReturn: false, text };
  }
  if (member.start === undefined || member.start.basis === 'stale') {
    const text = `It is not known whether ${name} can be stopped: it has not said whether it could start again.`;
    return { member, canStop: undefined, text };
  }
  const unmeasured = member.metrics === undefined ? 'Its free disk space could not be checked.' : [];
  return { ...yes, text: [yes.text, uncheckedOf(member, view) ?? [], unmeasured].flat().join(' ') };
}

/**
 * Whether stopping a member changes nothing, however the others are. One that only lacks a leader is not out unless the
 * others commit without it: the next election may need it.
 */
function isOut(member: MemberView, view: ClusterView): boolean {
  const { status, isRefusing, keepsUp } = member;
  if (member.apart) return false;
  const voters = votersOf(view.members);
  const storing = voters.filter((other) => other !== member && other.keepsUp && hangOf(other) === undefined);
  const isSpare = storing.length >= quorumOf(voters.length) && storing.some((each) => each === leaderOf(view.members));
  if (status !== undefined) return isSpare && status.leaderId === '0' && !keepsUp;
  return !isRefusing && !isInCluster(member, view) && (isSpare || isDown(member, view));
}

/**
 * A firewall refuses connections as a machine without the process does. So either the member's own machine must show
 * that nothing listens, or those that we cannot ask must be unable to serve with it.
 */
function isDown(member: MemberView, view: ClusterView): boolean {
  if (member.isVacant) return true;
  if (!isRefused(member)) return false;
  const voters = votersOf(view.members);
  const leader = leaderOf(view.members);
  if (leader && view.hasCommitted) {
    // A leader that has committed without the links for it has metrics that cannot be trusted.
    const followers = voters.filter((voter) => voter !== leader && reaches(leader, voter));
    return reaches(leader, member) === false && followers.length + 1 >= quorumOf(voters.length);
  }
  if (unseenQuorumIn(view) !== undefined) return false;
  return (leader ? [leader] : view.members).some((witness) => reaches(witness, member) === false);
}

function isRefused({ error = '' }: MemberView): boolean {
  return /connection refused|ECONNREFUSED/.test(error);
}

/** The voters that cannot be asked, if they are enough to serve without those that can. */
function unseenQuorumIn({ members }: ClusterView): MemberView[] | undefined {
  const voters = votersOf(members);
  const unseen = voters.filter(({ name, status, apart, isVacant }) => name !== '' && !status && !apart && !isVacant);
  return unseen.length >= quorumOf(voters.length) ? unseen : undefined;
}

/** Whether this many of the members all reach each other. */
function hasGroup(members: readonly MemberView[], size: number, apart: readonly Pair[]): boolean {
  const isLinked = (a: MemberView, b: MemberView) => !apart.some((pair) => pair.includes(a) && pair.includes(b));
  return (
    size === 0 ||
    members.some((first, at) => {
      const partners = members.slice(at + 1).filter((other) => isLinked(first, other));
      return hasGroup(partners, size - 1, apart);
    })
  );
}

/** Names only members that may be running: that the others can be stopped is true, but reads like an offer. */
function summaryOf(answers: readonly StopAnswer[], view: ClusterView, reasons: string): string {
  const mayRun = (member: MemberView) =>
    member.status || member.isRefusing || member.apart || isInCluster(member, view);
  const stoppable = answers.flatMap(({ member, canStop }) => (canStop ? [member] : []));
  if (stoppable.length === answers.length) return 'Any one member can be stopped now.';
  const names = stoppable.filter(mayRun).map(nameOf);
  if (names.length > 0) {
    return `Only ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names)} can be stopped now: ${reasons}.`;
  }
  return answers.some(({ canStop }) => canStop === undefined)
    ? `It is not known which member can be stopped: ${reasons}.`
    : `No ${stoppable.length > 0 ? 'running ' : ''}member can be stopped without an outage: ${reasons}.`;
}

/** What makes it impossible to count a quorum. */
function obstacleIn({ members }: ClusterView): string | undefined {
  const votersIn = (list: readonly Pick<MemberView, 'id' | 'isLearner'>[]) =>
    list
      .flatMap(({ id, isLearner }) => (isLearner ? [] : [id]))
      .sort()
      .join();
  const isDisputed = members.some(({ listed }) => listed !== undefined && votersIn(listed) !== votersIn(members));
  return isDisputed ? 'the members disagree about who votes' : undefined;
}

function weaknessOf(member: MemberView, view: ClusterView): Weakness | undefined {
  const { id, name, status, isRefusing, keepsUp, start } = member;
  if (member.apart) return { what: 'serves another cluster' };
  if (name === '') return { what: 'has never started' };
  if (status === undefined) {
    const isUnknown = isRefusing === true || isInCluster(member, view);
    return { what: isUnknown ? 'cannot be asked from here' : 'is not responding', isUnknown };
  }
  if (status.leaderId === '0') return { what: 'has no leader' };
  if (status.leaderId !== leaderOf(view.members)?.id) return { what: 'has another leader' };
  const isCorrupt = view.alarms.some(({ kind, memberId }) => kind === 'CORRUPT' && memberId === id);
  if (isCorrupt || damageOf(member) !== undefined) return { what: 'has a damaged database' };
  if (hangOf(member) !== undefined) return { what: 'has a disk that hangs' };
  if (isDiskFull(member)) return { what: 'has a full disk', serves: true };
  if (metricOf(member, 'quorate_log_in_doubt') === 1) return { what: 'may have lost the end of its log', serves: true };
  if (keepsUp === false) return { what: 'has not stored the latest write' };
  if (start?.problems.some(({ check }) => check === 'directories'))
    return { what: 'cannot create files, and exits at its next snapshot', serves: true };
  const isChecked = keepsUp && start !== undefined && start.basis !== 'stale';
  return isChecked ? undefined : { what: 'could not be checked', isUnknown: true };
}
