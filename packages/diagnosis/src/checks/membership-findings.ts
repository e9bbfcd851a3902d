import { type ClusterView, type ListedMember, type MemberView, nameOf, namesOf } from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import type { Finding } from './finding.ts';
import { readMetrics } from './metrics-text.ts';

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
      const text = `${start} Set its peer URLs again, to those at which it listens.`;
      return [
        {
          level: 'warning',
          condition: 'members-differ',
          text,
          command: quoratectl(view, `member update ${subject.id} --peer-urls URLS`),
        },
      ];
    }
    const danger = 'They count quorums differently, so writes can be lost. Do not migrate or upgrade further.';
    if (entries.includes(undefined)) {
      const text = `${start} ${danger} Remove it if no such member runs. Otherwise replace the members that lack it, one at a time.`;
      return [
        {
          level: 'critical',
          condition: 'members-differ',
          text,
          command: quoratectl(view, `member remove ${subject.id}`),
        },
      ];
    }
    const text = `${start} ${danger} If it was promoted once, run "member promote" again, which corrects the lists even if the command fails, and compare the members' hashes. If it never was, etcd 3.5 or 3.6 has changed its role in a "member update": repeat that update through a Quorate member. If the lists still differ, remove the learner and add it again.`;
    const mayBeMisfiled = asked.some(({ status }) => /^3\.[56]\./.test(status?.version ?? ''));
    return [
      {
        level: 'critical',
        condition: 'members-differ',
        text,
        ...(!mayBeMisfiled && { command: quoratectl(view, `member promote ${subject.id}`) }),
      },
    ];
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
    if (finders(part).length === 0) return [];
    const text = `The members have different ${what}, as ${namesOf(finders(part))} found. Their logs say who differs from whom. Replace the member that differs from the others.`;
    return [{ level: 'critical', condition: 'members-differ', text }];
  });
}

/** An earlier release may have turned voters into learners on all members alike, and no file may show it any more. */
function learnerFindings(view: ClusterView): Finding[] {
  const learners = view.members.filter(({ isLearner, status }) => isLearner && status !== undefined);
  if (learners.length < 2) return [];
  return learners.map((learner) => ({
    level: 'warning',
    condition: 'voters-missing',
    text: `${nameOf(learner)} is a learner: it does not vote, and refuses most requests. If it should be a voter, or once was, promote it.`,
    command: quoratectl(view, `member promote ${learner.id}`),
  }));
}
