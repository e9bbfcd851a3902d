import { type Clock, knob, mark } from '@quorate/ports';
import { limits } from '@quorate/scheduler';
import { MemberError } from '../../state/member-error.ts';
import type { RemoteMembers, RenewalOutcome } from '../peers/peer-transport.ts';

/** Batches in flight. The leader may hold one back for a lease that it cannot decide yet. */
const renewalBatches = knob('renewalBatches', 8, 1);

/** Leases in a batch: half of what a leader reads, and a few milliseconds of its time. */
const leasesPerBatch = knob('leasesPerBatch', 4096, 2);

export interface RenewalForwarderOptions {
  readonly clock: Clock;
  readonly remote: Pick<RemoteMembers, 'renewLease' | 'renewLeases'>;
  readonly leaderUrls: () => readonly string[];
  /** Whether the leader is known to run Quorate. etcd takes one renewal in each request. */
  readonly takesBatches: () => boolean;
  /** Time limit for one request to the leader, in milliseconds. */
  readonly attemptMs: number;
}

interface Renewal extends PromiseWithResolvers<number | undefined> {
  /** When the last of its callers gives up; monotonic milliseconds. */
  deadlineMs: number;
}

/**
 * Sends renewals to one leader. Those of a lease that wait together share a request, so at most two per lease exist,
 * however often clients repeat them. None shares a request that was sent before it: a client counts the TTL from its
 * own request.
 */
export class RenewalForwarder {
  readonly #options: RenewalForwarderOptions;
  /** In the order in which they are sent. */
  readonly #waiting = new Map<bigint, Renewal>();
  readonly #sent = new Map<bigint, Renewal>();
  /** These join the queue when the leader has responded about their lease. */
  readonly #held = new Map<bigint, Renewal>();
  #requests = 0;
  #areBatchesRefused = false;

  constructor(options: RenewalForwarderOptions) {
    this.#options = options;
  }

  /** Makes one attempt. Resolves with the TTL in seconds, or undefined if the lease does not exist. */
  renew(id: bigint, deadlineMs: number): Promise<number | undefined> {
    const queue = this.#sent.has(id) ? this.#held : this.#waiting;
    const renewal = queue.get(id) ?? { ...Promise.withResolvers(), deadlineMs };
    renewal.deadlineMs = Math.max(renewal.deadlineMs, deadlineMs);
    queue.set(id, renewal);
    this.#sendWaiting();
    return renewal.promise;
  }

  /** Fails all renewals, so that their callers turn to the next leader. */
  close(): void {
    const error = new MemberError('not-primary-lessor');
    for (const queue of [this.#sent, this.#held, this.#waiting]) {
      for (const { reject } of queue.values()) reject(error);
      queue.clear();
    }
  }

  #sendWaiting(): void {
    const isBatch = this.#options.takesBatches() && !this.#areBatchesRefused;
    const requestsMax = isBatch ? renewalBatches.max : limits.renewalsAtEtcd.max;
    while (this.#requests < requestsMax) {
      const ids = this.#take(isBatch ? leasesPerBatch.max : 1);
      if (ids.length === 0) return;
      void this.#send(ids, isBatch);
    }
  }

  #take(count: number): bigint[] {
    const nowMs = this.#options.clock.monotonicMs();
    const ids: bigint[] = [];
    for (const [id, renewal] of this.#waiting) {
      if (ids.length === count) break;
      this.#waiting.delete(id);
      if (renewal.deadlineMs < nowMs) renewal.reject(new MemberError('timeout'));
      else {
        this.#sent.set(id, renewal);
        ids.push(id);
      }
    }
    return ids;
  }

  async #send(ids: readonly bigint[], isBatch: boolean): Promise<void> {
    if (ids.length > 1) mark('renewals share a request');
    this.#requests++;
    const outcomes = await this.#ask(ids, isBatch).catch(() => undefined);
    this.#requests--;
    let undecided: MemberError | undefined;
    for (const [at, id] of ids.entries()) {
      const [renewal, next] = [this.#sent.get(id), this.#held.get(id)];
      this.#sent.delete(id);
      this.#held.delete(id);
      if (next) this.#waiting.set(id, next);
      const outcome = outcomes?.[at] ?? 'undecided';
      if (outcome === 'undecided') {
        undecided ??= new MemberError('timeout');
        renewal?.reject(undecided);
      } else renewal?.resolve(outcome === 'not-found' ? undefined : outcome);
    }
    this.#sendWaiting();
  }

  async #ask(ids: readonly bigint[], isBatch: boolean): Promise<readonly RenewalOutcome[]> {
    const { remote, leaderUrls, attemptMs } = this.#options;
    if (!isBatch) {
      return Promise.all(ids.map(async (id) => (await remote.renewLease(leaderUrls, id, attemptMs)) ?? 'not-found'));
    }
    const outcomes = await remote.renewLeases(leaderUrls(), ids, attemptMs);
    if (!outcomes) this.#areBatchesRefused = true;
    return outcomes ?? [];
  }
}
