import type { Clock } from '@quorate/ports';
import { limits } from './limits.ts';
import { beginWork } from './pause-listener.ts';
import { SlicedWork, type Slices, sliceMsMin } from './sliced-work.ts';

/** Counted for each look at the clock, so that upkeep pauses even in a simulation, where time stands still. */
const lookMs = 0.02;

const alwaysWanted = () => {};

export interface PaceOptions {
  /** Called after each pause. Ends the work by throwing. */
  readonly requireWanted?: () => void;
  /** How long the work may go on without a pause, in milliseconds. Default: 5. */
  readonly msMax?: number;
  /** If given, the work goes on only this long, or as long as its last pause took, up to `msMax`. */
  readonly msMin?: number;
}

/** Lets upkeep run for a few milliseconds at a time. */
export class Pace {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #wait: (resume: () => void) => void;
  readonly #requireWanted: () => void;
  readonly #msMax: number;
  readonly #msMin: number;
  #turnMs: number;
  #startedMs: number;
  /** The least time to count for this turn. */
  #countedMs = 0;

  /** `wait` calls back when it is this work's turn. */
  constructor(
    clock: Pick<Clock, 'monotonicMs'>,
    wait: (resume: () => void) => void,
    { requireWanted = alwaysWanted, msMax = limits.upkeepTurn.max, msMin = msMax }: PaceOptions = {},
  ) {
    this.#clock = clock;
    this.#wait = wait;
    this.#requireWanted = requireWanted;
    this.#msMax = msMax;
    this.#msMin = msMin;
    this.#turnMs = Math.min(msMin, msMax);
    this.#startedMs = clock.monotonicMs();
  }

  /** Whether it is time for a pause. Ask every few hundred microseconds. */
  get isOver(): boolean {
    this.#countedMs += lookMs;
    return this.#clock.monotonicMs() - this.#startedMs + this.#countedMs >= this.#turnMs;
  }

  /** Lets everything else run. Resolves when the work may go on, and rejects if nobody wants it any more. */
  pause(): Promise<void> {
    const held = beginWork(this.#clock)?.();
    return held ? held.then(() => this.#awaitTurn()) : this.#awaitTurn();
  }

  async #awaitTurn(): Promise<void> {
    const pausedMs = this.#clock.monotonicMs();
    await new Promise<void>(this.#wait);
    this.#startedMs = this.#clock.monotonicMs();
    this.#turnMs = Math.min(this.#msMax, Math.max(this.#msMin, this.#startedMs - pausedMs));
    this.#countedMs = 0;
    this.#requireWanted();
  }

  /** Runs work that is divided into slices of about a millisecond, with pauses, and resolves with its result. */
  async run<Result>(slices: Slices<Result>): Promise<Result> {
    const work = new SlicedWork(slices, beginWork(this.#clock));
    try {
      while (!work.step()) {
        this.#countedMs += sliceMsMin;
        if (this.isOver) await this.#awaitTurn();
        await work.wait;
      }
      return work.result;
    } finally {
      work.cancel();
    }
  }
}
