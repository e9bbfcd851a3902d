import { backoffMs, isTransient, leaseTimes, pause, type RandomSource, type TimerClock } from '@quorate/client-core';
import { ResponseHeader, services } from '@quorate/protocol';
import { type CallOptions, callOptionsIn } from '../connection/call-options.ts';
import { readMessages } from '../connection/read-messages.ts';
import { withinTimeLimit } from '../connection/time-limit.ts';
import type { Transport } from '../connection/transport.ts';
import { EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import { describeValue, invalidArgument } from '../errors/local-errors.ts';
import { refuseUnknown } from '../known-options.ts';
import { headerOf } from '../kv/results.ts';
import { KeptLease } from './kept-lease.ts';
import { type GrantOptions, type Lease, type LeaseLike, type Leases, leaseIdOf, type TimeToLive } from './lease.ts';
import { LeaseKeeper } from './lease-keeper.ts';

const rpcs = services['etcdserverpb.Lease'];

/** Default time limit for a single keep-alive. */
const keepAliveTimeoutMsDefault = 10_000;

/** Manages leases on the cluster. */
export class LeaseClient implements Leases {
  readonly #transport: Transport;
  readonly #clock: TimerClock;
  readonly #keeper: LeaseKeeper;

  constructor(transport: Transport) {
    this.#transport = transport;
    this.#clock = transport.runtime.clock;
    this.#keeper = new LeaseKeeper(transport);
  }

  async grant(ttlSeconds: number, options: GrantOptions = {}): Promise<Lease> {
    refuseUnknown('grant', options, 'grant');
    if (!Number.isSafeInteger(ttlSeconds)) {
      throw invalidArgument(`ttlSeconds must be a whole number, got ${describeValue(ttlSeconds)}`);
    }
    return await withinTimeLimit(this.#clock, 'granting a lease', options, (limited) =>
      this.#obtain(ttlSeconds, limited),
    );
  }

  async #obtain(ttlSeconds: number, options: GrantOptions): Promise<Lease> {
    // Choosing the id here means that a retry finds the lease of the first attempt, instead of leaving an orphan
    // behind.
    const asked = options.id ?? randomLeaseId(this.#transport.runtime.random);
    const idempotent = options.idempotent ?? options.id === undefined;
    const sentMs = this.#clock.monotonicMs();
    const { id, ttl: granted } = await this.#grant(asked, ttlSeconds, { ...options, idempotent });
    if (granted === undefined) return await this.#obtain(ttlSeconds, options);
    const keepAlive = options.keepAlive ?? true;
    if (!keepAlive || this.#clock.monotonicMs() < leaseTimes(sentMs, granted).lostMs) {
      return this.#handle(id, granted, sentMs, keepAlive);
    }
    // After a long wait for a connection, only a renewal tells how much time the lease has left.
    return (
      (await this.adopt(id, callOptionsIn(options)).catch(unlessExpired)) ?? (await this.#obtain(ttlSeconds, options))
    );
  }

  async adopt(id: bigint, options: CallOptions = {}): Promise<Lease> {
    const sentMs = this.#clock.monotonicMs();
    return this.#handle(id, await this.keepAliveOnce(id, options), sentMs, true);
  }

  async keepAliveOnce(lease: LeaseLike, options: CallOptions = {}): Promise<number> {
    refuseUnknown('a renewal', options, 'call');
    const id = leaseIdOf(lease);
    const timeoutMs = options.timeoutMs ?? keepAliveTimeoutMsDefault;
    const startMs = this.#clock.monotonicMs();
    const remainingMs = () => timeoutMs - (this.#clock.monotonicMs() - startMs);
    for (let attempts = 1; ; attempts++) {
      try {
        return await this.#keepAliveOnce(id, { requireLeader: true, ...options, timeoutMs: remainingMs() });
      } catch (error) {
        const pauseMs = backoffMs(attempts, this.#transport.runtime.random);
        if (!isEtcdError(error) || !isTransient(error.code) || remainingMs() <= pauseMs) throw error;
        const { closed } = this.#transport;
        await pause(pauseMs, options.signal ? AbortSignal.any([options.signal, closed]) : closed, this.#clock);
      }
    }
  }

  async revoke(lease: LeaseLike, options: CallOptions = {}): Promise<ResponseHeader> {
    refuseUnknown('revoke', options, 'call');
    try {
      const request = { id: leaseIdOf(lease) };
      return headerOf(
        await this.#transport.unary(rpcs.LeaseRevoke, request, 'write', { idempotent: true, ...options }),
      );
    } catch (error) {
      // An earlier attempt succeeded.
      if (isEtcdError(error) && error.code === 'lease-not-found' && error.mayHaveExecuted)
        return ResponseHeader.create();
      throw error;
    }
  }

  async timeToLive(
    lease: LeaseLike,
    options: CallOptions & { readonly keys?: boolean | undefined } = {},
  ): Promise<TimeToLive> {
    refuseUnknown('timeToLive', options, 'timeToLive');
    const request = { id: leaseIdOf(lease), keys: options.keys ?? false };
    const response = await this.#transport.unary(rpcs.LeaseTimeToLive, request, 'read', callOptionsIn(options));
    const { ttl, grantedTtl, keys } = response;
    return { ttlSeconds: ttl, grantedTtlSeconds: grantedTtl, keys, header: headerOf(response) };
  }

  async list(options: CallOptions = {}): Promise<readonly bigint[]> {
    const { leases } = await this.#transport.unary(rpcs.LeaseLeases, {}, 'read', options);
    return leases.map(({ id }) => id);
  }

  /** The TTL is `undefined` if an earlier attempt got the lease and it has expired since. */
  async #grant(id: bigint, ttl: number, options: GrantOptions): Promise<{ id: bigint; ttl: number | undefined }> {
    const ask = (asked: bigint) =>
      this.#transport.unary(rpcs.LeaseGrant, { id: asked, ttl }, 'write', callOptionsIn(options));
    try {
      return await ask(id);
    } catch (error) {
      // A proxy with a namespace chooses the ids itself.
      if (isEtcdError(error) && error.code === 'invalid-argument' && options.id === undefined) return await ask(0n);
      // An earlier attempt succeeded. A keep-alive returns the TTL it was granted.
      if (isEtcdError(error) && error.code === 'lease-exists' && error.mayHaveExecuted) {
        return { id, ttl: await this.keepAliveOnce(id, callOptionsIn(options)).catch(unlessExpired) };
      }
      // Nobody else knows the id, so a lease that was granted after all would be orphaned. Revoke it.
      if (isEtcdError(error) && error.mayHaveExecuted && options.id === undefined && !this.#transport.closed.aborted) {
        void this.revoke(id, { timeoutMs: keepAliveTimeoutMsDefault }).catch(() => undefined);
      }
      throw error;
    }
  }

  async #keepAliveOnce(id: bigint, options: CallOptions): Promise<number> {
    for await (const { ttl } of readMessages(this.#transport, rpcs.LeaseKeepAlive, { id }, options)) {
      if (ttl > 0) return ttl;
      const message = `lease ${id.toString(16)} has expired or was revoked`;
      throw new EtcdError('lease-not-found', { message, grpcCode: 5, mayHaveExecuted: false });
    }
    const message = `keeping lease ${id.toString(16)} alive: the stream ended without a response`;
    throw new EtcdError('unavailable', { message, grpcCode: 14, mayHaveExecuted: false });
  }

  #handle(id: bigint, ttlSeconds: number, sentMs: number, keepAlive: boolean): Lease {
    const lease = new KeptLease(this, id, ttlSeconds, this.#keeper);
    if (keepAlive) this.#keeper.keep(id, ttlSeconds, sentMs, lease);
    return lease;
  }
}

function unlessExpired(error: unknown): undefined {
  if (!isEtcdError(error) || error.code !== 'lease-not-found') throw error;
}

/** A random lease id. etcd requires a positive number. */
function randomLeaseId(random: RandomSource): bigint {
  return (Buffer.from(random.bytes(8)).readBigUInt64BE() >> 1n) | 1n;
}
