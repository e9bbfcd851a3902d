import { type Clock, knob, mark } from '@quorate/ports';
import { limits } from '@quorate/scheduler';
import { MemberError } from '../../state/member-error.ts';
import type { RemoteMembers, RenewalOutcome } from '../peers/peer-transport.ts';

/** Batches in flight. The leader may hold one back for a lease that it cannot decide yet. */
const renewalBatches = knob('renewalBatches', 8, 1);

/** Leases in a batch: half of what a leader reads, and a few milliseconds of its time. */
const leasesPerBatch = knob('leasesPerBatch', 4096, 2);

/** What each response adds to a window that has shrunk. It is whole again after about 16 round trips. */
const windowGrowth = 1 / 8;

/** How the leader takes renewals: many in a request, or one. `earlier` is a release of Quorate without batches. */
export type LeaderKind = 'batching' | 'etcd' | 'earlier';

export interface RenewalForwarderOptions {
  readonly clock: Clock;
  readonly remote: Pick<RemoteMembers, 'renewLease' | 'renewLeases'>;
  readonly leaderUrls: () => readonly string[];
  readonly leaderKind: () => LeaderKind;
  /** How many members share the leader. */
  readonly followers: () => number;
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
  /** The requests that an earlier release is trusted with. It closes connections if its followers open too many. */
  #window = limits.renewalsAtEarlier.max;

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
    const kind = this.#options.leaderKind();
    const requestsMax = { batching: renewalBatches.max, etcd: limits.renewalsAtEtcd.max, earlier: this.#window }[kind];
    while (this.#requests + 1 <= requestsMax) {
      const ids = this.#take(kind === 'batching' ? leasesPerBatch.max : 1);
      if (ids.length === 0) return;
      void this.#send(ids, kind);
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

  async #send(ids: readonly bigint[], kind: LeaderKind): Promise<void> {
    if (ids.length > 1) mark('renewals share a request');
    this.#requests++;
    let isCutOff = false;
    const outcomes = await this.#ask(ids, kind).catch((error: { code?: string }) => {
      isCutOff = error.code === 'unreachable';
      return undefined;
    });
    this.#requests--;
    if (kind === 'earlier') this.#adaptWindow(isCutOff);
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

  async #ask(ids: readonly bigint[], kind: LeaderKind): Promise<readonly RenewalOutcome[]> {
    const { remote, leaderUrls, attemptMs } = this.#options;
    if (kind === 'batching' && remote.renewLeases) return remote.renewLeases(leaderUrls(), ids, attemptMs);
    return Promise.all(ids.map(async (id) => (await remote.renewLease(leaderUrls, id, attemptMs)) ?? 'not-found'));
  }

  /** A lost connection takes one request off, down to this member's share. A refusal does not. */
  #adaptWindow(isCutOff: boolean): void {
    const share = Math.ceil(limits.renewals.max / this.#options.followers());
    const window = this.#window + (isCutOff ? -1 : windowGrowth);
    this.#window = Math.min(limits.renewalsAtEarlier.max, Math.max(share, window));
  }
}
