import type { Clock, Logger } from '@quorate/ports';
import { InternalAuthenticateRequest } from '@quorate/protocol';
import type { AppliedResults } from '../entry/applied-results.ts';
import { AuthError } from './auth-error.ts';
import type { Passwords, SignedTokens } from './caller.ts';
import { LoginGate } from './login/login-gate.ts';
import type { AuthStore } from './store/auth-store.ts';
import type { SimpleTokens } from './tokens/simple-tokens.ts';

/**
 * Maximum length of names and passwords, in characters. Longer ones cannot be valid and would fill the memory while
 * logins wait.
 */
const textLengthMax = 1024;

export interface LoginsOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly auth: AuthStore;
  readonly tokens: SimpleTokens | SignedTokens;
  readonly passwords: Passwords;
  /** Maximum number of concurrent password checks. */
  readonly passwordChecksMax: number;
  readonly barrier: () => Promise<void>;
  /** Sends a login through the log. */
  readonly propose: (request: InternalAuthenticateRequest, raw: Uint8Array) => Promise<AppliedResults['authenticate']>;
}

/** Checks passwords and issues tokens. Hashing runs outside the event loop, and only hashes enter the log. */
export class Logins {
  readonly #options: LoginsOptions;
  readonly #gate: LoginGate;
  /** A hash to compare passwords with if the user does not exist, so that the response time does not reveal this. */
  #decoy: string | undefined;

  constructor(options: LoginsOptions) {
    this.#options = options;
    this.#gate = new LoginGate({ clock: options.clock, checksMax: options.passwordChecksMax });
  }

  /** Number of logins refused since the start. */
  get failures(): number {
    return this.#gate.failures;
  }

  /**
   * Logs a user in; resolves with its token. `address` is the client's, without a port. Its password is not
   * checked once `signal` has aborted.
   *
   * @throws AuthError `not-enabled`, `auth-failed`, `no-password-user`, `too-many-logins`, `verify-only-key`
   */
  async login(name: string, password: string, address: string, signal?: AbortSignal): Promise<string> {
    const { auth, tokens, barrier, logger, propose } = this.#options;
    await barrier();
    for (;;) {
      const checkedRevision = await this.#checkPassword(name, password, address, signal);
      const simpleToken = 'drawLetters' in tokens ? tokens.drawLetters() : '';
      const request = InternalAuthenticateRequest.create({ name, simpleToken });
      const { token, authRevision } = await propose(request, InternalAuthenticateRequest.encode(request));
      if (checkedRevision === auth.revision) {
        return 'sign' in tokens ? tokens.sign({ name, revision: authRevision }) : token;
      }
      // The password may have been changed while it was checked.
      logger.info('revision when password checked became stale; retrying');
    }
  }

  /**
   * Returns the password's bcrypt hash in base64, as it is stored in the log. Rejects as bcrypt does if the password is
   * too long.
   */
  async hash(password: string): Promise<string> {
    return Buffer.from(await this.#options.passwords.hash(password)).toString('base64');
  }

  /** Resolves with the auth revision at which the password was correct. */
  async #checkPassword(name: string, password: string, address: string, signal?: AbortSignal): Promise<number> {
    const { auth, logger, passwords } = this.#options;
    if (!auth.isEnabled) throw new AuthError('not-enabled');
    if (name.length > textLengthMax || password.length > textLengthMax) throw new AuthError('auth-failed');
    let revision = 0;
    try {
      const check = async () => {
        this.#decoy ??= await passwords.hash('');
        revision = auth.revision;
        const hash = auth.passwordOf(name);
        const matches = await passwords.matches(password, hash ?? this.#decoy);
        return matches && hash !== undefined;
      };
      if (!(await this.#gate.check(name, address, check, signal))) throw new AuthError('auth-failed');
      return revision;
    } catch (error) {
      // Not logged, because a flood of logins would fill the log.
      if ((error as AuthError).code === 'too-many-logins' || error === signal?.reason) throw error;
      logger.warn('invalid authentication was requested', { user: name, error: (error as Error).message });
      throw error;
    }
  }
}
