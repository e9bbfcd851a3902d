import type { ClusterBackend } from '@quorate/grpc-server';
import { markedForPromotion } from '@quorate/member';
import { Member as MemberMessage, services } from '@quorate/protocol';
import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { tokenOf } from '../auth/call-identity.ts';
import type { Pipeline } from './pipeline.ts';

const { MemberAdd, MemberRemove, MemberUpdate, MemberList, MemberPromote } = services['etcdserverpb.Cluster'];
const { Replace } = services['quoratepb.Members'];

function messageOf({ id, name, peerUrls, clientUrls, isLearner }: ClusterMember): MemberMessage {
  return MemberMessage.create({ id, name, peerUrls: [...peerUrls], clientUrls: [...clientUrls], isLearner });
}

const listing = (members: readonly ClusterMember[]) => ({ header: undefined, members: members.map(messageOf) });

/** The cluster's members: changes go through the log, lists come from the state. */
export function createClusterBackend(pipeline: Pipeline, newId: (urls: readonly string[]) => bigint): ClusterBackend {
  const { membershipRequests: changes, replacements, state } = pipeline.member;
  const add = async (added: ClusterMember) => ({ ...listing(await changes.add(added)), member: messageOf(added) });
  return {
    memberAdd: pipeline.operation(
      MemberAdd,
      ({ request: { peerUrls, isLearner } }) => add(clusterMember({ id: newId(peerUrls), peerUrls, isLearner })),
      ({ isLearner }) => changes.checkAddition(isLearner),
    ),
    memberReplace: pipeline.operation(
      Replace,
      async ({ request: { id, name, peerUrls, isLearner } }) => {
        if (id === 0n) {
          replacements.requireAllVoters();
          return add(clusterMember({ id: markedForPromotion(newId(peerUrls)), name, peerUrls, isLearner: true }));
        }
        const successor = await replacements.replace(clusterMember({ id, name, peerUrls, isLearner }));
        return { ...listing(state.membership.list()), member: messageOf(successor) };
      },
      ({ id }) => id === 0n && replacements.requireAllVoters(),
    ),
    memberRemove: pipeline.operation(
      MemberRemove,
      ({ request }) => changes.remove(request.id).then(listing),
      ({ id }) => changes.checkRemoval(id),
    ),
    memberUpdate: pipeline.operation(MemberUpdate, ({ request }) =>
      changes.update(request.id, request.peerUrls).then(listing),
    ),
    memberList: pipeline.operation(MemberList, () => listing(state.membership.list())),
    // The leader checks the caller's permissions itself.
    memberPromote: pipeline.operation(MemberPromote, ({ request, call }) =>
      changes.promote(request.id, tokenOf(call)).then(listing),
    ),
  };
}
