import type { AuthRequest, Caller } from '@quorate/member';
import { sortAsGoDoes } from '@quorate/mvcc-store/responses';
import { Permission, PermissionType, type RangeRequest, type ServerErrorCode } from '@quorate/protocol';
import { boundsOf, textOf } from './key-model.ts';
import { Refusal } from './refusal.ts';

export interface ModelUser {
  /** Undefined for a user that cannot have one. */
  readonly passwordHash: string | undefined;
  readonly roles: readonly string[];
}

/** Users, roles and logins. A change creates a new object. */
export interface ModelAuth {
  readonly isEnabled: boolean;
  readonly revision: number;
  readonly users: ReadonlyMap<string, ModelUser>;
  readonly roles: ReadonlyMap<string, readonly Permission[]>;
  /** The user of each token that was not revoked, and the entry of its login. */
  readonly tokens: ReadonlyMap<string, { readonly name: string; readonly index: number }>;
}

export const noAuth: ModelAuth = {
  isEnabled: false,
  revision: 1,
  users: new Map(),
  roles: new Map(),
  tokens: new Map(),
};

type Keys = Pick<RangeRequest, 'key' | 'rangeEnd'>;

function need(condition: unknown, code: ServerErrorCode): asserts condition {
  if (!condition) throw new Refusal(code);
}

export function isAdministrator({ isEnabled, users }: ModelAuth, { name }: Caller): boolean {
  return !isEnabled || users.get(name)?.roles.includes('root') === true;
}

export function requireAdministrator(auth: ModelAuth, caller: Caller): void {
  if (isAdministrator(auth, caller)) return;
  need(caller.name !== '', 'user-empty');
  throw new Refusal(auth.users.has(caller.name) ? 'permission-denied' : 'user-not-found');
}

/** Walks from the start of the range to its end, from one of the user's permissions to the next. */
export function requireKeys(auth: ModelAuth, caller: Caller, access: 'read' | 'write', keys: Keys): void {
  if (!auth.isEnabled) return;
  need(caller.revision !== 0, 'user-empty');
  need(caller.revision >= auth.revision, 'auth-revision-old');
  if (isAdministrator(auth, caller)) return;
  const useless = access === 'read' ? PermissionType.Write : PermissionType.Read;
  const granted = (auth.users.get(caller.name)?.roles ?? [])
    .flatMap((role) => auth.roles.get(role) ?? [])
    .filter(({ permType }) => permType !== useless)
    .map(boundsOf);
  let [at, end] = boundsOf(keys);
  do {
    const next = granted.find(([from, to]) => from <= at && at < to);
    need(next, 'permission-denied');
    at = next[1];
  } while (at < end);
}

/** Anybody may log in and ask for the status, and users may look at themselves and their roles. */
export function requireRight(auth: ModelAuth, caller: Caller, { kind, request }: AuthRequest): void {
  if (kind === 'authenticate' || kind === 'authStatus') return;
  if (kind === 'authUserGet' && request.name === caller.name) return;
  if (kind === 'authRoleGet' && auth.users.get(caller.name)?.roles.includes(request.role)) return;
  requireAdministrator(auth, caller);
}

/** The fields of the response to a request that changes nothing. Throws a Refusal. */
export function readAuth(auth: ModelAuth, { kind, request }: AuthRequest): object {
  if (kind === 'authStatus') return { enabled: auth.isEnabled, authRevision: auth.revision };
  if (kind === 'authUserList') return { users: [...auth.users.keys()].sort() };
  if (kind === 'authRoleList') return { roles: [...auth.roles.keys()].sort() };
  if (kind === 'authUserGet') return { roles: userOf(auth, request.name).roles };
  if (kind !== 'authRoleGet') return {};
  const perm = roleOf(auth, request.role);
  const everything = Permission.create({ permType: PermissionType.Readwrite, rangeEnd: Uint8Array.of(0) });
  return { perm: request.role === 'root' ? [everything] : perm };
}

/** The state after the request in the entry at `index`. Throws a Refusal. */
export function changeAuth(auth: ModelAuth, asked: AuthRequest, index: number): ModelAuth {
  switch (asked.kind) {
    case 'authEnable':
      need(auth.users.has('root'), 'root-user-missing');
      need(userOf(auth, 'root').roles.includes('root'), 'root-role-missing');
      return { ...auth, isEnabled: true };
    case 'authDisable':
      return auth.isEnabled ? { ...auth, isEnabled: false, revision: auth.revision + 1, tokens: new Map() } : auth;
    case 'authenticate': {
      const { name, simpleToken } = asked.request;
      need(auth.isEnabled, 'auth-not-enabled');
      need(auth.users.get(name)?.passwordHash !== undefined, 'auth-failed');
      return { ...auth, tokens: withEntry(auth.tokens, `${simpleToken}.${index - 1}`, { name, index }) };
    }
    default:
      return changeUser(auth, asked) ?? changeRole(auth, asked) ?? auth;
  }
}

