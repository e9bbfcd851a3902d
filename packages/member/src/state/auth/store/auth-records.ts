import { createHash } from 'node:crypto';
import type { Backend } from '@quorate/mvcc-store';
import { AuthRole, AuthUser } from '@quorate/protocol';

const enabledKey = Buffer.from('authEnabled');
const revisionKey = Buffer.from('authRevision');

/**
 * Users, roles and the enabled flag in etcd's buckets, with a copy of all users and roles in memory for checking
 * requests.
 */
export class AuthRecords {
  #backend: Backend;
  readonly #users = new Map<string, AuthUser>();
  readonly #roles = new Map<string, AuthRole>();
  /** Names in byte order, until one is added or deleted. Every member lists them for each request to do so. */
  #userNames: readonly string[] | undefined;
  #roleNames: readonly string[] | undefined;
  #isEnabled = false;
  #revision = 0;
  /** Of the users and roles, until the revision changes. */
  #digest: string | undefined;

  constructor(backend: Backend) {
    this.#backend = backend;
    this.restore(backend);
  }

  /** Replaces all data in memory with that of a database. */
  restore(backend: Backend): void {
    this.#backend = backend;
    this.#isEnabled = backend.get('auth', enabledKey)?.[0] === 1;
    const revision = backend.get('auth', revisionKey);
    this.#revision = revision?.length === 8 ? Number(Buffer.from(revision).readBigUInt64BE()) : 0;
    this.#digest = undefined;
    this.#users.clear();
    this.#roles.clear();
    this.#userNames = undefined;
    this.#roleNames = undefined;
    // Copy the values, because the database's pages do not outlive their transaction.
    backend.bucket('authUsers').forEach((key, value) => {
      if (value !== undefined) this.#users.set(textOf(key), AuthUser.decode(Uint8Array.from(value)));
    });
    backend.bucket('authRoles').forEach((key, value) => {
      if (value !== undefined) this.#roles.set(textOf(key), AuthRole.decode(Uint8Array.from(value)));
    });
  }

  get isEnabled(): boolean {
    return this.#isEnabled;
  }

  set isEnabled(isEnabled: boolean) {
    this.#isEnabled = isEnabled;
    this.#backend.put('auth', enabledKey, Uint8Array.of(Number(isEnabled)));
  }

  /** Increases with every change; 0 in a database that has never been used. */
  get revision(): number {
    return this.#revision;
  }

  set revision(revision: number) {
    this.#revision = revision;
    this.#digest = undefined;
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64BE(BigInt(revision));
    this.#backend.put('auth', revisionKey, bytes);
  }

  /** Leaves out passwords, because each member of etcd 3.4 has hashed them with a salt of its own. */
  get digest(): string {
    this.#digest ??= this.#hash();
    return `${Number(this.#isEnabled)}-${this.#revision}-${this.#digest}`;
  }

  #hash(): string {
    const hash = createHash('sha256');
    for (const name of this.userNames()) hash.update(JSON.stringify([name, this.user(name)?.roles]));
    for (const name of this.roleNames()) {
      const permissions = this.role(name)?.keyPermission.map(({ permType, key, rangeEnd }) =>
        [permType, Buffer.from(key).toString('hex'), Buffer.from(rangeEnd).toString('hex')].join(),
      );
      hash.update(JSON.stringify({ name, permissions: permissions?.sort() }));
    }
    return hash.digest('hex').slice(0, 16);
  }

  user(name: string): AuthUser | undefined {
    return this.#users.get(name);
  }

  role(name: string): AuthRole | undefined {
    return this.#roles.get(name);
  }

  users(): ReadonlyMap<string, AuthUser> {
    return this.#users;
  }

  /** The names of all users, in byte order. */
  userNames(): readonly string[] {
    this.#userNames ??= inByteOrder(this.#users.keys());
    return this.#userNames;
  }

  /** The names of all roles, in byte order. */
  roleNames(): readonly string[] {
    this.#roleNames ??= inByteOrder(this.#roles.keys());
    return this.#roleNames;
  }

  saveUser(name: string, user: AuthUser): void {
    if (!this.#users.has(name)) this.#userNames = undefined;
    this.#users.set(name, user);
    this.#backend.put('authUsers', Buffer.from(name), AuthUser.encode(user));
  }

  saveRole(name: string, role: AuthRole): void {
    if (!this.#roles.has(name)) this.#roleNames = undefined;
    this.#roles.set(name, role);
    this.#backend.put('authRoles', Buffer.from(name), AuthRole.encode(role));
  }

  deleteUser(name: string): void {
    this.#users.delete(name);
    this.#userNames = undefined;
    this.#backend.delete('authUsers', Buffer.from(name));
  }

  deleteRole(name: string): void {
    this.#roles.delete(name);
    this.#roleNames = undefined;
    this.#backend.delete('authRoles', Buffer.from(name));
  }
}

function textOf(key: Uint8Array): string {
  return Buffer.from(key).toString();
}

/** Sorts strings by their UTF-8 bytes, like the keys of a database and Go's strings. */
export function inByteOrder(texts: Iterable<string>): string[] {
  const encoded = Array.from(texts, (text) => ({ text, bytes: Buffer.from(text) }));
  return encoded.sort((a, b) => Buffer.compare(a.bytes, b.bytes)).map(({ text }) => text);
}
