import { disputingOf } from './agreement-findings.ts';
import { type ClusterView, type ListedMember, type MemberView, nameOf, namesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import { damageOf } from './damage-findings.ts';
import { type Finding, found } from './finding.ts';
import { readMetrics } from './metrics-text.ts';
import { hasResponded, removalOf } from './removal.ts';

/** Members that disagree about who the members are, or about users and leases. */
export function membershipFindings(view: ClusterView): Finding[] {
  const differences = listFindings(view);
  return [...differences, ...comparedFindings(view, differences.length > 0), ...learnerFindings(view)];
}

function listFindings(view: ClusterView): Finding[] {
  const asked = view.members.filter(({ listed }) => listed !== undefined);
  const subjects = new Map(asked.flatMap(({ listed = [] }) => listed.map((member) => [member.id, member] as const)));
  return [...subjects.values()].flatMap((subject): Finding[] => {
    const entryAt = ({ listed = [] }: MemberView) => listed.find(({ id }) => id === subject.id);
    const groups = Map.groupBy(asked, (member) => describe(entryAt(member)));
    // A learner refuses to list the members, but its status has its role.
    const self = view.members.find(({ id }) => id === subject.id);
    if (self?.status?.isLearner && self.listed === undefined && !self.isLearner) groups.set('a learner', [self]);
    if (groups.size < 2) return [];
    const sides = [...groups].map(([what, members]) => `${what} for ${namesOf(members)}`).join(', but ');
    const entries = asked.map(entryAt);
    const isUrl = entries.every((entry) => entry?.isLearner === subject.isLearner) && !groups.has('a learner');
    const start = `The members disagree about ${subject.name || 'a member'} (${subject.id}): it is ${sides}.`;
    if (isUrl) {
      const command = quoratectl(view, `member update ${subject.id} --peer-urls URLS`);
      return [found('warning', 'members-differ/peer-urls', start, command)];
    }
    if (entries.includes(undefined)) {
      const advice = hasResponded(subject.id, view) ? 'members-differ/unlisted' : 'members-differ/ghost';
      return [found('critical', advice, start, removalOf(subject.id, view))];
    }
    const mayBeMisfiled = asked.some(({ status }) => /^3\.[56]\./.test(status?.version ?? ''));
    const command = mayBeMisfiled ? undefined : quoratectl(view, `member promote ${subject.id}`);
    return [found('critical', 'members-differ/role', start, command)];
  });
}

function describe(entry: ListedMember | undefined): string {
  if (entry === undefined) return 'no member';
  return `${entry.isLearner ? 'a learner' : 'a voter'} at ${entry.peerUrls.toSorted().join(',')}`;
}

/** What the members have found themselves. They also reach members that cannot be asked from here. */
function comparedFindings(view: ClusterView, knowsLists: boolean): Finding[] {
  const name = 'quorate_differing_state';
  const finders = (part: string) =>
    view.members.filter(({ metrics = '' }) =>
      readMetrics(metrics, new Set([name]))
        .get(name)
        ?.some(({ labels, value }) => labels.part === part && value > 0),
    );
  const parts = { ...(!knowsLists && { members: 'lists of members' }), users: 'users or roles', leases: 'leases' };
  return Object.entries(parts).flatMap(([part, what]): Finding[] => {
    // A dispute and an outvoted member have findings of their own, which do not ask for a replacement.
    const isJudged = disputingOf(view).length > 0 || view.members.some((member) => damageOf(member)?.includes(what));
    if (finders(part).length === 0 || (part !== 'members' && isJudged)) return [];
    const text = `The members have different ${what}, as ${namesOf(finders(part))} found.`;
    return [found('critical', 'members-differ/state', text)];
  });
}

/** An earlier release may have turned voters into learners on all members alike, and no file may show it any more. */
function learnerFindings(view: ClusterView): Finding[] {
  const learners = view.members.filter(({ isLearner, status }) => isLearner && status !== undefined);
  if (learners.length < 2) return [];
  return learners.map((learner) => {
    const seen = `${nameOf(learner)} is a learner: it does not vote, and refuses most requests.`;
    return found('warning', 'voters-missing/learner', seen, quoratectl(view, `member promote ${learner.id}`));
  });
}
