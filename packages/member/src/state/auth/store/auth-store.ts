import type { Backend } from '@quorate/mvcc-store';
import type { Logger } from '@quorate/ports';
import { type AuthRole, type AuthUser, type Permission, PermissionType } from '@quorate/protocol';
import { AuthError } from '../auth-error.ts';
import { type Caller, root } from '../caller.ts';
import { KeyRanges } from '../permissions/key-ranges.ts';
import type { SimpleTokens } from '../tokens/simple-tokens.ts';
import { AuthRecords } from './auth-records.ts';
import type { AuthRequest, AuthRequestKind, AuthResults } from './auth-requests.ts';
import { RoleAdministration } from './role-administration.ts';
import { UserAdministration } from './user-administration.ts';

export interface AuthStoreOptions {
  readonly backend: Backend;
  readonly logger: Logger;
  /** Undefined if the cluster uses signed tokens, which members need not remember. */
  readonly simpleTokens?: SimpleTokens;
  /**
   * Returns the bcrypt hash of a password synchronously. For entries written by etcd before 3.5, which contain
   * passwords in plain text.
   */
  readonly hashNow: (password: string) => string;
}

/** The keys that a user's roles give access to. */
interface UserAccess {
  readonly isRoot: boolean;
  readonly read: KeyRanges;
  readonly write: KeyRanges;
  /** The records that it was computed from, and the last revision at which they were found to be the current ones. */
  readonly roles: readonly (AuthRole | undefined)[];
  revision: number;
}

/**
 * Users, roles and permissions. Log entries change them in the same way on every member, and every request is checked
 * against them. Each user's permissions are computed once and cached until the user or one of its roles changes.
 */
export class AuthStore {
  readonly #records: AuthRecords;
  readonly #users: UserAdministration;
  readonly #roles: RoleAdministration;
  readonly #logger: Logger;
  readonly #simpleTokens: SimpleTokens | undefined;
  /** A change replaces a record, and never modifies it. */
  readonly #access = new WeakMap<AuthUser, UserAccess>();
  readonly #listeners = new Set<() => void>();

  constructor({ backend, logger, simpleTokens, hashNow }: AuthStoreOptions) {
    this.#records = new AuthRecords(backend);
    this.#logger = logger;
    this.#simpleTokens = simpleTokens;
    const changed = () => this.#changed();
    this.#users = new UserAdministration({ records: this.#records, logger, simpleTokens, hashNow, changed });
    this.#roles = new RoleAdministration({ records: this.#records, logger, changed });
    this.#begin();
  }

