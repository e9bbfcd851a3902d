import { sortAsGoDoes } from '@quorate/mvcc-store/responses';
import type { Logger } from '@quorate/ports';
import { AuthRole, Permission, PermissionType, PermissionTypeTable } from '@quorate/protocol';
import { AuthError } from '../auth-error.ts';
import { root } from '../caller.ts';
import { isPermissionRange } from '../permissions/key-ranges.ts';
import type { AuthRecords } from './auth-records.ts';
import type { AuthRequests, AuthResults } from './auth-requests.ts';
import { requireStorableName } from './storable-name.ts';

export interface RoleAdministrationOptions {
  readonly records: AuthRecords;
  readonly logger: Logger;
  /** Called after every change. */
  readonly changed: () => void;
}

const response = { header: undefined };

/** The role `root` allows everything, whatever its record says. */
const everything = Permission.create({ permType: PermissionType.Readwrite, rangeEnd: Uint8Array.of(0) });

/** Administrators' requests about roles. Every method throws an AuthError before it changes anything. */
export class RoleAdministration {
  readonly #options: RoleAdministrationOptions;

  constructor(options: RoleAdministrationOptions) {
    this.#options = options;
  }

  get({ role: name }: AuthRequests['authRoleGet']): AuthResults['authRoleGet'] {
    const { keyPermission } = this.#require(name);
    return { header: undefined, perm: name === root ? [everything] : [...keyPermission] };
  }

  list(): AuthResults['authRoleList'] {
    return { header: undefined, roles: [...this.#options.records.roleNames()] };
  }

  add({ name }: AuthRequests['authRoleAdd']): AuthResults['authRoleAdd'] {
    if (name === '') throw new AuthError('role-empty');
    requireStorableName(name);
    if (this.#options.records.role(name)) throw new AuthError('role-exists');
    this.#save(name, AuthRole.create({ name: Buffer.from(name) }));
    this.#options.logger.info('created a role', { 'role-name': name });
    return response;
  }

  /** Deletes a role and removes it from its users. */
  delete({ role: name }: AuthRequests['authRoleDelete']): AuthResults['authRoleDelete'] {
    const { records, logger, changed } = this.#options;
    if (records.isEnabled && name === root) throw new AuthError('invalid-management');
    this.#require(name);
    records.deleteRole(name);
    for (const [userName, user] of [...records.users()]) {
      if (!user.roles.includes(name)) continue;
      records.saveUser(userName, { ...user, roles: user.roles.filter((role) => role !== name) });
    }
    changed();
    logger.info('deleted a role', { 'role-name': name });
    return response;
  }

  grantPermission({ name, perm }: AuthRequests['authRoleGrantPermission']): AuthResults['authRoleGrantPermission'] {
    if (perm === undefined) throw new AuthError('permission-not-given');
    if (!isPermissionRange(perm.key, perm.rangeEnd)) throw new AuthError('invalid-management');
    const role = this.#require(name);
    this.#save(name, { ...role, keyPermission: withPermission(role.keyPermission, perm) });
    this.#options.logger.info('granted/updated a permission to a user', {
      'user-name': name,
      'permission-name': PermissionTypeTable.names.get(perm.permType),
      key: Buffer.from(perm.key).toString(),
      'range-end': Buffer.from(perm.rangeEnd).toString(),
    });
    return response;
  }

  revokePermission({
    role: name,
    key,
    rangeEnd,
  }: AuthRequests['authRoleRevokePermission']): AuthResults['authRoleRevokePermission'] {
    const role = this.#require(name);
    const keyPermission = role.keyPermission.filter((perm) => !isOn(perm, key, rangeEnd));
    if (keyPermission.length === role.keyPermission.length) throw new AuthError('permission-not-granted');
    this.#save(name, { ...role, keyPermission });
    this.#options.logger.info('revoked a permission on range', {
      'role-name': name,
      key: Buffer.from(key).toString(),
      'range-end': Buffer.from(rangeEnd).toString(),
    });
    return response;
  }

  #save(name: string, role: AuthRole): void {
    this.#options.records.saveRole(name, role);
    this.#options.changed();
  }

  #require(name: string): AuthRole {
    const role = this.#options.records.role(name);
    if (role === undefined) throw new AuthError('role-not-found');
    return role;
  }
}

function isOn(permission: Permission, key: Uint8Array, rangeEnd: Uint8Array): boolean {
  return Buffer.compare(permission.key, key) === 0 && Buffer.compare(permission.rangeEnd, rangeEnd) === 0;
}

/**
 * Adds a permission to those of a role and returns them sorted by key. As in etcd, only the first permission with the
 * same key can be replaced, and equal keys are in the order that Go's sort produces. The record must be the same on
 * every member of a mixed cluster.
 */
function withPermission(permissions: readonly Permission[], perm: Permission): Permission[] {
  // Copy the request's bytes, because they are part of a larger chunk that would otherwise stay in memory.
  const granted = { ...perm, key: Uint8Array.from(perm.key), rangeEnd: Uint8Array.from(perm.rangeEnd) };
  const at = permissions.findIndex(({ key }) => Buffer.compare(key, perm.key) >= 0);
  const first = permissions[at];
  if (first !== undefined && isOn(first, perm.key, perm.rangeEnd)) return permissions.toSpliced(at, 1, granted);
  const sorted = [...permissions, granted];
  sortAsGoDoes(sorted, (a, b) => Buffer.compare(a.key, b.key) < 0);
  return sorted;
}
