import type { OnPause } from './pause-listener.ts';

/**
 * What work yields between two slices: nothing to let others run, a promise to go on once that is settled, or the time
 * that the next slice may take, if that is long. A rejection is thrown where the promise was yielded.
 */
export type Pause = undefined | Promise<void> | { readonly expectedMs: number };

/** Work in slices of about a millisecond each. The generator returns the result. */
export type Slices<Result> = Generator<Pause, Result, void>;

/** Work in slices that never waits for anything. */
export type Computation<Result> = Generator<undefined, Result, void>;

/** Runs all slices without a pause. */
export function allAtOnce<Result>(slices: Computation<Result>): Result {
  for (;;) {
    const slice = slices.next();
    if (slice.done) return slice.value;
  }
}

/** Charged for each slice, so that a turn ends even in a simulation, where time stands still meanwhile. */
export const sliceMsMin = 0.3;

/** Drives work from one pause to the next. Its owner decides when the next slice is due; see `Turns`. */
export class SlicedWork<Result> {
  /** Set while the next slice has to wait. Never rejects. */
  wait: Promise<void> | undefined;
  /** The time that the next slice may take, in milliseconds, if that is long. */
  expectedMs = 0;
  readonly #slices: Slices<Result>;
  readonly #onPause: OnPause | undefined;
  #result: Result | undefined;
  /** What the work waited for has failed. */
  #rejection: { readonly error: unknown } | undefined;

  constructor(slices: Slices<Result>, onPause?: OnPause) {
    this.#slices = slices;
    this.#onPause = onPause;
  }

  /** Valid once `step` has returned true. */
  get result(): Result {
    return this.#result as Result;
  }

  /** Takes the next slice, unless that has to wait. Returns whether the work is done, and throws what it throws. */
  step(): boolean {
    if (this.wait !== undefined) return false;
    const rejection = this.#rejection;
    this.#rejection = undefined;
    const { done, value } = rejection ? this.#slices.throw(rejection.error) : this.#slices.next();
    if (done === true) this.#result = value;
    else this.#pause(value);
    return done === true;
  }

  /** Ends unfinished work. Its `finally` blocks release what it holds. */
  cancel(): void {
    this.#slices.return(undefined as Result);
  }

  #pause(pause: Pause): void {
    const isWait = pause instanceof Promise;
    this.expectedMs = isWait ? 0 : (pause?.expectedMs ?? 0);
    const held = this.#onPause?.();
    const awaited: Promise<unknown> | undefined = held ? Promise.all([held, pause]) : isWait ? pause : undefined;
    this.wait = awaited?.then(
      () => {
        this.wait = undefined;
      },
      (error) => {
        this.wait = undefined;
        this.#rejection = { error };
      },
    );
  }
}
