import type { Account } from './account.ts';
import { limits } from './limits.ts';
import { type SlicedWork, sliceMsMin } from './sliced-work.ts';
import type { Task } from './task.ts';

/** Work in slices whose time is charged to a client; see `Turns.run`. */
export class ClientWork<Result> implements Task {
  readonly account: Account;
  readonly #work: SlicedWork<Result>;
  readonly #requireWanted: () => void;
  readonly #offer: (task: Task) => void;
  #taken = 0;
  #isDone = false;
  #waiting: PromiseWithResolvers<Result> | undefined;

  constructor(account: Account, work: SlicedWork<Result>, requireWanted: () => void, offer: (task: Task) => void) {
    this.account = account;
    this.#work = work;
    this.#requireWanted = requireWanted;
    this.#offer = offer;
  }

  get expectedMs(): number {
    return this.#work.expectedMs;
  }

  /** Whoever waits for a large result handles it in the same turn, which takes longer than a slice. */
  get stepMsMin(): number {
    return this.#isDone && this.#taken > 1 ? limits.heavyTurn.max : sliceMsMin;
  }

  /** The result, or a promise of it if the work is not done. From then on, errors reject that promise. */
  outcome(): Result | Promise<Result> {
    if (this.#isDone) return this.#work.result;
    this.#waiting = Promise.withResolvers();
    return this.#waiting.promise;
  }

  step(): boolean {
    const work = this.#work;
    try {
      if (this.#waiting !== undefined) this.#requireWanted();
      this.#taken++;
      this.#isDone = work.step();
    } catch (error) {
      this.#isDone = true;
      work.cancel();
      if (this.#waiting === undefined) throw error;
      this.#waiting.reject(error);
      return false;
    }
    if (this.#isDone) this.#waiting?.resolve(work.result);
    else void work.wait?.then(() => this.#offer(this));
    return !this.#isDone && work.wait === undefined;
  }
}
