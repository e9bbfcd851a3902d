import { backoffMs, Changes, type LeaseTimes, leaseTimes, pause, type TimerClock } from '@quorate/client-core';
import { LeaseKeepAliveResponse, services } from '@quorate/protocol';
import { thisProcess, timeoutSignal, type Upstream } from '../../upstream/upstream.ts';
import type { KeepAlives } from './keep-alives.ts';

const { LeaseGrant, LeaseRevoke } = services['etcdserverpb.Lease'];

/** Pause between two attempts to get a lease, in milliseconds. */
const retryMs = 1_000;

/** Time limit for revoking the lease when the proxy stops, in milliseconds. If that fails, the lease expires. */
const revokeMsMax = 1_000;

export interface OwnLeaseOptions {
  readonly upstream: Upstream;
  readonly keepAlives: KeepAlives;
  readonly ttlSeconds: number;
  /** Called with each new lease. If it rejects, another lease is requested later. */
  readonly granted: (id: bigint, signal: AbortSignal) => Promise<void>;
  /** Called with the reason when the lease has ended or could not be granted. */
  readonly lost: (error: unknown) => void;
}

/** Keeps a lease for the proxy itself, and gets a new one whenever it is lost. */
export class OwnLease {
  readonly #options: OwnLeaseOptions;
  readonly #clock: TimerClock;
  readonly #stopping = new AbortController();
  readonly #done: Promise<void>;
  /** Aborted when the lease is to be replaced. */
  #current = new AbortController();
  #id: bigint | undefined;
  #times: LeaseTimes = { dueMs: 0, lostMs: 0 };

  constructor(options: OwnLeaseOptions) {
    this.#options = options;
    this.#clock = options.upstream.runtime.clock;
    this.#done = this.#run();
  }

  /** The lease's id while it is certain to be alive. */
  get id(): bigint | undefined {
    return this.#clock.monotonicMs() < this.#times.lostMs ? this.#id : undefined;
  }

  /** Revokes the lease and gets a new one. */
  replace(): void {
    this.#id = undefined;
    this.#current.abort();
  }

  /** Revokes the lease. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#done;
  }

  async #run(): Promise<void> {
    const { granted, lost } = this.#options;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      this.#current = new AbortController();
      try {
        const id = await this.#grant();
        await granted(id, signal);
        this.#id = id;
        await this.#keep(id);
        if (!signal.aborted) lost(undefined);
      } catch (error) {
        if (!signal.aborted) lost(error);
      }
      this.#id = undefined;
      await pause(retryMs, signal, this.#clock);
    }
  }

  async #grant(): Promise<bigint> {
    const { upstream, ttlSeconds } = this.#options;
    const askedMs = this.#clock.monotonicMs();
    const caller = { ...thisProcess, signal: this.#stopping.signal };
    const { id, ttl } = await upstream.ask(LeaseGrant, { ttl: ttlSeconds }, caller);
    this.#times = leaseTimes(askedMs, ttl);
    return id;
  }

  /**
   * Renews a lease until it has expired or is revoked. Once it was in doubt, a late response does not bring it back,
   * because its users have ignored what concerned it meanwhile.
   */
  async #keep(id: bigint): Promise<void> {
    const { keepAlives, upstream } = this.#options;
    const signal = AbortSignal.any([this.#stopping.signal, this.#current.signal]);
    const isKept = () => !signal.aborted && this.id !== undefined;
    for (let failures = 0; isKept();) {
      const dueInMs = this.#times.dueMs - this.#clock.monotonicMs();
      await pause(failures === 0 ? dueInMs : backoffMs(failures, upstream.runtime.random), signal, this.#clock);
      if (!isKept()) break;
      const askedMs = this.#clock.monotonicMs();
      const answered = new Changes(this.#clock);
      const waited = answered.next(this.#times.lostMs - askedMs, signal).then(() => undefined);
      // Unreachable members may return before the lease expires.
      const response = await Promise.race([keepAlives.renew(id, []), waited]).catch(() => undefined);
      answered.announce();
      failures = response === undefined ? failures + 1 : 0;
      if (response === undefined || !isKept()) continue;
      const { ttl } = LeaseKeepAliveResponse.decode(response);
      if (ttl <= 0) return;
      this.#times = leaseTimes(askedMs, ttl);
    }
    // The lease ends before the response arrives.
    this.#id = undefined;
    const caller = { headers: [], timeoutMs: revokeMsMax, signal: timeoutSignal(revokeMsMax, this.#clock) };
    await upstream.ask(LeaseRevoke, { id }, caller).catch(() => undefined);
  }
}
