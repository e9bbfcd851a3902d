import type { Clock, Timer } from '../clock.ts';
import { TimerQueue } from './timer-queue.ts';

/** Default start time of the wall clock: 2026-01-01T00:00:00Z, in milliseconds since the Unix epoch. */
const defaultWallStartMs = Date.UTC(2026, 0, 1);

/** Number of turns without a timer after which the program is assumed to be in an endless loop. */
const turnsMax = 1_000_000;

/**
 * A clock that stands still until its owner advances it. Everything runs in a deterministic order: first the callbacks
 * of `nextTurn`, then the timer that is due first (if several are, the one that was set first). After each callback,
 * all promise reactions that it triggered run before the next callback.
 */
export class VirtualClock implements Clock {
  readonly #timers = new TimerQueue();
  #turns: (() => void)[] = [];
  #nowMs = 0;
  #wallOffsetMs: number;

  constructor(options: { readonly wallStartMs?: number } = {}) {
    this.#wallOffsetMs = options.wallStartMs ?? defaultWallStartMs;
  }

  monotonicMs(): number {
    return this.#nowMs;
  }

  wallMs(): number {
    return this.#wallOffsetMs + this.#nowMs;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    return this.#timers.add(this.#nowMs + Math.max(0, delayMs), callback);
  }

  nextTurn(callback: () => void): void {
    this.#turns.push(callback);
  }

  /** Changes only the wall clock, as an administrator or a time service might. */
  jumpWall(byMs: number): void {
    this.#wallOffsetMs += byMs;
  }

  /** Whether any callback is scheduled, for the next turn or for a later time. */
  get busy(): boolean {
    return this.#turns.length > 0 || this.#timers.nextDueMs() !== undefined;
  }

  /** Runs the callbacks of `nextTurn`, and those they add, until none are left. Time does not advance. */
  async runTurns(): Promise<void> {
    await settlePromises();
    for (let turn = 0; this.#turns.length > 0; turn++) {
      if (turn === turnsMax) throw new Error(`still busy after ${turnsMax} turns without time passing`);
      const batch = this.#turns;
      this.#turns = [];
      for (const callback of batch) {
        callback();
        await settlePromises();
      }
    }
  }

  /** Advances the time by `byMs` milliseconds and runs everything that becomes due, each callback at its own time. */
  async advance(byMs: number): Promise<void> {
    const endMs = this.#nowMs + byMs;
    await this.runTurns();
    while (await this.#fireNext(endMs)) await this.runTurns();
    this.#nowMs = endMs;
  }

  /**
   * Advances the time until `condition` holds, by at most `withinMs` milliseconds. Rejects if it does not hold by then,
   * or if nothing is scheduled that could make it true.
   */
  async runUntil(condition: () => boolean, withinMs: number): Promise<void> {
    const endMs = this.#nowMs + withinMs;
    await this.runTurns();
    while (!condition()) {
      if (!(await this.#fireNext(endMs))) throw new Error(`the condition did not come true within ${withinMs} ms`);
      await this.runTurns();
    }
  }

  /** Fires the first timer that is due by `endMs`. Returns false if there is none. */
  async #fireNext(endMs: number): Promise<boolean> {
    const dueMs = this.#timers.nextDueMs();
    if (dueMs === undefined || dueMs > endMs) return false;
    const callback = this.#timers.take();
    this.#nowMs = dueMs;
    callback();
    await settlePromises();
    return true;
  }
}

/**
 * Number of immediates queued at a time, so that one turn of Node's event loop, with its system call, serves this many
 * callbacks.
 */
const immediatesMax = 64;
let immediatesQueued = 0;
const settled: (() => void)[] = [];

/**
 * Resolves when all pending promise reactions have run. Node runs them before each immediate, even between two in the
 * same turn.
 */
function settlePromises(): Promise<void> {
  return new Promise((resolve) => {
    settled.push(resolve);
    if (immediatesQueued === 0) queueImmediates();
  });
}

function queueImmediates(): void {
  immediatesQueued = immediatesMax;
  for (let count = 0; count < immediatesMax; count++) setImmediate(settleOne);
}

function settleOne(): void {
  immediatesQueued--;
  settled.shift()?.();
  // More than one clock may be waiting.
  if (immediatesQueued === 0 && settled.length > 0) queueImmediates();
}
