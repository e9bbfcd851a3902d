import { Member, type ResponseHeader, services } from '@quorate/protocol';
import { callOptionsIn } from '../connection/call-options.ts';
import type { Transport } from '../connection/transport.ts';
import { refuseUnknown } from '../known-options.ts';
import { headerOf } from '../kv/results.ts';
import type { Cluster, MembersResult } from './cluster.ts';

const rpcs = services['etcdserverpb.Cluster'];

/** Manages the members of the cluster. */
export function createCluster(transport: Transport): Cluster {
  return {
    members: async (options = {}) => {
      refuseUnknown('members', options, 'members');
      const request = { linearizable: options.serializable !== true };
      return membersResult(await transport.unary(rpcs.MemberList, request, 'read', callOptionsIn(options)));
    },
    add: async (peerUrls, options = {}) => {
      refuseUnknown('add', options, 'addMember');
      const request = { peerUrls: [...peerUrls], isLearner: options.learner ?? false };
      const response = await transport.unary(rpcs.MemberAdd, request, 'write', callOptionsIn(options));
      return { ...membersResult(response), member: response.member ?? Member.create() };
    },
    remove: async (id, options) => membersResult(await transport.unary(rpcs.MemberRemove, { id }, 'write', options)),
    update: async (id, peerUrls, options) =>
      membersResult(await transport.unary(rpcs.MemberUpdate, { id, peerUrls: [...peerUrls] }, 'write', options)),
    promote: async (id, options) => membersResult(await transport.unary(rpcs.MemberPromote, { id }, 'write', options)),
  };
}

function membersResult(response: {
  readonly members: Member[];
  readonly header: ResponseHeader | undefined;
}): MembersResult {
  return { members: response.members, header: headerOf(response) };
}
