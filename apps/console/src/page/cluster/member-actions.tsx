import { damageOf, isInCluster } from '@quorate/diagnosis/internal';
import { useState } from 'preact/hooks';
import { nameText } from '../gateway/visible-text.ts';
import { Menu } from '../parts/menu.tsx';
import { Confirm } from '../parts/parts.tsx';
import { mayAdminister, ownRights } from '../users/own-rights.ts';
import { type ClusterView, leaderOf, type MemberView, nameOf } from './cluster-state.ts';
import { Defragment } from './defragment.tsx';
import { type MemberActionProps, MoveLeader, PromoteMember, RemoveMember, ReplaceMember } from './membership.tsx';
import { doubtAbout, saveSnapshot, snapshotProgress } from './snapshot.ts';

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
export function MemberActions({
  member,
  view,
  onError,
}: Omit<MemberActionProps, 'onClose'> & { readonly onError: (error: Error) => void }) {
  const [asked, setAsked] = useState<QuestionName>();
  const Question = asked && questions[asked].Dialog;
  const [doubt, setDoubt] = useState<string>();
  const save = () => {
    const stamp = new Date().toISOString().slice(0, 19).replaceAll(':', '-');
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
      {Question && <Question member={member} view={view} onClose={() => setAsked(undefined)} />}
      {doubt && (
        <Confirm
          title={`${nameText(nameOf(member))} may lack acknowledged writes`}
          action="Save anyway"
          isDangerous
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
