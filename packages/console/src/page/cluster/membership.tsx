import { hexId, quoratectl } from '@quorate/diagnosis';
import { useState } from 'preact/hooks';
import { call, GatewayError } from '../gateway/call.ts';
import { nameText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { plural } from '../parts/format.ts';
import { dismissNotice } from '../parts/notice.tsx';
import type { Seen } from '../parts/use-seen.ts';
import {
  type ClusterView,
  leaderOf,
  type MemberView,
  nameOf,
  quorumOf,
  refreshCluster,
  votersOf,
} from './cluster-state.ts';
import { reportChange } from './report-change.ts';
import { awaited } from './start-notice.tsx';
import { useSeenCluster } from './use-seen-cluster.ts';

export interface MemberActionProps {
  readonly member: MemberView;
  readonly view: ClusterView;
  /** Its state is `view`. */
  readonly seen: Seen<ClusterView>;
  readonly onClose: () => void;
}

/** The id as the gateway's requests need it. */
const decimal = (id: string) => BigInt(`0x${id}`).toString();

interface AddResponse {
  readonly member: { readonly ID: string };
}

/** Shows how to start a member that the cluster has just added. */
async function awaitStart({ member }: AddResponse, name: string, event: string): Promise<void> {
  dismissNotice();
  awaited.value = { id: hexId(member.ID), name, event };
  await refreshCluster();
}

/** Says how many failures a number of voting members tolerates. */
function outlookFor(voterCount: number): string {
  const spare = voterCount - quorumOf(voterCount);
  const tolerated = spare === 0 ? 'none of them may fail' : `${spare} of them may fail`;
  return `Then ${plural(voterCount, 'member votes', 'members vote')}, and ${tolerated}.`;
}

function hasPeerUrlOf(member: MemberView, peerUrls: readonly string[]): boolean {
  return member.peerUrls.some((url) => peerUrls.includes(url));
}

export function MoveLeader({ member, view, seen, onClose }: MemberActionProps) {
  const leader = leaderOf(view.members);
  const move = async () => {
    const request = { targetID: decimal(member.id) };
    await call('maintenance/transfer-leadership', request, { member: leader?.id });
    await reportChange(`${nameText(member.name)} is the leader.`, ({ members }) => leaderOf(members)?.id === member.id);
  };
  return (
    <Confirm
      title={`Make ${nameText(member.name)} the leader?`}
      action="Make leader"
      seen={seen}
      onClose={onClose}
      onConfirm={move}
    >
      <p>
        {nameText(leader?.name ?? 'The leader')} hands over immediately. Writes wait briefly, usually for a few
        milliseconds; none are lost.
      </p>
    </Confirm>
  );
}

export function PromoteMember({ member, view, seen, onClose }: MemberActionProps) {
  const promote = async () => {
    await call('cluster/member/promote', { ID: decimal(member.id) });
    await reportChange(`${nameText(member.name)} is a voting member.`, ({ members }) =>
      votersOf(members).some(({ id }) => id === member.id),
    );
  };
  return (
    <Confirm
      title={`Promote ${nameText(member.name)}?`}
      action="Promote"
      seen={seen}
      onClose={onClose}
      onConfirm={promote}
    >
      <p>
        The learner becomes a voting member and can be elected. {outlookFor(votersOf(view.members).length + 1)} The
        cluster refuses while the learner is still copying data.
      </p>
    </Confirm>
  );
}

export function RemoveMember({ member, view, seen, onClose }: MemberActionProps) {
  const { isLearner, name, id, status } = member;
  const remaining = votersOf(view.members).filter((each) => each.id !== id);
  const responding = remaining.filter((each) => each.status !== undefined).length;
  const quorum = quorumOf(remaining.length);
  const remove = async () => {
    await call('cluster/member/remove', { ID: decimal(id) });
    await reportChange(
      `${nameText(name || 'The member')} was removed from the cluster.`,
      ({ members }) => !members.some((each) => hasPeerUrlOf(each, member.peerUrls)),
    );
  };
  return (
    <Confirm
      title={`Remove ${nameText(nameOf(member))}?`}
      action="Remove"
      seen={seen}
      isDangerous
      onClose={onClose}
      onConfirm={remove}
    >
      <p>
        {status !== undefined && 'It stops at once. '}
        {name !== '' && 'It cannot return with its data directory, only as a new member with an empty one. '}
        {!isLearner && outlookFor(remaining.length)}
      </p>
      {responding < quorum && (
        <p class="finding critical">
          Only {responding} of the remaining members respond, and {quorum} are needed for writes.
        </p>
      )}
      {id === view.servingId && <p class="finding warning">This page comes from {nameText(name)}, and ends with it.</p>}
    </Confirm>
  );
}

/** gRPC's code for a method that the server does not have. */
const unimplemented = 12;

export function ReplaceMember({ member, view, seen, onClose }: MemberActionProps) {
  const { id, name, peerUrls, isLearner } = member;
  const replace = async () => {
    const request = { ID: decimal(id), name, peerURLs: peerUrls, isLearner };
    const response = await call<AddResponse>('cluster/member/replace', request).catch((error) => {
      if (!(error instanceof GatewayError && error.code === unimplemented)) throw error;
      throw new Error(`This server cannot do it in one step. Run: ${quoratectl(view, `member replace ${id}`)}`);
    });
    await awaitStart(response, name, `${nameText(name)} was replaced.`);
  };
  return (
    <Confirm
      title={`Replace ${nameText(name)}?`}
      action="Replace"
      seen={seen}
      isDangerous
      onClose={onClose}
      onConfirm={replace}
    >
      <p>
        Do this if its disk is lost or its log is damaged. It cannot return with its old data directory. A learner with
        the same name and peer URLs takes its place{!isLearner && ', and gets a vote once it has caught up'}.
      </p>
    </Confirm>
  );
}

/** Asks for the peer URLs of a new member, and adds it. */
export function AddMember({ view, onClose }: { readonly view: ClusterView; readonly onClose: () => void }) {
  const seen = useSeenCluster(view);
  const [wantsLearner, setWantsLearner] = useState(true);
  const voters = votersOf(seen.state.members);
  // A voter counts towards the quorum from when it is added, but cannot vote before it is started.
  const mayVoteAtOnce = voters.filter(({ status }) => status !== undefined).length >= quorumOf(voters.length + 1);
  const isLearner = wantsLearner || !mayVoteAtOnce;
  const add = async (fields: FormData) => {
    const peerURLs = String(fields.get('urls')).match(/[^\s,]+/g) ?? [];
    const name = String(fields.get('name')).trim();
    if (name !== '' && seen.state.members.some((other) => other.name === name && !hasPeerUrlOf(other, peerURLs)))
      throw new Error(`There is a member called ${nameText(name)} already. Choose another name.`);
    const response = await call<AddResponse>('cluster/member/add', { peerURLs, isLearner });
    await awaitStart(response, name, 'The member was added.');
  };
  return (
    <Confirm title="Add a member" action="Add" seen={seen} onClose={onClose} onConfirm={add}>
      <p>
        This tells the cluster to expect the member. You start it afterwards, with the flags that the page then shows.
      </p>
      <label>
        Peer URL
        <input name="urls" class="mono" required placeholder="http://10.0.0.4:2380" spellcheck={false} />
      </label>
      <label>
        Name, for those flags
        <input name="name" class="mono" pattern="[^,=]*" placeholder="db4" spellcheck={false} />
      </label>
      <label class="inline">
        <input
          type="checkbox"
          checked={isLearner}
          disabled={!mayVoteAtOnce}
          onChange={(event) => setWantsLearner(event.currentTarget.checked)}
        />
        Add it as a learner
      </label>
      <p class="muted">
        {!mayVoteAtOnce && 'As a voter, it would stop all writes until it runs. '}
        {isLearner
          ? 'A learner copies the data without a vote, so it cannot delay writes. Promote it when it has caught up.'
          : 'A voter counts towards the quorum at once, and as a failed member until it runs.'}{' '}
        {outlookFor(voters.length + 1)}
      </p>
    </Confirm>
  );
}
