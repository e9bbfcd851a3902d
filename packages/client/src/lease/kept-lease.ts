import type { EventEmitter } from 'node:events';
import { notice } from '../connection/call-events.ts';
import type { CallOptions } from '../connection/call-options.ts';
import { releaseAtEndOfScope } from '../connection/end-of-scope.ts';
import { isEtcdError, type LeaseLostError } from '../errors/etcd-error.ts';
import { closedError } from '../errors/local-errors.ts';
import { emitterOf } from '../known-events.ts';
import { refuseUnknown } from '../known-options.ts';
import type { Lease, LeaseEvents, Leases, TimeToLive } from './lease.ts';
import type { LeaseHolder, LeaseKeeper } from './lease-keeper.ts';

const Emitter: new () => EventEmitter<LeaseEvents> = emitterOf<LeaseEvents>('a lease', { alive: true, lost: true });

/** The handle of a lease. */
export class KeptLease extends Emitter implements Lease, LeaseHolder {
  readonly id: bigint;
  readonly #leases: Leases;
  readonly #keeper: LeaseKeeper;
  readonly #ending = new AbortController();
  #ttlSeconds: number;

  constructor(leases: Leases, id: bigint, ttlSeconds: number, keeper: LeaseKeeper) {
    super();
    this.#leases = leases;
    this.id = id;
    this.#ttlSeconds = ttlSeconds;
    this.#keeper = keeper;
  }

  /**
   * Whether a lease is certain to be alive. Its signal may not have fired yet in a process that was blocked, so this
   * asks the clock, and fires the signal if it is due.
   */
  static isAlive(lease: Lease): boolean {
    return !lease.signal.aborted && (!(#keeper in lease) || lease.#keeper.confirm(lease.id));
  }

  get ttlSeconds(): number {
    return this.#ttlSeconds;
  }

  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /**
   * Called by the keeper. Listeners run in a microtask, so that one that throws does not stop the renewal of other
   * leases.
   */
  alive(ttlSeconds: number): void {
    this.#ttlSeconds = ttlSeconds;
    queueMicrotask(() => this.emit('alive', ttlSeconds));
  }

  /** Called by the keeper. */
  lost(error: LeaseLostError): void {
    if (this.signal.aborted) return;
    notice({ type: 'lease-lost', leaseId: this.id, error });
    this.#ending.abort(error);
    queueMicrotask(() => this.emit('lost', error));
  }

  timeToLive(options: CallOptions & { readonly keys?: boolean } = {}): Promise<TimeToLive> {
    return this.#leases.timeToLive(this, options);
  }

  async revoke(options: CallOptions = {}): Promise<void> {
    refuseUnknown('revoke', options, 'call');
    this.release();
    try {
      await this.#leases.revoke(this, options);
    } catch (error) {
      if (!isEtcdError(error) || error.code !== 'lease-not-found') throw error;
    }
  }

  release(): void {
    this.#keeper.release(this.id, this);
    this.closed();
  }

  /** Called by the keeper when the client closes and the lease is no longer kept alive. */
  closed(): void {
    this.#ending.abort(closedError(`lease ${this.id.toString(16)}`, false));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await releaseAtEndOfScope(`lease ${this.id.toString(16)}`, (options) => this.revoke(options));
  }
}
