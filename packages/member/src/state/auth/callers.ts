import { AuthError } from './auth-error.ts';
import { type Caller, nobody, type SignedTokens } from './caller.ts';
import type { AuthStore } from './store/auth-store.ts';
import { indexOfSimpleToken, type SimpleTokens } from './tokens/simple-tokens.ts';

/** The part of a request that identifies its sender. */
export interface Credentials {
  /** The token as received, without `Bearer `. */
  readonly token: string | undefined;
  /** The common name of a verified client certificate, if certificates identify users here. May be empty. */
  readonly commonName: string | undefined;
}

export interface CallersOptions {
  readonly auth: AuthStore;
  readonly tokens: SimpleTokens | SignedTokens;
  readonly appliedIndex: () => number;
  /** Resolves when everything committed at the time of the call has been applied here. */
  readonly barrier: () => Promise<void>;
}

/** Identifies the callers of requests. */
export class Callers {
  readonly #options: CallersOptions;

  constructor(options: CallersOptions) {
    this.#options = options;
  }

  /**
   * Identifies the caller. A token takes precedence over a certificate, and an invalid one is refused. Tokens are
   * ignored while authentication is off. Returns synchronously if possible.
   *
   * @throws AuthError `invalid-token`, at once or as a rejection
   */
  identify({ token, commonName }: Credentials): Caller | Promise<Caller> {
    const { auth, tokens } = this.#options;
    if (token === undefined || !auth.isEnabled) {
      return commonName === undefined ? nobody : { name: commonName, revision: auth.revision };
    }
    if ('verify' in tokens) {
      const signer = tokens.verify(token);
      return signer instanceof Promise ? signer.then(known) : known(signer);
    }
    return tokens.callerOf(token, auth.revision) ?? this.#identifyLater(tokens, token);
  }

  /** Another member may have issued the token in a login that this one has not applied yet. */
  async #identifyLater(tokens: SimpleTokens, token: string): Promise<Caller> {
    const { auth, appliedIndex, barrier } = this.#options;
    const index = indexOfSimpleToken(token);
    if (index === undefined || index <= appliedIndex()) return known(undefined);
    await barrier();
    return known(tokens.callerOf(token, auth.revision));
  }
}

function known(caller: Caller | undefined): Caller {
  if (caller === undefined) throw new AuthError('invalid-token');
  return caller;
}
