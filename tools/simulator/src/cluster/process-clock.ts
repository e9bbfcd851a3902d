import type { Clock, Timer } from '@quorate/ports';

/** How a machine's clocks are wrong. */
export interface Skew {
  /** How many milliseconds this clock counts per true millisecond. */
  readonly rate: number;
  /** How far its monotonic clock was ahead at true time 0. */
  readonly offsetMs: number;
  /** How much further its wall clock is ahead. */
  readonly wallOffsetMs: number;
}

/** Added to every timer, so that rounding never makes one fire early by its own clock. */
const roundingMs = 1e-6;

/**
 * A process's clock, from its start to its end. It may run fast or slow, and runs nothing while it is paused or
 * blocked. Once the process is dead, nothing it scheduled runs any more. Everything a process does starts in a callback
 * of its clock, so stopping the clock stops the process, whatever it was waiting for.
 */
export class ProcessClock implements Clock {
  readonly #truth: Clock;
  readonly #skew: Skew;
  #wallJumpMs = 0;
  #state: 'running' | 'paused' | 'dead' = 'running';
  /** What became due in a pause: from outside, and from its own timers and turns. */
  #held: { readonly callback: () => void; readonly isInput: boolean }[] = [];
  /** While the process is blocked: for how long from which true time, and what has become due meanwhile. */
  #blocked: { ms: number; readonly sinceMs: number; readonly due: (() => void)[] } | undefined;
  #longestBlockMs = 0;
  #callbacks = 0;
  /** The callbacks that wait for a late turn. */
  #late: (() => void)[] = [];
  /**
   * Draws by how many milliseconds the next turn is late, as in a busy process. More input then arrives in one turn.
   */
  lateMs: (() => number) | undefined;
  /** Called before each callback. */
  onRun: (() => void) | undefined;

  constructor(truth: Clock, skew: Skew) {
    this.#truth = truth;
    this.#skew = skew;
  }

  /** How many callbacks have run. */
  get callbacks(): number {
    return this.#callbacks;
  }

  get isDead(): boolean {
    return this.#state === 'dead';
  }

  get isRunning(): boolean {
    return this.#state === 'running';
  }

  monotonicMs(): number {
    return this.localMs(this.#truth.monotonicMs() + this.aheadMs);
  }

  /** The time this clock shows at a given true time. */
  localMs(trueMs: number): number {
    return this.#skew.offsetMs + trueMs * this.#skew.rate;
  }

  wallMs(): number {
    return this.#truth.wallMs() + this.aheadMs + this.#skew.wallOffsetMs + this.#wallJumpMs;
  }

  /** Makes the wall clock jump, as when a time service or an administrator sets it. The monotonic clock never jumps. */
  jumpWall(byMs: number): void {
    this.#wallJumpMs += byMs;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    let isCancelled = false;
    const timer = this.#truth.setTimer(this.aheadMs + Math.max(0, delayMs) / this.#skew.rate + roundingMs, () =>
      this.#run(() => {
        if (!isCancelled) callback();
      }, false),
    );
    return {
      cancel() {
        isCancelled = true;
        timer.cancel();
      },
    };
  }

  nextTurn(callback: () => void): void {
    const lateMs = this.#late.length > 0 ? 0 : (this.lateMs?.() ?? 0);
    if (lateMs > 0) {
      this.#truth.setTimer(lateMs, () => {
        for (const late of this.#late.splice(0)) this.#truth.nextTurn(() => this.#run(late, false));
      });
    }
    if (lateMs > 0 || this.#late.length > 0) this.#late.push(callback);
    else this.#truth.nextTurn(() => this.#run(callback, false));
  }

  /** Runs a callback in this process: now, when the process resumes, or never if it is dead. */
  run(callback: () => void): void {
    this.#run(callback, true);
  }

  #run(callback: () => void, isInput: boolean): void {
    if (this.#state === 'dead') return;
    if (this.#blocked) {
      this.#blocked.due.push(() => this.#run(callback, isInput));
      return;
    }
    if (this.#state === 'paused') {
      this.#held.push({ callback, isInput });
      return;
    }
    this.#callbacks++;
    this.onRun?.();
    try {
      callback();
    } catch (error) {
      // If the power was cut during the callback, there is nobody left to handle its error.
      if (!this.isDead) throw error;
    }
  }

  /**
   * The callback that is running takes this many milliseconds longer, as in a synchronous read. Its clock jumps ahead,
   * and nothing else runs in the process until the true time has caught up.
   */
  block(ms: number): void {
    if (this.#blocked) this.#blocked.ms += ms;
    else {
      this.#blocked = { ms, sinceMs: this.#truth.monotonicMs(), due: [] };
      this.#unblockLater();
    }
    this.#longestBlockMs = Math.max(this.#longestBlockMs, this.#blocked.ms);
  }

  /** The longest that the process was blocked at a time, since the last call. */
  takeLongestBlockMs(): number {
    const ms = this.#longestBlockMs;
    this.#longestBlockMs = 0;
    return ms;
  }

  /** By how many true milliseconds its clock is ahead, because it is blocked. */
  get aheadMs(): number {
    return this.#blocked ? Math.max(0, this.#blocked.sinceMs + this.#blocked.ms - this.#truth.monotonicMs()) : 0;
  }

  #unblockLater(): void {
    this.#truth.setTimer(this.aheadMs + roundingMs, () => {
      if (this.aheadMs > 0) return this.#unblockLater();
      const due = this.#blocked?.due ?? [];
      this.#blocked = undefined;
      for (const run of due) this.#truth.nextTurn(run);
    });
  }

  pause(): void {
    if (this.#state === 'running') this.#state = 'paused';
  }

  /**
   * Runs the callbacks that became due during the pause, each in its own turn. They keep their order, or all input
   * comes first, as in an event loop that was held up while it read its sockets.
   */
  resume(isInputFirst = false): void {
    if (this.#state !== 'paused') return;
    this.#state = 'running';
    const held = this.#held;
    if (isInputFirst) held.sort((a, b) => Number(b.isInput) - Number(a.isInput));
    this.#held = [];
    for (const { callback, isInput } of held) this.#truth.nextTurn(() => this.#run(callback, isInput));
  }

  kill(): void {
    this.#state = 'dead';
    this.#held = [];
  }
}
