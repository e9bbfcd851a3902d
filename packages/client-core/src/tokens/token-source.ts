import type { EtcdErrorCode } from '../errors/etcd-error-code.ts';

/** How the client authenticates. */
export type Credentials =
  /** Exchanged for tokens, which are renewed as needed. */
  | { readonly username: string; readonly password: string }
  /**
   * A token issued elsewhere, e.g. a JWT. A function is called again whenever the server rejects the token it returned.
   */
  | { readonly token: string | (() => string | Promise<string>) };

/** Maximum number of token renewals for one call. If a fresh token is rejected too, something else is wrong. */
export const renewalsMax = 2;

/** Each change of users or roles outdates all signed tokens, so a few of those in a row are no sign of a fault. */
const outdatedTokensMax = 10;

/** How many tokens in a row a call or a watch renews, if the last one was rejected with this code. */
export function renewalsMaxAfter(code: EtcdErrorCode): number {
  return code === 'auth-revision-old' ? outdatedTokensMax : renewalsMax;
}

/** The auth token sent with calls. Fetched once, and again when a server rejects it. */
export class TokenSource {
  readonly #credentials: Credentials | undefined;
  readonly #authenticate: (name: string, password: string) => Promise<string>;
  #token: string | undefined;
  #renewal: Promise<void> | undefined;
  #isKnown = false;

  /**
   * @param authenticate exchanges a name and a password for a token, and throws an error with a `code`
   */
  constructor(credentials: Credentials | undefined, authenticate: (name: string, password: string) => Promise<string>) {
    this.#credentials = credentials;
    this.#authenticate = authenticate;
    if (credentials === undefined) this.#isKnown = true;
  }

  /** Whether a rejected token can be replaced. A fixed token cannot. */
  get canRenew(): boolean {
    const credentials = this.#credentials;
    return credentials !== undefined && !('token' in credentials && typeof credentials.token === 'string');
  }

  /** Whether {@link token} can be used without calling {@link renew} first. */
  get isKnown(): boolean {
    return this.#isKnown;
  }

  /** The token to send; `undefined` if calls go without one. */
  get token(): string | undefined {
    return this.#token;
  }

  /** Records that a server rejected this token. The next call fetches a new one, unless that has already happened. */
  refuse(token: string | undefined): void {
    if (this.canRenew && token === this.#token) this.#isKnown = false;
  }

  /** Fetches a new token, unless `refused` has already been replaced. Concurrent callers share one request. */
  async renew(refused: string | undefined): Promise<void> {
    if (this.#isKnown && this.#token !== refused) return;
    this.#renewal ??= this.#fetch().finally(() => {
      this.#renewal = undefined;
    });
    await this.#renewal;
  }

  async #fetch(): Promise<void> {
    const credentials = this.#credentials;
    if (credentials === undefined) return;
    if ('token' in credentials) {
      this.#token = typeof credentials.token === 'string' ? credentials.token : await credentials.token();
    } else {
      this.#token = await this.#exchange(credentials.username, credentials.password);
    }
    this.#isKnown = true;
  }

  async #exchange(username: string, password: string): Promise<string | undefined> {
    try {
      return await this.#authenticate(username, password);
    } catch (error) {
      // Authentication is off. Once it is turned on, the server rejects calls without a token, and the client asks
      // again.
      if (error instanceof Error && 'code' in error && error.code === 'auth-not-enabled') return undefined;
      throw error;
    }
  }
}
