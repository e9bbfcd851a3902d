import type { Account } from './account.ts';
import { limits } from './limits.ts';
import type { Task } from './task.ts';

/**
 * Work in slices of about a millisecond each. Between two, it yields nothing to let others run, a promise to go on once
 * that is settled, or the number of milliseconds that the next slice may take, if that is long. The generator returns
 * the result.
 */
export type Slices<Result> = Generator<unknown, Result, void>;

/** Runs all slices without a pause. The work must not wait for anything. */
export function allAtOnce<Result>(slices: Slices<Result>): Result {
  for (;;) {
    const slice = slices.next();
    if (slice.done) return slice.value;
  }
}

/** Charged for each slice, so that a turn ends even in a simulation, where time stands still meanwhile. */
export const sliceMsMin = 0.3;

/** The state of work that runs in slices; see `Turns.run`. */
export class SlicedWork<Result> implements Task {
  readonly account: Account;
  expectedMs = 0;
  readonly #slices: Slices<Result>;
  readonly #requireWanted: () => void;
  readonly #offer: (task: Task) => void;
  #taken = 0;
  /** What the work waited for has failed. */
  #rejection: { readonly error: unknown } | undefined;
  #outcome: { readonly value: Result } | { readonly error: unknown } | undefined;
  #waiting: PromiseWithResolvers<Result> | undefined;

  constructor(account: Account, slices: Slices<Result>, requireWanted: () => void, offer: (task: Task) => void) {
    this.account = account;
    this.#slices = slices;
    this.#requireWanted = requireWanted;
    this.#offer = offer;
  }

  /** Whoever waits for a large result handles it in the same turn, which takes longer than a slice. */
  get stepMsMin(): number {
    return this.isDone && this.#taken > 1 ? limits.heavyTurn.max : sliceMsMin;
  }

  get isDone(): boolean {
    return this.#outcome !== undefined;
  }

  /** The result, once the work is done. Throws the error that ended it. */
  result(): Result {
    if (this.#outcome !== undefined && 'value' in this.#outcome) return this.#outcome.value;
    throw this.#outcome?.error;
  }

  /** Resolves or rejects when the work is done. */
  promise(): Promise<Result> {
    this.#waiting ??= Promise.withResolvers();
    return this.#waiting.promise;
  }

  step(): boolean {
    try {
      return this.#takeSlice();
    } catch (error) {
      this.#outcome = { error };
      this.#waiting?.reject(error);
      return false;
    }
  }

  #takeSlice(): boolean {
    if (this.#waiting !== undefined) this.#requireStillWanted();
    this.#taken++;
    const { done, value } = this.#rejection ? this.#slices.throw(this.#rejection.error) : this.#slices.next();
    this.#rejection = undefined;
    if (done === true) {
      this.#outcome = { value };
      this.#waiting?.resolve(value);
      return false;
    }
    this.expectedMs = typeof value === 'number' ? value : 0;
    if (!(value instanceof Promise)) return true;
    const resume = () => this.#offer(this);
    value.then(resume, (error) => {
      this.#rejection = { error };
      resume();
    });
    return false;
  }

  #requireStillWanted(): void {
    try {
      this.#requireWanted();
    } catch (error) {
      // Runs the `finally` blocks, which release what the work holds.
      this.#slices.return(undefined as Result);
      throw error;
    }
  }
}
