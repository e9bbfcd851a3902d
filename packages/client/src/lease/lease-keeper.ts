import { backoffMs, leaseTimes, type Timer, type TimerClock } from '@quorate/client-core';
import { type LeaseKeepAliveRequest, type LeaseKeepAliveResponse, services } from '@quorate/protocol';
import type { StreamCall } from '../connection/stream-call.ts';
import type { Transport } from '../connection/transport.ts';
import { LeaseLostError } from '../errors/etcd-error.ts';
import { timeoutError } from '../errors/local-errors.ts';

const method = services['etcdserverpb.Lease'].LeaseKeepAlive;

/** The share of a lease's time to live in which a member has to answer, so that there is time to ask another one. */
const responseFraction = 1 / 3;

/** Minimum time to wait for a response before trying another member. */
const responseMsMin = 500;

/** Leases that are due within this time of each other are renewed together. */
const tickMsMin = 20;

/** Receives notifications about a lease that is kept alive. */
export interface LeaseHolder {
  alive(ttlSeconds: number): void;
  lost(error: LeaseLostError): void;
  /** The client was closed. */
  closed(): void;
}

type KeepAliveStream = StreamCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse>;

interface KeptLease {
  readonly id: bigint;
  /** There are several if a lease was adopted more than once. */
  readonly holders: Set<LeaseHolder>;
  ttlMs: number;
  lostMs: number;
  /** The same moment by the wall clock. */
  lostWallMs: number;
  dueMs: number;
  /** When the unanswered request was sent. */
  sentMs: number | undefined;
}

/** Keeps a client's leases alive over a single stream. All times are milliseconds of the monotonic clock. */
export class LeaseKeeper {
  readonly #transport: Transport;
  readonly #clock: TimerClock;
  readonly #leases = new Map<bigint, KeptLease>();
  #stream: KeepAliveStream | undefined;
  #opening: AbortController | undefined;
  #failures = 0;
  #notBeforeMs = 0;
  #timer: Timer | undefined;
  /** When the timer fires. */
  #tickMs = Number.POSITIVE_INFINITY;

  constructor(transport: Transport) {
    this.#transport = transport;
    this.#clock = transport.runtime.clock;
    transport.closed.addEventListener('abort', () => {
      const holders = [...this.#leases.values()].flatMap((lease) => [...lease.holders]);
      this.#leases.clear();
      this.#rest();
      for (const holder of holders) holder.closed();
    });
  }

  /** Keeps a lease alive that was granted or renewed by a request sent at `sentMs`. */
  keep(id: bigint, ttlSeconds: number, sentMs: number, holder: LeaseHolder): void {
    if (this.#transport.closed.aborted) {
      holder.closed();
      return;
    }
    const times = this.#times(sentMs, ttlSeconds);
    const lease = this.#leases.get(id) ?? { id, holders: new Set(), ...times, sentMs: undefined };
    Object.assign(lease, times);
    lease.holders.add(holder);
    this.#leases.set(id, lease);
    this.#scheduleFor(lease);
  }

  /** Stops keeping the lease alive for this holder. It expires if there is no other. */
  release(id: bigint, holder: LeaseHolder): void {
    const lease = this.#leases.get(id);
    if (lease === undefined || !lease.holders.delete(holder) || lease.holders.size > 0) return;
    this.#leases.delete(id);
    if (this.#leases.size === 0) this.#rest();
  }

  /**
   * Whether a lease is certain to be alive. It reports the loss of one whose time is up, without waiting for the timer.
   */
  confirm(id: bigint): boolean {
    const lease = this.#leases.get(id);
    if (lease === undefined) return false;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs >= lease.lostMs) {
      this.#loseUnrenewed(lease);
      return false;
    }
    if (this.#clock.wallMs() < lease.lostWallMs) return true;
    // The machine was suspended, which the monotonic clock does not count, or its time was set. A renewal tells which.
    lease.dueMs = Math.min(lease.dueMs, nowMs);
    this.#scheduleFor(lease);
    return false;
  }

  #times(sentMs: number, ttlSeconds: number): Pick<KeptLease, 'ttlMs' | 'dueMs' | 'lostMs' | 'lostWallMs'> {
    const { dueMs, lostMs } = leaseTimes(sentMs, ttlSeconds);
    const lostWallMs = this.#clock.wallMs() + lostMs - this.#clock.monotonicMs();
    return { ttlMs: ttlSeconds * 1_000, dueMs, lostMs, lostWallMs };
  }

  #tick(): void {
    this.#stopTimer();
    const nowMs = this.#clock.monotonicMs();
    const due: KeptLease[] = [];
    let isStuck = false;
    for (const lease of this.#leases.values()) {
      if (nowMs >= lease.lostMs) this.#loseUnrenewed(lease);
      else if (lease.sentMs === undefined && nowMs >= lease.dueMs) due.push(lease);
      else if (lease.sentMs !== undefined && nowMs >= responseDueMs(lease)) isStuck = true;
    }
    if (this.#leases.size === 0) {
      this.#rest();
      return;
    }
    if (isStuck && this.#stream !== undefined) {
      this.#stream.endpoint.failed(nowMs);
      this.#stream.cancel();
    } else if (due.length > 0) {
      this.#renew(due, nowMs);
    }
    this.#schedule();
  }

