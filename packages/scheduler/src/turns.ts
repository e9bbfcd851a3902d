import type { Clock } from '@quorate/ports';
import { type Account, periodMs } from './account.ts';
import { ClientWork } from './client-work.ts';
import { limits } from './limits.ts';
import { Pace, type PaceOptions } from './pace.ts';
import { beginWork } from './pause-listener.ts';
import { SlicedWork, type Slices } from './sliced-work.ts';
import type { Task } from './task.ts';

/** Time left in a turn goes to the heavy account that has used the least. At most this many are compared. */
const comparedMax = 100;

/** An account that has used less than this share of what the busiest one has does not wait behind it. */
const besideShare = 0.5;

/** Light clients that were served within this many milliseconds are expected to have another request soon. */
const lightAgainMs = 100;

const alwaysWanted = () => {};

/**
 * Shares the event loop. Work begins at once if this turn has time for it, and waits for a later turn otherwise, so
 * that a member always gets back to its heartbeats. Accounts that have used little go first. The others share time
 * rather than requests, and upkeep goes on beside them: both are slow on a busy member, but never stop.
 */
export class Turns {
  readonly #clock: Pick<Clock, 'monotonicMs' | 'nextTurn'>;
  readonly #light = new Set<Task>();
  readonly #heavy = new Set<Task>();
  #urgent: (() => void)[] = [];
  /** Upkeep that waits for its next turn. The first one is next. */
  readonly #upkeep: (() => void)[] = [];
  /** Time used in this turn by light and by heavy accounts. */
  readonly #spent = { lightMs: 0, heavyMs: 0 };
  /** Time of steps that were taken within the current one, which have been charged already. */
  #withinMs = 0;
  /** When the clock was last read. Short requests are so many that even this counts. */
  #nowMs = 0;
  /** When a light account was last served. */
  #lightServedMs = Number.NEGATIVE_INFINITY;
  /** The most time that an account has used, and since when. */
  readonly #busiest = { usedMs: 0, sinceMs: 0 };
  /** When heavy work was last left waiting, and for how long it waited before this turn and the one before. */
  readonly #wait = { sinceMs: Number.POSITIVE_INFINITY, lastMs: 0, earlierMs: 0 };
  #isScheduled = false;
  #isRestScheduled = false;

  constructor(clock: Pick<Clock, 'monotonicMs' | 'nextTurn'>) {
    this.#clock = clock;
  }

