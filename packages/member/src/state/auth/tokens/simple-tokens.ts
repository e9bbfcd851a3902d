import type { Clock, Random, Timer } from '@quorate/ports';
import type { Caller } from '../caller.ts';

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Number of letters in a token: 91 bits, too many to guess. */
const lettersPerToken = 16;

/**
 * How often expired tokens are removed, in milliseconds. They are rejected as soon as they expire, but use memory until
 * they are removed.
 */
const sweepIntervalMs = 10_000;

/** Maximum number of tokens that a member remembers, of about 200 bytes each. Further logins replace the oldest. */
const tokensMax = 200_000;

interface Login {
  /** The caller as of the token's last use. */
  caller: Caller;
  /** In monotonic milliseconds. */
  expiresMs: number;
}

/**
 * Tokens of the form `letters.index`, which are valid only because the members remember them. Every member learns of
 * every login through the log. Using a token extends it, but only on the member that receives the request. Tokens do
 * not survive a restart.
 */
export class SimpleTokens {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #ttlMs: number;
  // The oldest login comes first.
  readonly #logins = new Map<string, Login>();
  #sweep: Timer | undefined;

  /** `ttlMs`: how long a token is valid after its last use. */
  constructor(clock: Clock, random: Random, ttlMs: number) {
    this.#clock = clock;
    this.#random = random;
    this.#ttlMs = ttlMs;
  }

  get size(): number {
    return this.#logins.size;
  }

  /** Generates the secret half of a new token, for the log entry of a login. */
  drawLetters(): string {
    let drawn = '';
    for (let i = 0; i < lettersPerToken; i++) drawn += letters.charAt(this.#random.below(letters.length));
    return drawn;
  }

  /**
   * Remembers a login whose log entry is at `index`, and returns its token. Members that use signed tokens generate no
   * letters. Their logins get no token here, because anyone could guess it.
   */
  assign(name: string, drawn: string, index: number): string {
    if (drawn.length < lettersPerToken) return '';
    // etcd uses the index of the previous entry, and a token must be the same on every member.
    const token = `${drawn}.${index - 1}`;
    const oldest = this.#logins.size >= tokensMax ? this.#logins.keys().next().value : undefined;
    if (oldest !== undefined) this.#logins.delete(oldest);
    this.#logins.set(token, { caller: { name, revision: 0 }, expiresMs: this.#clock.monotonicMs() + this.#ttlMs });
    this.#sweep ??= this.#clock.setTimer(sweepIntervalMs, () => this.#dropExpired());
    return token;
  }

  /** The owner of a token, as of `revision` of users and roles. Extends the token. */
  callerOf(token: string, revision: number): Caller | undefined {
    const login = this.#logins.get(token);
    if (login === undefined) return undefined;
    const nowMs = this.#clock.monotonicMs();
    if (login.expiresMs <= nowMs) {
      this.#logins.delete(token);
      return undefined;
    }
    login.expiresMs = nowMs + this.#ttlMs;
    if (login.caller.revision !== revision) login.caller = { name: login.caller.name, revision };
    return login.caller;
  }

  /** Ends all logins of a user. */
  revokeUser(name: string): void {
    for (const [token, login] of this.#logins) if (login.caller.name === name) this.#logins.delete(token);
  }

  /** Ends all logins. */
  revokeAll(): void {
    this.#logins.clear();
    this.#sweep?.cancel();
    this.#sweep = undefined;
  }

  #dropExpired(): void {
    const nowMs = this.#clock.monotonicMs();
    for (const [token, login] of this.#logins) if (login.expiresMs <= nowMs) this.#logins.delete(token);
    this.#sweep = this.#logins.size > 0 ? this.#clock.setTimer(sweepIntervalMs, () => this.#dropExpired()) : undefined;
  }
}

/** The log index from which on every member knows a simple token; undefined if the token has another form. */
export function indexOfSimpleToken(token: string): number | undefined {
  const match = /^[A-Za-z]{16}\.(\d{1,16})$/.exec(token);
  return match ? Number(match[1]) + 1 : undefined;
}
