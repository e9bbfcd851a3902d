import { type Clock, pause } from '@quorate/ports';
import { Gate, limits, type Place } from '@quorate/scheduler';
import { AuthError } from '../auth-error.ts';
import { FailedLogins } from './failed-logins.ts';

/** A login that wrong passwords would delay for longer than this is rejected at once. */
const holdMsMax = 3_000;

/**
 * Wrong passwords from an address that a login may wait behind. Guesses that are sent all at once would otherwise be
 * checked at full speed, because none had failed when they arrived.
 */
const failuresAheadMax = 256;

/**
 * Limits for wrong passwords for one user from one address. The pause is short enough that clients still get the
 * response.
 */
const perUser = { freeFailures: limits.failuresOfUser.max, paceMsMax: 1_000 };

/**
 * Limits for wrong passwords from one address for any user. Many users may share an address, so more failures are
 * allowed and the pause is shorter.
 */
const perAddress = { freeFailures: limits.failuresOfAddress.max, paceMsMax: 500 };

export interface LoginGateOptions {
  readonly clock: Clock;
  /** Maximum number of concurrent password checks. Each keeps a processor busy for about 50 ms. */
  readonly checksMax: number;
}

/**
 * Decides when a password may be checked. Each wrong one makes the next attempt wait longer. Addresses take turns, so
 * that a flood of logins from one does not delay the others.
 */
export class LoginGate {
  readonly #clock: Clock;
  readonly #checks: Gate;
  readonly #byUser: FailedLogins;
  readonly #byAddress: FailedLogins;
  #failures = 0;
  #waiting = 0;

  constructor({ clock, checksMax }: LoginGateOptions) {
    this.#clock = clock;
    this.#checks = new Gate({ sizeMax: checksMax, waitingPerAccountMax: limits.loginsOfAddress.max });
    this.#byUser = new FailedLogins(clock, perUser);
    this.#byAddress = new FailedLogins(clock, perAddress);
  }

  /** Number of failed logins since the start, for any reason. */
  get failures(): number {
    return this.#failures;
  }

  /**
   * Runs `check`, which verifies name and password, as soon as it is this login's turn. `address` is the client's
   * address without the port. The login waits until `signal` aborts.
   *
   * @throws AuthError `too-many-logins`, or the reason of `signal`
   */
  async check(name: string, address: string, check: () => Promise<boolean>, signal?: AbortSignal): Promise<boolean> {
    const user = `${address} ${name}`;
    const nowMs = this.#clock.monotonicMs();
    // A user who has logged in from this address before does not have to wait because of others at the same address.
    const startMs = Math.max(
      this.#byUser.startMs(user),
      this.#byUser.isKnown(user) ? 0 : this.#byAddress.startMs(address),
    );
    if (startMs - nowMs > holdMsMax) this.#refuse();
    if (startMs > nowMs) {
      this.#byUser.reserve(user, startMs);
      await pause(this.#clock, startMs - nowMs);
    }
    const failuresBefore = this.#byAddress.count(address);
    using _place = await this.#enter(address, signal);
    const failuresAhead = this.#byAddress.count(address) - failuresBefore;
    if (failuresAhead >= failuresAheadMax && !this.#byUser.isKnown(user)) this.#refuse();
    if (await check()) {
      this.#byUser.succeeded(user);
      return true;
    }
    this.#failures++;
    this.#byUser.failed(user);
    this.#byAddress.failed(address);
    return false;
  }

  #refuse(): never {
    this.#failures++;
    throw new AuthError('too-many-logins');
  }

  async #enter(address: string, signal: AbortSignal | undefined): Promise<Place> {
    signal?.throwIfAborted();
    // A crowd at one address leaves half of the places to the others.
    if (this.#waiting >= limits.logins.max / (this.#checks.mayWait(address) ? 1 : 2)) this.#refuse();
    const { promise, resolve } = Promise.withResolvers<void>();
    const wake = () => resolve();
    const place = this.#checks.request(address, 1, wake);
    signal?.addEventListener('abort', wake);
    this.#waiting++;
    await promise;
    this.#waiting--;
    signal?.removeEventListener('abort', wake);
    if (signal?.aborted) place.leave();
    signal?.throwIfAborted();
    return place;
  }
}
