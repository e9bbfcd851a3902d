import { Account, type Task, Turns } from '@quorate/scheduler';

/** An event loop on which work takes time, and all work that its clients ask for. */
export class BusyLoop {
  readonly turns: Turns;
  #nowMs = 0;
  #callbacks: (() => void)[] = [];

  constructor() {
    this.turns = new Turns({
      monotonicMs: () => this.#nowMs,
      nextTurn: (callback) => this.#callbacks.push(callback),
    });
  }

  /** The loop is busy for this long. */
  work(ms: number): void {
    this.#nowMs += ms;
  }

  /** Runs everything that is due in the next turn. Resolves with the time that it took, in milliseconds. */
  async turn(): Promise<number> {
    const startedMs = this.#nowMs;
    const callbacks = this.#callbacks;
    this.#callbacks = [];
    for (const callback of callbacks) {
      callback();
      // Upkeep goes on in promise reactions, which take a few steps.
      for (let reaction = 0; reaction < 4; reaction++) await undefined;
    }
    return this.#nowMs - startedMs;
  }

  /** Work of a client: this many steps of equal length. */
  task(account: Account, steps: number, stepMs: number, onStep: () => void): Task {
    let left = steps;
    return {
      account,
      step: () => {
        this.work(stepMs);
        onStep();
        return --left > 0;
      },
    };
  }

  /** A client with one short request. */
  request(ms: number, onServed: () => void): void {
    this.turns.offer(this.task(new Account(), 1, ms, onServed));
  }
}
