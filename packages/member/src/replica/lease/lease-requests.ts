import { type FailpointName, knob, pause } from '@quorate/ports';
import { Gate, limits } from '@quorate/scheduler';
import type { Lessor } from '../../state/lease/lessor/lessor.ts';
import { MemberError, type MemberErrorCode } from '../../state/member-error.ts';
import type { Leadership } from '../leadership/leadership.ts';
import type { MemberOptions } from '../member-options.ts';
import type { Asker, LeaseTimes, LeaseTimeToLive, RenewalOutcome } from '../peers/peer-transport.ts';
import { LeaseForwarder } from './lease-forwarder.ts';

/** Pause between two attempts to reach a leader that does not answer, as in etcd. */
const retryMs = 50;

/** Expired leases that may be in the process of being revoked at the same time, as in etcd. */
const pendingRevokes = knob('pendingRevokes', 16, 1);

/**
 * As many more are allowed for each so many that wait, up to a factor. Otherwise distant members would revoke a tenth
 * of the 1,000 leases a second that can expire.
 */
const revokeBacklog = { step: 250, factorMax: 16 };

/** The least time for one attempt to reach the leader, in milliseconds. Slow networks get two election timeouts. */
const attemptMsMin = 2000;

/** With more keys than this, a lease's list counts as long. The leader sends those one after the other. */
const shortListKeysMax = 1000;

/** How long a renewal waits for a grant that this leader has not applied yet, in milliseconds; as in etcd. */
const applyWaitMsMax = 1000;

export interface LeaseRequestsOptions extends Pick<MemberOptions, 'clock' | 'remote' | 'electionMs' | 'failpoints'> {
  readonly lessor: Lessor;
  readonly leadership: Leadership;
  readonly requestTimeoutMs: number;
  /** The store's revision. */
  readonly revision: () => number;
  /** The peer URLs of the leader; empty when there is none. */
  readonly leaderUrls: () => readonly string[];
  /** Whether the leader is known to take many renewals in a request. */
  readonly takesBatches: () => boolean;
  /** The same for questions about the remaining time. */
  readonly takesQuestionBatches: () => boolean;
  /**
   * Resolves when a quorum has confirmed the leader. Does not wait for entries to be applied, because leases would
   * expire in the meantime.
   */
  readonly confirmLeadership: () => Promise<void>;
  /** Like `confirmLeadership`, but also waits until everything committed by then is applied here. */
  readonly barrier: (asker?: Asker) => Promise<void>;
  /** This member, in its current term. */
  readonly asker: () => Asker;
  /** The revision of users and roles; 0 while authentication is off. */
  readonly authRevision: () => number;
  /**
   * Revokes a lease through the log, but only as the leader of the current term: another leader may have extended the
   * lease.
   */
  readonly revoke: (id: bigint) => Promise<unknown>;
}

/** Errors after which this member does not try again. After a timeout, the client may ask another member. */
const finalErrors: ReadonlySet<MemberErrorCode> = new Set(['stopped', 'timeout-applied-index']);

/** The response to a question about a lease. */
export interface LeaseResponse {
  /** The store's revision at the lookup, or an earlier one: a client that watches from there misses nothing. */
  readonly revision: number;
  /** Undefined if the lease does not exist. */
  readonly lease: LeaseTimeToLive | undefined;
}

/**
 * Handles lease requests that do not go through the log: renewals and queries for the remaining time. Only the leader
 * tracks that time, so other members forward these requests.
 */
export class LeaseRequests {
  readonly #options: LeaseRequestsOptions;
  readonly #attemptMs: number;
  readonly #questions = new Gate({ sizeMax: limits.leaseQuestions.max });
  readonly #longLists = new Gate({ sizeMax: limits.leaseKeys.max });
  readonly #expired = new Set<bigint>();
  /** Each is created by its first use under each leader. */
  #renewals: LeaseForwarder<number> | undefined;
  #times: LeaseForwarder<LeaseTimes> | undefined;
  #revoking = 0;
  /** When the last successful confirmation of the leader was requested; monotonic milliseconds. */
  #confirmedMs = Number.NEGATIVE_INFINITY;

  constructor(options: LeaseRequestsOptions) {
    this.#options = options;
    this.#attemptMs = Math.max(attemptMsMin, 2 * options.electionMs);
  }

  /** Renewals and questions that wait for the former leader go to the new one. */
  leaderChanged(): void {
    this.#renewals?.close();
    this.#times?.close();
    this.#renewals = undefined;
    this.#times = undefined;
  }

