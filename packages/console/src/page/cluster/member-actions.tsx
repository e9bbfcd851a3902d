import { damageOf, isInCluster } from '@quorate/diagnosis';
import { useState } from 'preact/hooks';
import { nameText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { Menu } from '../parts/menu.tsx';
import { dismissNotice, reportFailure } from '../parts/notice.tsx';
import { mayAdminister, ownRights } from '../users/own-rights.ts';
import { type ClusterView, leaderOf, type MemberView, nameOf } from './cluster-state.ts';
import { Defragment } from './defragment.tsx';
import { type MemberActionProps, MoveLeader, PromoteMember, RemoveMember, ReplaceMember } from './membership.tsx';
import { doubtAbout, saveSnapshot, snapshotProgress } from './snapshot.ts';
import { useSeenCluster } from './use-seen-cluster.ts';

const questions = {
  lead: { label: 'Make leader', Dialog: MoveLeader },
  promote: { label: 'Promote', Dialog: PromoteMember },
  defragment: { label: 'Defragment', Dialog: Defragment },
  replace: { label: 'Replace', Dialog: ReplaceMember },
  remove: { label: 'Remove', Dialog: RemoveMember },
} as const;

type QuestionName = keyof typeof questions;

/** The changes that make sense for a member in its current state. */
function changesFor(member: MemberView, view: ClusterView): readonly QuestionName[] {
  const isLeader = leaderOf(view.members)?.id === member.id;
  const canRemove = view.members.length > 1;
  if (member.status === undefined)
    return !canRemove
      ? []
      : member.clientUrls.length > 0 && !isInCluster(member, view)
        ? ['replace', 'remove']
        : ['remove'];
  return [
    ...(member.isLearner ? (['promote'] as const) : isLeader || damageOf(member) ? [] : (['lead'] as const)),
    'defragment',
    ...(canRemove ? (['remove'] as const) : []),
  ];
}

/** The actions available for a member. */
export function MemberActions({ member, view }: Pick<MemberActionProps, 'member' | 'view'>) {
  const [asked, setAsked] = useState<QuestionName>();
  const [doubt, setDoubt] = useState<string>();
  const onError = (error: Error) => reportFailure(`The snapshot of ${nameText(member.name)} failed`, error);
  const save = () => {
    const stamp = new Date().toISOString().slice(0, 19).replaceAll(':', '-');
    dismissNotice();
    saveSnapshot(member.id, `${member.name}-${stamp}.db`).catch(onError);
  };
  const saveIfCurrent = () =>
    doubtAbout(member.id, member.status?.version ?? '').then((found) => (found ? setDoubt(found) : save()), onError);
  const maySave = member.status && !damageOf(member) && ownRights.value?.isAdmin && !snapshotProgress.value;
  const items = [
    ...(maySave ? [{ label: 'Save a snapshot', onSelect: saveIfCurrent }] : []),
    ...(mayAdminister() ? changesFor(member, view) : []).map((name) => ({
      label: questions[name].label,
      isDangerous: name === 'remove' || name === 'replace',
      onSelect: () => setAsked(name),
    })),
  ];
  return (
    <>
      <Menu label={`Actions for ${nameText(nameOf(member))}`} items={items} />
      {asked && <Question name={asked} member={member} view={view} onClose={() => setAsked(undefined)} />}
      {doubt && (
        <Confirm
          title={`${nameText(nameOf(member))} may lack acknowledged writes`}
          action="Save anyway"
          isDangerous
          seen={undefined}
          onClose={() => setDoubt(undefined)}
          onConfirm={async () => save()}
        >
          <p>
            No quorum has confirmed that it is up to date ({doubt}). Save from another member, unless this one has all
            that is left.
          </p>
        </Confirm>
      )}
    </>
  );
}

/** The dialog of a change, which shows the cluster as it was when it was opened. */
function Question({
  name,
  member: first,
  view,
  onClose,
}: Omit<MemberActionProps, 'seen'> & { readonly name: QuestionName }) {
  const memberIn = ({ members }: ClusterView) => members.find(({ id }) => id === first.id);
  const isPossibleIn = (state: ClusterView) => {
    const member = memberIn(state);
    return member !== undefined && changesFor(member, state).includes(name);
  };
  const seen = useSeenCluster(view, (state) => [isPossibleIn(state), name === 'lead' && leaderOf(state.members)?.id]);
  const { label, Dialog } = questions[name];
  if (isPossibleIn(seen.state)) {
    return <Dialog member={memberIn(seen.state) ?? first} view={seen.state} seen={seen} onClose={onClose} />;
  }
  return (
    <Confirm
      title={nameText(nameOf(first))}
      action={label}
      seen={seen}
      refusal={`“${label}” no longer applies to this member.`}
      onClose={onClose}
      onConfirm={async () => {}}
    >
      <p>It {memberIn(seen.state)?.status === undefined ? 'does not respond' : 'responds'}.</p>
    </Confirm>
  );
}
