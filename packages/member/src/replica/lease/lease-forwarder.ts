import { type Clock, knob, mark } from '@quorate/ports';
import { MemberError } from '../../state/member-error.ts';

/** Batches in flight. The leader may hold one back for a lease that it cannot decide yet. */
const renewalBatches = knob('renewalBatches', 8, 1);

/** Leases in a batch: half of what a leader reads, and a few milliseconds of its time. */
const leasesPerBatch = knob('leasesPerBatch', 4096, 2);

/** What the leader says about a lease. After `undecided`, ask again. */
type Outcome<Result> = Result | 'not-found' | 'undecided';

export interface LeaseForwarderOptions<Result> {
  readonly clock: Clock;
  /** Whether the leader is known to take many leases in a request. etcd takes one. */
  readonly takesBatches: () => boolean;
  /** Resolves with the outcomes in the same order, or with undefined if a proxy refuses the route. */
  readonly sendBatch: (ids: readonly bigint[]) => Promise<readonly Outcome<Result>[] | undefined>;
  /** Resolves with undefined if the lease does not exist. */
  readonly sendOne: (id: bigint) => Promise<Result | undefined>;
  /** How many requests of `sendOne` may be in flight. */
  readonly singlesMax: number;
}

interface Question<Result> extends PromiseWithResolvers<Result | undefined> {
  /** When the last of its callers gives up; monotonic milliseconds. */
  deadlineMs: number;
}

/**
 * Sends renewals, or questions about the remaining time, to one leader. Those of a lease that wait together share a
 * request, so at most two per lease exist, however often clients repeat them. None shares a request that was sent
 * before it: a client counts the TTL from its own request, and must see every revocation before it.
 */
export class LeaseForwarder<Result> {
  readonly #options: LeaseForwarderOptions<Result>;
  /** In the order in which they are sent. */
  readonly #waiting = new Map<bigint, Question<Result>>();
  readonly #sent = new Map<bigint, Question<Result>>();
  /** These join the queue when the leader has responded about their lease. */
  readonly #held = new Map<bigint, Question<Result>>();
  #requests = 0;
  #areBatchesRefused = false;
  #isScheduled = false;

  constructor(options: LeaseForwarderOptions<Result>) {
    this.#options = options;
  }

  /** Makes one attempt. Resolves with undefined if the lease does not exist. */
  ask(id: bigint, deadlineMs: number): Promise<Result | undefined> {
    const queue = this.#sent.has(id) ? this.#held : this.#waiting;
    const question = queue.get(id) ?? { ...Promise.withResolvers(), deadlineMs };
    question.deadlineMs = Math.max(question.deadlineMs, deadlineMs);
    queue.set(id, question);
    this.#schedule();
    return question.promise;
  }

  /** Fails all questions, so that their callers turn to the next leader. */
  close(): void {
    const error = new MemberError('not-primary-lessor');
    for (const queue of [this.#sent, this.#held, this.#waiting]) {
      for (const { reject } of queue.values()) reject(error);
      queue.clear();
    }
  }

  /** A request costs both members far more than a lease in it, so all that arrive in a turn share one. */
  #schedule(): void {
    if (this.#isScheduled || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    this.#options.clock.nextTurn(() => {
      this.#isScheduled = false;
      this.#sendWaiting();
    });
  }

  #sendWaiting(): void {
    const isBatch = this.#options.takesBatches() && !this.#areBatchesRefused;
    const requestsMax = isBatch ? renewalBatches.max : this.#options.singlesMax;
    while (this.#requests < requestsMax) {
      const ids = this.#take(isBatch ? leasesPerBatch.max : 1);
      if (ids.length === 0) return;
      void this.#send(ids, isBatch);
    }
  }

  #take(count: number): bigint[] {
    const nowMs = this.#options.clock.monotonicMs();
    const ids: bigint[] = [];
    for (const [id, question] of this.#waiting) {
      if (ids.length === count) break;
      this.#waiting.delete(id);
      if (question.deadlineMs < nowMs) question.reject(new MemberError('timeout'));
      else {
        this.#sent.set(id, question);
        ids.push(id);
      }
    }
    return ids;
  }

  async #send(ids: readonly bigint[], isBatch: boolean): Promise<void> {
    if (ids.length > 1) mark('leases share a request');
    this.#requests++;
    const outcomes = await this.#request(ids, isBatch).catch(() => undefined);
    this.#requests--;
    let undecided: MemberError | undefined;
    for (const [at, id] of ids.entries()) {
      const [question, next] = [this.#sent.get(id), this.#held.get(id)];
      this.#sent.delete(id);
      this.#held.delete(id);
      if (next) this.#waiting.set(id, next);
      const outcome = outcomes?.[at] ?? 'undecided';
      if (outcome === 'undecided') {
        undecided ??= new MemberError('timeout');
        question?.reject(undecided);
      } else question?.resolve(outcome === 'not-found' ? undefined : outcome);
    }
    this.#schedule();
  }

  async #request(ids: readonly bigint[], isBatch: boolean): Promise<readonly Outcome<Result>[]> {
    const { sendBatch, sendOne } = this.#options;
    if (!isBatch) {
      return Promise.all(ids.map(async (id) => (await sendOne(id)) ?? 'not-found'));
    }
    const outcomes = await sendBatch(ids);
    if (!outcomes) this.#areBatchesRefused = true;
    return outcomes ?? [];
  }
}
