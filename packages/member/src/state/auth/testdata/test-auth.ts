import { Database } from '@quorate/bbolt';
import { Backend } from '@quorate/mvcc-store';
import { silentLogger } from '@quorate/ports';
import { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { AuthError, type AuthErrorCode } from '../auth-error.ts';
import { type Caller, nobody } from '../caller.ts';
import type { AuthRequest, AuthRequestKind, AuthRequests, AuthResults } from '../store/auth-requests.ts';
import { AuthStore } from '../store/auth-store.ts';
import { SimpleTokens } from '../tokens/simple-tokens.ts';

/** Users and roles on an in-memory database, with short methods for common requests. */
export class TestAuth {
  readonly clock = new VirtualClock();
  readonly backend = openBackend(this.clock);
  readonly tokens = new SimpleTokens(this.clock, new SeededRandom(1), 300_000);
  readonly store = new AuthStore({
    backend: this.backend,
    logger: silentLogger,
    simpleTokens: this.tokens,
    hashNow: (password) => `hash of ${password}`,
  });
  #index = 0;

  /** A user as identified by a token at this moment. */
  as(name: string): Caller {
    return { name, revision: this.store.revision };
  }

  apply<K extends AuthRequestKind>(kind: K, request: AuthRequests[K], caller: Caller = nobody): AuthResults[K] {
    const asked = { kind, request } as AuthRequest;
    this.store.requireRight(asked, caller);
    return this.store.apply(asked, ++this.#index) as AuthResults[K];
  }

  addUser(name: string, ...roles: string[]): void {
    const hashedPassword = Buffer.from(`hash of ${name}`).toString('base64');
    this.apply('authUserAdd', { name, password: '', options: undefined, hashedPassword }, this.as('root'));
    for (const role of roles) this.apply('authUserGrantRole', { user: name, role }, this.as('root'));
  }

  addRole(name: string, ...permissions: [permType: 0 | 1 | 2, key: string, rangeEnd?: string][]): void {
    this.apply('authRoleAdd', { name }, this.as('root'));
    for (const [permType, key, rangeEnd = ''] of permissions) this.grant(name, permType, key, rangeEnd);
  }

  grant(name: string, permType: 0 | 1 | 2, key: string, rangeEnd = ''): void {
    const perm = { permType, key: Buffer.from(key), rangeEnd: Buffer.from(rangeEnd) };
    this.apply('authRoleGrantPermission', { name, perm }, this.as('root'));
  }

  /** Enables authentication, and first adds the root user that etcd requires. */
  enable(): void {
    if (!this.store.passwordOf('root')) this.addUser('root', 'root');
    this.apply('authEnable', {}, this.as('root'));
  }

  /** The result of a caller's request to read or write a range: `ok` or the error's code. */
  answer(access: 'read' | 'write', caller: Caller, key: string, rangeEnd = ''): string {
    return outcome(() => this.store.requireKeys(access, caller, Buffer.from(key), Buffer.from(rangeEnd)));
  }

  /** A bucket of the database: keys as text, values in hex. */
  stored(bucket: 'auth' | 'authUsers' | 'authRoles'): Record<string, string> {
    const found: Record<string, string> = {};
    this.backend.bucket(bucket).forEach((key, value) => {
      found[Buffer.from(key).toString()] = Buffer.from(value ?? []).toString('hex');
    });
    return found;
  }
}

export function openBackend(clock: VirtualClock): Backend {
  return new Backend({
    database: Database.inMemory(),
    clock,
    onFailure: (error) => {
      throw error;
    },
  });
}

/** Runs an action and returns the code of the AuthError that it throws, or `ok`. */
export function outcome(action: () => unknown): AuthErrorCode | 'ok' {
  try {
    action();
    return 'ok';
  } catch (error) {
    if (error instanceof AuthError) return error.code;
    throw error;
  }
}
