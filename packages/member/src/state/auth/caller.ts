/** The sender of a request, as identified by the member that received it. It goes through the log with the request. */
export interface Caller {
  /** A user's name; empty for a certificate without a common name. */
  readonly name: string;
  /** The revision of users and roles when the caller was identified; 0 for {@link nobody}. */
  readonly revision: number;
}

/** The caller of a request with neither a token nor a certificate. */
export const nobody: Caller = { name: '', revision: 0 };

/** The name of the user with all permissions, and of the role that grants them. */
export const root = 'root';

/**
 * bcrypt, provided by the application. A hash deliberately takes about 50 ms of processor time, so it must run outside
 * the event loop.
 */
export interface Passwords {
  /** The bcrypt hash of a password, as text. */
  hash(password: string): Promise<string>;
  /** Whether a password has this hash; false for a malformed hash. */
  matches(password: string, hash: string): Promise<boolean>;
  /** Like `hash`, but synchronous. Only for logs written by etcd before 3.5. */
  hashNow(password: string): string;
}

/** Signed tokens that contain their owner's name (JWT). The application provides keys and cryptography. */
export interface SignedTokens {
  /** Rejects with AuthError `verify-only-key` if there is no key for signing. */
  sign(caller: Caller): Promise<string>;
  /**
   * The owner of a token; undefined if it is forged, expired or malformed. Returned synchronously if the token was seen
   * before.
   */
  verify(token: string): Caller | undefined | Promise<Caller | undefined>;
}
