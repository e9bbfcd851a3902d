import type { Call, ClusterBackend } from '@quorate/grpc-server';
import { type ClusterMember, clusterMember, type Member } from '@quorate/member';
import { markedForPromotion } from '@quorate/member/internal';
import {
  type MemberAddRequest,
  MemberAddResponse,
  type MemberListRequest,
  MemberListResponse,
  Member as MemberMessage,
  type MemberPromoteRequest,
  MemberPromoteResponse,
  type MemberRemoveRequest,
  MemberRemoveResponse,
  type MemberUpdateRequest,
  MemberUpdateResponse,
} from '@quorate/protocol';
import { memberIdFromPeerUrls } from '@quorate/snapshot';
import { type CallIdentity, tokenOf } from './call-identity.ts';

function messageOf(member: ClusterMember): MemberMessage {
  const { id, name, peerUrls, clientUrls, isLearner } = member;
  return MemberMessage.create({ id, name, peerUrls: [...peerUrls], clientUrls: [...clientUrls], isLearner });
}

/** The cluster's members: changes go through the log, lists come from the state. */
export class MemberClusterBackend implements ClusterBackend {
  readonly #member: Member;
  readonly #identity: CallIdentity;
  readonly #nowMs: () => number;

  /** `nowMs` returns milliseconds since the epoch; the ids of added members depend on it. */
  constructor(member: Member, identity: CallIdentity, nowMs: () => number) {
    this.#member = member;
    this.#identity = identity;
    this.#nowMs = nowMs;
  }

  async memberAdd({ peerUrls, isLearner }: MemberAddRequest, call: Call): Promise<MemberAddResponse> {
    await this.#requireAdministrator(call);
    return this.#add(clusterMember({ id: this.#newId(peerUrls), peerUrls, isLearner }));
  }

  async memberReplace({ id, name, peerUrls, isLearner }: MemberMessage, call: Call): Promise<MemberAddResponse> {
    await this.#requireAdministrator(call);
    if (id === 0n) {
      this.#member.replacements.requireAllVoters();
      const marked = markedForPromotion(this.#newId(peerUrls));
      return this.#add(clusterMember({ id: marked, name, peerUrls, isLearner: true }));
    }
    const { replacements, state } = this.#member;
    const successor = await replacements.replace(clusterMember({ id, name, peerUrls, isLearner }));
    return MemberAddResponse.create({ member: messageOf(successor), members: state.membership.list().map(messageOf) });
  }

  async memberRemove({ id }: MemberRemoveRequest, call: Call): Promise<MemberRemoveResponse> {
    await this.#requireAdministrator(call);
    const members = await this.#member.membershipRequests.remove(id);
    return MemberRemoveResponse.create({ members: members.map(messageOf) });
  }

  async memberUpdate({ id, peerUrls }: MemberUpdateRequest, call: Call): Promise<MemberUpdateResponse> {
    await this.#requireAdministrator(call);
    const members = await this.#member.membershipRequests.update(id, peerUrls);
    return MemberUpdateResponse.create({ members: members.map(messageOf) });
  }

  async memberList({ linearizable }: MemberListRequest, call: Call): Promise<MemberListResponse> {
    if (linearizable) await this.#member.linearizableBarrier();
    this.#member.admission.permissions.requireIdentity(await this.#identity.of(call));
    return MemberListResponse.create({ members: this.#member.state.membership.list().map(messageOf) });
  }

  async memberPromote({ id }: MemberPromoteRequest, call: Call): Promise<MemberPromoteResponse> {
    await this.#requireAdministrator(call);
    // The leader checks the caller's permissions itself.
    const members = await this.#member.membershipRequests.promote(id, tokenOf(call));
    return MemberPromoteResponse.create({ members: members.map(messageOf) });
  }

  #newId(peerUrls: readonly string[]): bigint {
    return memberIdFromPeerUrls(peerUrls, '', Math.floor(this.#nowMs() / 1000));
  }

  async #add(added: ClusterMember): Promise<MemberAddResponse> {
    const members = await this.#member.membershipRequests.add(added);
    return MemberAddResponse.create({ member: messageOf(added), members: members.map(messageOf) });
  }

  async #requireAdministrator(call: Call): Promise<void> {
    this.#member.admission.permissions.requireAdministrator(await this.#identity.of(call));
  }
}