  /** Takes steps of a task, now or in later turns. Does nothing if it is waiting already. */
  offer(task: Task): void {
    if (this.#light.has(task) || this.#heavy.has(task)) return;
    this.#readClock();
    if (!this.#hasTimeFor(task) || this.#step(task)) this.#enqueue(task);
    this.#schedule();
  }

  /** Takes a step at once if this turn has time for it. Returns whether it did. */
  tryStep(task: Task): boolean {
    this.#readClock();
    if (!this.#hasTimeFor(task)) return false;
    this.#step(task);
    this.#schedule();
    return true;
  }

  /** Forgets a task, for example because its client has disconnected. */
  withdraw(task: Task): void {
    this.#light.delete(task);
    this.#heavy.delete(task);
  }

  /**
   * Runs work in slices of about a millisecond, and returns its result: directly if this turn has time for the first
   * slice and no other is needed. `requireWanted` is called before each later slice, and ends the work by throwing.
   */
  run<Result>(
    account: Account,
    slices: Slices<Result>,
    requireWanted: () => void = alwaysWanted,
  ): Result | Promise<Result> {
    const work = new ClientWork(account, this.begin(slices), requireWanted, this.#resume);
    this.#readClock();
    try {
      if (!this.#hasTimeFor(work) || this.#step(work)) this.#enqueue(work);
    } finally {
      this.#schedule();
    }
    return work.outcome();
  }

  /** Runs work that every client waits for: one slice at once, and one in each later turn, like {@link urgent}. */
  async runUrgently<Result>(slices: Slices<Result>): Promise<Result> {
    const work = this.begin(slices);
    while (!work.step()) await (work.wait ?? new Promise<void>((resume) => this.urgent(resume)));
    return work.result;
  }

  /** For work whose owner is itself run by this scheduler, and takes each slice within a slice of its own. */
  begin<Result>(slices: Slices<Result>): SlicedWork<Result> {
    return new SlicedWork(slices, beginWork(this.#clock));
  }

  /** For long upkeep, such as a compaction: tells when to pause, and waits for its next turn. */
  pace(options?: PaceOptions): Pace {
    const wait = (resume: () => void) => {
      this.#upkeep.push(resume);
      this.#scheduleRest();
    };
    return new Pace(this.#clock, wait, options);
  }

  /**
   * Calls back once the input that has arrived is processed, whatever else is waiting. For what every client waits for:
   * raft, applying the log and sending answers.
   */
  urgent(callback: () => void): void {
    this.#urgent.push(callback);
    this.#schedule();
  }

  readonly #resume = (task: Task): void => this.offer(task);

  #hasTimeFor(task: Task): boolean {
    const { lightMs, heavyMs } = this.#spent;
    if (this.#light.size > 0) return false;
    if (!this.#isHeavy(task)) return lightMs < limits.lightTurn.max;
    if (this.#isLightBeside(task)) return lightMs + heavyMs < limits.lightTurn.max;
    return this.#heavy.size === 0 && heavyMs < this.#heavyMsMax;
  }

  get #heavyMsMax(): number {
    const isAlone = this.#nowMs - this.#lightServedMs > lightAgainMs;
    if (isAlone) return limits.heavyTurn.max;
    // Where turns are long anyway, a fixed time would be almost nothing. A single long one does not count.
    const othersMs = Math.min(this.#wait.lastMs, this.#wait.earlierMs, limits.heavyTurn.max);
    return Math.max(limits.heavyTurnOfMany.max, othersMs);
  }

  #isHeavy({ account, expectedMs }: Task): boolean {
    return account.isHeavy(this.#nowMs, expectedMs);
  }

  /** Whether it is for a steady client among greedy ones. */
  #isLightBeside({ account, expectedMs = 0 }: Task): boolean {
    return account.usedMs + expectedMs < besideShare * this.#busiest.usedMs;
  }

  #steadyTask(): Task | undefined {
    const least = leastUsed(this.#heavy);
    return least !== undefined && this.#isLightBeside(least) ? least : undefined;
  }

  #readClock(): void {
    this.#nowMs = this.#clock.monotonicMs();
  }

  #enqueue(task: Task): void {
    if (this.#isHeavy(task)) {
      this.#heavy.add(task);
      this.#scheduleRest();
    } else {
      this.#light.add(task);
      this.#schedule();
    }
  }

  /** The clock has been read at the end of the step before, or when the task was offered. */
  #step(task: Task): boolean {
    const isHeavy = this.#isHeavy(task);
    const isLight = !isHeavy || this.#isLightBeside(task);
    const outerMs = this.#withinMs;
    this.#withinMs = 0;
    const startedMs = this.#nowMs;
    try {
      return task.step();
    } finally {
      this.#readClock();
      const tookMs = this.#nowMs - startedMs;
      const ms = Math.max(tookMs - this.#withinMs, task.stepMsMin ?? 0);
      this.#charge(task.account, ms);
      this.#spent[isHeavy ? 'heavyMs' : 'lightMs'] += ms;
      if (isLight) this.#lightServedMs = this.#nowMs;
      this.#withinMs = outerMs + tookMs;
    }
  }

  #charge(account: Account, ms: number): void {
    account.charge(ms, this.#nowMs);
    const busiest = this.#busiest;
    const isOver = this.#nowMs - busiest.sinceMs > periodMs;
    if (isOver) busiest.sinceMs = this.#nowMs;
    if (isOver || account.usedMs > busiest.usedMs) busiest.usedMs = account.usedMs;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#clock.nextTurn(this.#turn);
  }

  /**
   * The rest of a turn is a callback of its own. What the first part began, such as writing the log and sending
   * answers, gets on its way in between, and does not wait for heavy work.
   */
  #scheduleRest(): void {
    this.#schedule();
    if (this.#isRestScheduled) return;
    this.#isRestScheduled = true;
    this.#clock.nextTurn(this.#rest);
  }

  readonly #turn = (): void => {
    this.#isScheduled = false;
    this.#spent.lightMs = 0;
    this.#spent.heavyMs = 0;
    // Before the rest of this turn schedules its next one.
    if (this.#light.size + this.#heavy.size + this.#upkeep.length > 0) this.#schedule();
    if (this.#light.size > 0) this.#readClock();
    while (this.#spent.lightMs < limits.lightTurn.max && this.#stepOf(first(this.#light)));
    this.#callUrgent();
  };

  readonly #rest = (): void => {
    this.#isRestScheduled = false;
    this.#callUrgent();
    this.#readClock();
    const wait = this.#wait;
    wait.earlierMs = wait.lastMs;
    wait.lastMs = Math.max(0, this.#nowMs - wait.sinceMs);
    while (this.#spent.heavyMs < limits.steadyTurn.max && this.#stepOf(this.#steadyTask()));
    // One heavy account after the other has a step in each turn, however much it has used.
    this.#stepOf(first(this.#heavy));
    while (this.#spent.heavyMs < this.#heavyMsMax && this.#stepOf(leastUsed(this.#heavy)));
    wait.sinceMs = this.#heavy.size > 0 ? this.#nowMs : Number.POSITIVE_INFINITY;
    // Only one, because it goes on after this turn.
    this.#upkeep.shift()?.();
    if (this.#heavy.size + this.#upkeep.length > 0) this.#scheduleRest();
  };

  #callUrgent(): void {
    const urgent = this.#urgent;
    this.#urgent = [];
    for (const callback of urgent) callback();
  }

  #stepOf(task: Task | undefined): boolean {
    if (task === undefined) return false;
    this.withdraw(task);
    if (this.#step(task)) this.#enqueue(task);
    return true;
  }
}

function first(tasks: ReadonlySet<Task>): Task | undefined {
  const [task] = tasks;
  return task;
}

function leastUsed(tasks: ReadonlySet<Task>): Task | undefined {
  let least: Task | undefined;
  let compared = 0;
  for (const task of tasks) {
    if (least === undefined || task.account.usedMs < least.account.usedMs) least = task;
    if (++compared === comparedMax) break;
  }
  return least;
}
