import { shellCommand, shellWord } from '@quorate/go-text';
import type { Advice } from '../conditions/advice.ts';
import {
  type ClusterView,
  isInCluster,
  type MemberView,
  metricOf,
  nameOf,
  namesOf,
  quorumOf,
  urlOf,
  votersOf,
} from './cluster-view.ts';
import { quoratectl } from './commands.ts';
import type { PlannedStep } from './finding.ts';
import { plural } from './format.ts';
import { joinStep } from './join-flags.ts';
import { hasAllWrites, type Survivor, survivorsOf } from './survivors.ts';

/**
 * The ways out for a cluster without a quorum: bringing members back, or going on from the best survivor. Empty while
 * anything says that a part of the cluster still serves, because a forced start would then make a second one.
 */
export function lostQuorumPlan(read: ClusterView): PlannedStep[] {
  const withMetrics = (member: MemberView): MemberView => ({
    ...member,
    metrics: member.metrics ?? member.unreadyMetrics,
  });
  const members = read.members.map(withMetrics);
  const view = { ...read, members };
  const survivors = survivorsOf(view);
  const silent = members.filter((member) => !survivors.some((survivor) => survivor.member === member));
  const unread = silent.filter((member) => member.isRefusing || isInCluster(member, view));
  // A learner keeps the id of a leader that is gone, so its word counts only if that may be one of the unread.
  const isLed = (unread.length > 0 ? members : votersOf(members)).some(hasLeader);
  if (view.hasCommitted || isLed || members.some(({ apart }) => apart)) return [];
  const absent = votersOf(silent).filter((member) => !unread.includes(member));
  // A member that was added by mistake has a finding of its own.
  const lost = absent.filter(({ name }) => name !== '');
  const voterCount = votersOf(members).length;
  const needed = quorumOf(voterCount) - (voterCount - absent.length);
  if (needed <= 0 || lost.length === 0 || survivors.length === 0) return [];

  const which = needed < lost.length ? `at least ${needed} of ${namesOf(lost)}` : namesOf(lost);
  const urls = lost.flatMap((member) => urlOf(member, members) ?? []).join();
  const comeBack: PlannedStep = {
    advice: [{ key: 'member-down/bring-back', which }],
    command: quoratectl(view, 'endpoint status -w table', urls || undefined),
  };
  const best = survivors.find(({ flaw }) => flaw === undefined);
  const caveats = [
    ...survivors.flatMap((survivor) => flawIn(survivor, best)),
    ...(unread.length > 0 ? [{ key: 'member-down/unread', members: namesOf(unread) } as const] : []),
  ];
  if (best === undefined) {
    const command = 'quoratectl snapshot restore FILE --member NAME --data-dir DIR';
    return [comeBack, { advice: ['member-down/no-survivor', ...caveats], command }];
  }
  const advice = [choiceOf(best), ...riskOf(best, survivors, view), ...caveats];
  return [comeBack, { advice }, ...forcedStart(best, view)];
}

/** The metrics are read after the status, when a leader that has lost its quorum has noticed that. */
function hasLeader(member: MemberView): boolean {
  const known = metricOf(member, 'etcd_server_has_leader');
  return known === undefined ? (member.status?.leaderId ?? '0') !== '0' : known === 1;
}

function choiceOf({ member, endIndex, endTerm }: Survivor): Advice {
  const end = endTerm === undefined ? `entry ${endIndex}` : `entry ${endIndex} of term ${endTerm}`;
  return { key: 'member-down/survivor', member: nameOf(member), end };
}

function riskOf(best: Survivor, survivors: readonly Survivor[], view: ClusterView): Advice[] {
  const { member, revision, commitIndex, endIndex, runsEtcd } = best;
  const rest =
    endIndex > commitIndex
      ? `, and any in the last ${plural(endIndex - commitIndex, 'entry', 'entries')} of its log`
      : '';
  return [
    hasAllWrites(best, survivors, view)
      ? 'member-down/nothing-at-risk'
      : { key: 'member-down/at-risk', kept: `up to revision ${revision}${rest}` },
    ...(runsEtcd ? (['member-down/etcd-drops'] as const) : []),
    ...(metricOf(member, 'quorate_differing_members') ? (['member-down/disputed'] as const) : []),
  ];
}

function flawIn({ member, flaw, endIndex }: Survivor, best: Survivor | undefined): Advice[] {
  if (flaw === undefined) return [];
  const key = best && endIndex > best.endIndex ? 'member-down/flawed-ahead' : 'member-down/flawed';
  return [{ key, member: nameOf(member), flaw } as Advice];
}

function forcedStart({ member: founder, runsEtcd }: Survivor, view: ClusterView): PlannedStep[] {
  const member = nameOf(founder);
  const others = view.members.filter((other) => other !== founder && other.name !== '');
  // What a member advertises may not be reachable from here.
  const given = view.endpoints?.find(({ answer }) => answer?.memberId === founder.id)?.url;
  const ask = (command: string) => quoratectl(view, command, given ?? urlOf(founder, view.members));
  const steps: PlannedStep[] = [
    { advice: [{ key: 'member-down/stop-all', member, others: namesOf(others) }] },
    {
      advice: [
        { key: 'member-down/force', member },
        ...(runsEtcd && founder.isLearner ? (['member-down/etcd-learner'] as const) : []),
        'member-down/force-once',
      ],
      command: '--force-new-cluster',
    },
  ];
  const regrown = [founder];
  // Only one learner may wait at a time, so those that stay learners come last.
  for (const other of others.toSorted((a, b) => Number(a.isLearner) - Number(b.isLearner))) {
    const isTaken = regrown.some(({ name }) => name === other.name);
    const added = { ...other, name: isTaken ? `${other.name}-${other.id}` : other.name };
    // The founder has forgotten it, so `member replace` only adds it, as a learner that promotes itself.
    const words = `${shellCommand(`--peer-urls=${added.peerUrls}`)} ${added.name.startsWith('-') ? '-- ' : ''}${shellWord(added.name)}`;
    const command = ask(`member ${added.isLearner ? 'add --learner' : 'replace'} ${words}`);
    steps.push({ advice: [{ key: 'member-down/add-again', member: added.name }], command }, joinStep(added, regrown));
    if (!added.isLearner) {
      steps.push({
        advice: [{ key: 'member-down/await-vote', member: added.name }],
        command: ask('member list -w table'),
      });
    }
    regrown.push(added);
  }
  return [...steps, { advice: ['member-down/check'], command: ask('doctor') }];
}