  /**
   * Renews a lease, on the leader if that is another member. Resolves with its TTL in seconds, or undefined if the
   * lease does not exist.
   */
  async renew(id: bigint): Promise<number | undefined> {
    return this.#atLeader(
      () => this.renewHere(id),
      (deadlineMs) => this.#forwardRenewal(id, deadlineMs),
    );
  }

  #forwardRenewal(id: bigint, deadlineMs: number): Promise<number | undefined> {
    const { clock, remote, leaderUrls, takesBatches } = this.#options;
    this.#renewals ??= new LeaseForwarder({
      clock,
      takesBatches,
      sendBatch: (ids) => remote.renewLeases(leaderUrls(), ids, this.#attemptMs),
      sendOne: (one) => remote.renewLease(leaderUrls, one, this.#attemptMs),
      singlesMax: limits.renewalsAtEtcd.max,
    });
    return this.#renewals.ask(id, deadlineMs);
  }

  /** Renews a lease and returns its TTL, if this member leads and has nothing to wait for. Otherwise, use `renew`. */
  renewAtOnce(id: bigint): number | undefined {
    return this.#isConfirmed ? this.#options.lessor.renewAtOnce(id) : undefined;
  }

  /** Renews a lease on this member, which must be the leader. Used for requests forwarded by other members. */
  async renewHere(id: bigint): Promise<number | undefined> {
    await this.#ensureLeadership();
    return this.#renewAsLeader(id);
  }

  /**
   * Like `renewHere` for many leases. A lease that waits for the log, to be revoked for example, delays the others
   * only briefly, and is then undecided.
   */
  async renewAllHere(ids: readonly bigint[]): Promise<RenewalOutcome[]> {
    const { clock, lessor, electionMs } = this.#options;
    await this.#ensureLeadership();
    const outcomes = ids.map((id): RenewalOutcome => lessor.renewAtOnce(id) ?? 'undecided');
    if (!outcomes.includes('undecided')) return outcomes;
    const renewals = ids.map(async (id, at) => {
      if (outcomes[at] === 'undecided') outcomes[at] = (await this.#renewAsLeader(id)) ?? 'not-found';
    });
    const { promise: late, resolve } = Promise.withResolvers<void>();
    const timer = clock.setTimer(Math.min(electionMs / 2, applyWaitMsMax), resolve);
    await Promise.race([Promise.allSettled(renewals), late]);
    timer.cancel();
    return [...outcomes];
  }

  async #renewAsLeader(id: bigint): Promise<number | undefined> {
    const ttl = await this.#renewIfKnown(id);
    if (ttl !== undefined) return ttl;
    // The member that answered the grant may have applied it earlier than this one, whose disk may be slower.
    await this.#catchUp();
    return this.#renewIfKnown(id);
  }

  async #renewIfKnown(id: bigint): Promise<number | undefined> {
    try {
      return await this.#options.lessor.renew(id);
    } catch (error) {
      if ((error as { code?: string }).code === 'lease-not-found') return undefined;
      throw error;
    }
  }

  /** Resolves when everything committed at the time of the call is applied here. */
  async #catchUp(): Promise<void> {
    const { clock, barrier } = this.#options;
    const { promise: late, reject } = Promise.withResolvers<never>();
    const timer = clock.setTimer(applyWaitMsMax, () => reject(new MemberError('timeout-applied-index')));
    await Promise.race([barrier(), late]).finally(() => timer.cancel());
  }

  /**
   * Gets the remaining time of a lease from the leader. The keys are incomplete once `isAbandoned` returns true. With
   * keys, it resolves only when this member knows the users and roles that the leader knew.
   */
  async timeToLive(
    id: bigint,
    withKeys: boolean,
    isAbandoned = () => false,
    mayEncode = false,
  ): Promise<LeaseResponse> {
    return this.#atLeader(
      () => this.#lookUp(id, withKeys, 'beforeLookupWhenLeaseTimeToLive', { isAbandoned, mayEncode }),
      (deadlineMs) => (withKeys ? this.#askForKeys(id, deadlineMs) : this.#askForTimes(id, deadlineMs)),
    );
  }

  async #askForTimes(id: bigint, deadlineMs: number): Promise<LeaseResponse> {
    const { clock, remote, leaderUrls, asker, takesQuestionBatches } = this.#options;
    this.#times ??= new LeaseForwarder<LeaseTimes>({
      clock,
      takesBatches: takesQuestionBatches,
      sendBatch: (ids) => remote.leaseTimes(leaderUrls(), ids, this.#attemptMs, asker()),
      sendOne: (one) =>
        this.#questions.run(() => remote.leaseTimeToLive(leaderUrls, one, false, this.#attemptMs, asker())),
      singlesMax: limits.leaseQuestions.max,
    });
    // The response of an etcd leader does not include a revision.
    const revision = this.#options.revision();
    const times = await this.#times.ask(id, deadlineMs);
    return { revision, lease: times && { grantedTtl: times.grantedTtl, remainingTtl: times.remainingTtl, keys: [] } };
  }

  async #askForKeys(id: bigint, deadlineMs: number): Promise<LeaseResponse> {
    const { clock, remote, lessor, leaderUrls, requestTimeoutMs } = this.#options;
    const { asker, authRevision, barrier } = this.#options;
    const ask = async () => {
      if (clock.monotonicMs() > deadlineMs) throw new MemberError('timeout');
      const revision = this.#options.revision();
      return { revision, lease: await remote.leaseTimeToLive(leaderUrls, id, true, requestTimeoutMs, asker()) };
    };
    const isLong = (lessor.keyCount(id) ?? 0) > shortListKeysMax;
    const response = await (isLong ? this.#longLists : this.#questions).run(ask);
    if (authRevision() !== 0 && authRevision() !== response.lease?.authRevision) await barrier();
    return response;
  }

  /** Like `timeToLive`, but on this member, which must be the leader. Used for requests forwarded by other members. */
  async timeToLiveHere(id: bigint, withKeys: boolean, asker?: Asker): Promise<LeaseResponse> {
    return this.#lookUp(id, withKeys, 'beforeLookupWhenForwardLeaseTimeToLive', { asker });
  }

  /** Like `timeToLiveHere` for many leases, without their keys. */
  async timesHere(ids: readonly bigint[], asker?: Asker): Promise<(LeaseTimes | 'not-found')[]> {
    const { lessor } = this.#options;
    await this.#awaitLookup('beforeLookupWhenForwardLeaseTimeToLive', asker);
    if (!lessor.isPrimary) throw new MemberError('not-primary-lessor');
    return ids.map((id) => {
      const info = lessor.lookup(id);
      return info ? { grantedTtl: info.grantedTtl, remainingTtl: info.remainingTtl } : 'not-found';
    });
  }

  async #awaitLookup(point: FailpointName, asker: Asker | undefined): Promise<void> {
    const { barrier, failpoints } = this.#options;
    await barrier(asker);
    await failpoints?.hit(point);
  }

  async #lookUp(
    id: bigint,
    withKeys: boolean,
    point: FailpointName,
    { isAbandoned, mayEncode, asker }: { isAbandoned?: () => boolean; mayEncode?: boolean; asker?: Asker | undefined },
  ): Promise<LeaseResponse> {
    const { lessor } = this.#options;
    await this.#awaitLookup(point, asker);
    if (!lessor.isPrimary) throw new MemberError('not-primary-lessor');
    const info = lessor.lookup(id);
    const revision = this.#options.revision();
    if (!info) return { revision, lease: undefined };
    const { grantedTtl, remainingTtl } = info;
    if (withKeys && mayEncode) {
      const encodedKeys = await lessor.encodedKeysOf(id, isAbandoned);
      return { revision, lease: { grantedTtl, remainingTtl, keys: [], encodedKeys } };
    }
    const keys = withKeys ? await lessor.keysOf(id, isAbandoned) : [];
    return { revision, lease: { grantedTtl, remainingTtl, keys, authRevision: this.#options.authRevision() } };
  }

  /** Revokes expired leases through the log, a few at a time. */
  expired(leaseIds: readonly bigint[]): void {
    for (const id of leaseIds) this.#expired.add(id);
    this.#revokeNext();
  }

  #revokeNext(): void {
    const factor = Math.min(revokeBacklog.factorMax, Math.ceil(this.#expired.size / revokeBacklog.step));
    for (const id of this.#expired) {
      if (this.#revoking >= pendingRevokes.max * factor) return;
      this.#expired.delete(id);
      this.#revoking++;
      // If this fails, the lessor reports the lease again, unless it no longer exists.
      void this.#ensureLeadership()
        // While waiting for the confirmation, this member may have lost and regained leadership, which extended the
        // lease.
        .then(() => (this.#options.lessor.isExpired(id) ? this.#options.revoke(id) : undefined))
        .catch(() => {})
        .then(() => {
          this.#revoking--;
          this.#revokeNext();
        });
    }
  }

  /**
   * Confirms that this member still leads before it renews or revokes a lease. A leader that was paused or cut off does
   * not know that another one has taken over the leases. The next leader adds an election timeout to every lease, so a
   * confirmation stays valid for half of that time.
   */
  async #ensureLeadership(): Promise<void> {
    const { clock, lessor, confirmLeadership } = this.#options;
    if (!lessor.isPrimary) throw new MemberError('not-primary-lessor');
    if (this.#isConfirmed) return;
    const askedMs = clock.monotonicMs();
    await confirmLeadership().catch((cause) => {
      throw cause instanceof MemberError && cause.code === 'stopped'
        ? cause
        : new MemberError('not-primary-lessor', { cause });
    });
    // Another leader may have given the confirmation.
    if (!lessor.isPrimary) throw new MemberError('not-primary-lessor');
    this.#confirmedMs = askedMs;
  }

  get #isConfirmed(): boolean {
    const { clock, electionMs } = this.#options;
    return clock.monotonicMs() - this.#confirmedMs < electionMs / 2;
  }

  async #atLeader<T>(here: () => Promise<T>, there: (deadlineMs: number) => Promise<T>): Promise<T> {
    const { clock, leadership, requestTimeoutMs, leaderUrls } = this.#options;
    const deadlineMs = clock.monotonicMs() + requestTimeoutMs;
    for (;;) {
      const urls = leaderUrls();
      const { isLeader } = leadership;
      try {
        if (isLeader) return await here();
        if (urls.length > 0) return await there(deadlineMs);
      } catch (error) {
        if (error instanceof MemberError && finalErrors.has(error.code)) throw error;
        if (isLeader && leadership.isLeader && clock.monotonicMs() >= deadlineMs) throw error;
      }
      if (clock.monotonicMs() >= deadlineMs) throw new MemberError(urls.length > 0 ? 'timeout' : 'no-leader');
      await pause(clock, retryMs);
    }
  }
}