function changeUser(auth: ModelAuth, { kind, request }: AuthRequest): ModelAuth | undefined {
  const save = (name: string, user: ModelUser | undefined) => ({
    ...auth,
    revision: auth.revision + 1,
    users: withEntry(auth.users, name, user),
  });
  const tokensOfOthers = (name: string) => new Map([...auth.tokens].filter(([, login]) => login.name !== name));
  switch (kind) {
    case 'authUserAdd': {
      need(request.name !== '', 'user-empty');
      need(!auth.users.has(request.name), 'user-already-exists');
      return save(request.name, { passwordHash: request.options?.noPassword ? undefined : hashIn(request), roles: [] });
    }
    case 'authUserDelete':
      need(!auth.isEnabled || request.name !== 'root', 'invalid-auth-mgmt');
      userOf(auth, request.name);
      return { ...save(request.name, undefined), tokens: tokensOfOthers(request.name) };
    case 'authUserChangePassword': {
      const user = userOf(auth, request.name);
      const passwordHash = user.passwordHash === undefined ? undefined : hashIn(request);
      return { ...save(request.name, { ...user, passwordHash }), tokens: tokensOfOthers(request.name) };
    }
    case 'authUserGrantRole': {
      const user = userOf(auth, request.user);
      if (request.role !== 'root') roleOf(auth, request.role);
      if (user.roles.includes(request.role)) return auth;
      return save(request.user, { ...user, roles: [...user.roles, request.role].sort() });
    }
    case 'authUserRevokeRole': {
      need(!auth.isEnabled || request.name !== 'root' || request.role !== 'root', 'invalid-auth-mgmt');
      const user = userOf(auth, request.name);
      need(user.roles.includes(request.role), 'role-not-granted');
      return save(request.name, withoutRole(user, request.role));
    }
    default:
      return undefined;
  }
}

function changeRole(auth: ModelAuth, { kind, request }: AuthRequest): ModelAuth | undefined {
  const save = (name: string, role: readonly Permission[] | undefined) => ({
    ...auth,
    revision: auth.revision + 1,
    roles: withEntry(auth.roles, name, role),
  });
  switch (kind) {
    case 'authRoleAdd':
      need(request.name !== '', 'role-empty');
      need(!auth.roles.has(request.name), 'role-already-exists');
      return save(request.name, []);
    case 'authRoleDelete': {
      need(!auth.isEnabled || request.role !== 'root', 'invalid-auth-mgmt');
      roleOf(auth, request.role);
      const users = new Map([...auth.users].map(([name, user]) => [name, withoutRole(user, request.role)]));
      return { ...save(request.role, undefined), users };
    }
    case 'authRoleGrantPermission': {
      const { name, perm } = request;
      need(perm, 'permission-not-given');
      const [start, end] = boundsOf(perm);
      need(start !== '' && start < end, 'invalid-auth-mgmt');
      // As in etcd, only the first permission with the same key can be replaced.
      const role = [...roleOf(auth, name)];
      const first = role.find(({ key }) => textOf(key) === start);
      if (first && isOn(first, perm)) return save(name, role.with(role.indexOf(first), perm));
      role.push(perm);
      sortAsGoDoes(role, (one, other) => textOf(one.key) < textOf(other.key));
      return save(name, role);
    }
    case 'authRoleRevokePermission': {
      const role = roleOf(auth, request.role);
      const left = role.filter((perm) => !isOn(perm, request));
      need(left.length < role.length, 'permission-not-granted');
      return save(request.role, left);
    }
    default:
      return undefined;
  }
}

const hashIn = ({ hashedPassword }: { hashedPassword: string }) => Buffer.from(hashedPassword, 'base64').toString();

const isOn = (one: Keys, other: Keys) =>
  textOf(one.key) === textOf(other.key) && textOf(one.rangeEnd) === textOf(other.rangeEnd);

const withoutRole = (user: ModelUser, role: string) => ({ ...user, roles: user.roles.filter((each) => each !== role) });

function userOf({ users }: ModelAuth, name: string): ModelUser {
  const user = users.get(name);
  need(user, 'user-not-found');
  return user;
}

function roleOf({ roles }: ModelAuth, name: string): readonly Permission[] {
  const role = roles.get(name);
  need(role, 'role-not-found');
  return role;
}

/** A copy of a map in which a key has another value, or none. */
export function withEntry<Key, Value>(map: ReadonlyMap<Key, Value>, key: Key, value: Value | undefined) {
  const copy = new Map(map);
  if (value === undefined) copy.delete(key);
  else copy.set(key, value);
  return copy;
}
