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
import { brokenLinksOf, isProbing, type Pair, pairsOf } from './links.ts';
import { isDiskFull, isMemoryShort } from './machine-findings.ts';
import { hangOf } from './progress-findings.ts';

/** Whether the others go on serving if a member stops now. */
export interface StopAnswer {
  readonly member: MemberView;
  /** Undefined if that depends on members that could not be checked. */
  readonly canStop: boolean | undefined;
  readonly text: string;
}

/** Why the cluster cannot count on a member. */
interface Weakness {
  readonly what: string;
  /** Whether the member may be fine, and could only not be checked. */
  readonly isUnknown?: boolean;
}

/**
 * For each member, whether it can stop: the other voters must include a quorum of which each has just stored a new
 * entry, has no other weakness, and reaches all others. `text` answers for all members.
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
    if (!isUnproven && serves((weakness) => !weakness, [...broken, ...untried, ...(member === leader ? unseen : [])]))
      return { member, canStop: true, text: `${name} can be stopped now.` };
    const reasons = reasonsWithout(member);
    return serves((weakness) => !weakness || weakness.isUnknown, broken)
      ? { member, canStop: undefined, text: `It is not known whether ${name} can be stopped: ${reasons}.` }
      : { member, canStop: false, text: `${name} cannot be stopped now: ${reasons}.` };
  });
  return { answers, text: summaryOf(answers, reasonsWithout()) };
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

function summaryOf(answers: readonly StopAnswer[], reasons: string): string {
  const names = answers.flatMap(({ member, canStop }) => (canStop ? [nameOf(member)] : []));
  if (names.length === answers.length) return 'Any one member can be stopped now.';
  if (names.length > 0) {
    return `Only ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names)} can be stopped now: ${reasons}.`;
  }
  return answers.some(({ canStop }) => canStop === undefined)
    ? `It is not known which member can be stopped: ${reasons}.`
    : `No member can be stopped without an outage: ${reasons}.`;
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
  const { id, name, status, isRefusing, keepsUp } = member;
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
  if (isDiskFull(member)) return { what: 'has a full disk' };
  if (metricOf(member, 'quorate_log_in_doubt') === 1) return { what: 'may have lost the end of its log' };
  if (keepsUp === undefined) return { what: 'could not be checked', isUnknown: true };
  return keepsUp ? undefined : { what: 'has not stored the latest write' };
}