  /**
   * Switches to another database. If users have changed, some tokens of this member may belong to an old password, so
   * all users must log in again.
   */
  restore(backend: Backend): void {
    const { revision } = this.#records;
    this.#records.restore(backend);
    if (this.#records.revision !== revision) this.#simpleTokens?.revokeAll();
    this.#begin();
    this.#tell();
  }

  /**
   * Calls `listener` whenever somebody may have lost a right, before any later entry is applied. Returns a function
   * that removes it.
   */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Whether requests are checked at all. */
  get isEnabled(): boolean {
    return this.#records.isEnabled;
  }

  /** Increases with every change of users, roles and permissions. */
  get revision(): number {
    return this.#records.revision;
  }

  /** A checksum of users, roles and permissions. It is the same on members that have applied the same entries. */
  get digest(): string {
    return this.#records.digest;
  }

  /**
   * Requires that a caller may read or write all keys of a range (`rangeEnd` as in a RangeRequest).
   *
   * @throws AuthError `user-empty`, `old-revision`, `permission-denied`
   */
  requireKeys(access: 'read' | 'write', caller: Caller, key: Uint8Array, rangeEnd: Uint8Array): void {
    if (!this.#records.isEnabled) return;
    if (caller.revision === 0) throw new AuthError('user-empty');
    if (caller.revision < this.#records.revision) throw new AuthError('old-revision');
    const user = this.#accessOf(caller.name);
    if (user === undefined) throw new AuthError('permission-denied');
    if (!user.isRoot && !user[access].covers(key, rangeEnd)) throw new AuthError('permission-denied');
  }

  /**
   * The ranges of keys that a caller may read, in order; undefined if there is no restriction.
   *
   * @throws AuthError `user-empty`, `old-revision`
   */
  readableRanges(caller: Caller): KeyRanges['all'] | undefined {
    if (!this.#records.isEnabled) return undefined;
    if (caller.revision === 0) throw new AuthError('user-empty');
    if (caller.revision < this.#records.revision) throw new AuthError('old-revision');
    const user = this.#accessOf(caller.name);
    return user?.isRoot ? undefined : (user?.read.all ?? []);
  }

  /**
   * Returns an error if a caller is not an administrator, otherwise undefined. As in etcd, the caller's revision may be
   * outdated.
   */
  administratorError(caller: Caller): AuthError | undefined {
    if (!this.#records.isEnabled) return undefined;
    if (caller.name === '') return new AuthError('user-empty');
    const user = this.#accessOf(caller.name);
    if (user === undefined) return new AuthError('user-not-found');
    return user.isRoot ? undefined : new AuthError('permission-denied');
  }

  /** The stored bcrypt hash of a user; undefined for an unknown one. @throws AuthError `no-password-user` */
  passwordOf(name: string): string | undefined {
    const user = this.#records.user(name);
    if (user?.options?.noPassword) throw new AuthError('no-password-user');
    return user && Buffer.from(user.password).toString('latin1');
  }

  /**
   * Requires that a caller may make a request about users and roles. Administrators may make any request, others may
   * only read their own user and roles.
   *
   * @throws AuthError `user-empty`, `user-not-found`, `permission-denied`
   */
  requireRight({ kind, request }: AuthRequest, caller: Caller): void {
    if (kind === 'authenticate' || kind === 'authStatus') return;
    if (kind === 'authUserGet' && request.name === caller.name) return;
    if (kind === 'authRoleGet' && this.#records.user(caller.name)?.roles.includes(request.role)) return;
    const error = this.administratorError(caller);
    if (error) throw error;
  }

  /**
   * Applies the request in the log entry at `index`. The caller's permission must already have been checked.
   *
   * @throws AuthError the error to return to the caller; nothing has been changed
   */
  apply(asked: AuthRequest, index: number): AuthResults[AuthRequestKind] {
    const { isEnabled, revision } = this;
    const result = this.#apply(asked, index);
    if (isEnabled !== this.isEnabled || revision !== this.revision) this.#tell();
    return result;
  }

  #tell(): void {
    if (this.isEnabled) for (const listener of this.#listeners) listener();
  }

  #apply(asked: AuthRequest, index: number): AuthResults[AuthRequestKind] {
    switch (asked.kind) {
      case 'authEnable':
        return this.#enable();
      case 'authDisable':
        return this.#disable();
      case 'authStatus':
        return { header: undefined, enabled: this.isEnabled, authRevision: this.revision };
      case 'authenticate':
        return this.#authenticate(asked.request.name, asked.request.simpleToken, index);
      case 'authUserAdd':
        return this.#users.add(asked.request);
      case 'authUserDelete':
        return this.#users.delete(asked.request);
      case 'authUserChangePassword':
        return this.#users.changePassword(asked.request);
      case 'authUserGrantRole':
        return this.#users.grantRole(asked.request);
      case 'authUserRevokeRole':
        return this.#users.revokeRole(asked.request);
      case 'authUserList':
        return this.#users.list();
      case 'authUserGet':
        return this.#users.get(asked.request);
      case 'authRoleGet':
        return this.#roles.get(asked.request);
      case 'authRoleList':
        return this.#roles.list();
      case 'authRoleAdd':
        return this.#roles.add(asked.request);
      case 'authRoleDelete':
        return this.#roles.delete(asked.request);
      case 'authRoleGrantPermission':
        return this.#roles.grantPermission(asked.request);
      case 'authRoleRevokePermission':
        return this.#roles.revokePermission(asked.request);
    }
  }

  /** A database without users begins at revision 1, as in etcd. */
  #begin(): void {
    if (this.#records.revision === 0) this.#records.revision = 1;
  }

  #changed(): void {
    this.#records.revision++;
  }

  #enable(): AuthResults['authEnable'] {
    if (this.isEnabled) {
      this.#logger.info('authentication is already enabled; ignored auth enable request');
      return { header: undefined };
    }
    const user = this.#records.user(root);
    if (user === undefined) throw new AuthError('root-user-missing');
    if (!user.roles.includes(root)) throw new AuthError('root-role-missing');
    this.#records.isEnabled = true;
    this.#logger.info('enabled authentication');
    return { header: undefined };
  }

  #disable(): AuthResults['authDisable'] {
    if (!this.isEnabled) return { header: undefined };
    this.#records.isEnabled = false;
    this.#changed();
    this.#simpleTokens?.revokeAll();
    this.#logger.info('disabled authentication');
    return { header: undefined };
  }

  /** Applies a login. The member that received the request has already checked the password. */
  #authenticate(name: string, letters: string, index: number): AuthResults['authenticate'] {
    if (!this.isEnabled) throw new AuthError('not-enabled');
    const user = this.#records.user(name);
    if (user === undefined || user.options?.noPassword) throw new AuthError('auth-failed');
    return { token: this.#simpleTokens?.assign(name, letters, index) ?? '', authRevision: this.revision };
  }

  #accessOf(name: string): UserAccess | undefined {
    const user = this.#records.user(name);
    if (user === undefined) return undefined;
    const { revision } = this.#records;
    const known = this.#access.get(user);
    if (known?.revision === revision) return known;
    const roles = user.roles.map((role) => this.#records.role(role));
    if (known?.roles.every((role, at) => role === roles[at])) {
      known.revision = revision;
      return known;
    }
    const permissions = roles.flatMap((role) => role?.keyPermission ?? []);
    const access: UserAccess = {
      isRoot: user.roles.includes(root),
      read: rangesOf(permissions, PermissionType.Read),
      write: rangesOf(permissions, PermissionType.Write),
      roles,
      revision,
    };
    this.#access.set(user, access);
    return access;
  }
}

/** The keys covered by permissions of one kind. Unknown kinds grant nothing. */
function rangesOf(permissions: readonly Permission[], kind: PermissionType): KeyRanges {
  return new KeyRanges(
    permissions.filter(({ permType }) => permType === kind || permType === PermissionType.Readwrite),
  );
}
