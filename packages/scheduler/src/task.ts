import type { Account } from './account.ts';

/** Work for a client that takes its time on the event loop in steps of a few milliseconds. */
export interface Task {
  readonly account: Account;
  /** The time that the next step may take, in milliseconds, if that is long. It then waits behind short ones. */
  readonly expectedMs?: number;
  /** The least time to charge for a step, in milliseconds, if part of its work happens later or elsewhere. */
  readonly stepMsMin?: number;
  /** Takes a step. Returns true if there are more. */
  step(): boolean;
}
