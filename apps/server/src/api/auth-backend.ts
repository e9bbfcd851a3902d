import type { AuthBackend } from '@quorate/grpc-server';
import { type AuthRequestKind, requireStorableName } from '@quorate/member';
import { AuthenticateResponse, type MethodDescriptor, services } from '@quorate/protocol';
import type { Pipeline } from './pipeline.ts';

const auth = services['etcdserverpb.Auth'];

/**
 * A member's users and roles. All requests go through the log, even reads. Passwords are hashed first. Names that the
 * database cannot store never reach the log, because they would stop the members that run etcd.
 */
export function createAuthBackend(pipeline: Pipeline): AuthBackend {
  const { member } = pipeline;
  const { logins } = member.authorization;
  const logged = <Request, Response>(
    method: MethodDescriptor<Request, Response>,
    prepare?: (request: Request) => Promise<Request>,
  ) =>
    pipeline.operation(method, async ({ row, request, caller, call }) => {
      const entry = prepare ? await prepare(request) : request;
      const raw = method.request.encode(entry);
      return member.propose(row.entry as AuthRequestKind, entry as never, raw, caller, call) as Promise<Response>;
    });
  return {
    enable: logged(auth.AuthEnable),
    disable: logged(auth.AuthDisable),
    status: logged(auth.AuthStatus),
    authenticate: pipeline.operation(auth.Authenticate, async ({ request: { name, password }, call }) =>
      AuthenticateResponse.create({
        token: await logins.login(name, password, hostOf(call.peer.address), call.signal),
      }),
    ),
    userAdd: logged(auth.UserAdd, async ({ name, password, options }) => {
      requireStorableName(name);
      return { name, password: '', options, hashedPassword: options?.noPassword ? '' : await logins.hash(password) };
    }),
    userGet: logged(auth.UserGet),
    userList: logged(auth.UserList),
    userDelete: logged(auth.UserDelete),
    // As in etcd, a change without a password uses the hash in the request. If there is none either, the user can no
    // longer log in.
    userChangePassword: logged(auth.UserChangePassword, async ({ name, password, hashedPassword }) => ({
      name,
      password: '',
      hashedPassword: password === '' ? hashedPassword : await logins.hash(password),
    })),
    userGrantRole: logged(auth.UserGrantRole),
    userRevokeRole: logged(auth.UserRevokeRole),
    roleAdd: logged(auth.RoleAdd, async (request) => {
      requireStorableName(request.name);
      return request;
    }),
    roleGet: logged(auth.RoleGet),
    roleList: logged(auth.RoleList),
    roleDelete: logged(auth.RoleDelete),
    roleGrantPermission: logged(auth.RoleGrantPermission),
    roleRevokePermission: logged(auth.RoleRevokePermission),
  };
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
