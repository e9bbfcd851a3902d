import { call, GatewayError, permissionDenied } from '../gateway/call.ts';
import { ownName } from './own-name.ts';
import { type PermissionJson, permissionOf, type Role } from './permissions.ts';

export interface User {
  readonly name: string;
  readonly roles: readonly string[];
}

/** Users, roles and their permissions. */
export interface Access {
  /** `undefined` with etcd 3.4, which does not report it. */
  readonly isEnabled: boolean | undefined;
  /** Grows with every change to users and roles. `undefined` if the server does not tell. */
  readonly revision: string | undefined;
  readonly users: readonly User[];
  readonly roles: readonly Role[];
  /** Only root can see all users. Others only see themselves. */
  readonly isComplete: boolean;
}

/** Reads users and roles, as far as the logged-in user may see them. */
export async function readAccess(signal?: AbortSignal): Promise<Access> {
  const status = await readAuthStatus(signal);
  try {
    const [{ users = [] }, { roles = [] }] = await Promise.all([
      call<{ users?: readonly string[] }>('auth/user/list', {}, { signal }),
      call<{ roles?: readonly string[] }>('auth/role/list', {}, { signal }),
    ]);
    return {
      ...status,
      isComplete: true,
      users: await Promise.all(users.map((name) => readUser(name, signal))),
      roles: await Promise.all(roles.map((name) => readRole(name, signal))),
    };
  } catch (error) {
    if (!(error instanceof GatewayError && error.code === permissionDenied)) throw error;
    const name = await ownName(signal);
    if (name === undefined) throw error;
    const user = await readUser(name, signal);
    const roles = await Promise.all(user.roles.map((role) => readRole(role, signal)));
    return { ...status, isComplete: false, users: [user], roles };
  }
}

export function readAuthStatus(signal?: AbortSignal): Promise<Pick<Access, 'isEnabled' | 'revision'>> {
  return call<{ enabled?: boolean; authRevision?: string }>('auth/status', {}, { signal }).then(
    ({ enabled = false, authRevision }) => ({ isEnabled: enabled, revision: authRevision }),
    () => ({ isEnabled: undefined, revision: undefined }),
  );
}

export async function readUser(name: string, signal?: AbortSignal): Promise<User> {
  const { roles = [] } = await call<{ roles?: readonly string[] }>('auth/user/get', { name }, { signal });
  return { name, roles };
}

export async function readRole(name: string, signal?: AbortSignal): Promise<Role> {
  const { perm = [] } = await call<{ perm?: readonly PermissionJson[] }>('auth/role/get', { role: name }, { signal });
  return { name, permissions: perm.map(permissionOf) };
}