  #renew(due: readonly KeptLease[], nowMs: number): void {
    if (this.#stream === undefined) {
      if (this.#opening === undefined && nowMs >= this.#notBeforeMs) void this.#open();
      return;
    }
    for (const lease of due) {
      lease.sentMs = nowMs;
      this.#stream.write({ id: lease.id });
    }
  }

  async #open(): Promise<void> {
    const opening = new AbortController();
    this.#opening = opening;
    let opened: KeepAliveStream | undefined;
    try {
      const stream = await this.#transport.stream(
        method,
        { requireLeader: true, signal: opening.signal, isReopened: true },
        {
          message: (response) => {
            stream.read();
            this.#answered(response);
          },
          end: () => {
            if (this.#opening === opening || (opened !== undefined && this.#stream === opened)) this.#broke();
          },
        },
      );
      // The last lease was released meanwhile, which has cancelled the stream.
      if (this.#opening !== opening) return;
      opened = stream;
      this.#stream = stream;
      stream.read();
      this.#opening = undefined;
      this.#tick();
    } catch {
      if (this.#opening === opening) this.#broke();
    }
  }

  #answered({ id, ttl }: LeaseKeepAliveResponse): void {
    this.#failures = 0;
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    if (ttl <= 0) {
      this.#lose(lease, 'has expired or was revoked');
      return;
    }
    const { sentMs } = lease;
    // It responds to a request from before the lease was released and adopted again.
    if (sentMs === undefined) return;
    lease.sentMs = undefined;
    Object.assign(lease, this.#times(sentMs, ttl));
    for (const holder of lease.holders) holder.alive(ttl);
    this.#scheduleFor(lease);
  }

  /** Resends unanswered requests on the next stream. */
  #broke(): void {
    this.#stream = undefined;
    this.#opening = undefined;
    this.#failures++;
    this.#notBeforeMs = this.#clock.monotonicMs() + backoffMs(this.#failures, this.#transport.runtime.random);
    for (const lease of this.#leases.values()) {
      if (lease.sentMs !== undefined) lease.dueMs = Math.min(lease.dueMs, this.#notBeforeMs);
      lease.sentMs = undefined;
    }
    this.#schedule();
  }

  #loseUnrenewed(lease: KeptLease): void {
    const cause = timeoutError('renewing the lease', lease.ttlMs, false);
    this.#lose(lease, `was not renewed within its time to live of ${lease.ttlMs} ms`, cause);
  }

  #lose(lease: KeptLease, why: string, cause?: unknown): void {
    this.#leases.delete(lease.id);
    const error = new LeaseLostError(lease.id, `lease ${lease.id.toString(16)} ${why}`, cause);
    for (const holder of lease.holders) holder.lost(error);
    if (this.#leases.size === 0) this.#rest();
  }

  #schedule(): void {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const lease of this.#leases.values()) nextMs = Math.min(nextMs, lease.lostMs, this.#nextStepMs(lease));
    this.#tickBy(nextMs);
  }

  #scheduleFor(lease: KeptLease): void {
    if (this.#leases.has(lease.id)) this.#tickBy(Math.min(lease.lostMs, this.#nextStepMs(lease)));
  }

  /** Only ever brings the timer forward, so that nothing can postpone a renewal. */
  #tickBy(dueMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    const tickMs = Math.max(dueMs, nowMs + tickMsMin);
    if (tickMs >= this.#tickMs) return;
    this.#timer?.cancel();
    this.#tickMs = tickMs;
    this.#timer = this.#clock.setTimer(tickMs - nowMs, () => this.#tick());
  }

  #stopTimer(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#tickMs = Number.POSITIVE_INFINITY;
  }

  #nextStepMs(lease: KeptLease): number {
    if (lease.sentMs !== undefined) return responseDueMs(lease);
    // A stream is being opened, and there is nothing to do until it is ready.
    if (this.#opening !== undefined) return lease.lostMs;
    return this.#stream === undefined ? Math.max(lease.dueMs, this.#notBeforeMs) : lease.dueMs;
  }

  /** There is nothing left to keep alive, so close the stream. */
  #rest(): void {
    this.#stopTimer();
    this.#opening?.abort();
    this.#opening = undefined;
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.cancel();
  }
}

function responseDueMs({ sentMs = 0, ttlMs }: KeptLease): number {
  return sentMs + Math.max(responseMsMin, ttlMs * responseFraction);
}
