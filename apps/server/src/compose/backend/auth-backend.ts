import { type AuthRequestKind, requireStorableName } from '@quorate/auth';
import type { AuthBackend, Call } from '@quorate/grpc-server';
import type { AppliedResults, LoggedRequests, Member } from '@quorate/member';
import {
  AuthDisableRequest,
  AuthEnableRequest,
  type AuthenticateRequest,
  AuthenticateResponse,
  AuthRoleAddRequest,
  AuthRoleDeleteRequest,
  AuthRoleGetRequest,
  AuthRoleGrantPermissionRequest,
  AuthRoleListRequest,
  AuthRoleRevokePermissionRequest,
  AuthStatusRequest,
  AuthUserAddRequest,
  AuthUserChangePasswordRequest,
  AuthUserDeleteRequest,
  AuthUserGetRequest,
  AuthUserGrantRoleRequest,
  AuthUserListRequest,
  AuthUserRevokeRoleRequest,
} from '@quorate/protocol';
import type { CallIdentity } from './call-identity.ts';

/**
 * A member's users and roles. All requests go through the log, even reads. Passwords are hashed first. Names that the
 * database cannot store never reach the log, because they would stop the members that run etcd.
 */
export function createAuthBackend(member: Member, identity: CallIdentity): AuthBackend {
  async function propose<K extends AuthRequestKind>(
    kind: K,
    message: { encode(request: LoggedRequests[K]): Uint8Array },
    request: LoggedRequests[K],
    call: Call,
  ): Promise<AppliedResults[K]> {
    return member.propose(kind, request, message.encode(request), await identity.of(call), call);
  }
  return {
    enable: (request, call) => propose('authEnable', AuthEnableRequest, request, call),
    disable: (request, call) => propose('authDisable', AuthDisableRequest, request, call),
    status: (request, call) => propose('authStatus', AuthStatusRequest, request, call),
    authenticate: (request, call) => authenticate(member, request, call),
    userAdd: async (request, call) => {
      requireStorableName(request.name);
      await member.admission.admit('authUserAdd', request, await identity.of(call));
      const { name, password, options } = request;
      const hashedPassword = options?.noPassword ? '' : await member.admission.logins.hash(password);
      return propose('authUserAdd', AuthUserAddRequest, { name, password: '', options, hashedPassword }, call);
    },
    userGet: (request, call) => propose('authUserGet', AuthUserGetRequest, request, call),
    userList: (request, call) => propose('authUserList', AuthUserListRequest, request, call),
    userDelete: (request, call) => propose('authUserDelete', AuthUserDeleteRequest, request, call),
    userChangePassword: async (request, call) => {
      await member.admission.admit('authUserChangePassword', request, await identity.of(call));
      const { name, password } = request;
      // As in etcd, a change without a password uses the hash in the request. If there is none either, the user can no
      // longer log in.
      const hashedPassword = password === '' ? request.hashedPassword : await member.admission.logins.hash(password);
      const change = { name, password: '', hashedPassword };
      return propose('authUserChangePassword', AuthUserChangePasswordRequest, change, call);
    },
    userGrantRole: (request, call) => propose('authUserGrantRole', AuthUserGrantRoleRequest, request, call),
    userRevokeRole: (request, call) => propose('authUserRevokeRole', AuthUserRevokeRoleRequest, request, call),
    roleAdd: async (request, call) => {
      requireStorableName(request.name);
      return propose('authRoleAdd', AuthRoleAddRequest, request, call);
    },
    roleGet: (request, call) => propose('authRoleGet', AuthRoleGetRequest, request, call),
    roleList: (request, call) => propose('authRoleList', AuthRoleListRequest, request, call),
    roleDelete: (request, call) => propose('authRoleDelete', AuthRoleDeleteRequest, request, call),
    roleGrantPermission: (request, call) =>
      propose('authRoleGrantPermission', AuthRoleGrantPermissionRequest, request, call),
    roleRevokePermission: (request, call) =>
      propose('authRoleRevokePermission', AuthRoleRevokePermissionRequest, request, call),
  };
}

async function authenticate(
  member: Member,
  { name, password }: AuthenticateRequest,
  { peer }: Call,
): Promise<AuthenticateResponse> {
  return AuthenticateResponse.create({
    token: await member.admission.logins.login(name, password, hostOf(peer.address)),
  });
}

/**
 * Returns an address without its port. For IPv6 only the network part counts, because one machine can use any address
 * in it.
 */
function hostOf(address: string): string {
  const ipv6 = /^\[([^\]]*)\]/.exec(address)?.[1];
  if (ipv6 === undefined) return address.replace(/:\d+$/, '');
  if (ipv6.startsWith('::ffff:')) return ipv6.slice(7);
  const [before = '', after] = ipv6.split('::');
  const groups = before.split(':');
  const missing = after === undefined ? 0 : 8 - groups.length - after.split(':').length;
  return [...groups, ...Array<string>(Math.max(0, missing)).fill('0')].slice(0, 4).join(':');
}
