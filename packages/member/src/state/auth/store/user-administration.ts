import type { Logger } from '@quorate/ports';
import { AuthUser, UserAddOptions } from '@quorate/protocol';
import { AuthError } from '../auth-error.ts';
import { root } from '../caller.ts';
import type { SimpleTokens } from '../tokens/simple-tokens.ts';
import { type AuthRecords, inByteOrder } from './auth-records.ts';
import type { AuthRequests, AuthResults } from './auth-requests.ts';
import { requireStorableName } from './storable-name.ts';

export interface UserAdministrationOptions {
  readonly records: AuthRecords;
  readonly logger: Logger;
  readonly simpleTokens: SimpleTokens | undefined;
  readonly hashNow: (password: string) => string;
  /** Called after every change. */
  readonly changed: () => void;
}

const response = { header: undefined };

/** Administrators' requests about users. Every method throws an AuthError before it changes anything. */
export class UserAdministration {
  readonly #options: UserAdministrationOptions;

  constructor(options: UserAdministrationOptions) {
    this.#options = options;
  }

  get({ name }: AuthRequests['authUserGet']): AuthResults['authUserGet'] {
    return { header: undefined, roles: [...this.#require(name).roles] };
  }

  list(): AuthResults['authUserList'] {
    return { header: undefined, users: [...this.#options.records.userNames()] };
  }

  add(request: AuthRequests['authUserAdd']): AuthResults['authUserAdd'] {
    const { name } = request;
    if (name === '') throw new AuthError('user-empty');
    requireStorableName(name);
    if (this.#options.records.user(name)) throw new AuthError('user-exists');
    const options = request.options ?? UserAddOptions.create();
    const password = options.noPassword ? Buffer.alloc(0) : this.#hashOf(request);
    this.#save(name, AuthUser.create({ name: Buffer.from(name), password, options }));
    this.#options.logger.info('added a user', { 'user-name': name });
    return response;
  }

  delete({ name }: AuthRequests['authUserDelete']): AuthResults['authUserDelete'] {
    const { records, logger, simpleTokens, changed } = this.#options;
    if (records.isEnabled && name === root) throw new AuthError('invalid-management');
    const { roles } = this.#require(name);
    records.deleteUser(name);
    changed();
    simpleTokens?.revokeUser(name);
    logger.info('deleted a user', { 'user-name': name, 'user-roles': roles });
    return response;
  }

  changePassword(request: AuthRequests['authUserChangePassword']): AuthResults['authUserChangePassword'] {
    const { name } = request;
    const user = this.#require(name);
    const password = user.options?.noPassword ? Buffer.alloc(0) : this.#hashOf(request);
    this.#save(name, { ...user, password });
    this.#options.simpleTokens?.revokeUser(name);
    this.#options.logger.info('changed a password of a user', { 'user-name': name, 'user-roles': user.roles });
    return response;
  }

  grantRole({ user: name, role }: AuthRequests['authUserGrantRole']): AuthResults['authUserGrantRole'] {
    const { records, logger } = this.#options;
    const user = this.#require(name);
    if (role !== root && !records.role(role)) throw new AuthError('role-not-found');
    if (user.roles.includes(role)) {
      logger.warn('ignored grant role request to a user', { 'user-name': name, 'duplicate-role-name': role });
      return response;
    }
    const roles = inByteOrder([...user.roles, role]);
    this.#save(name, { ...user, roles });
    logger.info('granted a role to a user', { 'user-name': name, 'user-roles': roles, 'added-role-name': role });
    return response;
  }

  revokeRole({ name, role }: AuthRequests['authUserRevokeRole']): AuthResults['authUserRevokeRole'] {
    const { records, logger } = this.#options;
    if (records.isEnabled && name === root && role === root) throw new AuthError('invalid-management');
    const user = this.#require(name);
    if (!user.roles.includes(role)) throw new AuthError('role-not-granted');
    const roles = user.roles.filter((other) => other !== role);
    this.#save(name, { ...user, roles });
    logger.info('revoked a role from a user', {
      'user-name': name,
      'old-user-roles': user.roles,
      'new-user-roles': roles,
      'revoked-role-name': role,
    });
    return response;
  }

  #save(name: string, user: AuthUser): void {
    this.#options.records.saveUser(name, user);
    this.#options.changed();
  }

  #require(name: string): AuthUser {
    const user = this.#options.records.user(name);
    if (user === undefined) throw new AuthError('user-not-found');
    return user;
  }

  /** The bcrypt hash that the receiving member has added to the request. */
  #hashOf({ password, hashedPassword }: { password: string; hashedPassword: string }): Uint8Array {
    if (password !== '' && hashedPassword === '') return Buffer.from(this.#options.hashNow(password));
    if (!base64.test(hashedPassword)) throw new AuthError('no-password-user');
    return Buffer.from(hashedPassword, 'base64');
  }
}

/** Requires padding, as Go's decoder does. */
const base64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
