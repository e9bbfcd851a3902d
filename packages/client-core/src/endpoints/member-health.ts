import { exponentialBackoffMs } from '@quorate/ports';

/** How long a member is avoided after its first failure. The time doubles with each further failure. */
const suspicionMsMin = 100;

/** Upper limit, because by then this may be the only member that works. */
const suspicionMsMax = 5_000;

/** How long a member is taken for a learner after it said so. It may be promoted at any time. */
const learnerMsMax = 10_000;

/** A member that has left calls without any response for this long may hang, so further calls go to another. */
const silenceMsMax = 1_000;

/** What a client remembers of a member's responses, to choose the next one to ask. */
export class MemberHealth {
  #failures = 0;
  #suspectUntilMs = 0;
  #learnerUntilMs = 0;
  #setbacks = 0;
  #silentSinceMs = Number.POSITIVE_INFINITY;

  /** Whether the member failed recently, or keeps calls waiting. Others are then preferred. */
  isSuspect(nowMs: number): boolean {
    return nowMs < this.#suspectUntilMs || nowMs - this.#silentSinceMs >= silenceMsMax;
  }

  /** How often it has failed in all. */
  get setbacks(): number {
    return this.#setbacks;
  }

  /** To be called when the member is sent a call that ends with `succeeded` or `failed`. */
  asked(nowMs: number): void {
    this.#silentSinceMs = Math.min(this.#silentSinceMs, nowMs);
  }

  /** Whether the member said recently that it is a learner. Learners reject most calls. */
  isLearner(nowMs: number): boolean {
    return nowMs < this.#learnerUntilMs;
  }

  /** To be called after each response from the member. */
  succeeded(): void {
    this.#failures = 0;
    this.#suspectUntilMs = 0;
    this.#silentSinceMs = Number.POSITIVE_INFINITY;
  }

  /** To be called when the member could not serve a request. */
  failed(nowMs: number): void {
    this.#failures++;
    this.#setbacks++;
    this.#silentSinceMs = Number.POSITIVE_INFINITY;
    this.#suspectUntilMs = nowMs + exponentialBackoffMs(this.#failures, suspicionMsMin, suspicionMsMax);
  }

  /** To be called when the member rejected a request because it is a learner. */
  rejectedAsLearner(nowMs: number): void {
    this.#learnerUntilMs = nowMs + learnerMsMax;
  }

  /** To be called when the member is known to vote. */
  votes(): void {
    this.#learnerUntilMs = 0;
  }
}
