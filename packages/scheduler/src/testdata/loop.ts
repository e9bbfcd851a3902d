import { Account } from '../account.ts';
import type { Task } from '../task.ts';
import { Turns } from '../turns.ts';

/** Clients whose work takes a known time, and an event loop whose turns are triggered by the test. */
export class Loop {
  nowMs = 0;
  readonly done: string[] = [];
  readonly turns = new Turns({
    monotonicMs: () => this.nowMs,
    nextTurn: (callback) => this.#scheduled.push(callback),
  });
  #scheduled: (() => void)[] = [];

  client(name: string, steps: number, msPerStep: number, account = new Account()): Task {
    let left = steps;
    return {
      account,
      step: () => {
        this.work(name, msPerStep);
        return --left > 0;
      },
    };
  }

  work(name: string, ms: number): void {
    this.nowMs += ms;
    this.done.push(name);
  }

  /** Runs the next turn. Returns the work done in it and how many milliseconds that took. */
  turn(): { done: string; ms: number } {
    const startedMs = this.nowMs;
    this.done.length = 0;
    for (const callback of this.#scheduled.splice(0)) callback();
    return { done: this.done.join(''), ms: this.nowMs - startedMs };
  }
}
